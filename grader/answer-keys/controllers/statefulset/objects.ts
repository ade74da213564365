import { formatTime, type Pod, type StatefulSet, type Stored } from 'course/kit';

/** The current time in every call. It matches the start time of the kit's manualClock. */
export const now = Date.parse('2025-01-01T00:00:00Z');

/**
 * Revision names: the current template, its two predecessors, and two names that share a prefix
 * with the current one.
 */
export const revisions = {
  older: 'web-older',
  old: 'web-old',
  new: 'web-new',
  longer: 'web-new2',
  shorter: 'web-ne',
  /** For a Pod without a revision label. */
  none: '',
} as const;

/**
 * The state of a test Pod. `starting` is running but not ready, and `ending` is running and ready
 * but being deleted.
 */
export type PodState =
  'ready' | 'starting' | 'pending' | 'failed' | 'succeeded' | 'unknown' | 'ending';

/**
 * Pod states by ordinal. A prefix selects the revision: `old ready` is a ready Pod from the old
 * template.
 */
export type PodStates = Readonly<
  Record<number, PodState | `${keyof typeof revisions} ${PodState}`>
>;

type Spec = Omit<Partial<NonNullable<StatefulSet['spec']>>, 'replicas'>;

const labels = { app: 'web' };

/** Builds the StatefulSet `web`, partway through an update from the old revision to the new one. */
export function web(replicas: number | undefined, overrides: Spec = {}): Stored<StatefulSet> {
  return {
    metadata: {
      name: 'web',
      namespace: 'default',
      uid: 'u-web',
      resourceVersion: '1',
      creationTimestamp: formatTime(now),
    },
    spec: {
      ...(replicas !== undefined && { replicas }),
      serviceName: 'web',
      selector: { matchLabels: labels },
      template: {},
      ...overrides,
    },
    status: { replicas: 0, currentRevision: revisions.old, updateRevision: revisions.new },
  } as Stored<StatefulSet>;
}

/** By default, a test Pod has been ready for an hour. */
const defaultAgeSeconds = 3600;

/** Builds a Pod. An empty `revision` omits the revision label. */
export function pod(
  name: string,
  state: PodState = 'ready',
  {
    revision = revisions.new as string,
    readyForSeconds = defaultAgeSeconds,
    isTerminating = state === 'ending',
    isReady = state === 'ready' || state === 'ending',
  } = {},
): Stored<Pod> {
  const lastTransitionTime = formatTime(now - readyForSeconds * 1000);
  return {
    metadata: {
      name,
      namespace: 'default',
      uid: `u-${name}`,
      resourceVersion: '1',
      creationTimestamp: formatTime(now - defaultAgeSeconds * 1000),
      labels: { ...labels, ...(revision && { 'controller-revision-hash': revision }) },
      ...(isTerminating && { deletionTimestamp: formatTime(now + 30_000) }),
    },
    status: {
      phase: phases[state],
      conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False', lastTransitionTime }],
    },
  } as Stored<Pod>;
}

const phases: Readonly<Record<PodState, string>> = {
  ready: 'Running',
  starting: 'Running',
  ending: 'Running',
  pending: 'Pending',
  failed: 'Failed',
  succeeded: 'Succeeded',
  unknown: 'Unknown',
};

/**
 * Builds the Pods of `web`. The first is moved to the end, because solutions can't rely on the
 * order.
 */
export function buildPods(pods: PodStates): Stored<Pod>[] {
  const list = Object.entries(pods).map(([ordinal, text]: [string, string]) => {
    const [state, revisionKey = 'new'] = text.split(' ').reverse() as [
      PodState,
      keyof typeof revisions,
    ];
    return pod(`web-${ordinal}`, state, { revision: revisions[revisionKey] });
  });
  return [...list.slice(1), ...list.slice(0, 1)];
}
