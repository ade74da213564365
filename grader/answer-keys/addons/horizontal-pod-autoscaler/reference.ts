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

/** The range of replica counts that an autoscaler may choose from. */
export interface Bounds {
  readonly minReplicas: number;
  readonly maxReplicas: number;
}

/**
 * The replica count for a ratio. `ratio` is usage / target, and `count` is the number of Pods it was measured on.
 *
 * Upstream: kubernetes v1.32, pkg/controller/podautoscaler/replica_calculator.go, GetResourceReplicas.
 */
export function replicasForRatio(current: number, count: number, ratio: number): number {
  if (Math.abs(ratio - 1) <= 0.1) return current;
  const wanted = Math.ceil(count * ratio);
  return ratio > 1 ? Math.max(current, wanted) : Math.min(current, wanted);
}

/**
 * The replica count that one metric proposes, or undefined if no Pod is known.
 *
 * Upstream: replica_calculator.go, GetResourceReplicas and calcPlainMetricReplicas.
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
  // Every guess makes the change smaller, so missing metrics can never cause one.
  const all = [
    ...known,
    ...unmeasured.map((pod) => ({ ...pod, used: isUp ? 0 : pod.worstCase })),
    ...(isUp ? starting.map((pod) => ({ ...pod, used: 0 })) : []),
  ];
  const adjusted = averageLoad(all, target) / target.value;
  return adjusted > 1 === isUp ? replicasForRatio(current, all.length, adjusted) : current;
}

/**
 * The replica count for all metrics combined, or undefined if it can't be determined.
 *
 * Upstream: kubernetes v1.32, pkg/controller/podautoscaler/horizontal.go, computeReplicasForMetrics.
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
 * The recommendations of the last few minutes. Times are in milliseconds.
 *
 * Upstream: horizontal.go, stabilizeRecommendation and recordInitialRecommendation.
 */
export class ScaleDownWindow {
  #recommendations: { readonly replicas: number; readonly at: number }[];

  constructor(current: number, now: number) {
    this.#recommendations = [{ replicas: current, at: now }];
  }

  /** Records a recommendation, and returns the highest one from the last `windowMs`. */
  highest(wanted: number, now: number, windowMs: number): number {
    this.#recommendations.push({ replicas: wanted, at: now });
    this.#recommendations = this.#recommendations.filter(({ at }) => now - at <= windowMs);
    return Math.max(...this.#recommendations.map(({ replicas }) => replicas));
  }
}

/**
 * The replica count that's allowed right now.
 *
 * Upstream: horizontal.go, convertDesiredReplicasWithRules and calculateScaleUpLimit.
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

/** Provided: checks each HorizontalPodAutoscaler every 15 seconds, and scales its target using your functions. */
export class HorizontalPodAutoscalerController implements Controller {
  readonly #clock: Clock;
  readonly #control: ScalerControl;
  /** Indexed by the HorizontalPodAutoscaler's key. */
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
