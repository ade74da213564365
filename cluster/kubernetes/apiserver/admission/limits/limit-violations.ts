import {
  compareQuantities,
  formatQuantity,
  type LimitRangeItem,
  parseQuantity,
  type Quantity,
  quantityMilliValue,
  type ResourceRequirements,
} from 'course/kit';

/** The requests and limits of a container or a whole Pod. */
type Resources = Pick<ResourceRequirements, 'requests' | 'limits'>;

/**
 * Returns a message for each LimitRange constraint that the resources violate, in the real
 * apiserver's wording.
 * Upstream: kubernetes plugin/pkg/admission/limitranger/admission.go, PodValidateLimitFunc.
 */
export function findLimitViolations(item: LimitRangeItem, resources: Resources): string[] {
  const { type, min = {}, max = {}, maxLimitRequestRatio = {} } = item;
  const limitLabel = type === 'PersistentVolumeClaim' ? 'request' : 'limit';
  const checkEach = (
    bounds: Readonly<Record<string, Quantity>>,
    check: (name: string, bound: Quantity, request?: Quantity, limit?: Quantity) => string,
  ) =>
    Object.entries(bounds)
      .map(([name, bound]) =>
        check(name, bound, resources.requests?.[name], resources.limits?.[name]),
      )
      .filter(Boolean);
  return [
    ...checkEach(min, (name, bound, request, limit) => {
      const prefix = `minimum ${name} usage per ${type} is ${canonical(bound)}`;
      if (request === undefined) return `${prefix}.  No request is specified`;
      if (compareQuantities(request, bound) < 0)
        return `${prefix}, but request is ${canonical(request)}`;
      const isTooLow = limit !== undefined && compareQuantities(limit, bound) < 0;
      return isTooLow ? `${prefix}, but limit is ${canonical(limit)}` : '';
    }),
    ...checkEach(max, (name, bound, request, limit) => {
      const prefix = `maximum ${name} usage per ${type} is ${canonical(bound)}`;
      if (limit === undefined) return `${prefix}.  No limit is specified`;
      if (compareQuantities(limit, bound) > 0)
        return `${prefix}, but ${limitLabel} is ${canonical(limit)}`;
      const isTooHigh = request !== undefined && compareQuantities(request, bound) > 0;
      return isTooHigh ? `${prefix}, but request is ${canonical(request)}` : '';
    }),
    ...checkEach(maxLimitRequestRatio, (name, bound, request = '0', limit = '0') => {
      const prefix = `${name} max limit to request ratio per ${type} is ${canonical(bound)}`;
      const requestMillis = quantityMilliValue(request);
      const limitMillis = quantityMilliValue(limit);
      if (requestMillis === 0) return `${prefix}, but no request is specified or request is 0`;
      if (limitMillis === 0) return `${prefix}, but no limit is specified or limit is 0`;
      const ratio = limitMillis / requestMillis;
      const isTooHigh = ratio * 1000 > quantityMilliValue(bound);
      return isTooHigh ? `${prefix}, but provided ratio is ${ratio.toFixed(6)}` : '';
    }),
  ];
}

function canonical(quantity: Quantity): Quantity {
  return formatQuantity(parseQuantity(quantity));
}
