import { closeSync, existsSync, fdatasync, fsyncSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { SavedLines } from '../../kubernetes/etcd/saved/saved-state.ts';
import { appendAtomically } from './append-atomically.ts';
import {
  createGeneration,
  findCorruption,
  listGenerations,
  pruneGenerations,
  readLines,
} from './generations.ts';
import { repairStateFiles } from './repair-state-files.ts';
import { isLost, LogLost, takeLog } from './take-log.ts';

/** How long what was written may wait for the disk. A crash of the program loses nothing, one of the machine so much. */
const syncEveryMs = 1000;

/**
 * The state of a cluster on disk: `snapshot.7`, and in `log.7` every write since then. A new snapshot begins the next number.
 * The files of the number before stay, in case that the new ones are damaged one day.
 */
export class StateFiles {
  readonly #folder: string;
  #number = 0;
  #log = 0;
  #syncing: NodeJS.Timeout | undefined;
  /** What people should know of damage that was found. */
  readonly remarks: string[] = [];

  /** Throws MachineFault if the files are damaged beyond repair. */
  constructor(folder: string) {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    this.#folder = folder;
    const flaw = findCorruption(folder);
    if (flaw) this.remarks.push(repairStateFiles(folder, flaw));
    this.#open();
  }

  /** Whether nobody would ever read again what is written here: the files were deleted, or another program has taken them. */
  get isLost(): boolean {
    return isLost(this.#log, this.#path('log'));
  }

  read(): SavedLines {
    const snapshot = this.#path('snapshot');
    return {
      snapshot: existsSync(snapshot) ? readLines(snapshot) : [],
      log: readLines(this.#path('log')),
    };
  }

  /** Goes back to the newest whole state, because what was read has this flaw. Throws MachineFault. */
  mend(flaw: string): void {
    this.close();
    this.remarks.push(repairStateFiles(this.#folder, flaw));
    this.#open();
  }

  /** When it returns, a crash of this program loses none of the lines. */
  append(lines: readonly string[]): void {
    if (lines.length === 0) return;
    appendAtomically(this.#log, `${lines.join('\n')}\n`);
    if (this.isLost) throw new LogLost();
    this.#syncing ??= setTimeout(() => this.#sync(), syncEveryMs).unref();
  }

  /** Everything that was written before is in the snapshot. */
  replace(snapshot: readonly string[]): void {
    if (this.isLost) throw new LogLost();
    const next = this.#number + 1;
    const log = createGeneration(this.#folder, next, snapshot);
    this.close();
    this.#log = log;
    this.#number = next;
    pruneGenerations(this.#folder, next);
  }

  close(): void {
    clearTimeout(this.#syncing);
    this.#syncing = undefined;
    fsyncSync(this.#log);
    closeSync(this.#log);
  }

  #open(): void {
    [this.#number = 0] = listGenerations(this.#folder, 'snapshot');
    pruneGenerations(this.#folder, this.#number);
    this.#log = takeLog(this.#path('log'));
  }

  #sync(): void {
    this.#syncing = undefined;
    // It can have been closed meanwhile, and closing syncs, too.
    fdatasync(this.#log, () => {});
  }

  #path(kind: 'snapshot' | 'log'): string {
    return join(this.#folder, `${kind}.${this.#number}`);
  }
}
