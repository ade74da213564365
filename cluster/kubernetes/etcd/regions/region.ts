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

/** Which keys belong to a region, and since when. */
export interface RegionPlace {
  /** Its first key; '' if there is no region in front of it. */
  readonly start: string;
  /** The first key of the next region; absent if there is none. */
  readonly end?: string | undefined;
  /** The revision from which on it answers. */
  readonly since: number;
}

/** A write under way in a region. */
export interface RegionWrite {
  /** Gives what the key held before. */
  put(key: string, value: string, options?: PutOptions): KeyValue | undefined;
  /** Gives what was there, by key. */
  deleteRange(key: string, options: DeleteRangeOptions): readonly KeyValue[];
  range(key: string, rangeEnd?: string): readonly KeyValue[];
  end(): void;
}

/** Neighbouring keys in a store of their own. All that it tells has the numbers that clients know. */
export class Region {
  readonly place: RegionPlace;
  readonly #store: MultiVersionStore;
  readonly #numbers: RevisionMapper;
  #keyCount: number;
  #size: number;
  #versionCount: number;
  #compactedAt: number;
  /** All that it held at one of its store's own revisions: the last one that was asked for. */
  #all: { readonly at: number; readonly kvs: readonly KeyValue[] } | undefined;
  /** The same for one key. Each watch asks for the same one in each round, to learn the revision. */
  #one:
    | { readonly at: number; readonly key: string; readonly kvs: readonly KeyValue[] }
    | undefined;

  /** Fills an empty store with what is there at present. */
  constructor(empty: MultiVersionStore, place: RegionPlace, kvs: readonly KeyValue[]) {
    const txn = empty.write();
    for (const { key, value, lease } of kvs) txn.put(key, value, { lease });
    this.#compactedAt = txn.end();
    this.#numbers = new RevisionMapper(this.#compactedAt, kvs);
    this.#store = empty;
    this.place = place;
    this.#keyCount = kvs.length;
    this.#size = kvs.reduce((sum, kv) => sum + sizeOf(kv), 0);
    this.#versionCount = kvs.length;
  }

  /** How many keys exist in it. */
  get keyCount(): number {
    return this.#keyCount;
  }

  /** About how much room they need, in characters. */
  get size(): number {
    return this.#size;
  }

  /** How many changes its store was given. */
  get versionCount(): number {
    return this.#versionCount;
  }

  /** What a range held at `revision`, by key. */
  range(revision: number, key: string, rangeEnd?: string): readonly KeyValue[] {
    const at = this.#numbers.toLocal(revision);
    if (rangeEnd === undefined) return this.#readKey(at, key);
    if (!this.#isWithin(key, rangeEnd)) return this.#read(at, key, rangeEnd);
    if (this.#all?.at !== at) this.#all = { at, kvs: this.#read(at, key, rangeEnd) };
    return this.#all.kvs;
  }

  /** Opens a write that clients will know as `revision`. */
  write(revision: number): RegionWrite {
    this.#numbers.begin(revision);
    const txn = this.#store.write();
    let [keys, versions, size] = [0, 0, 0];
    return {
      put: (key, value, options) => {
        const { prevKv } = txn.put(key, value, { ...options, prevKv: true });
        versions += 1;
        keys += prevKv ? 0 : 1;
        size += sizeOf({ key, value }) - (prevKv ? sizeOf(prevKv) : 0);
        return prevKv && this.#numbers.toGlobalKv(prevKv);
      },
      deleteRange: (key, options) => {
        const { prevKvs = [] } = txn.deleteRange(key, { ...options, prevKv: true });
        versions += prevKvs.length;
        keys -= prevKvs.length;
        for (const kv of prevKvs) size -= sizeOf(kv);
        return this.#restore(prevKvs);
      },
      range: (key, rangeEnd) => this.#restore(txn.range(key, { rangeEnd }).kvs),
      end: () => {
        txn.end();
        if (versions > 0) this.#numbers.commit();
        this.#keyCount += keys;
        this.#size += size;
        this.#versionCount += versions;
      },
    };
  }

  /** The changes at or after `revision`, oldest first. */
  changes(revision: number): KeyValueEvent[] {
    const changes = this.#store.changes(this.#numbers.toLocal(revision - 1) + 1);
    return changes.map((change) => ({ ...change, kv: this.#numbers.toGlobalKv(change.kv) }));
  }

  /** Forgets what no reader at or after `revision` can ask for. */
  compact(revision: number): void {
    const at = this.#numbers.toLocal(revision);
    if (at <= this.#compactedAt) return;
    this.#store.compact(at);
    this.#compactedAt = at;
  }

  /** Whether all its keys are in a range. */
  #isWithin(key: string, rangeEnd: string): boolean {
    const { start, end } = this.place;
    if (compareBytes(key, start || fromKey) > 0) return false;
    return rangeEnd === fromKey || (end !== undefined && compareBytes(end, rangeEnd) <= 0);
  }

  #readKey(at: number, key: string): readonly KeyValue[] {
    if (this.#one?.at !== at || this.#one.key !== key)
      this.#one = { at, key, kvs: this.#read(at, key) };
    return this.#one.kvs;
  }

  #read(at: number, key: string, rangeEnd?: string): KeyValue[] {
    return this.#restore(this.#store.range(key, { rangeEnd, revision: at }).kvs);
  }

  #restore(kvs: readonly KeyValue[]): KeyValue[] {
    return kvs.map((kv) => this.#numbers.toGlobalKv(kv));
  }
}

/** What a key needs besides its text, here and in the caches of those who read it. */
const sizeOfNumbers = 500;

function sizeOf({ key, value }: Pick<KeyValue, 'key' | 'value'>): number {
  return key.length + value.length + sizeOfNumbers;
}
