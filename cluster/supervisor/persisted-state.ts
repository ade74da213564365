import type { SavedLines } from '../kubernetes/etcd/saved/saved-state.ts';
import type { CoreOutput } from '../kubernetes/live/exchange.ts';
import type { StateFiles } from './store/state-files.ts';

/** A log of this many characters is worth replacing with a snapshot. */
const minLogCharsForSnapshot = 4 * 2 ** 20;
/**
 * Each of these adds 1 to the timeout factor. Normal work on that much state takes less than a
 * fifth of the timeout.
 */
const [linesPerTimeout, charsPerTimeout] = [20_000, 32 * 2 ** 20];

/**
 * A cluster's state on disk. It tracks the size, to decide when to take a snapshot and how to scale
 * timeouts.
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

  /** Saves a core's output. Throws if the disk write fails. */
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

  /** How much longer than in a small cluster any work may take. */
  get timeoutFactor(): number {
    return (
      1 +
      this.#lineCount / linesPerTimeout +
      (this.#snapshotChars + this.#logChars) / charsPerTimeout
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
