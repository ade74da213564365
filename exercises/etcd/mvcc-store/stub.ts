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
 * The store at the heart of etcd: every change makes a revision, and every revision can be read until it is compacted.
 *
 * Upstream: etcd 3.4, mvcc/kvstore.go, mvcc/kvstore_txn.go, mvcc/key_index.go.
 * https://github.com/etcd-io/etcd/blob/v3.4.23/mvcc/kvstore.go
 * https://github.com/etcd-io/etcd/blob/v3.4.23/mvcc/kvstore_txn.go
 * https://github.com/etcd-io/etcd/blob/v3.4.23/mvcc/key_index.go
 */
export class MvccStore implements MultiVersionStore {
  /**
   * All that the store keeps: its changes, oldest first. A put adds its key-value, a deletion adds `deletion(...)`, which
   * has version 0. An object in this list never changes, because readers of the past and other callers have it too.
   */
  #history: KeyValue[] = [];
  #revision = 1;
  #compactRevision = 0;

  /** Sets `key` to `value`. Throws EtcdError `EmptyKey`. */
  put(key: string, value: string, options: PutOptions = {}): PutResponse {
    // TODO step 1, Revisions and versions (rules 1 to 4). `#nextRevision()` below begins the new revision.
    throw new NotImplemented('step 1: put');
  }

  /** What `key` held at `revision`; undefined if it did not exist then. */
  #at(key: string, revision: number): KeyValue | undefined {
    // TODO step 1, Revisions and versions: which change of the key is the last one?
    // TODO step 2, Reading the past: which was the last one at `revision`?
    // TODO step 3, Deleting: and if that change is a deletion?
    throw new NotImplemented('step 1: #at');
  }

  /** Given, but for two refusals: reads a key or a range of keys, now or in the past. */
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

  /** Deletes what `range` with the same `key` and `rangeEnd` would find. Throws EtcdError `EmptyKey`. */
  deleteRange(key: string, options: DeleteRangeOptions = {}): DeleteRangeResponse {
    // TODO step 3, Deleting (rules 7 to 9)
    throw new NotImplemented('step 3: deleteRange');
  }

  /** Forgets what no reader at `revision` or later can ask for. Throws EtcdError `Compacted` or `FutureRev`. */
  compact(revision: number): CompactionResponse {
    // TODO step 4, Compaction (rules 10 to 12)
    throw new NotImplemented('step 4: compact');
  }

  /** The changes at or after `fromRevision`, oldest first. Throws EtcdError `Compacted`. */
  changes(fromRevision: number): KeyValueEvent[] {
    // TODO step 5, Reading the changes (rules 13 and 14)
    throw new NotImplemented('step 5: changes');
  }

  // Given: all that follows is finished.

  /** Revision of the last change; 1 for an empty store. */
  get revision(): number {
    return this.#revision;
  }

  /** Revision of the last compaction; 0 when there was none. */
  get compactRevision(): number {
    return this.#compactRevision;
  }

  /** How many changes the store still keeps. */
  get versionCount(): number {
    return this.#history.length;
  }

  /** All keys of a range that the history knows, whether they exist or not. */
  #keysIn(key: string, rangeEnd: string | undefined): string[] {
    if (rangeEnd === undefined) return [key];
    const known = new Set(this.#history.map((change) => change.key));
    return [...known].filter((each) => isInRange(each, key, rangeEnd));
  }

  /** Only in the copy that a `write()` works on: the revision that all its changes share. */
  #shared: number | undefined;

  /** Begins a new revision and gives its number. Only the changes of one `write()` stay in the same revision. */
  #nextRevision(): number {
    this.#revision = this.#shared ?? this.#revision + 1;
    return this.#revision;
  }

  /**
   * Opens a write: all changes made through it share one revision, and nobody else sees them before `end()`. It works on a
   * copy of the store, which then takes the store's place. If you add a field to the store, copy it here, too.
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

/** Given: the deletion of a key, as the history keeps it and as watchers are told it. No put has version 0. */
function deletion(key: string, revision: number): KeyValue {
  return { key, value: '', createRevision: 0, modRevision: revision, version: 0, lease: 0 };
}
