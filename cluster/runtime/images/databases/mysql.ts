import type { Image } from '../image.ts';
import { versionsUpTo } from '../tags.ts';
import {
  createEntrypoint,
  entrypoint,
  extractAddress,
  relocatePaths,
  shareScript,
  useHostPath,
} from './shell-snippets.ts';

const socket = '/tmp/mysql.sock';
/** Where clients look for the socket. */
const socketLinks = ['/run/mysqld/mysqld.sock', '/var/run/mysqld/mysqld.sock'];
/** In the official images, clients run as root and so log in as root by default. */
const clientOptions = '/root/.my.cnf';

/** Both images accept both sets of variables. As in MariaDB's image, `MARIADB_*` wins. */
const startMysql = `
for setting in ROOT_PASSWORD ROOT_HOST RANDOM_ROOT_PASSWORD DATABASE USER PASSWORD; do
  read_setting MYSQL_$setting MARIADB_$setting
  eval "value=\\\${MARIADB_$setting:-\\$MYSQL_$setting}"
  export "MYSQL_$setting=$value" "MARIADB_$setting=$value"
done
for name in \${!MYSQL_ONETIME_*} \${!MARIADB_@}; do
  case $name in *_HASH*|*ONETIME*|*UPGRADE*|*_REPLICATION_*|*_MASTER_*|*_LOCALHOST_*|*_HEALTHCHECK_*) warn_ignored $name;; esac
done
for file in "$POD_FILES"/etc/{,my.cnf.d/,mysql/,mysql/*.d/}*.cnf; do
  [ ! -e "$file" ] || warn_ignored "\${file#"$POD_FILES"}. Pass its options in the container's args"
done
data=/var/lib/mysql
for arg; do
  case "$arg" in --datadir=*) data=\${arg#*=};; esac
done
data=$POD_FILES$data
docker_process_sql() { MYSQL_PWD=$MYSQL_ROOT_PASSWORD mysql -uroot --database="$MYSQL_DATABASE" "$@"; }
# Prints a SQL string on one line, because a Secret's value often ends with a newline.
quote() {
  printf '%s\\n' "$1" | sed "s/[\\\\']/&&/g" | awk '{ printf "%s%s", (NR > 1 ? "\\\\n" : "\\47"), $0 } END { print "\\47" }'
}

check_settings() {
  [ -n "$MYSQL_ROOT_PASSWORD$MYSQL_RANDOM_ROOT_PASSWORD$MYSQL_ALLOW_EMPTY_PASSWORD$MARIADB_ALLOW_EMPTY_ROOT_PASSWORD" ] ||
    fail 'Database is uninitialized and password option is not specified.' \\
      'Set MYSQL_ROOT_PASSWORD, MYSQL_ALLOW_EMPTY_PASSWORD or MYSQL_RANDOM_ROOT_PASSWORD.'
  [ "$MYSQL_USER" != root ] ||
    fail 'MYSQL_USER="root" is not allowed. Remove it, and set the password with MYSQL_ROOT_PASSWORD.'
  [ "\${MYSQL_USER:+set}" = "\${MYSQL_PASSWORD:+set}" ] ||
    echo 'Warning: no user is created, because that needs both MYSQL_USER and MYSQL_PASSWORD.' >&2
  if [ -n "$MYSQL_RANDOM_ROOT_PASSWORD" ]; then
    MYSQL_ROOT_PASSWORD=$(head -c 24 /dev/urandom | base64)
    MARIADB_ROOT_PASSWORD=$MYSQL_ROOT_PASSWORD
    echo "GENERATED ROOT PASSWORD: $MYSQL_ROOT_PASSWORD"
  fi
}

# Prints one statement per line, as --init-file requires.
print_root_accounts() {
  local remote="root@$(quote "\${MYSQL_ROOT_HOST:-%}")" password=$(quote "$MYSQL_ROOT_PASSWORD")
  echo "DROP USER IF EXISTS root@'127.0.0.1', root@'::1';"
  echo "ALTER USER root@localhost IDENTIFIED BY $password;"
  echo "CREATE USER IF NOT EXISTS $remote IDENTIFIED BY $password;"
  echo "GRANT ALL ON *.* TO $remote WITH GRANT OPTION;"
}

print_database_and_user() {
  local database=$(printf '\`%s\`' "$MYSQL_DATABASE") user=$(quote "$MYSQL_USER")
  [ -z "$MYSQL_DATABASE" ] || echo "CREATE DATABASE IF NOT EXISTS $database;"
  [ -n "$MYSQL_USER" ] && [ -n "$MYSQL_PASSWORD" ] || return 0
  echo "CREATE USER $user IDENTIFIED BY $(quote "$MYSQL_PASSWORD");"
  [ -z "$MYSQL_DATABASE" ] || echo "GRANT ALL ON $database.* TO $user;"
}

if [ ! -d "$data/mysql" ]; then
  check_settings
  mkdir -p "$data"
  if command -v mysql_install_db > /dev/null; then
    # Without --cross-bootstrap, root would get another account for the host's name.
    mysql_install_db --no-defaults --datadir="$data" --cross-bootstrap --skip-test-db --auth-root-authentication-method=normal > /dev/null
  else mysqld --initialize-insecure "$@"; fi
  print_root_accounts > "$POD_FILES/tmp/accounts.sql"
  (
    # On another port and socket, so that probes fail until the real server is up.
    export MYSQL_TCP_PORT=3305 MYSQL_UNIX_PORT=/tmp/init.sock MYSQL_HOST=localhost
    start_temporary_server 'mysqladmin ping' mysqld "$@" --port=$MYSQL_TCP_PORT --socket=$MYSQL_UNIX_PORT --init-file=/tmp/accounts.sql
    rm "$POD_FILES/tmp/accounts.sql"
    print_database_and_user | MYSQL_DATABASE= docker_process_sql
    run_init_scripts
  )
  echo 'MySQL init process done. Ready for start up.'
fi
# A volume may hide the image's links.
for link in ${socketLinks.join(' ')}; do
  [ -n "$POD_FILES" ] || { mkdir -p \${link%/*} && ln -sf ${socket} $link; } 2> /dev/null || true
done
exec mysqld "$@"`;

/**
 * Adds the image's defaults to the server's arguments. `--loose` turns MariaDB's error about an
 * option that only MySQL has into a warning.
 */
const addServerDefaults = `
for arg; do
  shift
  case "$arg" in
    --no-defaults) continue;;
    --mysql[-_]native*|--mysqlx*|--authentication[-_]policy*) arg=--loose-\${arg#--};;
  esac
  set -- "$@" "$arg"
done
[ "$(id -u)" != 0 ] || set -- --user=root "$@"
set -- --no-defaults --datadir=/var/lib/mysql --socket=${socket} --pid-file=/tmp/mysql.pid --character-set-server=utf8mb4 "$@"`;

/** The socket's path is relative to the data directory, because the full one would be too long. */
const confinedServer = `
case "$1" in -V|--version) exec "$real" "$@";; esac
${addServerDefaults}
${relocatePaths}
exec "$real" "$@" --bind-address=127.0.0.1 --port="$(lease_port "\${MYSQL_TCP_PORT:-3306}" "$@")" --socket=mysql.sock --loose-mysqlx=OFF`;

const confinedClient = `
host=$MYSQL_HOST port=\${MYSQL_TCP_PORT:-3306} options=$POD_FILES${clientOptions}
case "$1" in --defaults-*file=*) options=\${1#*=}; shift;; --no-defaults) shift;; esac
${extractAddress('-P')}
exec "$real" --defaults-file="$options" --protocol=tcp --host=127.0.0.1 --port="$(reach_port "$host" "$port")" "$@"`;

const clients = [
  ...['mysql', 'mysqladmin', 'mysqlcheck', 'mysqldump', 'mysqlshow'],
  ...['mariadb', 'mariadb-admin', 'mariadb-check', 'mariadb-dump', 'mariadb-show'],
];

/** Follows the official images' documentation: https://hub.docker.com/_/mysql and /_/mariadb. */
export const mysqlImage: Image = {
  names: ['mysql', 'mariadb'],
  runs: {
    entrypoint,
    args: [],
    needs: { program: 'mysqld', package: 'mariadb-server', brew: 'mariadb' },
    ports: [3306],
  },
  files: {
    ...createEntrypoint(['mysqld', 'mariadbd'], startMysql),
    [clientOptions]: '[client]\nuser=root\n',
    ...Object.fromEntries(socketLinks.map((path) => [path, { link: socket }])),
  },
  scripts: {
    mysqld: `${useHostPath}\n${addServerDefaults}\nexec mysqld "$@"`,
    mariadbd: 'exec mysqld "$@"',
    'healthcheck.sh': 'exec mysqladmin ping --silent > /dev/null',
  },
  shims: { mysqld: confinedServer, ...shareScript(clients, confinedClient) },
  hasTag: versionsUpTo([12, 9]),
  user: 999,
};
