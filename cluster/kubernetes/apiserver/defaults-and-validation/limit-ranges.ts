import type { LimitRange, LimitRangeItem, ResourceStrategy } from 'course/kit';

/** Settled by kubernetes pkg/apis/core/v1/defaults.go, SetDefaults_LimitRangeItem. */
export const limitRangeStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec, ...range } = object as LimitRange;
    return spec ? { ...range, spec: { ...spec, limits: (spec.limits ?? []).map(fill) } } : object;
  },
};

/** What is limited has a usual value. A request is by default as large as its limit. */
function fill(item: LimitRangeItem): LimitRangeItem {
  if (item.type !== 'Container') return item;
  const usual = { ...item.max, ...item.default };
  const requests = { ...item.min, ...usual, ...item.defaultRequest };
  const isEmpty = Object.keys(requests).length === 0;
  return isEmpty ? item : { ...item, default: usual, defaultRequest: requests };
}
