import { deepEqual } from '../equality.ts';
import type {
  HorizontalPodAutoscalerCondition,
  HorizontalPodAutoscalerStatus,
  MetricStatus,
} from '../kubernetes.ts';
import { formatQuantity } from '../quantity/format.ts';
import { formatTime } from '../time.ts';
import { averageLoad, isMeasured, type LoadTarget, type PodLoad } from './pod-load.ts';

/** One of a HorizontalPodAutoscaler's metrics, along with the data for its Pods. */
export interface ScalerMetric {
  /** A display name: `cpu resource utilization (percentage of request)`. */
  readonly title: string;
  readonly resource: string;
  /** For a `ContainerResource` metric, the only container that is counted. */
  readonly container?: string;
  readonly target: LoadTarget;
  /** Empty if there is a `problem`. */
  readonly pods: readonly PodLoad[];
  /** Why this metric is unavailable. */
  readonly problem?: { readonly reason: string; readonly message: string };
}

/** The steps in calculating a replica count. */
export interface ScalingSteps {
  /** Each metric's proposed count, or undefined if unknown. */
  readonly proposals: readonly (number | undefined)[];
  /** The count for all metrics combined, or undefined if it's unknown. */
  readonly wanted: number | undefined;
  /** The count after stabilization. */
  readonly stable: number;
  /** The final count, after applying the limits. */
  readonly next: number;
}

/** The inputs for computing a status. */
export interface SyncInput extends ScalingSteps {
  readonly current: number;
  readonly minReplicas: number;
  readonly maxReplicas: number;
  readonly metrics: readonly ScalerMetric[];
}

type Condition = readonly [type: string, status: 'True' | 'False', reason: string, message: string];

/** The condition after the target's scale was read successfully. */
export const gotScale: Condition = [
  ...(['AbleToScale', 'True', 'SucceededGetScale'] as const),
  "the HPA controller was able to get the target's current scale",
];

/**
 * Returns the conditions and metrics that result from a sync.
 * Upstream: kubernetes v1.32, pkg/controller/podautoscaler/horizontal.go.
 */
export function toStatusFields(input: SyncInput): {
  conditions: Condition[];
  metrics: MetricStatus[];
} {
  const statuses = input.metrics.map(toMetricStatus);
  const metrics = statuses.some(({ type }) => type) ? statuses : [];
  if (input.current === 0) return { conditions: [gotScale, scalingDisabled], metrics: [] };
  if (input.wanted === undefined)
    return {
      conditions: [rescaleCondition(input) ?? gotScale, metricErrorCondition(input)],
      metrics,
    };
  const from = input.metrics[input.proposals.indexOf(input.wanted)]?.title ?? 'all metrics';
  const message = `the HPA was able to successfully calculate a replica count from ${from}`;
  return {
    conditions: [
      rescaleCondition(input) ?? stabilizationCondition(input),
      ['ScalingActive', 'True', 'ValidMetricFound', message],
      limitCondition(input),
    ],
    metrics,
  };
}

/** Returns why the replica count is changing, for the event message. */
export function rescaleReason(input: SyncInput): string {
  const { current, minReplicas, maxReplicas, next, wanted, proposals, metrics } = input;
  if (current > maxReplicas) return 'Current number of replicas above Spec.MaxReplicas';
  if (current < minReplicas) return 'Current number of replicas below Spec.MinReplicas';
  if (next < current) return 'All metrics below target';
  const highest = metrics[proposals.indexOf(wanted)]?.title ?? '';
  return `${highest} above target`;
}

/** Returns the updated status. An unchanged condition keeps its time. */
export function nextScalerStatus(
  before: HorizontalPodAutoscalerStatus | undefined,
  updates: readonly Condition[],
  change: Partial<HorizontalPodAutoscalerStatus>,
  now: number,
): HorizontalPodAutoscalerStatus {
  const existing = before?.conditions ?? [];
  const updated = updates.map(
    ([type, status, reason, message]): HorizontalPodAutoscalerCondition => {
      const old = existing.find((each) => each.type === type);
      const lastTransitionTime = old?.status === status ? old.lastTransitionTime : formatTime(now);
      return { type, status, reason, message, ...(lastTransitionTime && { lastTransitionTime }) };
    },
  );
  const unchanged = existing.filter(({ type }) => !updated.some((each) => each.type === type));
  const conditions = [...updated, ...unchanged];
  const next = { desiredReplicas: 0, ...before, ...change, conditions };
  return before && deepEqual(before, next) ? before : next;
}

const scalingDisabled: Condition = [
  ...(['ScalingActive', 'False', 'ScalingDisabled'] as const),
  'scaling is disabled since the replica count of the target is zero',
];

function rescaleCondition({ current, next }: SyncInput): Condition | undefined {
  if (next === current) return undefined;
  const message = `the HPA controller was able to update the target scale to ${next}`;
  return ['AbleToScale', 'True', 'SucceededRescale', message];
}

function metricErrorCondition({ metrics }: SyncInput): Condition {
  const { reason = 'FailedGetResourceMetric', message = 'there are no metrics' } =
    metrics.find(({ problem }) => problem)?.problem ?? {};
  const fullMessage = `the HPA was unable to compute the replica count: ${message}`;
  return ['ScalingActive', 'False', reason, fullMessage];
}

function stabilizationCondition({ wanted, stable }: SyncInput): Condition {
  if (stable === wanted)
    return [
      ...(['AbleToScale', 'True', 'ReadyForNewScale'] as const),
      'recommended size matches current size',
    ];
  return [
    ...(['AbleToScale', 'True', 'ScaleDownStabilized'] as const),
    'recent recommendations were higher than current one, applying the highest recent recommendation',
  ];
}

function limitCondition({ stable, next, minReplicas, maxReplicas }: SyncInput): Condition {
  const limited = (reason: string, message: string): Condition => [
    ...(['ScalingLimited', 'True', reason, `the desired replica count is ${message}`] as const),
  ];
  if (next > stable && next === minReplicas)
    return limited('TooFewReplicas', 'less than the minimum replica count');
  if (next < stable && next === maxReplicas)
    return limited('TooManyReplicas', 'more than the maximum replica count');
  if (next < stable)
    return limited('ScaleUpLimit', 'increasing faster than the maximum scale rate');
  const message = 'the desired count is within the acceptable range';
  return ['ScalingLimited', 'False', 'DesiredWithinRange', message];
}

/** Metrics are identified by position, so one without data still gets an empty entry. */
function toMetricStatus({ resource, container, target, pods }: ScalerMetric): MetricStatus {
  const measured = pods.filter(isMeasured);
  if (measured.length === 0) return { type: '' };
  const average = averageLoad(measured, { type: 'AverageValue', value: 0 });
  const averageValue = formatQuantity({ nano: BigInt(average) * 1_000_000n, format: 'DecimalSI' });
  const averageUtilization = averageLoad(measured, target);
  const current = {
    ...(target.type === 'Utilization' && { averageUtilization }),
    averageValue,
  };
  if (container)
    return { type: 'ContainerResource', containerResource: { name: resource, container, current } };
  return { type: 'Resource', resource: { name: resource, current } };
}
