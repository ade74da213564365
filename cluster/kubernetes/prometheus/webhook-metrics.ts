import type { ExternalResponse } from '../apiserver/admission/external-calls.ts';
import type { Meter } from './meter.ts';

/** More answers than waiting requests have at one time. */
const mostRemembered = 1000;

/** Hears of a webhook's answer each time that its request is carried out. `type` is `admit` for a mutating one. */
export type TimeWebhook = (
  labels: Record<'name' | 'type' | 'operation' | 'rejected', string>,
  answer: ExternalResponse,
) => void;

/** Counts each answer once. Upstream: apiserver v0.32, pkg/admission/metrics/metrics.go. */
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
    if (counted.size >= mostRemembered) counted.delete(counted.values().next().value!);
    counted.add(uid);
    duration.observe(labels, seconds);
  };
}
