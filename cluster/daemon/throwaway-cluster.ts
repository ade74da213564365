import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { GoalLifetime } from '../goals/engine/stages/goal-machine.ts';
import type { Mistake } from '../kubernetes/live/component-switches.ts';
import { saveSnapshot } from '../servers/etcd/snapshot/save-snapshot.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { deleteThrowaway } from './delete-cluster.ts';
import { findRunningRecord } from './find-running-record.ts';
import { isAbandoned, isDisposable } from './is-abandoned.ts';
import { isAlive } from './is-alive.ts';
import { findCluster } from './running-cluster.ts';
import { hasStageCopy, restoreStageCopy, saveStageCopy } from './stage-copy.ts';
import { readPassTime } from './stage-files.ts';
import { startInBackground } from './start-cluster.ts';
import { type StoppedCluster, stopCluster } from './stop-cluster.ts';
import {
  getThrowawayLink,
  getThrowawayRoot,
  readThrowawayInfo,
  type ThrowawayInfo,
  writeThrowawayInfo,
} from './throwaway-info.ts';

/** A temporary cluster, next to the workspace's own, for one goal. */
export class ThrowawayCluster {
  /** The directory to pass wherever a workspace is expected. */
  readonly root: string;
  readonly kubeconfig: string;
  /**
   * A symlink to the kubeconfig that's removed with the cluster, so that a shell can fall back to
   * another cluster.
   */
  readonly link: string;

  constructor(workspace: string) {
    this.root = getThrowawayRoot(workspace);
    this.kubeconfig = new ClusterFolder(this.root).kubeconfig;
    this.link = getThrowawayLink(this.root);
  }

  /** The goal that the cluster was created for, even if it isn't running. */
  get goal(): string | undefined {
    return readThrowawayInfo(this.root)?.goal;
  }

  /** The process whose exit stops the cluster. */
  get owner(): number | undefined {
    return readThrowawayInfo(this.root)?.owner;
  }

  /** Whether another process is watching the goal, and will stop the cluster when it exits. */
  get isWatchedElsewhere(): boolean {
    const { owner } = this;
    return owner !== undefined && owner !== process.pid && isAlive(owner);
  }

  /** Whether its last stage has been passed, so that the cluster is only still there for a look. */
  get isOver(): boolean {
    return readPassTime(this.root) !== undefined;
  }

  /** Whether it runs the learner's files. */
  get usesWorkspace(): boolean {
    return readThrowawayInfo(this.root)?.usesWorkspace === true;
  }

  /** Whether its goal can be continued after a stop. */
  get isKept(): boolean {
    return !isDisposable(this.root);
  }

  /** One whose owner has exited is about to stop, so it doesn't count. */
  async isRunning(): Promise<boolean> {
    return (
      this.goal !== undefined &&
      !isAbandoned(this.root) &&
      (await findRunningRecord(new ClusterFolder(this.root))) !== undefined
    );
  }

  /** Creates the directory of a new cluster, in place of any other. */
  async create(goal: string, lifetime: GoalLifetime, injectedBug?: Mistake): Promise<void> {
    await this.remove();
    mkdirSync(new ClusterFolder(this.root).stages, { recursive: true, mode: 0o700 });
    // The directory contains private keys.
    writeFileSync(join(this.root, '.gitignore'), '*\n');
    const mistake =
      injectedBug &&
      `{ component: ${JSON.stringify(injectedBug.component)}, plant: ${injectedBug.plant} }`;
    writeThrowawayInfo(this.root, { goal, lifetime, mistake });
    symlinkSync(relative(this.root, this.kubeconfig), this.link);
  }

  /** Starts the cluster, which then stops when `owner` exits. One that's running keeps its owner. */
  async boot(own: readonly string[], owner = process.pid): Promise<void> {
    if (await this.isRunning()) return;
    this.#update({ owner });
    // A cluster whose owner was killed may still be shutting down.
    await stopCluster(this.root);
    await startInBackground({ root: this.root, own });
  }

  /** Stops the cluster until the learner comes back. */
  halt(): Promise<StoppedCluster | undefined> {
    this.detach();
    return stopCluster(this.root);
  }

  /** Does what the daemon does when its owner exits, whichever goal it has. */
  async abandon(): Promise<StoppedCluster | undefined> {
    return this.isKept ? this.halt() : void (await this.remove());
  }

  copy(index: number): void {
    saveStageCopy(this.root, index);
  }

  hasCopy(index: number): boolean {
    return hasStageCopy(this.root, index);
  }

  /** Restarts the cluster as it was just before stage `index` was set up. */
  async restore(index: number, own: readonly string[]): Promise<void> {
    // After a reboot, the previous owner's PID may belong to any process.
    const watcher = this.isWatchedElsewhere && (await this.isRunning()) ? this.owner : undefined;
    await stopCluster(this.root, { force: true });
    restoreStageCopy(this.root, index);
    await this.boot(own, watcher);
  }

  /** Saves an etcd snapshot in the `backups` directory. */
  async backUp(name: string): Promise<void> {
    const { request } = (await findCluster(this.root))!;
    mkdirSync(join(this.root, 'backups'), { recursive: true });
    writeFileSync(join(this.root, 'backups', name), await saveSnapshot(request));
  }

  /** Chooses between the learner's files and the reference solutions, from the next boot on. */
  chooseFiles(usesWorkspace: boolean): void {
    this.#update({ usesWorkspace });
  }

  /** Lets the cluster outlive this process. */
  detach(): void {
    this.#update({ owner: undefined });
  }

  /**
   * Stops and deletes the cluster, leaving only a placeholder kubeconfig. Does nothing if there is
   * no cluster.
   */
  async remove(): Promise<void> {
    await stopCluster(this.root, { force: true });
    deleteThrowaway(this.root);
  }

  #update(changes: ThrowawayInfo): void {
    const info = readThrowawayInfo(this.root);
    if (info) writeThrowawayInfo(this.root, { ...info, ...changes });
  }
}
