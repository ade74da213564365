import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { redactPassword } from '../../../classroom/store/postgres/address.ts';
import { Connection } from '../../../classroom/store/postgres/connection.ts';
import {
  findPostgres,
  TestPostgres,
} from '../../../classroom/store/postgres/testing/start-postgres.ts';
import { createCertificates } from '../../../cluster/servers/certificates/certificates.ts';

const hasPostgres = findPostgres() !== undefined;
if (!hasPostgres) console.warn('SKIPPED: connections, because PostgreSQL is not installed');

it.each([
  ['postgres://ada:secret@db/school', 'postgres://ada@db/school'],
  [
    'postgres://ada@db/school?password=secret&sslmode=require',
    'postgres://ada@db/school?password=&sslmode=require',
  ],
  ['postgres://db/school', 'postgres://db/school'],
  ['postgres://ada:se@cr:et@db/school', 'postgres://ada@db/school'],
  ['postgres://ada:12/cr@et@db/school', 'postgres://ada@db/school'],
  ['postgres://ada:12#cret@db/school', 'postgres://ada@db/school'],
])('%s is shown without its password', (address, shown) => {
  expect(redactPassword(address)).toBe(shown);
});

it.each([
  ['school', /"school" isn't a PostgreSQL connection URL/],
  ['mysql://ada:secret@db/school', /"mysql:\/\/ada@db\/school" isn't a PostgreSQL/],
  ['postgres://ada:12/cret@db/school', /"postgres:\/\/ada@db\/school" isn't a PostgreSQL/],
  ['postgres://ada@127.0.0.1:1/school?sslrootcert=/none', /no such file/],
  ['postgres://ada@127.0.0.1:1/school', /nothing is listening at that address/],
])('%s is refused with a reason', async (address, reason) => {
  await expect(Connection.open(address)).rejects.toThrow(reason);
});

describe.skipIf(!hasPostgres)('a server', () => {
  let server: TestPostgres;
  beforeAll(async () => {
    server = await TestPostgres.start();
  });
  afterAll(() => server?.destroy());

  const ask = (connection: Connection) =>
    connection.withClient(async (client) => (await client.query('select 1 as one')).rows[0].one);

  it('without the database that was named is told as such', async () => {
    const address = server.address.replace(/postgres$/, 'school');
    await expect(Connection.open(address)).rejects.toThrow('there is no such database');
  });

  it('that proves itself by a certificate is trusted where that is known', async () => {
    const { authority, server: own } = createCertificates(Date.now());
    const folder = mkdtempSync(join(tmpdir(), 'certificates-'));
    const file = join(folder, 'authority.pem');
    writeFileSync(file, authority);
    await server.stop();
    server.enableTls(own);
    await server.run();
    const address = `${server.address}?sslmode=require`;
    await expect(Connection.open(address)).rejects.toThrow('its certificate is not trusted');
    const connection = await Connection.open(`${address}&sslrootcert=${file}`);
    const sql = 'select ssl from pg_stat_ssl where pid = pg_backend_pid()';
    expect((await connection.withClient((client) => client.query(sql))).rows).toEqual([
      { ssl: true },
    ]);
    await connection.close();
    rmSync(folder, { recursive: true });
  });

  it('gets the settings of the address beside ours', async () => {
    const address = `${server.address}?options=-c%20statement_timeout%3D7s&application_name=a`;
    const connection = (await Connection.open(address)).withSchema('"class_a-b"');
    const show = (name: string) =>
      connection.withClient(async (client) =>
        Object.values((await client.query(`show ${name}`)).rows[0]),
      );
    expect(await show('statement_timeout')).toEqual(['7s']);
    expect(await show('search_path')).toEqual(['"class_a-b"']);
    expect(await show('idle_in_transaction_session_timeout')).toEqual(['1min']);
    await connection.close();
  });

  it('that ends a deadlock is asked again', async () => {
    const connection = await Connection.open(server.address);
    const lock = (...keys: number[]) =>
      connection.withClient(async (client) => {
        await client.query('begin');
        for (const key of keys) {
          await client.query('select pg_advisory_xact_lock($1)', [key]);
          await sleep(100);
        }
        await client.query('commit');
        return keys;
      });
    expect(await Promise.all([lock(1, 2), lock(2, 1)])).toEqual([
      [1, 2],
      [2, 1],
    ]);
    await connection.close();
  });

  it('that restarts is waited for, and people hear of it once', async () => {
    const told: string[] = [];
    const connection = await Connection.open(server.address, { log: (line) => told.push(line) });
    await server.stop('SIGQUIT');
    const answer = ask(connection);
    await sleep(1200);
    await server.run();
    expect(await answer).toBe(1);
    expect(told).toEqual([
      expect.stringContaining("isn't responding"),
      expect.stringContaining('is reachable again'),
    ]);
    await connection.close();
  });

  it('that has no free connection is waited for', async () => {
    await server.stop();
    await server.run(5);
    const [one, other, third] = await Promise.all(
      [1, 2, 3].map(() => Connection.open(server.address)),
    );
    let release = () => {};
    const held = new Promise<void>((resolve) => {
      release = resolve;
    });
    // All five, also those that PostgreSQL keeps for its administrator.
    const hold = vi.fn(() => held);
    const busy = [one!, one!, other!, other!, third!].map((each) => each.withClient(hold));
    await expect.poll(() => hold).toHaveBeenCalledTimes(5);
    let isOpen = false;
    const log = vi.fn();
    const late = Connection.open(server.address, { log }).finally(() => {
      isOpen = true;
    });
    await expect.poll(() => log).toHaveBeenCalledWith(expect.stringContaining("isn't responding"));
    expect(isOpen).toBe(false);
    release();
    await Promise.all(busy);
    await Promise.all([one, other, third].map((each) => each!.close()));
    const connection = await late;
    expect(await ask(connection)).toBe(1);
    await connection.close();
  });
});
