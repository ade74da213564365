import { compareBytes } from './bytes.ts';
import {
  fromKey,
  type KeyValue,
  type RangeOptions,
  type RangeResponse,
  type SortTarget,
} from './etcd.ts';

/**
 * Reports whether `key` is in the range from `first` up to but not including `rangeEnd`, in byte order. Without `rangeEnd`,
 * the range is just `first`. With `fromKey`, it has no upper bound.
 */
export function isInRange(key: string, first: string, rangeEnd?: string): boolean {
  if (rangeEnd === undefined) return key === first;
  if (compareBytes(key, first) < 0) return false;
  return rangeEnd === fromKey || compareBytes(key, rangeEnd) < 0;
}

/**
 * Builds a range response from unordered results, sorting, limiting and omitting data as the options specify. `revision` is
 * the store's.
 * Upstream: etcd 3.4, etcdserver/apply.go, Range.
 */
export function answerRange(
  found: readonly KeyValue[],
  { sort, limit, keysOnly, countOnly }: RangeOptions,
  revision: number,
): RangeResponse {
  const count = found.length;
  if (countOnly) return { revision, kvs: [], count, more: false };
  const sorted = [...found].sort(comparators.key);
  if (sort) {
    const ascending = comparators[sort.target];
    sorted.sort(sort.order === 'ascend' ? ascending : (a, b) => ascending(b, a));
  }
  const limited = limit ? sorted.slice(0, limit) : sorted;
  // Drop the values last, because sorting by value needs them.
  const kvs = keysOnly ? limited.map((kv) => ({ ...kv, value: '' })) : limited;
  return { revision, kvs, count, more: kvs.length < count };
}

const comparators: Record<SortTarget, (a: KeyValue, b: KeyValue) => number> = {
  key: (a, b) => compareBytes(a.key, b.key),
  version: (a, b) => a.version - b.version,
  create: (a, b) => a.createRevision - b.createRevision,
  mod: (a, b) => a.modRevision - b.modRevision,
  value: (a, b) => compareBytes(a.value, b.value),
};
