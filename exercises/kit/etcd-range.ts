import { compareBytes } from './bytes.ts';
import {
  fromKey,
  type KeyValue,
  type RangeOptions,
  type RangeResponse,
  type SortTarget,
} from './etcd.ts';

/**
 * Does a range take in `key`? Without `rangeEnd` it is `first` alone, else all keys from `first` up to but not including
 * `rangeEnd`, in the order of their bytes. With `fromKey` as `rangeEnd` it has no end.
 */
export function isInRange(key: string, first: string, rangeEnd?: string): boolean {
  if (rangeEnd === undefined) return key === first;
  if (compareBytes(key, first) < 0) return false;
  return rangeEnd === fromKey || compareBytes(key, rangeEnd) < 0;
}

/**
 * The answer to a range that has found these key-values, in any order: sorted, cut and stripped as `options` ask.
 * `revision` is that of the store. Upstream: etcd 3.4, etcdserver/apply.go, Range.
 */
export function answerRange(
  found: readonly KeyValue[],
  { sort, limit, keysOnly, countOnly }: RangeOptions,
  revision: number,
): RangeResponse {
  const count = found.length;
  if (countOnly) return { revision, kvs: [], count, more: false };
  const sorted = [...found].sort(orders.key);
  if (sort) {
    const ascending = orders[sort.target];
    sorted.sort(sort.order === 'ascend' ? ascending : (a, b) => ascending(b, a));
  }
  const cut = limit ? sorted.slice(0, limit) : sorted;
  // Without values there would be nothing to sort by value, so they go last.
  const kvs = keysOnly ? cut.map((kv) => ({ ...kv, value: '' })) : cut;
  return { revision, kvs, count, more: kvs.length < count };
}

const orders: Record<SortTarget, (a: KeyValue, b: KeyValue) => number> = {
  key: (a, b) => compareBytes(a.key, b.key),
  version: (a, b) => a.version - b.version,
  create: (a, b) => a.createRevision - b.createRevision,
  mod: (a, b) => a.modRevision - b.modRevision,
  value: (a, b) => compareBytes(a.value, b.value),
};
