import type { Registry } from '../../prometheus/registry.ts';
import type { Classification } from './classify.ts';
import type { FlowConfig } from './flow-config.ts';

const prefix = 'apiserver_flowcontrol_';
const labels = ['flow_schema', 'priority_level'] as const;
const buckets = [0, 0.005, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30];

/**
 * Registers the flow control metrics. Names, labels and buckets match apiserver
 * pkg/util/flowcontrol/metrics/metrics.go.
 */
export function registerFlowMetrics(registry: Registry, config: () => FlowConfig) {
  registry.gauge(
    `${prefix}nominal_limit_seats`,
    'Seats allocated to a priority level by its shares.',
    ['priority_level'],
    () =>
      config()
        .listNominalSeats()
        .map(([level, seats]) => [{ priority_level: level }, seats] as const),
  );
  return {
    dispatched: registry.counter(
      `${prefix}dispatched_requests_total`,
      'Requests dispatched by flow control.',
      labels,
    ),
    rejected: registry.counter(
      `${prefix}rejected_requests_total`,
      'Requests rejected by flow control with a 429.',
      [...labels, 'reason'],
    ),
    inQueue: registry.gauge(
      `${prefix}current_inqueue_requests`,
      'Requests waiting for a seat.',
      labels,
    ),
    executing: registry.gauge(
      `${prefix}current_executing_requests`,
      'Requests currently executing. A watch counts only while it is starting.',
      labels,
    ),
    wait: registry.histogram(
      `${prefix}request_wait_duration_seconds`,
      'How long requests waited before being dispatched or rejected.',
      [...labels, 'execute'],
      buckets,
    ),
  };
}

/** Returns the labels that all per-request metrics share. */
export function getFlowLabels({ schema, level }: Classification) {
  return { flow_schema: schema, priority_level: level };
}
