import type { Image } from '../image.ts';
import { versionsUpTo } from '../tags.ts';
import {
  createEntrypoint,
  entrypoint,
  extractAddress,
  readSetting,
  relocatePaths,
  shareScript,
  useHostPath,
} from './shell-snippets.ts';

const exportDataFolder = `
PGDATA=\${PGDATA:-/var/lib/postgresql/data}
export PGDATA="$POD_FILES\${PGDATA#"$POD_FILES"}"`;

/**
 * The official image trusts connections from 127.0.0.1. Here the whole computer has that address,
 * so the server asks for the password, and the container's own clients find it in `~/.pgpass`.
 */
const startPostgres = `
${exportDataFolder}
read_setting POSTGRES_USER POSTGRES_PASSWORD POSTGRES_DB POSTGRES_INITDB_ARGS
export POSTGRES_USER=\${POSTGRES_USER:-postgres}
export POSTGRES_DB=\${POSTGRES_DB:-$POSTGRES_USER}
docker_process_sql() { psql -X -v ON_ERROR_STOP=1 -U "$POSTGRES_USER" -d "$POSTGRES_DB" "$@"; }

create_data_folder() {
  local method=\${POSTGRES_HOST_AUTH_METHOD:-scram-sha-256} flags=$POSTGRES_INITDB_ARGS
  [ -n "$POSTGRES_PASSWORD" ] || [ "$method" = trust ] || fail \\
    'Error: Database is uninitialized and superuser password is not specified.' \\
    '       You must specify POSTGRES_PASSWORD to a non-empty value for the superuser.'
  if [[ "$flags $LANG" =~ [a-z]{2}_[A-Z]{2} && "$(locale -a 2> /dev/null)" != *$BASH_REMATCH* ]]; then
    warn_ignored "the locale $BASH_REMATCH, which isn't installed on this computer"
    flags+=' --locale=C --lc-collate=C --lc-ctype=C'
  fi
  [ -z "$POSTGRES_INITDB_WALDIR" ] || flags+=' --waldir="$POD_FILES$POSTGRES_INITDB_WALDIR"'
  eval "set -- $flags"
  # initdb needs a name for any runAsUser.
  id -un &> /dev/null || [ -n "$POD_FILES" ] || echo "postgres:x:$(id -u):$(id -g)::/tmp:/bin/sh" >> /etc/passwd
  mkdir -p "$PGDATA"
  printf '%s\\n' "$POSTGRES_PASSWORD" | initdb --username="$POSTGRES_USER" --pwfile=/dev/stdin \\
    --encoding=UTF8 --auth-local=trust --auth-host="$method" "$@" > /dev/null
  echo "host all all all $method" >> "$PGDATA/pg_hba.conf"
}

if [ -z "$POD_FILES" ]; then
  for host in localhost 127.0.0.1; do
    echo "$host:*:*:*:$(printf %s "$POSTGRES_PASSWORD" | sed 's/[\\:]/\\\\&/g')"
  done > ~/.pgpass && chmod 600 ~/.pgpass
  # The process ID in this file is from an earlier Pod, and may now belong to another process.
  rm -f "$PGDATA/postmaster.pid"
fi 2> /dev/null
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  create_data_folder
  (
    # On another port, so that probes fail until the real server is up.
    export PGPORT=5431 PGHOST= PGPASSWORD=\${POSTGRES_PASSWORD%%$'\\n'*}
    start_temporary_server pg_isready postgres "$@" -c listen_addresses= -p $PGPORT
    case "$POSTGRES_DB" in
      postgres|template1) ;;
      *) createdb -U "$POSTGRES_USER" -- "$POSTGRES_DB";;
    esac
    run_init_scripts
  )
  echo 'PostgreSQL init process complete; ready for start up.'
fi
exec postgres "$@"`;

/** Debian keeps the server's programs outside PATH. */
const findServerPrograms = `${exportDataFolder}
${useHostPath}
for each in /usr/lib/postgresql/*/bin; do PATH="$each:$PATH"; done`;

/** Debian's clients look for the socket in the first directory, and others in the second. */
const isolatedServer = `${findServerPrograms}
case "$1" in -V|--version|--help|--single) exec postgres "$@";; esac
mkdir -p /var/run/postgresql 2> /dev/null
for each in /var/run/postgresql /tmp; do [ ! -w $each ] || sockets=\${sockets:+$sockets,}$each; done
exec postgres -c listen_addresses='*' -c unix_socket_directories="$sockets" "$@"`;

/**
 * PostgreSQL doesn't run as root. The user that replaces root keeps its access to files, because
 * the Pod's directory is inside one that only root can enter.
 */
const confineServerProgram = `${exportDataFolder}
${relocatePaths}
# On macOS, postgres doesn't start without a locale.
export LC_ALL="\${LC_ALL:-C}"
run() {
  [ "$(id -u)" = 0 ] || exec "$real" "$@"
  [ ! -d "$PGDATA" ] || chown -RH 65534 "$PGDATA"
  exec setpriv --reuid=65534 --regid=65534 --clear-groups --securebits=+no_setuid_fixup \\
    --inh-caps=-all,+dac_override --ambient-caps=+dac_override "$real" "$@"
}`;

const confinedServer = `${confineServerProgram}
case "$1" in -V|--version|--help|--single) run "$@";; esac
run "$@" -c listen_addresses=127.0.0.1 -c port="$(lease_port "\${PGPORT:-5432}" "$@")" -c unix_socket_directories= -c dynamic_shared_memory_type=mmap`;

/** The path of a socket would be too long, so the Pod's own clients log in with the password. */
const confinedClient = `${readSetting}
host=$PGHOST port=\${PGPORT:-5432}
${extractAddress('-p', "*'|postgres://'*|*'|postgresql://'*|*'|--dbname=postgres'*://*")}
if is_own_host "$host"; then
  read_setting POSTGRES_PASSWORD
  export PGPASSWORD="\${PGPASSWORD:-$(printf '%s\\n' "$POSTGRES_PASSWORD" | head -n 1)}"
fi
PGHOST=127.0.0.1 PGPORT=$(reach_port "$host" "$port") PGUSER=\${PGUSER:-postgres} exec "$real" "$@"`;

const tools = ['initdb', 'pg_ctl'];
const clients = [
  ...['psql', 'pg_isready', 'pg_dump', 'pg_dumpall', 'pg_restore', 'pgbench'],
  ...['createdb', 'createuser', 'dropdb', 'dropuser'],
];

/** Follows the official image's documentation: https://hub.docker.com/_/postgres. */
export const postgresImage: Image = {
  names: ['postgres'],
  runs: {
    entrypoint,
    args: [],
    needs: { program: 'postgres', package: 'postgresql', brew: 'postgresql@17' },
    ports: [5432],
  },
  files: createEntrypoint(['postgres'], startPostgres),
  scripts: {
    postgres: isolatedServer,
    ...shareScript(tools, `${findServerPrograms}\nexec "\${0##*/}" "$@"`),
  },
  shims: {
    postgres: confinedServer,
    ...shareScript(tools, `${confineServerProgram}\nrun "$@"`),
    ...shareScript(clients, confinedClient),
  },
  hasTag: versionsUpTo([19, 9]),
  user: 999,
  // After SIGTERM, the server would wait for its clients to disconnect.
  stopSignal: 'SIGINT',
};
