import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot, readSources } from '../../grader/index.ts';
import { deleteThrowaway } from '../daemon/delete-cluster.ts';
import { startInBackground } from '../daemon/start-cluster.ts';
import { stopCluster } from '../daemon/stop-cluster.ts';
import { getCheckRootPrefix, writeThrowawayInfo } from '../daemon/throwaway-info.ts';

/** A temporary cluster that runs alongside the learner's own, with the same solution files. */
export interface FreshCluster {
  /** The cluster's temporary workspace. */
  readonly root: string;
  /** Stops the cluster and deletes all its files. */
  readonly remove: () => Promise<void>;
}

/**
 * Starts a temporary cluster that uses the workspace's files for the exercises in `own`. It deletes
 * itself when this process exits, even after `kill -9`.
 */
export async function startFreshCluster(
  workspace: string,
  own: readonly string[],
): Promise<FreshCluster> {
  const root = mkdtempSync(getCheckRootPrefix());
  mkdirSync(join(root, '.course'));
  writeThrowawayInfo(root, { owner: process.pid });
  for (const { id, file } of readCatalog(courseRoot)) {
    if (!own.includes(id)) continue;
    for (const [path, content] of readSources(workspace, file)) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), content);
    }
  }
  const remove = async () => {
    await stopCluster(root, { force: true });
    deleteThrowaway(root);
  };
  try {
    await startInBackground({ root, own });
  } catch (error) {
    await remove();
    throw error;
  }
  return { root, remove };
}
