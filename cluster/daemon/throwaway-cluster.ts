import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Mistake } from '../kubernetes/live/component-switches.ts';
import { saveSnapshot } from '../servers/etcd/snapshot/save-snapshot.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { deleteThrowaway } from './delete-cluster.ts';
import { findRunningRecord } from './find-running-record.ts';
import { isResumable } from './is-abandoned.ts';
import { isAlive } from './is-alive.ts';
import { findCluster } from './running-cluster.ts';
import { hasStageCopy, restoreStageCopy, saveStageCopy } from './stage-copy.ts';
import { openStageFiles, readPassTime, seizeStageLock } from './stage-files.ts';
import { startInBackground } from './start-cluster.ts';
import { type StoppedCluster, stopCluster } from './stop-cluster.ts';
import {
  getThrowawayLink,
  getThrowawayRoot,
  readThrowawayInfo,
  type ThrowawayInfo,
  writeThrowawayInfo,
} from './throwaway-info.ts';

/** A temporary cluster, next to the workspace's own, for goals that break the control plane. */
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

  /** Whether another process is watching the goal, and will delete the cluster when it exits. */
  get isWatchedElsewhere(): boolean {
    const owner = readThrowawayInfo(this.root)?.owner;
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
  get isResumable(): boolean {
    return isResumable(this.root);
  }

  /** Whether `release` has stopped it. */
  get isReleased(): boolean {
    return readThrowawayInfo(this.root)?.isReleased === true;
  }

  async isRunning(): Promise<boolean> {
    return (
      this.goal !== undefined &&
      (await findRunningRecord(new ClusterFolder(this.root))) !== undefined
    );
  }

  /** Starts a fresh cluster, which deletes itself when this process exits. */
  async start(goal: string, injectedBug?: Mistake, own: readonly string[] = []): Promise<void> {
    await this.remove();
    mkdirSync(join(this.root, '.course'), { recursive: true, mode: 0o700 });
    // The directory contains private keys.
    writeFileSync(join(this.root, '.gitignore'), '*\n');
    const mistake =
      injectedBug &&
      `{ component: ${JSON.stringify(injectedBug.component)}, plant: ${injectedBug.plant} }`;
    writeThrowawayInfo(this.root, {
      goal,
      owner: process.pid,
      mistake,
      usesWorkspace: own.length > 0,
    });
    symlinkSync(relative(this.root, this.kubeconfig), this.link);
    await startInBackground({ root: this.root, own }).catch(async (error) => {
      await this.remove();
      throw error;
    });
  }

  /** Saves an etcd snapshot in the `backups` directory. */
  async backUp(name: string): Promise<void> {
    const { request } = (await findCluster(this.root))!;
    mkdirSync(join(this.root, 'backups'), { recursive: true });
    writeFileSync(join(this.root, 'backups', name), await saveSnapshot(request));
  }

  /** Copies the cluster for `rollBack`. If the disk is full, the goal goes on without a copy. */
  saveStage(index: number): void {
    try {
      saveStageCopy(this.root, index);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    }
  }

  canRollBack(index: number): boolean {
    return hasStageCopy(this.root, index);
  }

  /** Restarts the cluster as it was just before stage `index` was set up. */
  async rollBack(index: number, own: readonly string[]): Promise<void> {
    // The lock keeps a watcher in another terminal from setting the stage up too early.
    const lock = seizeStageLock(this.root);
    try {
      this.#update({ rollsBackTo: index });
      await this.resume(own);
    } finally {
      lock?.release();
    }
  }

  /** Chooses between the learner's files and the reference solutions, from the next start on. */
  switchTo(files: 'workspace' | 'references'): void {
    this.#update({ usesWorkspace: files === 'workspace' });
  }

  /** Makes the cluster stop when this process exits. */
  attach(): void {
    this.#update({ owner: process.pid });
  }

  /** Lets the cluster outlive this process. */
  detach(): void {
    this.#update({ owner: undefined });
  }

  makeResumable(): void {
    this.#update({ isResumable: true });
  }

  /** Stops the cluster if its goal can be continued later, and deletes it otherwise. */
  async release(): Promise<StoppedCluster | undefined> {
    if (!this.isResumable) return void (await this.remove());
    this.#update({ isReleased: true, owner: undefined });
    return stopCluster(this.root);
  }

  /** Returns whether `release` has stopped the cluster of this goal. */
  async isSuspended(goal: string): Promise<boolean> {
    return this.goal === goal && this.isResumable && !(await this.isRunning());
  }

  /** Starts a suspended cluster. One that began with the reference solutions keeps them. */
  async resume(own: readonly string[]): Promise<void> {
    const { goal, rollsBackTo } = readThrowawayInfo(this.root)!;
    // After a reboot, the previous owner's PID may belong to any process.
    if (!this.isWatchedElsewhere || !(await this.isRunning())) this.attach();
    this.#update({ isReleased: false });
    const rollsBack = rollsBackTo !== undefined && this.canRollBack(rollsBackTo);
    // A cluster whose owner was killed may still be shutting down.
    await stopCluster(this.root, { force: rollsBack });
    if (rollsBack) {
      const record = { goal: goal!, index: rollsBackTo - 1, state: 'passed' } as const;
      openStageFiles(this.root).write('stage', record);
      restoreStageCopy(this.root, rollsBackTo);
      this.#update({ rollsBackTo: undefined });
    }
    await startInBackground({ root: this.root, own: this.usesWorkspace ? own : [] });
  }

  #update(changes: ThrowawayInfo): void {
    const info = readThrowawayInfo(this.root);
    if (info) writeThrowawayInfo(this.root, { ...info, ...changes });
  }

  /**
   * Stops and deletes the cluster, leaving only a placeholder kubeconfig. Does nothing if there is
   * no cluster.
   */
  async remove(): Promise<void> {
    await stopCluster(this.root, { force: true });
    deleteThrowaway(this.root);
  }
}
