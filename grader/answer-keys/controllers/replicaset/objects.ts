import { ApiError, formatTime, type OwnerReference, type Pod, type ReplicaSet } from 'course/kit';
import type { BatchOutcome } from '#suite';

/** The time at which a test starts, which matches the default of the kit's `manualClock`. */
export const startMs = Date.parse('2025-01-01T00:00:00Z');

const secondMs = 1000;
const hourMs = 3600 * secondMs;

/** Returns the API timestamp for a number of seconds before `startMs`. */
export function secondsAgo(seconds: number): string {
  return formatTime(startMs - seconds * secondMs);
}

/** Returns the API timestamp for a number of hours before `startMs`. */
export function hoursAgo(hours: number): string {
  return formatTime(startMs - hours * hourMs);
}

/** Shorthand for the Pod fields that these tests care about. */
export interface PodOptions {
  readonly phase?: string;
  readonly node?: string;
  readonly uid?: string;
  /**
   * When the Pod became ready. `true` means ready without a timestamp, and `false` sets Ready to
   * False.
   */
  readonly ready?: string | boolean;
  readonly cost?: string;
  readonly restarts?: readonly number[];
  readonly created?: string;
  readonly labels?: Record<string, string>;
  readonly owner?: OwnerReference;
  readonly deleted?: string;
  readonly namespace?: string;
}

/** Builds a Pod that has only the specified fields. */
export function pod(name: string, options: PodOptions = {}): Pod {
  const { phase, node, ready, restarts } = options;
  const conditions = [
    ...(node ? [scheduled] : []),
    ...(ready === undefined ? [] : [readyCondition(ready)]),
  ];
  const status = {
    ...(phase && { phase }),
    ...(conditions.length > 0 && { conditions }),
    ...(restarts && { containerStatuses: restarts.map(containerStatus) }),
  };
  return {
    metadata: { name, ...metadata(options) },
    ...(node !== undefined && { spec: { containers: [], nodeName: node } }),
    ...(Object.keys(status).length > 0 && { status }),
  };
}

function metadata({ uid, cost, created, labels, owner, deleted, namespace }: PodOptions) {
  return {
    ...(uid && { uid }),
    ...(namespace && { namespace }),
    ...(created && { creationTimestamp: created }),
    ...(labels && { labels }),
    ...(deleted && { deletionTimestamp: deleted }),
    ...(owner && { ownerReferences: [owner] }),
    ...(cost !== undefined && {
      annotations: { 'controller.kubernetes.io/pod-deletion-cost': cost },
    }),
  };
}

/** Listed before the Ready condition, as in a real cluster. */
const scheduled = { type: 'PodScheduled', status: 'True' };

function readyCondition(since: string | boolean) {
  return {
    type: 'Ready',
    status: since ? 'True' : 'False',
    ...(typeof since === 'string' && { lastTransitionTime: since }),
  };
}

function containerStatus(restartCount: number, i: number) {
  return { name: `c${i || ''}`, image: 'i', imageID: 'i', ready: true, restartCount };
}

/** Builds a controller owner reference. */
export function owner(uid: string, name = 'web', kind = 'ReplicaSet'): OwnerReference {
  return {
    apiVersion: 'apps/v1',
    kind,
    name,
    uid,
    controller: true,
    blockOwnerDeletion: true,
  };
}

/** Builds the ReplicaSet `web`, which has the uid `u-web` and selects app=web. */
export function createReplicaSet(
  replicas: number | undefined,
  overrides: { spec?: object; metadata?: object; status?: ReplicaSet['status'] } = {},
): ReplicaSet {
  return {
    metadata: { name: 'web', uid: 'u-web', ...overrides.metadata },
    spec: {
      ...(replicas !== undefined && { replicas }),
      selector: { matchLabels: { app: 'web' } },
      template: { metadata: { labels: { app: 'web' } } },
      ...overrides.spec,
    },
    ...(overrides.status && { status: overrides.status }),
  };
}

/** The owner reference of a Pod that `web` controls. */
export const webOwner = owner('u-web');

/** Builds a running Pod that `web` controls. */
export function ownedPod(name: string, options: PodOptions = {}): Pod {
  return pod(name, {
    phase: 'Running',
    node: 'n1',
    labels: { app: 'web' },
    owner: webOwner,
    ...options,
  });
}

/** The owner reference of a Pod that a different ReplicaSet controls. */
export const otherOwner = owner('u-other', 'other');

/** An API error for tests to inject. */
export const serverError = new ApiError({
  code: 500,
  reason: 'InternalError',
  message: 'etcd is away',
});

/** A programming error, which no API server would return. */
export const unexpectedError = new RangeError('a bug') as never;

export function nameOf({ metadata }: Pod): string {
  return metadata?.name ?? '';
}

/** Returns the values from a batch of calls. Rethrows the first error. */
export function unwrapOutcomes(outcomes: readonly BatchOutcome[]): unknown[] {
  return outcomes.map((outcome) => {
    if ('error' in outcome) throw outcome.error;
    return outcome.value;
  });
}
