import type { SavedLines } from '../kubernetes/etcd/saved/saved-state.ts';
import type { CoreOutput } from '../kubernetes/live/exchange.ts';
import type { StateFiles } from './store/state-files.ts';

/** A log of so many characters is worth a snapshot. */
const longLog = 4 * 2 ** 20;
/** Honest work on so much takes less than a fifth of the time after which a core is taken for lost. */
const [manyLines, manyCharacters] = [20_000, 32 * 2 ** 20];

/** What a cluster has on disk, and what follows from its size. */
export class GrowingState {
  readonly #files: Pick<StateFiles, 'read' | 'append' | 'replace'>;
  #snapshot = 0;
  #log = 0;
  #lines = 0;

  constructor(files: Pick<StateFiles, 'read' | 'append' | 'replace'>) {
    this.#files = files;
  }

  read(): SavedLines {
    const saved = this.#files.read();
    this.#measure(saved);
    return saved;
  }

  /** Writes what a core has told. Throws when the disk takes nothing. */
  keep({ snapshot, log }: Pick<CoreOutput, 'snapshot' | 'log'>): void {
    if (snapshot) {
      this.#files.replace(snapshot);
      this.#measure({ snapshot, log: [] });
      return;
    }
    this.#files.append(log);
    this.#log += countCharacters(log);
    this.#lines += log.length;
  }

  /** A snapshot is as long as the state, so a large one has to be worth more writes. */
  get isSnapshotDue(): boolean {
    return this.#log > Math.max(longLog, this.#snapshot / 4);
  }

  /** How much longer than in a small cluster any work can take. */
  get patience(): number {
    return 1 + this.#lines / manyLines + (this.#snapshot + this.#log) / manyCharacters;
  }

  #measure({ snapshot, log }: SavedLines): void {
    this.#snapshot = countCharacters(snapshot);
    this.#log = countCharacters(log);
    this.#lines = snapshot.length + log.length;
  }
}

function countCharacters(lines: readonly string[]): number {
  return lines.reduce((sum, { length }) => sum + length, 0);
}
