import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { readSnapshotFile, restoreCluster } from '../../../cluster/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { withInterrupt } from '../../interrupt.ts';
import { printText } from '../../terminal.ts';
import { confirm } from '../confirm.ts';
import {
  type ClusterOptions,
  findThrowaway,
  findWorkspaceRoot,
  requireCluster,
} from './current-cluster.ts';

interface RestoreOptions extends ClusterOptions {
  readonly yes?: boolean;
}

const howToSave = 'Pass a file created by `etcdctl snapshot save`.';
const dataLossWarning =
  'Restoring replaces every object in your own cluster. All changes since the snapshot will be lost.';

/**
 * Restarts the cluster from an etcd snapshot. Asks for confirmation unless it's a throwaway
 * cluster.
 */
export async function restore(file: string, { yes, ...options }: RestoreOptions): Promise<void> {
  const snapshot = await readSnapshot(file);
  const throwaway = await findThrowaway(options);
  const root = throwaway?.root ?? findWorkspaceRoot(options);
  const { parts } = await (await requireCluster(options, root)).view();
  if (!throwaway && !yes && !(await confirmDataLoss()))
    return void printText('Nothing was changed.\n');
  const own = parts.filter((part) => part.own).map(({ exercise }) => exercise);
  // Stopping halfway would leave the cluster down, with nothing to say which objects it has.
  await withInterrupt(() => restoreCluster(root, own, snapshot));
  printText(
    `Restored ${snapshot.kvs.length} keys to etcd, as they were at revision ${snapshot.revision}.\nAll components and containers are restarting. Files in volumes are unchanged.\n`,
  );
}

/**
 * Reads a snapshot and checks that it came from one of the course's clusters. Throws UsageError.
 */
async function readSnapshot(file: string) {
  const snapshot = await readSnapshotFile(readBytes(file));
  if (!snapshot)
    throw new UsageError(`${file} isn't an etcd snapshot, or it's corrupted.`, howToSave);
  // A real apiserver stores protobuf, whereas ours stores JSON.
  const namespace = snapshot.kvs.find(({ key }) => key === '/registry/namespaces/default');
  if (namespace?.value.startsWith('{')) return snapshot;
  throw new UsageError(
    `${file} is an etcd snapshot, but not from one of this course's clusters.`,
    'To create one, run `etcdctl snapshot save` inside `npx course cluster shell`.',
  );
}

function readBytes(file: string): Buffer {
  try {
    return readFileSync(file);
  } catch (error) {
    throw new UsageError(
      `Can't read ${resolve(file)} (${(error as NodeJS.ErrnoException).code}).`,
      howToSave,
    );
  }
}

async function confirmDataLoss(): Promise<boolean> {
  if (!process.stdin.isTTY)
    throw new UsageError(
      dataLossWarning,
      "Can't ask for confirmation here. To restore anyway, add --yes.",
    );
  return confirm(`${dataLossWarning}\nRestore the snapshot?`);
}
