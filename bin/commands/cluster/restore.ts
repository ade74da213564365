import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { readSnapshotFile, restoreCluster } from '../../../cluster/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { printText } from '../../terminal.ts';
import { confirm } from '../confirm.ts';
import { type ClusterOptions, findRoot, findThrowaway, requireCluster } from './cluster-here.ts';

interface RestoreOptions extends ClusterOptions {
  readonly yes?: boolean;
}

const howToSave = 'Pass a file created by `etcdctl snapshot save`.';
const loss =
  'Restoring replaces every object in your own cluster. All changes since the snapshot will be lost.';

/** Starts the cluster again from a snapshot of etcd. On the learner's own cluster, it asks first. */
export async function restore(file: string, { yes, ...options }: RestoreOptions): Promise<void> {
  const contents = await readContents(file);
  const throwaway = await findThrowaway(options);
  const root = throwaway?.root ?? findRoot(options);
  const { parts } = await (await requireCluster(options, root)).view();
  if (!throwaway && !yes && !(await confirmLoss())) return void printText('Nothing was changed.\n');
  const own = parts.filter((part) => part.own).map(({ exercise }) => exercise);
  await restoreCluster(root, own, contents);
  printText(
    `Restored ${contents.kvs.length} keys to etcd, as they were at revision ${contents.revision}.\nAll components and containers are restarting. Files in volumes are unchanged.\n`,
  );
}

/** Throws UsageError. */
async function readContents(file: string) {
  const contents = await readSnapshotFile(readBytes(file));
  if (!contents)
    throw new UsageError(`${file} isn't an etcd snapshot, or it's corrupted.`, howToSave);
  // A real apiserver stores protobuf, and ours JSON.
  const namespace = contents.kvs.find(({ key }) => key === '/registry/namespaces/default');
  if (namespace?.value.startsWith('{')) return contents;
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

async function confirmLoss(): Promise<boolean> {
  if (!process.stdin.isTTY)
    throw new UsageError(loss, "Can't ask for confirmation here. To restore anyway, add --yes.");
  return confirm(`${loss}\nRestore the snapshot?`);
}
