import {
  averageLoad,
  type Client,
  type Clock,
  type Controller,
  type EventRecorder,
  type LoadTarget,
  NotImplemented,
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
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/podautoscaler/replica_calculator.go
 */
export function replicasForRatio(current: number, count: number, ratio: number): number {
  // TODO step 1, The ratio (rules 1 to 3).
  throw new NotImplemented('step 1: replicasForRatio');
}

/**
 * The replica count that one metric proposes, or undefined if no Pod is known.
 *
 * Upstream: replica_calculator.go, GetResourceReplicas and calcPlainMetricReplicas.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/podautoscaler/replica_calculator.go
 */
export function replicasForMetric(
  current: number,
  pods: readonly PodLoad[],
  target: LoadTarget,
): number | undefined {
  // TODO step 2, Missing metrics (rules 4 to 7).
  throw new NotImplemented('step 2: replicasForMetric');
}

/**
 * The replica count for all metrics combined, or undefined if it can't be determined.
 *
 * Upstream: kubernetes v1.32, pkg/controller/podautoscaler/horizontal.go, computeReplicasForMetrics.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/podautoscaler/horizontal.go
 */
export function replicasForAll(
  current: number,
  proposals: readonly (number | undefined)[],
): number | undefined {
  // TODO step 3, Several metrics (rules 8 and 9).
  throw new NotImplemented('step 3: replicasForAll');
}

/**
 * The recommendations of the last few minutes. Times are in milliseconds.
 *
 * Upstream: horizontal.go, stabilizeRecommendation and recordInitialRecommendation.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/podautoscaler/horizontal.go
 */
export class ScaleDownWindow {
  // TODO step 4: what do you need to remember?

  constructor(current: number, now: number) {
    // TODO step 4, Stabilization window (rule 11).
    throw new NotImplemented('step 4: ScaleDownWindow');
  }

  /** Records a recommendation, and returns the highest one from the last `windowMs`. */
  highest(wanted: number, now: number, windowMs: number): number {
    // TODO step 4, Stabilization window (rule 10).
    throw new NotImplemented('step 4: highest');
  }
}

/**
 * The replica count that's allowed right now.
 *
 * Upstream: horizontal.go, convertDesiredReplicasWithRules and calculateScaleUpLimit.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/podautoscaler/horizontal.go
 */
export function limitReplicas(
  current: number,
  wanted: number,
  { minReplicas, maxReplicas }: Bounds,
): number {
  // TODO step 5, Limits (rules 12 to 14).
  throw new NotImplemented('step 5: limitReplicas');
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
