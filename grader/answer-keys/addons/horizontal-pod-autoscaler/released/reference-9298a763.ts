import {
  averageLoad,
  type Client,
  type Clock,
  type Controller,
  type EventRecorder,
  type LoadTarget,
  type PodLoad,
  type PodMeasurements,
  ScalerControl,
  type SyncResult,
} from 'course/kit';

/** Between which numbers of replicas an autoscaler can choose. */
export interface Bounds {
  readonly minReplicas: number;
  readonly maxReplicas: number;
}

/**
 * How many replicas the ratio asks for. `ratio` is usage / target, and `count` is the number of Pods that it was measured on.
 *
 * Settled by: kubernetes v1.32, pkg/controller/podautoscaler/replica_calculator.go, GetResourceReplicas.
 */
export function replicasForRatio(current: number, count: number, ratio: number): number {
  if (Math.abs(ratio - 1) <= 0.1) return current;
  const wanted = Math.ceil(count * ratio);
  return ratio > 1 ? Math.max(current, wanted) : Math.min(current, wanted);
}

/**
 * How many replicas one metric asks for, undefined if nothing is known.
 *
 * Settled by: replica_calculator.go, GetResourceReplicas and calcPlainMetricReplicas.
 */
export function replicasForMetric(
  current: number,
  pods: readonly PodLoad[],
  target: LoadTarget,
): number | undefined {
  const known = pods.filter(({ used, isStarting }) => used !== undefined && !isStarting);
  if (known.length === 0) return undefined;
  const ratio = averageLoad(known, target) / target.value;
  const isUp = ratio > 1;
  const unmeasured = pods.filter(({ used, isStarting }) => used === undefined && !isStarting);
  const starting = pods.filter(({ isStarting }) => isStarting);
  // Each guess makes the change smaller, so that missing numbers can never cause one.
  const all = [
    ...known,
    ...unmeasured.map((pod) => ({ ...pod, used: isUp ? 0 : pod.worstCase })),
    ...(isUp ? starting.map((pod) => ({ ...pod, used: 0 })) : []),
  ];
  const careful = averageLoad(all, target) / target.value;
  return careful > 1 === isUp ? replicasForRatio(current, all.length, careful) : current;
}

/**
 * How many replicas all metrics together ask for, undefined if that is unknown.
 *
 * Settled by: kubernetes v1.32, pkg/controller/podautoscaler/horizontal.go, computeReplicasForMetrics.
 */
export function replicasForAll(
  current: number,
  proposals: readonly (number | undefined)[],
): number | undefined {
  const known = proposals.filter((proposal) => proposal !== undefined);
  if (known.length === 0) return undefined;
  const highest = Math.max(...known);
  return known.length < proposals.length && highest < current ? undefined : highest;
}

/**
 * What was wanted in the last minutes. Times are in milliseconds.
 *
 * Settled by: horizontal.go, stabilizeRecommendation and recordInitialRecommendation.
 */
export class ScaleDownWindow {
  #notes: { readonly replicas: number; readonly at: number }[];

  constructor(current: number, now: number) {
    this.#notes = [{ replicas: current, at: now }];
  }

  /** Notes what is wanted now, and gives the most that was wanted in the last `windowMs`. */
  highest(wanted: number, now: number, windowMs: number): number {
    this.#notes.push({ replicas: wanted, at: now });
    this.#notes = this.#notes.filter(({ at }) => now - at <= windowMs);
    return Math.max(...this.#notes.map(({ replicas }) => replicas));
  }
}

/**
 * How many replicas there can be now.
 *
 * Settled by: horizontal.go, convertDesiredReplicasWithRules and calculateScaleUpLimit.
 */
export function limitReplicas(
  current: number,
  wanted: number,
  { minReplicas, maxReplicas }: Bounds,
): number {
  if (current === 0) return 0;
  const fastest = Math.max(2 * current, 4);
  return Math.max(minReplicas, Math.min(wanted, maxReplicas, fastest));
}

export interface HorizontalPodAutoscalerParts {
  readonly client: Client;
  readonly clock: Clock;
  readonly events: EventRecorder;
  readonly metrics: PodMeasurements;
}

/** Given: looks at each HorizontalPodAutoscaler every 15 seconds, and scales its target as your functions say. */
export class HorizontalPodAutoscalerController implements Controller {
  readonly #clock: Clock;
  readonly #control: ScalerControl;
  /** By the key of the HorizontalPodAutoscaler. */
  readonly #windows = new Map<string, ScaleDownWindow>();

  constructor(parts: HorizontalPodAutoscalerParts) {
    this.#clock = parts.clock;
    this.#control = new ScalerControl(parts);
  }

  sync(key: string): SyncResult {
    const scaler = this.#control.find(key);
    if (!scaler) {
      this.#windows.delete(key);
      return undefined;
    }
    const { current, metrics, windowMs } = scaler;
    const now = this.#clock.now();
    const window = this.#windows.get(key) ?? new ScaleDownWindow(current, now);
    this.#windows.set(key, window);

    const proposals = metrics.map(({ pods, target }) => replicasForMetric(current, pods, target));
    const wanted = replicasForAll(current, proposals);
    const stable = wanted === undefined ? current : window.highest(wanted, now, windowMs);
    const next = limitReplicas(current, stable, scaler);
    this.#control.apply(scaler, { proposals, wanted, stable, next });
    return undefined;
  }
}
