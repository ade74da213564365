// biome-ignore-all lint/complexity/noStaticOnlyClass: a style that must pass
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
  type PutOptions,
  type PutResponse,
  type RangeOptions,
  type RangeResponse,
  type WriteTxn,
} from 'course/kit';

/**
 * The store at the heart of etcd: every change makes a revision, and every revision can be read until it is compacted.
 *
 * Settled by: etcd 3.4, mvcc/kvstore.go, mvcc/kvstore_txn.go, mvcc/key_index.go.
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
    Guard.requireKey(key);
    const previous = this.#at(key, this.#revision);
    const builder = new KeyValueBuilder(key, this.#nextRevision())
      .withValue(value)
      .withLease(options.lease ?? 0);
    if (previous !== undefined) {
      builder.succeeding(previous);
    }
    this.#history.push(builder.build());
    if (options.prevKv !== true) {
      return new PutResult(key, this.#revision, undefined);
    }
    return new PutResult(key, this.#revision, previous);
  }

  /** What `key` held at `revision`; undefined if it did not exist then. */
  #at(key: string, revision: number): KeyValue | undefined {
    for (let i = this.#history.length - 1; i >= 0; i--) {
      const change = this.#history[i]!;
      if (change.key !== key || change.modRevision > revision) {
        continue;
      }
      if (change.version === 0) {
        return undefined;
      }
      return StoredKeyValue.copyOf(change);
    }
    return undefined;
  }

  /** Given, but for two refusals: reads a key or a range of keys, now or in the past. */
  range(key: string, options: RangeOptions = {}): RangeResponse {
    Guard.requireKey(key);
    const revision = options.revision || this.#revision;
    if (revision > this.#revision) {
      throw new FutureRevisionException(revision);
    }
    if (revision < this.#compactRevision) {
      throw new CompactedException(revision);
    }
    const found: KeyValue[] = [];
    for (const each of this.#keysIn(key, options.rangeEnd)) {
      const kv = this.#at(each, revision);
      if (kv !== undefined) {
        found.push(kv);
      }
    }
    return answerRange(found, options, this.#revision);
  }

  /** Deletes what `range` with the same `key` and `rangeEnd` would find. Throws EtcdError `EmptyKey`. */
  deleteRange(key: string, options: DeleteRangeOptions = {}): DeleteRangeResponse {
    const doomed = this.range(key, { rangeEnd: options.rangeEnd }).kvs;
    if (doomed.length > 0) {
      const revision = this.#nextRevision();
      for (const kv of doomed) {
        this.#history.push(deletion(kv.key, revision));
      }
    }
    return new DeleteResult(this.#revision, doomed, options.prevKv === true);
  }

  /** Forgets what no reader at `revision` or later can ask for. Throws EtcdError `Compacted` or `FutureRev`. */
  compact(revision: number): CompactionResponse {
    if (revision <= this.#compactRevision) {
      throw new CompactedException(revision);
    }
    if (revision > this.#revision) {
      throw new FutureRevisionException(revision);
    }
    const lastIndex = new Map<string, number>();
    for (let i = 0; i < this.#history.length; i++) {
      if (this.#history[i]!.modRevision <= revision) {
        lastIndex.set(this.#history[i]!.key, i);
      }
    }
    const kept: KeyValue[] = [];
    for (let i = 0; i < this.#history.length; i++) {
      const change = this.#history[i]!;
      if (change.modRevision > revision) {
        kept.push(change);
        continue;
      }
      if (lastIndex.get(change.key) === i && change.version !== 0) {
        kept.push(change);
      }
    }
    const dropped = this.#history.length - kept.length;
    this.#history = kept;
    this.#compactRevision = revision;
    return new CompactionResult(this.#revision, dropped);
  }

  /** The changes at or after `fromRevision`, oldest first. Throws EtcdError `Compacted`. */
  changes(fromRevision: number): KeyValueEvent[] {
    if (fromRevision <= this.#compactRevision) {
      throw new CompactedException(fromRevision);
    }
    const events: KeyValueEvent[] = [];
    for (const change of this.#history) {
      if (change.modRevision >= fromRevision) {
        events.push(new ChangeEvent(change));
      }
    }
    return events;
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

class EmptyKeyException extends EtcdError {
  constructor() {
    super('EmptyKey');
  }
}

class CompactedException extends EtcdError {
  readonly requestedRevision: number;

  constructor(requestedRevision: number) {
    super('Compacted');
    this.requestedRevision = requestedRevision;
  }
}

class FutureRevisionException extends EtcdError {
  readonly requestedRevision: number;

  constructor(requestedRevision: number) {
    super('FutureRev');
    this.requestedRevision = requestedRevision;
  }
}

class Guard {
  static requireKey(key: string): void {
    if (key === '') {
      throw new EmptyKeyException();
    }
  }
}

class StoredKeyValue implements KeyValue {
  readonly key: string;
  readonly value: string;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  readonly lease: number;
  readonly debugLabel: string;

  constructor(
    key: string,
    value: string,
    createRevision: number,
    modRevision: number,
    version: number,
    lease: number,
  ) {
    this.key = key;
    this.value = value;
    this.createRevision = createRevision;
    this.modRevision = modRevision;
    this.version = version;
    this.lease = lease;
    this.debugLabel = `${key}@${modRevision}`;
  }

  static copyOf(other: KeyValue): StoredKeyValue {
    return new StoredKeyValue(
      other.key,
      other.value,
      other.createRevision,
      other.modRevision,
      other.version,
      other.lease,
    );
  }

  toString(): string {
    return this.debugLabel;
  }
}

class KeyValueBuilder {
  readonly #key: string;
  readonly #modRevision: number;
  #createRevision: number;
  #value = '';
  #version = 1;
  #lease = 0;

  constructor(key: string, revision: number) {
    this.#key = key;
    this.#modRevision = revision;
    this.#createRevision = revision;
  }

  withValue(value: string): this {
    this.#value = value;
    return this;
  }

  withLease(lease: number): this {
    this.#lease = lease;
    return this;
  }

  succeeding(previous: KeyValue): this {
    this.#createRevision = previous.createRevision;
    this.#version = previous.version + 1;
    return this;
  }

  build(): KeyValue {
    return new StoredKeyValue(
      this.#key,
      this.#value,
      this.#createRevision,
      this.#modRevision,
      this.#version,
      this.#lease,
    );
  }
}

class PutResult implements PutResponse {
  readonly debugKey: string;
  readonly #revision: number;
  readonly #previous: KeyValue | undefined;

  constructor(key: string, revision: number, previous: KeyValue | undefined) {
    this.debugKey = key;
    this.#revision = revision;
    this.#previous = previous;
  }

  get revision(): number {
    return this.#revision;
  }

  get prevKv(): KeyValue | undefined {
    return this.#previous;
  }

  hasPrevious(): boolean {
    return this.#previous !== undefined;
  }
}

class DeleteResult implements DeleteRangeResponse {
  readonly #revision: number;
  readonly #removed: KeyValue[];
  readonly #withPrevious: boolean;

  constructor(revision: number, removed: readonly KeyValue[], withPrevious: boolean) {
    this.#revision = revision;
    this.#removed = [...removed];
    this.#withPrevious = withPrevious;
  }

  get revision(): number {
    return this.#revision;
  }

  get deleted(): number {
    return this.#removed.length;
  }

  get prevKvs(): readonly KeyValue[] | undefined {
    if (!this.#withPrevious) {
      return undefined;
    }
    return [...this.#removed];
  }
}

class CompactionResult implements CompactionResponse {
  readonly revision: number;
  readonly droppedChanges: number;

  constructor(revision: number, droppedChanges: number) {
    this.revision = revision;
    this.droppedChanges = droppedChanges;
  }
}

class ChangeEvent implements KeyValueEvent {
  readonly #change: KeyValue;

  constructor(change: KeyValue) {
    this.#change = StoredKeyValue.copyOf(change);
  }

  get type(): 'PUT' | 'DELETE' {
    return this.#change.version === 0 ? 'DELETE' : 'PUT';
  }

  get kv(): KeyValue {
    return this.#change;
  }
}
