import type { Pod } from '../kubernetes.ts';
import { quantityMilliValue } from '../quantity/arithmetic.ts';
import { parseTime } from '../time.ts';

/** A Pod's usage of one resource. All amounts are in millicores or thousandths of a byte. */
export interface PodLoad {
  /** Undefined if there is no measurement. */
  readonly used?: number | undefined;
  /** Its Pod-level request, or else the sum of its containers' requests. */
  readonly requested: number;
  /** The highest usage to assume for it: its full request or the target, whichever is greater. */
  readonly worstCase: number;
  /** True if the Pod has just started or isn't ready yet, so its current usage is a poor predictor. */
  readonly isStarting: boolean;
}

/** The average usage per Pod that a HorizontalPodAutoscaler aims for. */
export interface LoadTarget {
  /** `Utilization` is a percentage of the Pods' requests. `AverageValue` is an amount, in thousandths. */
  readonly type: 'Utilization' | 'AverageValue';
  readonly value: number;
}

/** A Pod's latest measurement, as reported by `metrics.k8s.io`. */
export interface PodMeasurement {
  readonly metadata: { readonly name?: string };
  readonly timestamp: string;
  /** The CPU sampling interval before `timestamp`, such as `15s`. */
  readonly window: string;
  readonly containers: readonly { readonly name: string; readonly usage: object }[];
}

/**
 * Returns the Pods' average usage in the target's unit (for `Utilization`, 30 is 30%). Every Pod needs a `used`.
 * Upstream: kubernetes v1.32, pkg/controller/podautoscaler/metrics/utilization.go.
 */
export function averageLoad(pods: readonly PodLoad[], { type }: LoadTarget): number {
  const used = sumOf(pods.map((pod) => pod.used ?? 0));
  if (type === 'AverageValue') return Math.floor(used / pods.length);
  return Math.floor((100 * used) / sumOf(pods.map(({ requested }) => requested)));
}

/** Reports whether a Pod's usage is both known and meaningful. */
export function isMeasured({ used, isStarting }: PodLoad): boolean {
  return used !== undefined && !isStarting;
}

function sumOf(amounts: readonly number[]): number {
  return amounts.reduce((sum, amount) => sum + amount, 0);
}

/** The inputs for computing PodLoads. */
export interface LoadSources {
  readonly pods: readonly Pod[];
  readonly measurements: readonly PodMeasurement[];
  /** `cpu` or `memory`. */
  readonly resource: string;
  /** The only container to count. If absent, all are counted. */
  readonly container?: string | undefined;
  readonly target: LoadTarget;
  /** In milliseconds. */
  readonly now: number;
  /** How long after its start a Pod may still be initializing. Defaults to 5 minutes. */
  readonly startingMs?: number;
  /** A Pod that turned unready this soon after starting, and hasn't changed since, was never ready. Defaults to 30 seconds. */
  readonly firstReadyMs?: number;
}

/**
 * Returns each Pod's usage, skipping Pods that have failed or are being deleted. Throws Error if a resource request that
 * the target needs is missing.
 * Upstream: kubernetes v1.32, pkg/controller/podautoscaler/replica_calculator.go, groupPods.
 */
export function podLoads(sources: LoadSources): PodLoad[] {
  const { pods, measurements, target } = sources;
  const byName = new Map(measurements.map((each) => [each.metadata.name, each]));
  return pods
    .filter(({ metadata, status }) => !metadata?.deletionTimestamp && status?.phase !== 'Failed')
    .map((pod) => {
      const measurement = byName.get(pod.metadata?.name);
      const requested = target.type === 'Utilization' ? requestOf(pod, sources) : 0;
      const worstCase =
        target.type === 'Utilization'
          ? (requested * Math.max(100, target.value)) / 100
          : target.value;
      const counted = pickContainers(measurement?.containers ?? [], sources);
      const isKnown = measurement && (!sources.container || counted.length > 0);
      return {
        ...(isKnown && { used: usageOf(counted, sources.resource) }),
        requested,
        worstCase,
        isStarting: isStarting(pod, measurement, sources),
      };
    });
}

function pickContainers<T extends { readonly name: string }>(
  all: readonly T[],
  { container }: LoadSources,
): T[] {
  return all.filter(({ name }) => !container || name === container);
}

function requestOf({ metadata, spec }: Pod, sources: LoadSources): number {
  const { resource, container } = sources;
  const podRequest = spec?.resources?.requests?.[resource];
  if (podRequest !== undefined && !container) return quantityMilliValue(podRequest);
  const sidecars = (spec?.initContainers ?? []).filter(
    ({ restartPolicy }) => restartPolicy === 'Always',
  );
  const requests = pickContainers([...(spec?.containers ?? []), ...sidecars], sources).map(
    ({ name, resources }) => {
      const request = resources?.requests?.[resource];
      if (request !== undefined) return quantityMilliValue(request);
      throw new Error(
        `missing request for ${resource} in container ${name} of Pod ${metadata?.name}`,
      );
    },
  );
  return sumOf(requests);
}

function usageOf(containers: PodMeasurement['containers'], resource: string): number {
  return sumOf(
    containers.map(({ usage }) =>
      quantityMilliValue((usage as Readonly<Record<string, string>>)[resource] ?? '0'),
    ),
  );
}

function isStarting(
  { status }: Pod,
  measurement: PodMeasurement | undefined,
  { resource, now, startingMs = 300_000, firstReadyMs = 30_000 }: LoadSources,
): boolean {
  if (status?.phase === 'Pending') return true;
  if (!measurement || resource !== 'cpu') return false;
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  if (!ready || !status?.startTime) return true;
  const start = parseTime(status.startTime);
  const changed = ready.lastTransitionTime ? parseTime(ready.lastTransitionTime) : 0;
  if (now < start + startingMs) {
    const windowMs = 1000 * Number.parseFloat(measurement.window);
    return ready.status === 'False' || parseTime(measurement.timestamp) < changed + windowMs;
  }
  return ready.status === 'False' && changed < start + firstReadyMs;
}
