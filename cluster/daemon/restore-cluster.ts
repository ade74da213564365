import { parseSavedState } from '../kubernetes/etcd/saved/saved-state.ts';
import { serializeSnapshot } from '../kubernetes/etcd/saved/snapshot.ts';
import type { SnapshotContents } from '../servers/etcd/snapshot/read-snapshot-file.ts';
import { StateFiles } from '../supervisor/store/state-files.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { withClusterLock } from './cluster-lock.ts';
import { resumeDeletion } from './delete-cluster.ts';
import { findRunningRecord } from './find-running-record.ts';
import { startInBackground } from './start-cluster.ts';
import { stopCluster } from './stop-cluster.ts';

/**
 * Stops a workspace's cluster and restarts it from a snapshot, using the learner's files for the
 * exercises in `own`.
 */
export async function restoreCluster(
  root: string,
  own: readonly string[],
  contents: SnapshotContents,
): Promise<void> {
  const folder = new ClusterFolder(root);
  const { debugPort, pinned = [] } = (await findRunningRecord(folder)) ?? {};
  await stopCluster(root);
  await withClusterLock(folder, () => {
    resumeDeletion(folder);
    replaceState(new StateFiles(folder.state), contents);
  });
  await startInBackground({ root, own, pinned, ...(debugPort && { debugPort }) });
}

/**
 * Bumps the revision past anything clients have seen and marks earlier revisions as compacted. This
 * forces watchers to relist, like `etcdutl snapshot restore --bump-revision --mark-compacted`.
 */
function replaceState(state: StateFiles, contents: SnapshotContents): void {
  try {
    const { term, index, revision, writes } = parseSavedState(state.read());
    // Each write advanced the revision by at most one.
    const nextRevision = Math.max(contents.revision, revision + writes.length) + 1;
    state.replace(serializeSnapshot({ ...contents, term, index, revision: nextRevision }));
  } finally {
    state.close();
  }
}
