import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Mistake } from '../kubernetes/live/component-switches.ts';
import { saveSnapshot } from '../servers/etcd/snapshot/save-snapshot.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { deleteThrowaway } from './delete-cluster.ts';
import { findRunning } from './find-running.ts';
import { findCluster } from './running-cluster.ts';
import { startInBackground } from './start-cluster.ts';
import { stopCluster } from './stop-cluster.ts';
import { noteThrowaway, readThrowaway, throwawayLink, throwawayRoot } from './throwaway-note.ts';

/** The cluster beside a workspace's own in which goals break the control plane. It has only the course's parts. */
export class Throwaway {
  /** What takes the place of the workspace for all that asks for one. */
  readonly root: string;
  readonly kubeconfig: string;
  /** The same file, for a shell that goes on with another cluster when this one is gone. */
  readonly link: string;

  constructor(workspace: string) {
    this.root = throwawayRoot(workspace);
    this.kubeconfig = new ClusterFolder(this.root).kubeconfig;
    this.link = throwawayLink(this.root);
  }

  /** The goal for which it was made, also while it does not run. */
  get goal(): string | undefined {
    return readThrowaway(this.root)?.goal;
  }

  async runs(): Promise<boolean> {
    return (
      this.goal !== undefined && (await findRunning(new ClusterFolder(this.root))) !== undefined
    );
  }

  /** Starts a new one, which removes itself when this process ends. */
  async start(goal: string, planted?: Mistake): Promise<void> {
    await this.remove();
    mkdirSync(join(this.root, '.course'), { recursive: true, mode: 0o700 });
    // It holds keys.
    writeFileSync(join(this.root, '.gitignore'), '*\n');
    const mistake =
      planted && `{ component: ${JSON.stringify(planted.component)}, plant: ${planted.plant} }`;
    noteThrowaway(this.root, { goal, owner: process.pid, mistake });
    symlinkSync(relative(this.root, this.kubeconfig), this.link);
    await startInBackground({ root: this.root, own: [] }).catch(async (error) => {
      await this.remove();
      throw error;
    });
  }

  /** Saves a snapshot of its etcd in its folder `backups`. */
  async backUp(name: string): Promise<void> {
    const { ask } = (await findCluster(this.root))!;
    mkdirSync(join(this.root, 'backups'), { recursive: true });
    writeFileSync(join(this.root, 'backups', name), await saveSnapshot(ask));
  }

  /** Lets it outlive this process. */
  keep(): void {
    const note = readThrowaway(this.root);
    if (note) noteThrowaway(this.root, { ...note, owner: undefined });
  }

  /** Stops it and leaves only a kubeconfig that leads nowhere. Does nothing if there is none. */
  async remove(): Promise<void> {
    await stopCluster(this.root);
    deleteThrowaway(this.root);
  }
}
