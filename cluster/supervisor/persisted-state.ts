import type { SavedLines } from '../kubernetes/etcd/saved/saved-state.ts';
import type { CoreOutput } from '../kubernetes/live/exchange.ts';
import type { StateFiles } from './store/state-files.ts';

/** A log of this many characters is worth replacing with a snapshot. */
const minLogCharsForSnapshot = 4 * 2 ** 20;
// Every 20,000 lines, and every 32 Mi characters, of saved state add 1 to `timeoutFactor`. Normal
// work on that much state takes less than a fifth of the core's base timeout.
const linesPerExtraTimeout = 20_000;
const charsPerExtraTimeout = 32 * 2 ** 20;

/**
 * A cluster's state on disk: a snapshot plus a log of later writes. Both come from the core, the
 * sandboxed process that runs the Kubernetes components. The class tracks their size, to decide
 * when to take a snapshot and how much longer the core may take to respond.
 */
export class PersistedState {
  readonly #files: Pick<StateFiles, 'read' | 'append' | 'replace'>;
  #snapshotChars = 0;
  #logChars = 0;
  #lineCount = 0;

  constructor(files: Pick<StateFiles, 'read' | 'append' | 'replace'>) {
    this.#files = files;
  }

  read(): SavedLines {
    const saved = this.#files.read();
    this.#measure(saved);
    return saved;
  }

  /**
   * Replaces the saved state if the core sent a snapshot, and otherwise appends its log lines.
   * Throws if the disk write fails.
   */
  save({ snapshot, log }: Pick<CoreOutput, 'snapshot' | 'log'>): void {
    if (snapshot) {
      this.#files.replace(snapshot);
      this.#measure({ snapshot, log: [] });
      return;
    }
    this.#files.append(log);
    this.#logChars += countCharacters(log);
    this.#lineCount += log.length;
  }

  /** A snapshot is as large as the state, so a larger state waits for more writes. */
  get isSnapshotDue(): boolean {
    return this.#logChars > Math.max(minLogCharsForSnapshot, this.#snapshotChars / 4);
  }

  /**
   * The multiplier for the core's timeouts. It's 1 for an empty cluster and grows with the state.
   */
  get timeoutFactor(): number {
    return (
      1 +
      this.#lineCount / linesPerExtraTimeout +
      (this.#snapshotChars + this.#logChars) / charsPerExtraTimeout
    );
  }

  #measure({ snapshot, log }: SavedLines): void {
    this.#snapshotChars = countCharacters(snapshot);
    this.#logChars = countCharacters(log);
    this.#lineCount = snapshot.length + log.length;
  }
}

function countCharacters(lines: readonly string[]): number {
  return lines.reduce((sum, { length }) => sum + length, 0);
}
