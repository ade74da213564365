import { spawnSync } from 'node:child_process';
import { getPersistentUid } from '../../../grader/hosting.ts';

/** A host directory that a Pod's shim can see. */
export interface HostFolder {
  readonly source: string;
  /** Its path for the shim. */
  readonly target: string;
  readonly isReadOnly?: boolean;
}

/**
 * Where the directories are mounted first when the cluster runs as root. Pods then run as another
 * user, who can't enter root's directories. The mount hides this path from bubblewrap, so it has to
 * be one where no program can be installed.
 */
const stagingPath = '/sys';

/**
 * Takes the Pod's user, then a directory and `ro` or `rw` for each mount, then `--` and a command.
 * The `chown` lets Pods modify files that root put there, as on a real node. Its errors are ignored
 * because other Pods may delete files meanwhile.
 */
const stagingScript = `
user=$1; shift; index=0
mount -n -t tmpfs staging ${stagingPath} || exit
while [ "$1" != -- ]; do
  [ "$2" = ro ] || chown -hR "$user:$user" "$1" 2>/dev/null
  mount -n --rbind -o X-mount.mkdir "$1" "${stagingPath}/$index" || exit
  index=$((index + 1)); shift 2
done
shift; exec "$@"`;

/** Returns the bubblewrap arguments that mount these directories. Use it with `stageHostFolders`. */
export function bindHostFolders(folders: readonly HostFolder[]): string[] {
  return folders.flatMap(({ source, target, isReadOnly }, index) => [
    isReadOnly ? '--ro-bind' : '--bind',
    getPersistentUid() === null ? source : `${stagingPath}/${index}`,
    target,
  ]);
}

/** When running as root, wraps the command so that the Pod's user can reach the directories. */
export function stageHostFolders(
  folders: readonly HostFolder[],
  command: readonly string[],
): string[] {
  const user = getPersistentUid();
  if (user === null) return [...command];
  const mounts = folders.flatMap(({ source, isReadOnly }) => [source, isReadOnly ? 'ro' : 'rw']);
  const script = ['sh', '-c', stagingScript, 'sh', `${user}`, ...mounts, '--'];
  return ['unshare', '--mount', ...script, ...command];
}

let canStage: boolean | undefined;

/** Returns false for root in a container that may create user namespaces, but no mounts. */
export function canMountHostFolders(): boolean {
  const [program, ...args] = stageHostFolders([], ['true']);
  canStage ??= getPersistentUid() === null || spawnSync(program!, args).status === 0;
  return canStage;
}
