import { ApiError } from '../api-error.ts';
import { bindMethods } from '../bind-methods.ts';
import type { Client } from '../client.ts';
import type { Clock } from '../clock.ts';
import type { EventRecorder } from '../controller/event-recorder.ts';
import { splitKey } from '../controller/object-key.ts';
import type {
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerStatus,
  LabelSelector,
  Stored,
} from '../kubernetes.ts';
import { replicaSetOf } from '../replicaset/replication-controller.ts';
import { matchesLabelSelector } from '../selectors.ts';
import { formatTime } from '../time.ts';
import { unlessGone } from '../unless-gone.ts';
import type { PodMeasurement } from './pod-load.ts';
import { readMetric } from './read-metric.ts';
import {
  nextScalerStatus,
  rescaleReason,
  type ScalerMetric,
  type ScalingSteps,
  toStatusFields,
} from './scaler-status.ts';

/** A metrics server's data for the Pods in a namespace. */
export interface PodMeasurements {
  pods(namespace: string): { readonly items: readonly PodMeasurement[] };
}

/** The dependencies of a ScalerControl. */
export interface ScalerControlParts {
  readonly client: Client;
  readonly clock: Clock;
  readonly events: EventRecorder;
  readonly metrics: PodMeasurements;
}

/** A HorizontalPodAutoscaler and the inputs to its decision. */
export interface ScalerView {
  readonly scaler: Stored<HorizontalPodAutoscaler>;
  /** The target's current replica count. */
  readonly current: number;
  readonly minReplicas: number;
  readonly maxReplicas: number;
  /** How long to wait before scaling down, in milliseconds. */
  readonly windowMs: number;
  readonly metrics: readonly ScalerMetric[];
}

/** The resource for each kind that can be scaled. */
const scalable = {
  Deployment: 'deployments',
  ReplicaSet: 'replicasets',
  ReplicationController: 'replicationcontrollers',
  StatefulSet: 'statefulsets',
} as const;

interface Scalable {
  readonly spec?: { readonly replicas?: number; readonly selector?: LabelSelector };
}

/**
 * Reads, writes and records events for the horizontal pod autoscaler. It makes no decisions. Every method throws ApiError
 * if the apiserver rejects a request.
 */
export class ScalerControl {
  readonly #parts: ScalerControlParts;

  constructor(parts: ScalerControlParts) {
    bindMethods(this, ScalerControl);
    this.#parts = parts;
  }

  /** Returns the HorizontalPodAutoscaler with this key, or undefined if it's gone or its target is missing (noted in its status). */
  find(key: string): ScalerView | undefined {
    const { namespace, name } = splitKey(key);
    const scaler = unlessGone(() =>
      this.#parts.client.get('horizontalpodautoscalers', namespace, name),
    );
    if (!scaler || scaler.metadata.deletionTimestamp) return undefined;
    const target = this.#findTarget(scaler);
    if (!target) return undefined;
    const { minReplicas = 1, maxReplicas = 1, metrics = [], behavior } = scaler.spec ?? {};
    const { client, clock, metrics: server } = this.#parts;
    const { items } = client.list('pods', namespace);
    const pods = items.filter(({ metadata }) =>
      matchesLabelSelector(target.spec?.selector, metadata.labels),
    );
    const sources = { pods, measurements: server.pods(namespace).items, now: clock.now() };
    return {
      scaler,
      minReplicas,
      maxReplicas,
      current: target.spec?.replicas ?? 1,
      windowMs: 1000 * (behavior?.scaleDown?.stabilizationWindowSeconds ?? 300),
      metrics: metrics.map((metric) => readMetric(metric, sources)),
    };
  }

  /** Scales the target to `steps.next` if its size differs, and records the reasons in the status. */
  apply(view: ScalerView, steps: ScalingSteps): void {
    const { clock, events } = this.#parts;
    const { scaler, current } = view;
    const { next } = steps;
    const input = { ...view, ...steps };
    if (next !== current) {
      this.#scale(view, next);
      const message = `New size: ${next}; reason: ${rescaleReason(input)}`;
      events.event(scaler, 'Normal', 'SuccessfulRescale', message);
    }
    const { conditions, metrics } = toStatusFields(input);
    const problem = conditions.find(
      ([type, status]) => type === 'ScalingActive' && status === 'False',
    );
    const previous = scaler.status?.conditions?.find(({ type }) => type === 'ScalingActive');
    if (problem && problem[3] !== previous?.message && current > 0)
      events.event(scaler, 'Warning', problem[2], problem[3]);
    const change: HorizontalPodAutoscalerStatus = {
      currentReplicas: current,
      desiredReplicas: next,
      currentMetrics: metrics,
      ...(next !== current && { lastScaleTime: formatTime(clock.now()) }),
    };
    this.#writeStatus(scaler, nextScalerStatus(scaler.status, conditions, change, clock.now()));
  }

  #scale({ scaler }: ScalerView, replicas: number): void {
    const { kind, name } = scaler.spec!.scaleTargetRef;
    const patch = { type: 'merge', patch: { spec: { replicas } } } as const;
    const resource = scalable[kind as keyof typeof scalable];
    try {
      this.#parts.client.patch(resource, scaler.metadata.namespace ?? '', name, patch, 'scale');
    } catch (error) {
      const action = 'update the target scale';
      if (error instanceof ApiError)
        this.#reportFailure(scaler, 'FailedUpdateScale', action, error);
      throw error;
    }
  }

  /** Returns the object to scale. */
  #findTarget(scaler: Stored<HorizontalPodAutoscaler>): Scalable | undefined {
    const { kind = '', name = '' } = scaler.spec?.scaleTargetRef ?? {};
    const { namespace = '' } = scaler.metadata;
    try {
      if (!Object.hasOwn(scalable, kind))
        throw new ApiError({
          code: 404,
          reason: 'NotFound',
          message: `no matches for kind "${kind}" that can be scaled`,
        });
      const resource = scalable[kind as keyof typeof scalable];
      const { client } = this.#parts;
      if (resource === 'replicationcontrollers')
        return replicaSetOf(client.get(resource, namespace, name));
      return client.get(resource, namespace, name) as Scalable;
    } catch (error) {
      if (!(error instanceof ApiError) || error.code !== 404) throw error;
      const action = "get the target's current scale";
      this.#reportFailure(scaler, 'FailedGetScale', action, error);
      return undefined;
    }
  }

  #reportFailure(
    scaler: Stored<HorizontalPodAutoscaler>,
    reason: string,
    action: string,
    error: ApiError,
  ): void {
    const message = `the HPA controller was unable to ${action}: ${error.message}`;
    const previous = scaler.status?.conditions?.find(({ type }) => type === 'AbleToScale');
    if (previous?.message === message) return;
    this.#parts.events.event(scaler, 'Warning', reason, error.message);
    const updates = [['AbleToScale', 'False', reason, message]] as const;
    const now = this.#parts.clock.now();
    this.#writeStatus(scaler, nextScalerStatus(scaler.status, updates, {}, now));
  }

  #writeStatus(
    scaler: Stored<HorizontalPodAutoscaler>,
    status: HorizontalPodAutoscalerStatus,
  ): void {
    if (status === scaler.status) return;
    this.#parts.client.updateStatus('horizontalpodautoscalers', { ...scaler, status });
  }
}
