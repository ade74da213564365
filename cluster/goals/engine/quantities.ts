import { type Pod, parseQuantity } from 'course/kit';
import { t } from '../../../text/messages.ts';
import type { PodCheck } from './workload-pods.ts';

/** Returns a Pod's own request, or else its containers' sum, in milli-units, so that CPU totals are exact. */
export function getPodRequest(
  { spec }: Pod,
  resource: 'cpu' | 'memory' | 'ephemeral-storage',
): number {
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

/** Creates a check that a Pod requests at least this much memory. */
export function requestsAtLeast(memory: string): PodCheck {
  return (pod) =>
    getPodRequest(pod, 'memory') < toMilliValue(memory)
      ? t('The Pod `{pod}` needs {memory} of memory, but requests less.', {
          pod: pod.metadata.name,
          memory,
        })
      : undefined;
}
