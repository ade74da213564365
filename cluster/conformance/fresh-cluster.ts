import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { deleteCluster } from '../daemon/delete-cluster.ts';
import { startInBackground } from '../daemon/start-cluster.ts';
import { stopCluster } from '../daemon/stop-cluster.ts';

/** A cluster beside the learner's own, with the same files. */
export interface FreshCluster {
  /** The workspace in which it lives. */
  readonly root: string;
  /** Stops it and leaves nothing behind. */
  readonly remove: () => Promise<void>;
}

/** Starts a new cluster with the files that a workspace has for these exercises. */
export async function startFreshCluster(
  workspace: string,
  own: readonly string[],
): Promise<FreshCluster> {
  const home = mkdtempSync(join(tmpdir(), 'course-check-'));
  const root = join(home, 'checked');
  mkdirSync(root);
  for (const { id, file } of readCatalog(courseRoot)) {
    if (!own.includes(id)) continue;
    mkdirSync(dirname(join(root, file)), { recursive: true });
    cpSync(join(workspace, file), join(root, file));
  }
  const remove = async () => {
    await stopCluster(root);
    await deleteCluster(root);
    rmSync(home, { recursive: true, force: true });
  };
  try {
    await startInBackground({ root, own });
  } catch (error) {
    await remove();
    throw error;
  }
  return { root, remove };
}
