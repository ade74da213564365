// The shell code that the database images share.
import { wrapperFolder } from '../image-files.ts';

/** Runs the image's `docker-entrypoint.sh`, even if the container sets its own PATH. */
export const entrypoint = [
  'sh',
  '-c',
  `PATH="$POD_FILES${wrapperFolder}:$PATH"; exec docker-entrypoint.sh "$@"`,
  'sh',
];

/** Lets a script in an isolated Pod run the host's program of the same name. */
export const useHostPath = `PATH=\${PATH##*${wrapperFolder}:}`;

/** Defines `read_setting NAME...`, which exports each variable, from `NAME_FILE` if that is set. */
export const readSetting = `
read_setting() {
  for name; do
    eval "value=\\$$name file=\\$\${name}_FILE"
    [ -n "$file" ] || continue
    [ -z "$value" ] || { echo "error: both $name and \${name}_FILE are set. Remove one." >&2; exit 1; }
    value=$(cat "$POD_FILES$file")
    export "$name=$value"
    unset "\${name}_FILE"
  done
}`;

/**
 * Returns the `docker-entrypoint.sh` of a SQL server. Like the official ones, it passes flags to
 * the server, runs any other command unchanged, and needs bash because it sources users' scripts.
 *
 * `script` defines `docker_process_sql`, which runs the SQL on its stdin. It can call
 * `start_temporary_server CHECK COMMAND...`, in a subshell whose end stops that server.
 */
export function createEntrypoint(servers: readonly string[], script: string) {
  const text = `#!/usr/bin/env bash
set -eo pipefail
case "$1" in ''|-*) set -- ${servers[0]} "$@";; esac
case "$1" in ${servers.join('|')}) ;; *) exec "$@";; esac
case " $* " in *' --help '*|*' --version '*|*' -V '*) exec "$@";; esac
shift
${readSetting}
fail() { printf '%s\\n' "$@" >&2; exit 1; }
warn_ignored() { echo "Warning: this cluster's ${servers[0]} ignores $1." >&2; }
start_temporary_server() {
  "\${@:2}" &
  temporary_pid=$!
  trap 'kill $temporary_pid 2> /dev/null && wait $temporary_pid' EXIT
  until $1 &> /dev/null; do
    kill -0 $temporary_pid 2> /dev/null || fail 'The server failed to start.'
    sleep 0.1
  done
}
run_init_scripts() {
  for script in "$POD_FILES"/docker-entrypoint-initdb.d/*; do
    [ -e "$script" ] || continue
    echo "docker-entrypoint.sh: running \${script#"$POD_FILES"}"
    case "$script" in
      *.sh) if [ -x "$script" ]; then "$script"; else . "$script"; fi;;
      *.sql) docker_process_sql < "$script";;
      *.sql.gz) gzip -dc < "$script" | docker_process_sql;;
      *.sql.bz2) bzip2 -dc < "$script" | docker_process_sql;;
      *.sql.xz) xz -dc < "$script" | docker_process_sql;;
      *.sql.zst) zstd -dc < "$script" | docker_process_sql;;
      *) warn_ignored "\${script##*/}, which is neither a .sh nor a .sql file";;
    esac
  done
}
${script}
`;
  return { [`${wrapperFolder}/docker-entrypoint.sh`]: text };
}

/**
 * Moves the address out of a client's arguments and into `$host` and `$port`. A URL loses only its
 * address. `urlPattern` is matched against the previous argument, a `|` and the current one.
 * Redis has no `-hHOST`, so there it's a value.
 */
export function extractAddress(portFlag: string, urlPattern = "''"): string {
  return `
previous=
for arg; do
  shift
  case "$previous|$arg" in
    '-h|'*|'--host|'*) host=$arg;;
    '${portFlag}|'*|'--port|'*) port=$arg;;
    ${urlPattern})
      rest=\${arg#*://}; authority=\${rest%%[/?]*}; address=\${authority##*@}
      host=\${address%:*}
      case "$address" in *:*) port=\${address##*:};; esac
      set -- "$@" "\${arg%%://*}://\${authority%"$address"}\${rest#"$authority"}";;
    *) case "$arg" in
      -h|--host|${portFlag}|--port) ;;
      --host=*) host=\${arg#*=};;
      --port=*) port=\${arg#*=};;
      -h*) case "$0" in *redis-*) set -- "$@" "$arg";; *) host=\${arg#-h};; esac;;
      ${portFlag}[0-9]*) port=\${arg#${portFlag}};;
      *) set -- "$@" "$arg";;
    esac;;
  esac
  previous=$arg
done`;
}

/** Moves the absolute paths in a server's arguments into the container's directory. */
export const relocatePaths = `
for arg; do
  shift
  case "$arg" in
    *"$POD_FILES"*|*=/dev/*|*=/usr/*) ;;
    /*) arg=$POD_FILES$arg;;
    *=/*) arg=\${arg%%=/*}=$POD_FILES/\${arg#*=/};;
  esac
  set -- "$@" "$arg"
done`;

/** Gives several programs the same script. */
export function shareScript(names: readonly string[], script: string): Record<string, string> {
  return Object.fromEntries(names.map((name) => [name, script]));
}
