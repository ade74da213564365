import { readFileSync, writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { ClassDatabase } from './class-database.ts';
import { Connection } from './connection.ts';
import { findPostgres, TestPostgres } from './testing/start-postgres.ts';

describe.skipIf(!findPostgres())('a teacher whose database refuses', () => {
  let server: TestPostgres;
  let admin: Connection;
  const ask = (sql: string) => admin.withClient((client) => client.query(sql));
  const addressOf = (user: string) => server.address.replace('teacher', user);

  beforeAll(async () => {
    server = await TestPostgres.start();
    admin = await Connection.open(server.address);
    await ask("create role ada login password 'secret'");
    await ask('create role bob login');
    await ask('create role carl login connection limit 1');
    await ask('create database carls owner carl');
    const file = (await ask('show hba_file')).rows[0].hba_file;
    const rules = `host all ada 127.0.0.1/32 scram-sha-256\n${readFileSync(file, 'utf8')}`;
    writeFileSync(file, rules);
    await ask('select pg_reload_conf()');
  });
  afterAll(async () => {
    await admin?.close();
    await server?.end();
  });

  it('without a password reads where to give one, and the program can end', async () => {
    const connect = vi.spyOn(Socket.prototype, 'connect');
    onTestFinished(() => connect.mockRestore());
    await expect(Connection.open(addressOf('ada'))).rejects.toMatchObject({
      message: expect.stringMatching(/postgres:\/\/ada@.* it requires a password\.$/),
      fix: expect.stringContaining('PGPASSWORD'),
    });
    // The server itself would hang up only after a minute.
    await expect.poll(() => (connect.mock.contexts[0] as Socket).destroyed).toBe(true);
  });

  it('without a right reads which one, also for classes that another user began', async () => {
    const refusal = {
      fix: expect.stringContaining('Connect as the user that created the classes there'),
    };
    await expect(ClassDatabase.open(addressOf('bob'))).rejects.toMatchObject(refusal);
    await (await ClassDatabase.open(server.address)).close();
    await ask('grant create on database postgres to bob');
    await expect(ClassDatabase.open(addressOf('bob'))).rejects.toMatchObject(refusal);
  });

  it('each change, or takes too long for it, reads why', async () => {
    await ask('create role reader login superuser');
    await ask('alter role reader set default_transaction_read_only = on');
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

  it('because of the letters in a name reads how to make a better one', async () => {
    await ask("create database latin encoding 'LATIN1' template template0");
    const latin = await Connection.open(server.address.replace(/postgres$/, 'latin'));
    const name = latin.withClient((client) => client.query('select $1::text', ['王小明']));
    await expect(name).rejects.toMatchObject({ fix: expect.stringContaining('encoding=UTF8') });
    await latin.close();
  });

  it('all connections but one still sees how far a class is', async () => {
    const database = await ClassDatabase.open(addressOf('carl').replace(/postgres$/, 'carls'));
    const id = await database.add('Week 1');
    const connect = vi.spyOn(Socket.prototype, 'connect');
    onTestFinished(() => connect.mockRestore());
    expect(await database.status(id)).toMatchObject({ all: 0, done: 0 });
    expect(connect).not.toHaveBeenCalled();
    await database.close();
  });
});
