import {
  answerRange,
  type CompactionResponse,
  type DeleteRangeOptions,
  type DeleteRangeResponse,
  EtcdError,
  isInRange,
  type KeyValue,
  type KeyValueEvent,
  type MultiVersionStore,
  NotImplemented,
  type PutOptions,
  type PutResponse,
  type RangeOptions,
  type RangeResponse,
  type WriteTxn,
} from 'course/kit';

/**
 * The store at the heart of etcd. Every change creates a revision, and every revision is readable until it's compacted.
 *
 * Upstream: etcd 3.4, mvcc/kvstore.go, mvcc/kvstore_txn.go, mvcc/key_index.go.
 */
export class MvccStore implements MultiVersionStore {
  /**
   * Everything the store holds: its changes, oldest first. A put appends its key-value, and a deletion appends
   * `deletion(...)`, which has version 0. Never modify these objects, because past readers and other callers share
   * them.
   */
  #history: KeyValue[] = [];
  #revision = 1;
  #compactRevision = 0;

  /** Sets `key` to `value`. Throws EtcdError `EmptyKey`. */
  put(key: string, value: string, options: PutOptions = {}): PutResponse {
    // TODO step 1, Revisions and versions (rules 1 to 4). `#nextRevision()` below starts the new revision.
    throw new NotImplemented('step 1: put');
  }

  /** Returns the key-value of `key` at `revision`, or undefined if it didn't exist then. */
  #at(key: string, revision: number): KeyValue | undefined {
    // TODO step 1, Revisions and versions: what's the key's last change?
    // TODO step 2, Reading the past: what was its last change at `revision`?
    // TODO step 3, Deleting: what if that change is a deletion?
    throw new NotImplemented('step 1: #at');
  }

  /** Provided, except for two error checks: reads a key or a range of keys, now or in the past. */
  range(key: string, options: RangeOptions = {}): RangeResponse {
    if (key === '') throw new EtcdError('EmptyKey');
    const revision = options.revision || this.#revision;
    // TODO step 2, Reading the past (rule 6)
    // TODO step 4, Compaction (rule 10)
    const found = this.#keysIn(key, options.rangeEnd).flatMap(
      (each) => this.#at(each, revision) ?? [],
    );
    return answerRange(found, options, this.#revision);
  }

  /** Deletes whatever `range` would find for the same `key` and `rangeEnd`. Throws EtcdError `EmptyKey`. */
  deleteRange(key: string, options: DeleteRangeOptions = {}): DeleteRangeResponse {
    // TODO step 3, Deleting (rules 7 to 9)
    throw new NotImplemented('step 3: deleteRange');
  }

  /** Discards the changes that no read at `revision` or later needs. Throws EtcdError `Compacted` or `FutureRev`. */
  compact(revision: number): CompactionResponse {
    // TODO step 4, Compaction (rules 10 to 12)
    throw new NotImplemented('step 4: compact');
  }

  /** Returns the changes at or after `fromRevision`, oldest first. Throws EtcdError `Compacted`. */
  changes(fromRevision: number): KeyValueEvent[] {
    // TODO step 5, Reading the changes (rules 13 and 14)
    throw new NotImplemented('step 5: changes');
  }

  // Provided: everything below is finished.

  /** The revision of the latest change, or 1 for an empty store. */
  get revision(): number {
    return this.#revision;
  }

  /** The revision of the latest compaction, or 0 if there hasn't been one. */
  get compactRevision(): number {
    return this.#compactRevision;
  }

  /** The number of changes that the store still holds. */
  get versionCount(): number {
    return this.#history.length;
  }

  /** Every key in the range that appears in the history, including deleted ones. */
  #keysIn(key: string, rangeEnd: string | undefined): string[] {
    if (rangeEnd === undefined) return [key];
    const known = new Set(this.#history.map((change) => change.key));
    return [...known].filter((each) => isInRange(each, key, rangeEnd));
  }

  /** The revision that all of a write's changes share. Set only on the copy that `write()` works on. */
  #shared: number | undefined;

  /** Starts a new revision and returns its number. Only the changes within one `write()` share a revision. */
  #nextRevision(): number {
    this.#revision = this.#shared ?? this.#revision + 1;
    return this.#revision;
  }

  /**
   * Opens a write. All its changes share one revision and are invisible to others until `end()`. It works on a copy of
   * the store, which then replaces the original. If you add a field to the store, copy it here too.
   */
  write(): WriteTxn {
    const copy = new MvccStore();
    copy.#history = [...this.#history];
    copy.#revision = this.#revision;
    copy.#compactRevision = this.#compactRevision;
    copy.#shared = this.#revision + 1;
    return {
      put: (...args) => copy.put(...args),
      range: (...args) => copy.range(...args),
      deleteRange: (...args) => copy.deleteRange(...args),
      end: () => {
        if (copy.revision > this.revision) {
          this.#history = copy.#history;
          this.#revision = copy.revision;
        }
        return this.revision;
      },
    };
  }
}

/** Provided: a key's tombstone, as stored in the history and sent to watchers. A put never has version 0. */
function deletion(key: string, revision: number): KeyValue {
  return { key, value: '', createRevision: 0, modRevision: revision, version: 0, lease: 0 };
}
