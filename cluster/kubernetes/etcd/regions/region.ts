import {
  compareBytes,
  type DeleteRangeOptions,
  fromKey,
  type KeyValue,
  type KeyValueEvent,
  type MultiVersionStore,
  type PutOptions,
} from 'course/kit';
import { RevisionMapper } from './revision-mapper.ts';

/** The key range that a region covers, and the revision it starts at. */
export interface RegionBounds {
  /** Its first key, or '' for the first region. */
  readonly start: string;
  /** The first key of the next region, or undefined for the last region. */
  readonly end?: string | undefined;
  /** The first revision that it can serve. */
  readonly since: number;
}

/** A write in progress in a region. */
export interface RegionWrite {
  /** Returns the key's previous version. */
  put(key: string, value: string, options?: PutOptions): KeyValue | undefined;
  /** Returns the deleted entries, sorted by key. */
  deleteRange(key: string, options: DeleteRangeOptions): readonly KeyValue[];
  range(key: string, rangeEnd?: string): readonly KeyValue[];
  end(): void;
}

/**
 * One shard of etcd's data: a contiguous range of keys in a small store of its own, so that even a
 * learner's slow implementation stays fast. That store counts its own local revisions (`at`).
 * Arguments and results use the global revisions that clients see, and `RevisionMapper` translates
 * between the two.
 */
export class Region {
  readonly bounds: RegionBounds;
  readonly #store: MultiVersionStore;
  readonly #revisions: RevisionMapper;
  #keyCount: number;
  #versionCount: number;
  #compactedAt: number;
  /** Caches the region's full contents at the most recently requested local revision. */
  #cachedRange: { readonly at: number; readonly kvs: readonly KeyValue[] } | undefined;
  /**
   * Caches the most recent single-key read. Every watch reads the same key each round to learn the
   * revision.
   */
  #cachedKey:
    | { readonly at: number; readonly key: string; readonly kvs: readonly KeyValue[] }
    | undefined;

  /** Fills an empty store with the range's current contents. */
  constructor(emptyStore: MultiVersionStore, bounds: RegionBounds, kvs: readonly KeyValue[]) {
    const txn = emptyStore.write();
    for (const { key, value, lease } of kvs) txn.put(key, value, { lease });
    this.#compactedAt = txn.end();
    this.#revisions = new RevisionMapper(this.#compactedAt, kvs);
    this.#store = emptyStore;
    this.bounds = bounds;
    this.#keyCount = kvs.length;
    this.#versionCount = kvs.length;
  }

  get keyCount(): number {
    return this.#keyCount;
  }

  /** The number of changes written to its store. */
  get versionCount(): number {
    return this.#versionCount;
  }

  /** Returns a range's contents at `revision`, sorted by key. */
  range(revision: number, key: string, rangeEnd?: string): readonly KeyValue[] {
    const at = this.#revisions.toLocal(revision);
    if (rangeEnd === undefined) return this.#readKey(at, key);
    if (!this.#isCoveredBy(key, rangeEnd)) return this.#read(at, key, rangeEnd);
    if (this.#cachedRange?.at !== at)
      this.#cachedRange = { at, kvs: this.#read(at, key, rangeEnd) };
    return this.#cachedRange.kvs;
  }

  /** Starts a write with the global revision `revision`. */
  write(revision: number): RegionWrite {
    this.#revisions.begin(revision);
    const txn = this.#store.write();
    let keys = 0;
    let versions = 0;
    return {
      put: (key, value, options) => {
        const { prevKv } = txn.put(key, value, { ...options, prevKv: true });
        versions += 1;
        keys += prevKv ? 0 : 1;
        return prevKv && this.#revisions.toGlobalKv(prevKv);
      },
      deleteRange: (key, options) => {
        const { prevKvs = [] } = txn.deleteRange(key, { ...options, prevKv: true });
        versions += prevKvs.length;
        keys -= prevKvs.length;
        return this.#toGlobalKvs(prevKvs);
      },
      range: (key, rangeEnd) => this.#toGlobalKvs(txn.range(key, { rangeEnd }).kvs),
      end: () => {
        txn.end();
        if (versions > 0) this.#revisions.commit();
        this.#keyCount += keys;
        this.#versionCount += versions;
      },
    };
  }

  /** Returns the changes at or after `revision`, oldest first. */
  changes(revision: number): KeyValueEvent[] {
    const changes = this.#store.changes(this.#revisions.toLocal(revision - 1) + 1);
    return changes.map((change) => ({ ...change, kv: this.#revisions.toGlobalKv(change.kv) }));
  }

  /** Discards the history before `revision`. */
  compact(revision: number): void {
    const at = this.#revisions.toLocal(revision);
    if (at <= this.#compactedAt) return;
    this.#store.compact(at);
    this.#compactedAt = at;
  }

  /** Returns true if the given range covers the entire region. */
  #isCoveredBy(key: string, rangeEnd: string): boolean {
    const { start, end } = this.bounds;
    if (compareBytes(key, start || fromKey) > 0) return false;
    return rangeEnd === fromKey || (end !== undefined && compareBytes(end, rangeEnd) <= 0);
  }

  #readKey(at: number, key: string): readonly KeyValue[] {
    if (this.#cachedKey?.at !== at || this.#cachedKey.key !== key)
      this.#cachedKey = { at, key, kvs: this.#read(at, key) };
    return this.#cachedKey.kvs;
  }

  #read(at: number, key: string, rangeEnd?: string): KeyValue[] {
    return this.#toGlobalKvs(this.#store.range(key, { rangeEnd, revision: at }).kvs);
  }

  #toGlobalKvs(kvs: readonly KeyValue[]): KeyValue[] {
    return kvs.map((kv) => this.#revisions.toGlobalKv(kv));
  }
}
