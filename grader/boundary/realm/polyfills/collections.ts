import { type Callback, requireCallable } from './callback.ts';

type Items = Set<unknown>;
type Entries = Map<unknown, unknown>;

interface SetLike {
  readonly size: number;
  has(item: unknown): unknown;
  keys(): Iterator<unknown>;
}

// Suites measure a file's work by spying on these methods. Native built-ins don't trigger those
// spies, so the polyfills must use the originals.
const { add } = Set.prototype;
const { set, keys: mapKeys, entries } = Map.prototype;

function group(items: Iterable<unknown>, keyOf: Callback, toKey: (key: unknown) => unknown) {
  requireCallable(keyOf);
  const groups = new Map<unknown, unknown[]>();
  let index = 0;
  for (const item of items) {
    const key = toKey(keyOf(item, index++));
    const members = groups.get(key);
    if (members) members[members.length] = item;
    else set.call(groups, key, [item]);
  }
  return groups;
}

export const objectStatics = {
  groupBy(items: Iterable<unknown>, keyOf: Callback): object {
    const groups = group(items, keyOf, (key) => (typeof key === 'symbol' ? key : `${key}`));
    return Object.setPrototypeOf(Object.fromEntries(entries.call(groups)), null);
  },
};

export const mapStatics = {
  groupBy: (items: Iterable<unknown>, keyOf: Callback) => group(items, keyOf, (key) => key),
};

function createUpsertMethods(put: (key: never, value: unknown) => unknown) {
  return {
    getOrInsert(this: Entries, key: never, value: unknown): unknown {
      if (!this.has(key)) put.call(this, key, value);
      return this.get(key);
    },
    getOrInsertComputed(this: Entries, key: never, compute: (key: unknown) => unknown): unknown {
      requireCallable(compute);
      if (!this.has(key)) put.call(this, key, compute(key));
      return this.get(key);
    },
  };
}

export const mapMethods = createUpsertMethods(set);
export const weakMapMethods = createUpsertMethods(WeakMap.prototype.set);

/** Validates a set-like argument and returns its size. Rejects arrays. */
function getSetSize(other: SetLike): number {
  if (Object(other) !== other) throw new TypeError(`${String(other)} is not a set`);
  const size = Math.trunc(Number(other.size));
  if (Number.isNaN(size)) throw new TypeError('The .size property must not be NaN');
  if (size < 0) throw new RangeError(`'${size}' is an invalid size`);
  requireCallable(other.has);
  requireCallable(other.keys);
  return size;
}

function getKeys(other: SetLike): Iterable<unknown> {
  const keys = other instanceof Map ? mapKeys.call(other) : other.keys();
  return { [Symbol.iterator]: () => keys };
}

function copy(items: Iterable<unknown>, isKept: (item: unknown) => unknown = () => true): Items {
  const kept = new Set();
  for (const item of items) {
    if (isKept(item)) add.call(kept, item);
  }
  return kept;
}

function every(items: Iterable<unknown>, predicate: (item: unknown) => unknown): boolean {
  for (const item of items) {
    if (!predicate(item)) return false;
  }
  return true;
}

/**
 * As the spec requires, these iterate over the smaller set, which determines the order of an
 * intersection.
 */
export const setMethods = {
  union(this: Items, other: SetLike): Items {
    getSetSize(other);
    const result = copy(this);
    for (const item of getKeys(other)) add.call(result, item);
    return result;
  },
  intersection(this: Items, other: SetLike): Items {
    if (this.size <= getSetSize(other)) return copy(this, (item) => other.has(item));
    return copy(getKeys(other), (item) => this.has(item));
  },
  difference(this: Items, other: SetLike): Items {
    if (this.size <= getSetSize(other)) return copy(this, (item) => !other.has(item));
    const result = copy(this);
    for (const item of getKeys(other)) result.delete(item);
    return result;
  },
  symmetricDifference(this: Items, other: SetLike): Items {
    getSetSize(other);
    const result = copy(this);
    for (const item of getKeys(other)) {
      if (this.has(item)) result.delete(item);
      else add.call(result, item);
    }
    return result;
  },
  isSubsetOf(this: Items, other: SetLike): boolean {
    return this.size <= getSetSize(other) && every(this, (item) => other.has(item));
  },
  isSupersetOf(this: Items, other: SetLike): boolean {
    return this.size >= getSetSize(other) && every(getKeys(other), (item) => this.has(item));
  },
  isDisjointFrom(this: Items, other: SetLike): boolean {
    if (this.size <= getSetSize(other)) return every(this, (item) => !other.has(item));
    return every(getKeys(other), (item) => !this.has(item));
  },
};
