// Database images are shell scripts around the server that's installed on the host.
//
// A Pod without isolation shares the host's files and network. There, `$POD_FILES` is the
// container's root directory (it's empty otherwise), and each program is replaced by a wrapper
// script from the image's `shims`. In those scripts, `$real` is the host's program, and
// `lease_port N` maps the Pod's port N to a free port on 127.0.0.1 and prints it.
import type { Image } from './image.ts';
import { versionsUpTo } from './tags.ts';

/**
 * Initializes the database on the first start, as the official image does, and then runs the
 * server.
 */
const startPostgres = `
set -e
[ -n "$POD_FILES" ] || for each in /usr/lib/postgresql/*/bin; do PATH="$each:$PATH"; done
export PGDATA="$POD_FILES\${PGDATA:-/var/lib/postgresql/data}"
user="\${POSTGRES_USER:-postgres}"
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  if [ -z "$POSTGRES_PASSWORD" ] && [ "$POSTGRES_HOST_AUTH_METHOD" != trust ]; then
    echo "Error: Database is uninitialized and superuser password is not specified." >&2
    echo "       You must specify POSTGRES_PASSWORD to a non-empty value for the superuser." >&2
    exit 1
  fi
  mkdir -p "$PGDATA"
  echo "$POSTGRES_PASSWORD" > "$POD_FILES/tmp/password"
  initdb --username="$user" --pwfile="$POD_FILES/tmp/password" --auth-host="\${POSTGRES_HOST_AUTH_METHOD:-scram-sha-256}" --auth-local=trust > /dev/null
  rm "$POD_FILES/tmp/password"
  echo "host all all all \${POSTGRES_HOST_AUTH_METHOD:-scram-sha-256}" >> "$PGDATA/pg_hba.conf"
  if [ -n "$POSTGRES_DB" ] && [ "$POSTGRES_DB" != postgres ]; then
    echo "CREATE DATABASE \\"$POSTGRES_DB\\"" | postgres --single -j postgres > /dev/null
  fi
fi
exec postgres -c listen_addresses='*' -c unix_socket_directories=/tmp "$@"`;

const startMysql = `
set -e
data="$POD_FILES/var/lib/mysql"
if [ ! -d "$data/mysql" ]; then
  if [ -z "$MYSQL_ROOT_PASSWORD$MARIADB_ROOT_PASSWORD$MYSQL_ALLOW_EMPTY_PASSWORD" ]; then
    echo "Database is uninitialized and password option is not specified. Specify MYSQL_ROOT_PASSWORD." >&2
    exit 1
  fi
  mkdir -p "$data"
  password="$MYSQL_ROOT_PASSWORD$MARIADB_ROOT_PASSWORD"
  echo "ALTER USER 'root'@'localhost' IDENTIFIED BY '$password'; CREATE USER 'root'@'%' IDENTIFIED BY '$password'; GRANT ALL ON *.* TO 'root'@'%' WITH GRANT OPTION;" > "$POD_FILES/tmp/init.sql"
  if [ -n "$MYSQL_DATABASE" ]; then echo "CREATE DATABASE \\\`$MYSQL_DATABASE\\\`;" >> "$POD_FILES/tmp/init.sql"; fi
  if command -v mysql_install_db > /dev/null; then mysql_install_db --no-defaults --datadir="$data" --auth-root-authentication-method=normal > /dev/null
  else mysqld --no-defaults --initialize-insecure --datadir="$data"; fi
  set -- --init-file="$POD_FILES/tmp/init.sql" "$@"
fi
exec mysqld --no-defaults --datadir="$data" --socket=/tmp/mysql.sock --pid-file=/tmp/mysql.pid --bind-address='*' "$@"`;

/**
 * Without isolation, looks up the 127.0.0.1 port that this Pod port is mapped to. A client must
 * never reach the host's own database.
 */
const lookUpLeasedPort = (port: number): string =>
  `port=$(cat "$POD_FILES/../../${port}.port" 2> /dev/null || echo 1)`;

/** In all three servers, later arguments override earlier ones and the config file. */
const redisShims = {
  'redis-server': `
case "$1" in -v|--version|-h|--help) exec "$real" "$@";; /*) file="$POD_FILES$1"; shift; set -- "$file" "$@";; esac
mkdir -p "$POD_FILES/data"
exec "$real" "$@" --bind 127.0.0.1 --port "$(lease_port 6379)" --dir "$POD_FILES/data" --pidfile '' --logfile ''`,
  'redis-cli': `${lookUpLeasedPort(6379)}; exec "$real" -p "$port" "$@"`,
};

const postgresClient = `${lookUpLeasedPort(5432)}
PGHOST="\${PGHOST:-127.0.0.1}" PGPORT="$port" PGPASSWORD="\${PGPASSWORD:-$POSTGRES_PASSWORD}" exec "$real" "$@"`;

const postgresShims = {
  // On macOS, postgres doesn't start without a locale.
  postgres: `
case "$1" in -V|--version|--help|--single) exec "$real" "$@";; esac
LC_ALL="\${LC_ALL:-C}" exec "$real" "$@" -c listen_addresses=127.0.0.1 -c port="$(lease_port 5432)" -c unix_socket_directories= -c dynamic_shared_memory_type=mmap`,
  ...Object.fromEntries(
    ['psql', 'pg_isready', 'pg_dump', 'createdb'].map((name) => [name, postgresClient]),
  ),
};

const mysqlClient = `${lookUpLeasedPort(3306)}; exec "$real" --no-defaults --host=127.0.0.1 --port="$port" "$@"`;

const mysqlShims = {
  // The socket path is relative to the data directory, because the absolute path would be too long.
  mysqld: `
case "$1" in -V|--version) exec "$real" "$@";; --no-defaults) shift;; esac
exec "$real" --no-defaults "$@" --datadir="$POD_FILES/var/lib/mysql" --bind-address=127.0.0.1 --port="$(lease_port 3306)" --socket=mysql.sock --pid-file="$POD_FILES/tmp/mysql.pid" --loose-mysqlx=OFF`,
  ...Object.fromEntries(
    ['mysql', 'mariadb', 'mysqladmin', 'mysqldump'].map((name) => [name, mysqlClient]),
  ),
};

/** Database images that tutorials use. Each one runs the server that's installed on the host. */
export const databases: readonly Image[] = [
  {
    names: ['redis', 'valkey'],
    runs: {
      entrypoint: [
        'sh',
        '-c',
        'if [ $# = 0 ]; then set -- redis-server; fi; case "$1" in redis-server) shift; exec redis-server --protected-mode no "$@";; -*|*.conf) exec redis-server --protected-mode no "$@";; *) exec "$@";; esac',
        'sh',
      ],
      args: [],
      needs: { program: 'redis-server', package: 'redis-server', brew: 'redis' },
      ports: [6379],
    },
    shims: redisShims,
    hasTag: versionsUpTo([8, 9]),
  },
  {
    names: ['gb-redis-follower'],
    // For the guestbook tutorial.
    runs: {
      entrypoint: [],
      args: ['sh', '-c', 'exec redis-server --protected-mode no --replicaof redis-leader 6379'],
      needs: { program: 'redis-server', package: 'redis-server', brew: 'redis' },
      ports: [6379],
    },
    shims: redisShims,
  },
  {
    names: ['postgres'],
    runs: {
      entrypoint: ['sh', '-c', startPostgres, 'postgres'],
      args: [],
      needs: { program: 'postgres', package: 'postgresql', brew: 'postgresql@17' },
      ports: [5432],
    },
    shims: postgresShims,
    hasTag: versionsUpTo([19, 9]),
    user: 999,
  },
  {
    names: ['mysql', 'mariadb'],
    runs: {
      entrypoint: ['sh', '-c', startMysql, 'mysqld'],
      args: [],
      needs: { program: 'mysqld', package: 'mariadb-server', brew: 'mariadb' },
      ports: [3306],
    },
    shims: mysqlShims,
    hasTag: versionsUpTo([12, 9]),
    user: 999,
  },
];
