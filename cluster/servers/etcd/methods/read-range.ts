import { prefixEnd, type RangeOptions } from 'course/kit';
import type { FilteredRangeOptions } from '../../../kubernetes/etcd/filter-range.ts';
import type { Message } from '../protobuf/message-types.ts';
import { bytesOf } from '../protobuf/text.ts';

const targets = ['key', 'version', 'create', 'mod', 'value'] as const;
const descend = 2;

/** The options of a range request, without those that ask for nothing. */
export function readRange(request: Message<'RangeRequest'>): FilteredRangeOptions {
  const { key, rangeEnd, sortOrder, sortTarget, serializable: _, ...others } = request;
  const { limit, revision } = others;
  return {
    ...readEnd(key, rangeEnd),
    ...readSort(sortOrder, sortTarget),
    ...withoutDefaults({ ...others, limit: Math.max(0, limit), revision: Math.max(0, revision) }),
  };
}

/**
 * The end of a range. For a prefix, clients count up its last byte. That need not be UTF-8, and keys that are no text have
 * another order here. So such an end becomes the next text.
 */
export function readEnd(key: string, rangeEnd: string): { readonly rangeEnd?: string } {
  if (rangeEnd === '') return {};
  if (!/\p{Surrogate}/u.test(rangeEnd)) return { rangeEnd };
  const next = bytesOf(key);
  next[next.length - 1]! += 1;
  return { rangeEnd: next.equals(bytesOf(rangeEnd)) ? prefixEnd(key) : rangeEnd };
}

/** Without an order, keys come in their own. Anything else is ascending then. Upstream: etcd 3.4, etcdserver/apply.go. */
function readSort(order: number, targetNumber: number): Pick<RangeOptions, 'sort'> {
  const target = targets[targetNumber];
  if (!target || (order !== descend && target === 'key')) return {};
  return { sort: { target, order: order === descend ? 'descend' : 'ascend' } };
}

/** Leaves out what is 0, empty or false. */
export function withoutDefaults<Options extends object>(options: Options): Partial<Options> {
  return Object.fromEntries(
    Object.entries(options).filter(([, value]) => value),
  ) as Partial<Options>;
}
