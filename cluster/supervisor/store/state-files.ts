import { closeSync, existsSync, fdatasync, fsyncSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { SavedLines } from '../../kubernetes/etcd/saved/saved-state.ts';
import { appendAtomically } from './append-atomically.ts';
import { claimLog, isLogLost, LogLost } from './claim-log.ts';
import {
  createGeneration,
  findCorruption,
  listGenerations,
  pruneGenerations,
  readLines,
} from './generations.ts';
import { repairStateFiles } from './repair-state-files.ts';

/**
 * How long a write may wait for fsync. A process crash loses nothing, and a host crash loses at
 * most this much.
 */
const syncDelayMs = 1000;

/**
 * A cluster's state on disk: a snapshot such as `snapshot.7`, plus every later write in `log.7`.
 * Each new snapshot starts the next generation. The previous generation is kept in case the new one
 * gets corrupted.
 */
export class StateFiles {
  readonly #folder: string;
  #generation = 0;
  #log = 0;
  #syncTimer: NodeJS.Timeout | undefined;
  /** Notices for the user about any corruption that was repaired. */
  readonly remarks: string[] = [];

  /** Throws MachineFault if the files are corrupt beyond repair. */
  constructor(folder: string) {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    this.#folder = folder;
    const problem = findCorruption(folder);
    if (problem) this.remarks.push(repairStateFiles(folder, problem));
    this.#open();
  }

  /**
   * True if writes would never be read again, because the files were deleted or another process
   * took them over.
   */
  get isLost(): boolean {
    return isLogLost(this.#log, this.#path('log'));
  }

  read(): SavedLines {
    const snapshot = this.#path('snapshot');
    return {
      snapshot: existsSync(snapshot) ? readLines(snapshot) : [],
      log: readLines(this.#path('log')),
    };
  }

  /**
   * Falls back to the newest complete state after `problem` was found in the current one. Throws
   * MachineFault if there is none.
   */
  repair(problem: string): void {
    this.close();
    this.remarks.push(repairStateFiles(this.#folder, problem));
    this.#open();
  }

  /** Appends lines to the log. Once this returns, they survive a crash of this process. */
  append(lines: readonly string[]): void {
    if (lines.length === 0) return;
    appendAtomically(this.#log, `${lines.join('\n')}\n`);
    if (this.isLost) throw new LogLost();
    this.#syncTimer ??= setTimeout(() => this.#sync(), syncDelayMs).unref();
  }

  /** Starts a new generation. The snapshot must include all earlier writes. */
  replace(snapshot: readonly string[]): void {
    if (this.isLost) throw new LogLost();
    const next = this.#generation + 1;
    const log = createGeneration(this.#folder, next, snapshot);
    this.close();
    this.#log = log;
    this.#generation = next;
    pruneGenerations(this.#folder, next);
  }

  close(): void {
    clearTimeout(this.#syncTimer);
    this.#syncTimer = undefined;
    fsyncSync(this.#log);
    closeSync(this.#log);
  }

  #open(): void {
    [this.#generation = 0] = listGenerations(this.#folder, 'snapshot');
    pruneGenerations(this.#folder, this.#generation);
    this.#log = claimLog(this.#path('log'));
  }

  #sync(): void {
    this.#syncTimer = undefined;
    // Ignore errors: the file may have been closed in the meantime, which also syncs it.
    fdatasync(this.#log, () => {});
  }

  #path(kind: 'snapshot' | 'log'): string {
    return join(this.#folder, `${kind}.${this.#generation}`);
  }
}
