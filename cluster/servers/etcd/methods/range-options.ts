import { prefixEnd, type RangeOptions } from 'course/kit';
import type { FilteredRangeOptions } from '../../../kubernetes/etcd/filter-range.ts';
import type { Message } from '../protobuf/message-types.ts';
import { encodeText } from '../protobuf/text.ts';

const targets = ['key', 'version', 'create', 'mod', 'value'] as const;
const descendOrder = 2;

/** Converts a range request to backend options, omitting default values. */
export function toRangeOptions(request: Message<'RangeRequest'>): FilteredRangeOptions {
  const { key, rangeEnd, sortOrder, sortTarget, serializable: _, ...others } = request;
  const { limit, revision } = others;
  return {
    ...toRangeEnd(key, rangeEnd),
    ...toSortOption(sortOrder, sortTarget),
    ...withoutDefaults({ ...others, limit: Math.max(0, limit), revision: Math.max(0, revision) }),
  };
}

/**
 * Converts the end of a range. For a prefix, clients increment the last byte, which may produce
 * invalid UTF-8. Such keys sort differently here, so that end is replaced with the next valid
 * string.
 */
export function toRangeEnd(key: string, rangeEnd: string): { readonly rangeEnd?: string } {
  if (rangeEnd === '') return {};
  if (!/\p{Surrogate}/u.test(rangeEnd)) return { rangeEnd };
  const next = encodeText(key);
  next[next.length - 1]! += 1;
  return { rangeEnd: next.equals(encodeText(rangeEnd)) ? prefixEnd(key) : rangeEnd };
}

/**
 * With no order given, keys are already sorted and any other target is ascending. Upstream: etcd
 * 3.4, etcdserver/apply.go.
 */
function toSortOption(order: number, targetNumber: number): Pick<RangeOptions, 'sort'> {
  const target = targets[targetNumber];
  if (!target || (order !== descendOrder && target === 'key')) return {};
  return { sort: { target, order: order === descendOrder ? 'descend' : 'ascend' } };
}

/** Omits properties that are 0, empty or false. */
export function withoutDefaults<Options extends object>(options: Options): Partial<Options> {
  return Object.fromEntries(
    Object.entries(options).filter(([, value]) => value),
  ) as Partial<Options>;
}
