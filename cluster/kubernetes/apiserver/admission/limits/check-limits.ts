import {
  compareQuantities,
  formatQuantity,
  type LimitRangeItem,
  parseQuantity,
  type Quantity,
  quantityMilliValue,
  type ResourceRequirements,
} from 'course/kit';

/** Requests and limits, of a container or of a whole Pod. */
type Sizes = Pick<ResourceRequirements, 'requests' | 'limits'>;

/**
 * What is wrong with these sizes, in sentences of the real server.
 * Upstream: kubernetes plugin/pkg/admission/limitranger/admission.go, PodValidateLimitFunc.
 */
export function findBrokenLimits(item: LimitRangeItem, sizes: Sizes): string[] {
  const { type, min = {}, max = {}, maxLimitRequestRatio = {} } = item;
  const upper = type === 'PersistentVolumeClaim' ? 'request' : 'limit';
  const look = (
    bounds: Readonly<Record<string, Quantity>>,
    check: (name: string, bound: Quantity, request?: Quantity, limit?: Quantity) => string,
  ) =>
    Object.entries(bounds)
      .map(([name, bound]) => check(name, bound, sizes.requests?.[name], sizes.limits?.[name]))
      .filter(Boolean);
  return [
    ...look(min, (name, bound, request, limit) => {
      const start = `minimum ${name} usage per ${type} is ${tidy(bound)}`;
      if (request === undefined) return `${start}.  No request is specified`;
      if (compareQuantities(request, bound) < 0) return `${start}, but request is ${tidy(request)}`;
      const isLow = limit !== undefined && compareQuantities(limit, bound) < 0;
      return isLow ? `${start}, but limit is ${tidy(limit)}` : '';
    }),
    ...look(max, (name, bound, request, limit) => {
      const start = `maximum ${name} usage per ${type} is ${tidy(bound)}`;
      if (limit === undefined) return `${start}.  No limit is specified`;
      if (compareQuantities(limit, bound) > 0) return `${start}, but ${upper} is ${tidy(limit)}`;
      const isHigh = request !== undefined && compareQuantities(request, bound) > 0;
      return isHigh ? `${start}, but request is ${tidy(request)}` : '';
    }),
    ...look(maxLimitRequestRatio, (name, bound, request = '0', limit = '0') => {
      const start = `${name} max limit to request ratio per ${type} is ${tidy(bound)}`;
      const [least, most] = [quantityMilliValue(request), quantityMilliValue(limit)];
      if (least === 0) return `${start}, but no request is specified or request is 0`;
      if (most === 0) return `${start}, but no limit is specified or limit is 0`;
      const ratio = most / least;
      const isHigh = ratio * 1000 > quantityMilliValue(bound);
      return isHigh ? `${start}, but provided ratio is ${ratio.toFixed(6)}` : '';
    }),
  ];
}

function tidy(quantity: Quantity): Quantity {
  return formatQuantity(parseQuantity(quantity));
}
