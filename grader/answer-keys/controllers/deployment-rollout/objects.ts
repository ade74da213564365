import type {
  Deployment,
  DeploymentCondition,
  DeploymentSpec,
  PodTemplateSpec,
  ReplicaSet,
  StringMap,
} from 'course/kit';

/** The prefix of the Deployment controller's annotation keys. */
export const annotationPrefix = 'deployment.kubernetes.io';

/** Overrides for a test Deployment's spec, with shorthand for its strategy. */
export interface DeploymentOptions extends Partial<Omit<DeploymentSpec, 'strategy'>> {
  readonly surge?: number | string;
  readonly unavailable?: number | string;
  readonly recreate?: boolean;
}

/**
 * Builds a minimal Deployment named `web`. The relevant fields come first so that they aren't
 * truncated when a call is printed.
 */
export function createDeployment({
  surge,
  unavailable,
  recreate,
  ...spec
}: DeploymentOptions = {}): Deployment {
  const rollingUpdate = {
    ...(surge !== undefined && { maxSurge: surge }),
    ...(unavailable !== undefined && { maxUnavailable: unavailable }),
  };
  const strategy = recreate ? { type: 'Recreate' } : { rollingUpdate };
  return {
    spec: {
      ...spec,
      ...((recreate || Object.keys(rollingUpdate).length > 0) && { strategy }),
      selector: {},
      template: spec.template ?? {},
    },
    metadata: { name: 'web', namespace: 'default', generation: 1 },
  };
}

export function createTemplate(image: string, labels: StringMap = {}): PodTemplateSpec {
  return {
    metadata: { labels: { app: 'web', ...labels } },
    spec: { containers: [{ name: 'c', image }] },
  };
}

/** Optional settings for a test ReplicaSet. */
export interface ReplicaSetOptions {
  /** `availableReplicas`. Defaults to the size. */
  readonly available?: number;
  /** `readyReplicas`. Defaults to `available`. */
  readonly ready?: number;
  /** `status.replicas`. Defaults to the size. */
  readonly running?: number;
  /** The creation time, in seconds after the oldest ReplicaSet. Ties are broken by name. */
  readonly at?: number;
  readonly revision?: number | string;
  /**
   * The Deployment's `replicas` when this ReplicaSet was last scaled. `max` is
   * `replicas + maxSurge` at that time.
   */
  readonly desired?: number | string;
  readonly max?: number;
  readonly image?: string;
}

/** Builds a ReplicaSet as it would appear in the informer's cache. */
export function createReplicaSet(
  name: string,
  size: number,
  options: ReplicaSetOptions = {},
): ReplicaSet {
  const { available = size, ready = available, running = size, at = 0, image } = options;
  const { desired, max, revision } = options;
  const annotations = Object.entries({
    'desired-replicas': desired,
    'max-replicas': max,
    revision,
  }).flatMap(([key, value]) =>
    value === undefined ? [] : [[`${annotationPrefix}/${key}`, `${value}`]],
  );
  return {
    metadata: {
      name,
      creationTimestamp: `2025-01-01T00:00:${String(at).padStart(2, '0')}Z`,
      ...(annotations.length > 0 && { annotations: Object.fromEntries(annotations) }),
    },
    spec: {
      replicas: size,
      selector: {},
      ...(image && { template: createTemplate(image, { 'pod-template-hash': image }) }),
    },
    status: { replicas: running, readyReplicas: ready, availableReplicas: available },
  };
}

/**
 * Returns every ReplicaSet's size after applying `sizes`. Omitted ReplicaSets keep their current
 * size.
 */
export function applySizes(
  sizes: Record<string, number>,
  sets: readonly ReplicaSet[],
): Record<string, number> {
  const current = sets.map(({ metadata, spec }) => [metadata?.name, spec?.replicas ?? 1]);
  return { ...Object.fromEntries(current), ...sizes };
}

/** The time at which the tests start, 2025-01-01T00:00:00Z. */
export const startMs = 1735689600000;

/** Returns the API timestamp for a number of seconds after `startMs`. */
export function timestampAt(seconds: number): string {
  return new Date(startMs + seconds * 1000).toISOString().replace('.000', '');
}

/** Builds a `Progressing` condition that was last updated `seconds` after `startMs`. */
export function progressing(
  status: string,
  reason: string,
  seconds = 0,
  transitionSeconds = seconds,
): DeploymentCondition {
  return {
    type: 'Progressing',
    status,
    reason,
    lastUpdateTime: timestampAt(seconds),
    lastTransitionTime: timestampAt(transitionSeconds),
  };
}
