import type { KeyOperations, KeyValue, RangeOptions, RangeResponse } from 'course/kit';

/**
 * Range options with the revision bounds that `etcdctl lock` needs and a learner's store doesn't
 * support. 0 or undefined means no bound.
 */
export interface FilteredRangeOptions extends RangeOptions {
  readonly minModRevision?: number;
  readonly maxModRevision?: number;
  readonly minCreateRevision?: number;
  readonly maxCreateRevision?: number;
}

/**
 * Applies revision bounds on top of a store that doesn't support them. As in etcd, `count` covers
 * the whole range, ignoring the bounds.
 */
export function filterRange(
  store: Pick<KeyOperations, 'range'>,
  key: string,
  options: FilteredRangeOptions = {},
): RangeResponse {
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision, ...baseOptions } =
    options;
  if (!minModRevision && !maxModRevision && !minCreateRevision && !maxCreateRevision)
    return store.range(key, baseOptions);
  const { limit = 0, ...unlimited } = baseOptions;
  const response = store.range(key, unlimited);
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
