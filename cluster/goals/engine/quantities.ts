import { type Pod, parseQuantity } from 'course/kit';

/** Returns a Pod's own request, or else its containers' sum, in milli-units, so that CPU totals are exact. */
export function getPodRequest({ spec }: Pod, resource: 'cpu' | 'memory'): number {
  const podRequest = spec?.resources?.requests?.[resource];
  if (podRequest !== undefined) return toMilliValue(podRequest);
  return (spec?.containers ?? []).reduce(
    (sum, { resources }) => sum + toMilliValue(resources?.requests?.[resource]),
    0,
  );
}

export function toMilliValue(quantity: string | number = 0): number {
  return Number(toNanoValue(quantity) / 1_000_000n);
}

/** Converts a quantity to nano-units, so that `1Gi` and `1024Mi` compare equal. */
export function toNanoValue(quantity: string | number = 0): bigint {
  return parseQuantity(String(quantity)).nano;
}
