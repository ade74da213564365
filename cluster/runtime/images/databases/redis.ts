import type { Image } from '../image.ts';
import { versionsUpTo } from '../tags.ts';
import { entrypoint, extractAddress, shareScript, useHostPath } from './shell-snippets.ts';

/**
 * The official image works in /data and turns off protected mode, unless a config file turns it on.
 * That file has to stay the first argument.
 */
const addServerDefaults = `
config=
case "$1" in ''|-*) ;; *) config=$1; shift;; esac
if [ -n "$POD_FILES" ] || [ "$PWD" = / ]; then
  if mkdir -p "$POD_FILES/data" 2> /dev/null; then cd "$POD_FILES/data"; fi
fi
grep -qs '^protected-mode' "$config" || set -- --protected-mode no "$@"
set -- \${config:+"$config"} "$@"`;

const findLeader = `leader=$(printf ' %s' "$@" | sed -nE 's/.* --(replicaof|slaveof) ([^ ]+ [0-9]+).*/\\2/p')`;

/** A replica leaves the other addresses free, because its leader has the same port there. */
const isolatedServer = `${useHostPath}
case "$1" in -v|--version|-h|--help|-) exec redis-server "$@";; esac
${addServerDefaults}
${findLeader}
[ -z "$leader" ] || set -- "$@" --bind 127.0.0.1 $(hostname -i)
exec redis-server "$@"`;

/** Later arguments override earlier ones and the config file. */
const confinedServer = `
case "$1" in -v|--version|-h|--help) exec "$real" "$@";; esac
case "$1" in /*) file=$POD_FILES\${1#"$POD_FILES"}; shift; set -- "$file" "$@";; esac
${addServerDefaults}
${findLeader}
[ -z "$leader" ] || set -- "$@" --replicaof 127.0.0.1 "$(reach_port $leader)"
port=$(lease_port 6379 "$(grep -s '^port ' "$config")" "$@")
exec "$real" "$@" --bind 127.0.0.1 --port "$port" --dir "$POD_FILES/data" --pidfile '' --logfile ''`;

const confinedClient = `
host= port=6379
${extractAddress('-p', "'-u|'*")}
exec "$real" -p "$(reach_port "$host" "$port")" "$@"`;

const runs = {
  entrypoint,
  args: [],
  needs: { program: 'redis-server', package: 'redis-server', brew: 'redis' },
  ports: [6379],
};

const programs = {
  scripts: {
    'docker-entrypoint.sh': `case "$1" in ''|-*|*.conf) set -- redis-server "$@";; esac\nexec "$@"`,
    'redis-server': isolatedServer,
    'valkey-server': 'exec redis-server "$@"',
    'valkey-cli': 'exec redis-cli "$@"',
  },
  shims: {
    'redis-server': confinedServer,
    ...shareScript(['redis-cli', 'redis-benchmark'], confinedClient),
  },
};

/** Redis, and the follower from the guestbook tutorial. */
export const redisImages: readonly Image[] = [
  { names: ['redis', 'valkey'], runs, ...programs, hasTag: versionsUpTo([8, 9]) },
  {
    names: ['gb-redis-follower'],
    runs: { ...runs, args: ['redis-server', '--replicaof', 'redis-leader', '6379'] },
    ...programs,
  },
];
