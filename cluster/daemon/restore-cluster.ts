import { parseSavedState } from '../kubernetes/etcd/saved/saved-state.ts';
import { serializeSnapshot } from '../kubernetes/etcd/saved/snapshot.ts';
import type { SnapshotContents } from '../servers/etcd/snapshot/read-snapshot-file.ts';
import { StateFiles } from '../supervisor/store/state-files.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { findRunning } from './find-running.ts';
import { startInBackground } from './start-cluster.ts';
import { stopCluster } from './stop-cluster.ts';

/** Stops the cluster of a workspace, and starts it with these parts from a snapshot. */
export async function restoreCluster(
  root: string,
  own: readonly string[],
  contents: SnapshotContents,
): Promise<void> {
  const folder = new ClusterFolder(root);
  const debugPort = (await findRunning(folder))?.debugPort;
  await stopCluster(root);
  replaceState(new StateFiles(folder.state), contents);
  await startInBackground({ root, own, ...(debugPort && { debugPort }) });
}

/**
 * The revision goes on above all that clients have seen, and what came before counts as compacted. So a client that watches lists
 * again, as after `etcdutl snapshot restore --bump-revision --mark-compacted`.
 */
function replaceState(state: StateFiles, contents: SnapshotContents): void {
  try {
    const { term, index, revision, writes } = parseSavedState(state.read());
    // Each write has taken one revision at most.
    const next = Math.max(contents.revision, revision + writes.length) + 1;
    state.replace(serializeSnapshot({ ...contents, term, index, revision: next }));
  } finally {
    state.close();
  }
}
