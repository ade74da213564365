import { type Pod, parseQuantity } from 'course/kit';

/** What the containers of a Pod request together, in thousandths, so that sums of CPUs are exact. */
export function requestOf({ spec }: Pod, resource: 'cpu' | 'memory'): number {
  return (spec?.containers ?? []).reduce(
    (sum, { resources }) => sum + thousandths(resources?.requests?.[resource]),
    0,
  );
}

export function thousandths(quantity: string | number = 0): number {
  return Number(sizeOf(quantity) / 1_000_000n);
}

/** In billionths, so that `1Gi` and `1024Mi` are equal. */
export function sizeOf(quantity: string | number = 0): bigint {
  return parseQuantity(String(quantity)).nano;
}
