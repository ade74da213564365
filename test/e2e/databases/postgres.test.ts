import { expect, it } from 'vitest';
import { nightly } from '../../support/nightly.ts';
import { awkwardPassword, describeImage, failedWith, printed } from './database-pods.ts';

const env = { POSTGRES_PASSWORD: 'pw' };
const probe = 'pg_isready -U postgres';
const volume = '/var/lib/postgresql/data';
const query = (sql: string) => `psql -U postgres -qAtc "${sql}"`;

describeImage('postgres:16', 'postgres', (pods) => {
  it('creates the user and its database, runs init scripts and checks remote passwords', async () => {
    const uid = await pods.serve(
      {
        args: ['postgres', '-c', 'max_connections=23'],
        env: { POSTGRES_USER: 'my shop', POSTGRES_PASSWORD_FILE: '/secrets/password' },
        files: {
          '/secrets/password': `${awkwardPassword}\n`,
          '/docker-entrypoint-initdb.d/1.sql': "CREATE TABLE t AS SELECT length('é') AS n;",
          '/docker-entrypoint-initdb.d/2.sh':
            'psql -U "$POSTGRES_USER" -d "$POSTGRES_DB" <<< "UPDATE t SET n = n + 1"',
        },
      },
      probe,
    );
    const sql = "SELECT n, current_setting('max_connections') FROM t";
    for (const address of ['', '-h localhost -p 5432'])
      expect(await pods.exec(uid, `psql ${address} -U 'my shop' -Atc "${sql}"`)).toEqual(
        printed('2|23\n'),
      );
    const args = ['psql', '-h', 'db', '-U', 'my shop', '-Atc', sql];
    const logIn = (PGPASSWORD: string) => pods.complete({ args, env: { PGPASSWORD } });
    expect(await logIn(awkwardPassword)).toEqual(printed('2|23\n'));
    expect(await logIn('wrong')).toEqual(failedWith('password authentication failed'));
    const url = `postgres://my%20shop:${encodeURIComponent(awkwardPassword)}@db:5432/my%20shop`;
    expect(await pods.complete({ args: ['psql', url, '-Atc', sql] })).toEqual(printed('2|23\n'));
    const disconnect = ['psql', url, '-c', 'SELECT pg_terminate_backend(pg_backend_pid())'];
    expect(await pods.complete({ args: disconnect })).toEqual(failedWith('server was lost'));
    expect(await pods.exec(uid, "psql -U 'my shop' -Atc 'SHOW listen_addresses'")).toEqual(
      printed(pods.isolated ? '*\n' : '127.0.0.1\n'),
    );
  });

  it('exits without a password, and runs other commands without a server', async () => {
    expect(await pods.complete({})).toEqual(failedWith('You must specify POSTGRES_PASSWORD'));
    expect(await pods.complete({ env: { ...env, POSTGRES_PASSWORD_FILE: '/x' } })).toEqual(
      failedWith('both POSTGRES_PASSWORD and POSTGRES_PASSWORD_FILE are set'),
    );
    expect(await pods.complete({ args: ['--version'] })).toMatchObject({ exitCode: 0 });
    expect(await pods.complete({ args: ['pg_isready', '-h', 'localhost', '-p', '5432'] })).toEqual(
      failedWith('no response'),
    );
  });

  it('keeps its data after a crash, and initializes only once', nightly, async () => {
    const files = { '/docker-entrypoint-initdb.d/1.sql': 'CREATE TABLE t AS SELECT 1 AS n;' };
    const options = { env: { ...env, PGDATA: `${volume}/pgdata` }, files, volume };
    const first = await pods.serve(options, probe);
    await pods.exec(first, query('UPDATE t SET n = 2'));
    await pods.stop(first, 0);
    const second = await pods.serve(options, probe);
    expect(await pods.exec(second, query('TABLE t'))).toEqual(printed('2\n'));
    expect(await pods.exec(second, 'pg_ctl status')).toMatchObject({ exitCode: 0 });
    expect(await pods.stop(second, 60)).toBe(0);
  });

  it('runs two servers, each with its own settings and directory', nightly, async () => {
    const POSTGRES_INITDB_ARGS = '--data-checksums --locale=xx_XX.UTF-8';
    const trusting = await pods.serve(
      {
        env: { POSTGRES_HOST_AUTH_METHOD: 'trust', POSTGRES_DB: 'a"b', POSTGRES_INITDB_ARGS },
        securityContext: { runAsUser: 1234 },
      },
      probe,
    );
    const withNewline = { POSTGRES_PASSWORD: 'pw\n', POSTGRES_DB: 'shop' };
    const other = await pods.serve(
      { command: ['docker-entrypoint.sh'], args: ['-p', '5433'], env: withNewline },
      'pg_isready -p 5433',
    );
    expect(await pods.machine.log(trusting)).toMatch(/^Warning: .* ignores the locale xx_XX/);
    const args = ['psql', '--host=db', '-Upostgres', '-d', 'a"b', '-Atc', 'SHOW data_checksums'];
    expect(await pods.complete({ args })).toEqual(printed('on\n'));
    expect(await pods.exec(other, `${query('SHOW data_directory')} -p 5433`)).toEqual(
      printed(`${pods.locate(other, volume)}\n`),
    );
  });

  it('exits if an init script fails', nightly, async () => {
    const files = { '/docker-entrypoint-initdb.d/1.sql': 'SELEKT 1;' };
    expect(await pods.complete({ env, files })).toEqual(failedWith('syntax error'));
  });
});
