import { bindMethods } from '../bind-methods.ts';
import type { SavedLog } from './halves.ts';
import type { Entry } from './message.ts';

/**
 * A node's log entries, contiguous from index 1, and its commit index. It stores whatever it's given, so the caller must
 * decide whether an entry belongs in the log.
 * Upstream: etcd raft/log.go.
 */
export class RaftLog {
  readonly #entries: Entry[];
  #commit: number;
  #applied: number;

  /** Creates an empty log, or restores one from `saved` after a restart. */
  constructor(saved: SavedLog = { entries: [], commit: 0, applied: 0 }) {
    bindMethods(this, RaftLog);
    this.#entries = [...saved.entries];
    this.#commit = saved.commit;
    this.#applied = saved.applied;
  }

  /** The index of the last entry, or 0 if the log is empty. */
  get lastIndex(): number {
    return this.#entries.length;
  }

  /** The last committed index, or 0 for none. */
  get commit(): number {
    return this.#commit;
  }

  /** Returns the term of the entry at `index`, or undefined if the log is shorter. Index 0, before the first entry, has term 0. */
  termAt(index: number): number | undefined {
    return index === 0 ? 0 : this.#entries[index - 1]?.term;
  }

  /** Returns all entries from `index` to the end of the log. */
  entriesFrom(index: number): Entry[] {
    return this.#entries.slice(index - 1);
  }

  /** Appends one entry. */
  append(term: number, data: string): void {
    this.#entries.push({ index: this.lastIndex + 1, term, data });
  }

  /** Stores the entries at their indexes, after truncating the log at the first one. */
  replaceFrom(entries: readonly Entry[]): void {
    const [first] = entries;
    if (first) this.#entries.splice(first.index - 1, Infinity, ...entries);
  }

  /** Advances `commit` to `index`. It never moves backward. */
  commitTo(index: number): void {
    this.#commit = Math.max(this.#commit, index);
  }

  /** Returns the newly committed entries, in order. */
  takeCommitted(): Entry[] {
    const taken = this.#entries.slice(this.#applied, this.#commit);
    this.#applied = this.#commit;
    return taken;
  }

  /**
   * Returns the last index in the log, up to `index`, whose term is at most `term`, or 0 if there is none. Beyond that
   * point, this log can't match a log that has `term` at `index`, because terms never decrease from one entry to the next.
   */
  lastUpTo(index: number, term: number): number {
    let last = Math.min(index, this.lastIndex);
    while (this.termAt(last)! > term) last -= 1;
    return last;
  }
}
