import type { KeyOperations, KeyValue, RangeOptions, RangeResponse } from 'course/kit';

/** A range request with the bounds that `etcdctl lock` needs and a learner's store does not know. 0 or absent: no bound. */
export interface FilteredRangeOptions extends RangeOptions {
  readonly minModRevision?: number;
  readonly maxModRevision?: number;
  readonly minCreateRevision?: number;
  readonly maxCreateRevision?: number;
}

/** Answers a range request with bounds from a store that knows none. As in etcd, `count` is that of the whole range. */
export function filterRange(
  store: Pick<KeyOperations, 'range'>,
  key: string,
  options: FilteredRangeOptions = {},
): RangeResponse {
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision, ...known } =
    options;
  if (!minModRevision && !maxModRevision && !minCreateRevision && !maxCreateRevision)
    return store.range(key, known);
  const { limit = 0, ...all } = known;
  const response = store.range(key, all);
  const kvs = response.kvs.filter(
    ({ modRevision, createRevision }: KeyValue) =>
      isWithin(modRevision, minModRevision, maxModRevision) &&
      isWithin(createRevision, minCreateRevision, maxCreateRevision),
  );
  const more = limit > 0 && kvs.length > limit;
  return { ...response, kvs: more ? kvs.slice(0, limit) : kvs, more };
}

function isWithin(revision: number, min = 0, max = 0): boolean {
  return revision >= min && (max === 0 || revision <= max);
}
