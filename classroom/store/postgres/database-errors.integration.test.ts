import { readFileSync, writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { ClassDatabase } from './class-database.ts';
import { Connection } from './connection.ts';
import { findPostgres, TestPostgres } from './testing/start-postgres.ts';

describe.skipIf(!findPostgres())('database errors', () => {
  let server: TestPostgres;
  let admin: Connection;
  const query = (sql: string) => admin.withClient((client) => client.query(sql));
  const addressOf = (user: string) => server.address.replace('teacher', user);

  beforeAll(async () => {
    server = await TestPostgres.start();
    admin = await Connection.open(server.address);
    await query("create role ada login password 'secret'");
    await query('create role bob login');
    await query('create role carl login connection limit 1');
    await query('create database carls owner carl');
    const file = (await query('show hba_file')).rows[0].hba_file;
    const rules = `host all ada 127.0.0.1/32 scram-sha-256\n${readFileSync(file, 'utf8')}`;
    writeFileSync(file, rules);
    await query('select pg_reload_conf()');
  });
  afterAll(async () => {
    await admin?.close();
    await server?.destroy();
  });

  it('explains where to set a missing password and closes the socket', async () => {
    const connect = vi.spyOn(Socket.prototype, 'connect');
    onTestFinished(() => connect.mockRestore());
    await expect(Connection.open(addressOf('ada'))).rejects.toMatchObject({
      message: expect.stringMatching(/postgres:\/\/ada@.* it requires a password\.$/),
      fix: expect.stringContaining('PGPASSWORD'),
    });
    // The server wouldn't close it for another minute.
    await expect.poll(() => (connect.mock.contexts[0] as Socket).destroyed).toBe(true);
  });

  it('explains missing permissions, including for classes that another user created', async () => {
    const expectedError = {
      fix: expect.stringContaining('Connect as the user that created the classes there'),
    };
    await expect(ClassDatabase.open(addressOf('bob'))).rejects.toMatchObject(expectedError);
    await (await ClassDatabase.open(server.address)).close();
    await query('grant create on database postgres to bob');
    await expect(ClassDatabase.open(addressOf('bob'))).rejects.toMatchObject(expectedError);
  });

  it('explains a read-only database and a statement timeout', async () => {
    await query('create role reader login superuser');
    await query('alter role reader set default_transaction_read_only = on');
    const reader = await Connection.open(addressOf('reader'));
    await expect(
      reader.withClient((client) => client.query('create table x ()')),
    ).rejects.toMatchObject({
      message: expect.stringContaining("it's read-only"),
    });
    await reader.close();
    const slow = admin.withClient(async (client) => {
      await client.query('set statement_timeout = 50');
      await client.query('select pg_sleep(60)');
    });
    await expect(slow).rejects.toMatchObject({ fix: expect.stringContaining('statement_timeout') });
  });

  it("explains how to create a UTF-8 database when a name can't be encoded", async () => {
    await query("create database latin encoding 'LATIN1' template template0");
    const latin = await Connection.open(server.address.replace(/postgres$/, 'latin'));
    const name = latin.withClient((client) => client.query('select $1::text', ['王小明']));
    await expect(name).rejects.toMatchObject({ fix: expect.stringContaining('encoding=UTF8') });
    await latin.close();
  });

  it("reports a class's status without opening a second connection", async () => {
    const database = await ClassDatabase.open(addressOf('carl').replace(/postgres$/, 'carls'));
    const id = await database.add('Week 1');
    const connect = vi.spyOn(Socket.prototype, 'connect');
    onTestFinished(() => connect.mockRestore());
    expect(await database.status(id)).toMatchObject({ all: 0, done: 0 });
    expect(connect).not.toHaveBeenCalled();
    await database.close();
  });
});

it.skipIf(!findPostgres())("doesn't wait for a test server that has died", async () => {
  const server = await TestPostgres.start();
  onTestFinished(() => server.destroy());
  await server.stop();
  const invalidMaxConnections = 0;
  await expect(server.run(invalidMaxConnections)).rejects.toThrow('PostgreSQL exited with 1');
});
