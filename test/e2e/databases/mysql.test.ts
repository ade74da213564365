import { expect, it } from 'vitest';
import { nightly } from '../../support/nightly.ts';
import { awkwardPassword, describeImage, failedWith, printed } from './database-pods.ts';

const env = { MYSQL_ROOT_PASSWORD: 'pw' };
// A Secret that was encoded with `echo` ends with a newline.
const rootPassword = `${awkwardPassword}\n`;
const probe = 'mysqladmin ping';
const volume = '/var/lib/mysql';

describeImage('mysql:8.0', 'mysqld', (pods) => {
  const logIn = (password: string, ...flags: string[]) =>
    pods.complete({ args: ['mysql', '-h', 'db', '-N', ...flags], env: { MYSQL_PWD: password } });

  it('creates the accounts and the database, runs init scripts and checks passwords', async () => {
    const uid = await pods.serve(
      {
        args: ['--max-connections=23', '--mysql-native-password=ON'],
        env: {
          MYSQL_ROOT_PASSWORD: rootPassword,
          MYSQL_DATABASE: 'my-shop',
          MYSQL_USER: 'clerk',
          MYSQL_PASSWORD_FILE: '/secrets/password',
          MYSQL_ONETIME_PASSWORD: 'yes',
        },
        files: {
          '/secrets/password': `${awkwardPassword}2\n`,
          '/etc/mysql/conf.d/my.cnf': '[mysqld]\nsuper-read-only\n',
          '/docker-entrypoint-initdb.d/1.sql': 'CREATE TABLE t AS SELECT 1 AS n;',
          '/docker-entrypoint-initdb.d/2.sh':
            '#!/bin/sh\nmysql -uroot -p"$MYSQL_ROOT_PASSWORD" my-shop -e "UPDATE t SET n = 2"',
        },
      },
      probe,
    );
    expect(await pods.machine.log(uid)).toMatch(
      /^Warning: .* ignores MYSQL_ONETIME_PASSWORD\.\nWarning: .* ignores \/etc\/mysql\/conf.d\/my.cnf/,
    );
    const query = ['my-shop', '-e', 'SELECT n, @@max_connections FROM t'];
    expect(await logIn(rootPassword, ...query)).toEqual(printed('2\t23\n'));
    expect(await logIn(`${awkwardPassword}2`, '-uclerk', ...query)).toEqual(printed('2\t23\n'));
    expect(await logIn(`${awkwardPassword}2`, '-uclerk', 'mysql')).toEqual(failedWith('denied'));
    expect(await logIn('wrong', ...query)).toEqual(failedWith('Access denied'));
    for (const address of ['', '-h127.0.0.1 -P 3306']) {
      const client = `mysql ${address} -Ne 'SELECT 1'`;
      expect(await pods.exec(uid, client)).toEqual(failedWith('Access denied'));
      expect(await pods.exec(uid, `${client} -p"$MYSQL_ROOT_PASSWORD"`)).toEqual(printed('1\n'));
    }
    const accounts = "SELECT host FROM mysql.user WHERE user IN ('root', '') ORDER BY 1";
    expect(await logIn(rootPassword, '-e', accounts)).toEqual(printed('%\nlocalhost\n'));
    expect(await logIn(rootPassword, '-e', 'SELECT @@bind_address')).toEqual(
      printed(pods.isolated ? 'NULL\n' : '127.0.0.1\n'),
    );
  });

  it('exits without a root password, or if MYSQL_USER is root', async () => {
    expect(await pods.complete({})).toEqual(failedWith('password option is not specified'));
    expect(await pods.complete({ env: { ...env, MYSQL_USER: 'root' } })).toEqual(
      failedWith('MYSQL_USER="root"'),
    );
  });

  it("accepts MariaDB's names, and keeps its data and password on a volume", nightly, async () => {
    const mariadb = { image: 'mariadb:11', args: ['mariadbd'], volume };
    const first = await pods.serve(
      { ...mariadb, env: { MARIADB_ROOT_PASSWORD: 'pw', MARIADB_DATABASE: 'shop' } },
      'healthcheck.sh --connect --innodb_initialized',
    );
    await pods.exec(first, 'mariadb -ppw shop -e "CREATE TABLE t AS SELECT 1"');
    expect(await pods.stop(first, 60)).toBe(0);
    const second = await pods.serve({ ...mariadb, env: { MARIADB_ROOT_PASSWORD: 'new' } }, probe);
    expect(await pods.exec(second, 'mariadb -ppw shop -Ne "SELECT * FROM t"')).toEqual(
      printed('1\n'),
    );
  });

  it('runs two servers, each with its own settings and directory', nightly, async () => {
    const random = await pods.serve({ env: { MYSQL_RANDOM_ROOT_PASSWORD: 'yes' } }, probe);
    const open = await pods.serve(
      { env: { MYSQL_ALLOW_EMPTY_PASSWORD: 'yes' }, securityContext: { runAsUser: 0 } },
      probe,
    );
    const [, password] = /GENERATED ROOT PASSWORD: (.+)/.exec(await pods.machine.log(random))!;
    expect(await logIn(password!, '-e', 'SELECT 1')).toEqual(printed('1\n'));
    expect(await pods.exec(open, 'mysql -Ne "SELECT @@datadir"')).toEqual(
      printed(`${pods.locate(open, volume)}/\n`),
    );
  });

  it('exits if an init script fails or an option is unknown', nightly, async () => {
    const files = { '/docker-entrypoint-initdb.d/1.sql': 'SELEKT 1;' };
    expect(await pods.complete({ env, files })).toEqual(failedWith('SQL syntax'));
    expect(await pods.complete({ env, args: ['--typo'] })).toEqual(failedWith('unknown option'));
  });
});
