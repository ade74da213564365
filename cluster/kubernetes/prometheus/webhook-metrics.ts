import type { ExternalResponse } from '../apiserver/admission/external-calls.ts';
import type { Meter } from './meter.ts';

/** More webhook responses than the waiting requests can hold at once. */
const maxTrackedResponses = 1000;

/**
 * Called with a webhook's response every time its request is run, including retries. `type` is
 * `admit` for a mutating webhook.
 */
export type TimeWebhook = (
  labels: Record<'name' | 'type' | 'operation' | 'rejected', string>,
  response: ExternalResponse,
) => void;

/**
 * Creates a recorder that counts each webhook response once.
 * Upstream: apiserver v0.32, pkg/admission/metrics/metrics.go.
 */
export function timeWebhooks({ registry }: Meter): TimeWebhook {
  const duration = registry.histogram(
    'apiserver_admission_webhook_admission_duration_seconds',
    'Admission webhook latency in seconds.',
    ['name', 'type', 'operation', 'rejected'],
    [0.005, 0.025, 0.1, 0.5, 1, 2.5, 10, 25],
  );
  const counted = new Set<string>();
  return (labels, { uid, seconds }) => {
    if (seconds === undefined || counted.has(uid)) return;
    if (counted.size >= maxTrackedResponses) counted.delete(counted.values().next().value!);
    counted.add(uid);
    duration.observe(labels, seconds);
  };
}
