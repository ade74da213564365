import type { Pod, ReplicaSet, ReplicaSetStatus } from 'course/kit';
import { createReplicaSet, ownedPod, owner, pod, secondsAgo } from './objects.ts';

/** The Kubernetes test that a case was ported from, and our own description of the case. */
export type Origin = readonly [file: string, test: string, about: string];

const utilsTestFile = 'pkg/controller/controller_utils_test.go';
const refManagerTestFile = 'pkg/controller/controller_ref_manager_test.go';
const statusTestFile = 'pkg/controller/replicaset/replica_set_utils_test.go';
const syncTestFile = 'pkg/controller/replicaset/replica_set_test.go';

const rankOrigin = (description: string): Origin => [
  utilsTestFile,
  'TestSortingActivePodsWithRanks',
  description,
];

const monthAgo = secondsAgo(31 * 86_400);
const now = secondsAgo(0);

/**
 * Nine Pods in the only order that they may sort into, however they're shuffled.
 * Upstream: TestSortingActivePods.
 */
export const totalOrder: readonly Pod[] = [
  pod('unscheduled', { node: '', phase: 'Pending' }),
  pod('scheduledButPending', { node: 'bar', phase: 'Pending' }),
  pod('unknownPhase', { node: 'foo', phase: 'Unknown' }),
  pod('runningButNotReady', { node: 'foo', phase: 'Running' }),
  readyPod('runningNoLastTransitionTime', true, [3, 0]),
  readyPod('runningWithLastTransitionTime', now, [3, 0]),
  readyPod('runningLongerTime', monthAgo, [3, 0]),
  readyPod('lowerContainerRestartCount', monthAgo, [2, 1], now),
  readyPod('oldest', monthAgo, [2, 1], monthAgo),
];

function readyPod(name: string, since: string | true, restarts: number[], created?: string): Pod {
  const node = { node: 'foo', phase: 'Running' };
  return pod(name, { ...node, ready: since, restarts, ...(created && { created }) });
}

const running = { node: 'node', phase: 'Running' };
const rankedPods = {
  unscheduled: pod('unscheduled', { phase: 'Pending' }),
  pending: pod('pending', { node: 'node', phase: 'Pending' }),
  unknown: pod('unknown-phase', { node: 'node', phase: 'Unknown' }),
  notReady: pod('not-ready', running),
  readyNoTime: pod('ready-no-time', { ...running, ready: true, restarts: [0] }),
  readyNow: pod('ready-now', { ...running, ready: now, restarts: [0], created: now }),
  readyThen: pod('ready-then', { ...running, ready: monthAgo, restarts: [0], created: monthAgo }),
  manyRestarts: pod('ready-high-restarts', {
    ...running,
    ...{ ready: now, restarts: [9001], created: now },
  }),
  readyNowOld: pod('ready-now-old', { ...running, ready: now, restarts: [0], created: monthAgo }),
  cheap: pod('low-cost', { ...running, ready: now, created: monthAgo, cost: '10' }),
  dear: pod('high-cost', { ...running, ready: now, created: monthAgo, cost: '100' }),
  ready2Hours: pod('ready-2h', { phase: 'Running', ready: hours(2), created: monthAgo }),
  ready5Hours: pod('ready-5h', { phase: 'Running', ready: hours(5), created: monthAgo }),
};

function hours(count: number): string {
  return secondsAgo(count * 3600);
}

type Ranked = readonly [name: keyof typeof rankedPods, rank: number];

function orderCase(description: string, first: Ranked, second: Ranked) {
  return {
    origin: rankOrigin(description),
    first: { pod: rankedPods[first[0]], rank: first[1] },
    second: { pod: rankedPods[second[0]], rank: second[1] },
  };
}

/**
 * Pairs of Pods in which `first` must be deleted first. A rank is the number of related Pods on the
 * same node.
 */
export const orderCases = [
  orderCase('unscheduled before pending', ['unscheduled', 1], ['pending', 2]),
  orderCase('unscheduled before pending, whatever the rank', ['unscheduled', 2], ['pending', 1]),
  orderCase('pending before unknown', ['pending', 1], ['unknown', 2]),
  orderCase('unknown before running', ['unknown', 1], ['notReady', 2]),
  orderCase('not ready before ready', ['notReady', 1], ['readyNoTime', 1]),
  orderCase('ready without a time before ready now', ['readyNoTime', 1], ['readyNow', 1]),
  orderCase('higher rank before ready without a time', ['readyNow', 2], ['readyNoTime', 1]),
  orderCase('ready now before ready a month ago', ['readyNow', 1], ['readyThen', 1]),
  orderCase(
    'ready now with a higher rank before ready a month ago',
    ['readyNow', 2],
    ['readyThen', 1],
  ),
  orderCase('more restarts before fewer', ['manyRestarts', 1], ['readyNow', 1]),
  orderCase('the higher rank before more restarts', ['readyNow', 2], ['manyRestarts', 1]),
  orderCase('new before old', ['readyNow', 1], ['readyNowOld', 1]),
  orderCase('the higher rank before new', ['readyNowOld', 2], ['readyNow', 1]),
  orderCase('low deletion cost before high', ['cheap', 2], ['dear', 1]),
  orderCase('ready for 2 hours before 5 hours', ['ready2Hours', 1], ['ready5Hours', 1]),
] as const;

const twoLabels = { name: 'foo', type: 'production' };
const oneLabel = { name: 'foo' };

/** Builds the ReplicaSet from replica_set_test.go, whose template has two labels. */
function upstreamReplicaSet(
  replicas: number,
  matchLabels: Record<string, string>,
  overrides: object = {},
): ReplicaSet {
  const template = { metadata: { labels: twoLabels } };
  return createReplicaSet(replicas, {
    spec: { selector: { matchLabels }, template, ...overrides },
  });
}

const fullyLabeled = (phase = 'Running') =>
  ownedPod('pod', {
    phase,
    labels: twoLabels,
    ...(phase === 'Running' && { ready: true as const }),
  });
const partiallyLabeled = ownedPod('pod', { labels: oneLabel, ready: true });
const statusOrigin = (description: string): Origin => [
  statusTestFile,
  'TestCalculateStatus',
  description,
];

/** Cases for the status counts: total, fully labeled, ready and available. */
export const countCases: readonly {
  readonly origin: Origin;
  readonly replicaSet: ReplicaSet;
  readonly pods: readonly Pod[];
  readonly counts: readonly number[];
}[] = [
  {
    origin: statusOrigin('1 fully labeled Pod'),
    ...{
      replicaSet: upstreamReplicaSet(2, twoLabels),
      pods: [fullyLabeled()],
      counts: [1, 1, 1, 1],
    },
  },
  {
    origin: statusOrigin('1 partially labeled Pod'),
    ...{
      replicaSet: upstreamReplicaSet(1, oneLabel),
      pods: [partiallyLabeled],
      counts: [1, 0, 1, 1],
    },
  },
  {
    origin: statusOrigin('2 fully labeled Pods'),
    ...{
      replicaSet: upstreamReplicaSet(2, twoLabels),
      pods: [fullyLabeled(), fullyLabeled()],
      counts: [2, 2, 2, 2],
    },
  },
  {
    origin: statusOrigin('2 partially labeled Pods'),
    ...{
      replicaSet: upstreamReplicaSet(1, oneLabel),
      pods: [partiallyLabeled, partiallyLabeled],
      counts: [2, 0, 2, 2],
    },
  },
  {
    origin: statusOrigin('one of each'),
    ...{
      replicaSet: upstreamReplicaSet(1, oneLabel),
      pods: [partiallyLabeled, fullyLabeled()],
      counts: [2, 1, 2, 2],
    },
  },
  {
    origin: statusOrigin('1 Pod that is not ready'),
    ...{
      replicaSet: upstreamReplicaSet(2, twoLabels),
      pods: [fullyLabeled('Pending')],
      counts: [1, 1, 0, 0],
    },
  },
  {
    origin: statusOrigin('1 ready Pod that is not available'),
    replicaSet: upstreamReplicaSet(1, twoLabels, { minReadySeconds: 3600 }),
    ...{ pods: [fullyLabeled()], counts: [1, 1, 1, 0] },
  },
];

const failing = [{ type: 'ReplicaFailure', status: 'True' }];
const conditionOrigin = (description: string): Origin => [
  statusTestFile,
  'TestCalculateStatusConditions',
  description,
];

/**
 * Cases for the status conditions (without timestamps), given a number of Pods and an optional
 * failure.
 */
export const conditionCases: readonly {
  readonly origin: Origin;
  readonly replicas: number;
  readonly before?: ReplicaSetStatus['conditions'];
  readonly pods: number;
  readonly failure?: string;
  readonly conditions: readonly object[];
}[] = [
  {
    origin: conditionOrigin('too few, failed'),
    ...{ replicas: 2, pods: 1, failure: 'fake' },
    conditions: [{ ...failing[0], reason: 'FailedCreate', message: 'fake' }],
  },
  {
    origin: conditionOrigin('too many, failed'),
    ...{ replicas: 2, pods: 3, failure: 'fake' },
    conditions: [{ ...failing[0], reason: 'FailedDelete', message: 'fake' }],
  },
  {
    origin: conditionOrigin('failed before, not now'),
    ...{ replicas: 10, before: failing, pods: 1, conditions: [] },
  },
  {
    origin: conditionOrigin('failed before and fails again'),
    ...{ replicas: 10, before: failing, pods: 1, failure: 'fake', conditions: failing },
  },
  { origin: conditionOrigin('never failed'), replicas: 2, pods: 1, conditions: [] },
];

const slowStartOrigin = (description: string): Origin => [
  syncTestFile,
  'TestSlowStartBatch',
  description,
];

/**
 * Cases for slow start: `count` calls are requested and the first `limit` succeed. It should make
 * `calls` calls, of which `done` succeed.
 */
export const slowStartCases: readonly {
  readonly origin: Origin;
  readonly count: number;
  readonly limit: number;
  readonly calls: number;
  readonly done: number;
}[] = [
  { origin: slowStartOrigin('all fail'), count: 10, limit: 0, calls: 1, done: 0 },
  { origin: slowStartOrigin('all succeed'), count: 10, limit: 10, calls: 10, done: 10 },
  { origin: slowStartOrigin('some succeed'), count: 10, limit: 5, calls: 7, done: 5 },
];

const claimOrigin = (description: string): Origin => [
  refManagerTestFile,
  'TestClaimPods',
  description,
];
const production = { type: 'production' };
const testing = { type: 'testing' };
const foreignOwner = owner('AAAAA', 'other');
const controllerOwner = owner('u-web');

/**
 * Cases for a controller that selects type=production: how many Pods it claims and how many patches
 * it sends.
 */
export const claimCases: readonly {
  readonly origin: Origin;
  readonly deleted?: boolean;
  readonly pods: readonly Pod[];
  readonly claimed: number;
  readonly patches: number;
}[] = [
  {
    origin: claimOrigin('orphans with the right label are claimed'),
    pods: [pod('pod1', { labels: production }), pod('pod2', { labels: testing })],
    ...{ claimed: 1, patches: 1 },
  },
  {
    origin: claimOrigin('a controller that is being deleted claims no Pods'),
    pods: [pod('pod1', { labels: production }), pod('pod2', { labels: production })],
    ...{ deleted: true, claimed: 0, patches: 0 },
  },
  {
    origin: claimOrigin('a controller that is being deleted keeps its own'),
    pods: [
      pod('pod1', { labels: production, owner: controllerOwner }),
      pod('pod2', { labels: production }),
    ],
    ...{ deleted: true, claimed: 1, patches: 0 },
  },
  {
    origin: claimOrigin('Pods of another controller are not claimed'),
    pods: [
      pod('pod1', { labels: production, owner: controllerOwner }),
      pod('pod2', { labels: production, owner: foreignOwner }),
    ],
    ...{ claimed: 1, patches: 0 },
  },
  {
    origin: claimOrigin('a Pod that no longer matches is released'),
    pods: [
      pod('pod1', { labels: production, owner: controllerOwner }),
      pod('pod2', { labels: testing, owner: controllerOwner }),
    ],
    ...{ claimed: 1, patches: 1 },
  },
  {
    origin: claimOrigin('one claimed, one released, one kept (upstream uses finalizers)'),
    pods: [
      pod('pod1', { labels: production, owner: controllerOwner }),
      pod('pod2', { labels: testing, owner: controllerOwner }),
      pod('pod3', { labels: production }),
    ],
    ...{ claimed: 2, patches: 2 },
  },
  {
    origin: claimOrigin('Pods of another namespace are not claimed'),
    pods: [
      pod('pod1', { labels: production }),
      pod('pod2', { labels: production, namespace: 'fakens' }),
    ],
    ...{ claimed: 1, patches: 1 },
  },
];

const syncOrigin = (test: string, description: string): Origin => [syncTestFile, test, description];
const failedWrites = { description: 'a quota of 10 of 100: at most 1+2+4+8 creates' };

/** Cases for how many Pods one sync creates and deletes, given the desired and running counts. */
export const syncCases: readonly {
  readonly origin: Origin;
  readonly replicas: number;
  readonly running: number;
  readonly quota?: number;
  readonly creates: number;
  readonly deletes: number;
}[] = [
  {
    origin: syncOrigin('TestSyncReplicaSetDoesNothing', '2 of 2 are running'),
    ...{ replicas: 2, running: 2, creates: 0, deletes: 0 },
  },
  {
    origin: syncOrigin('TestSyncReplicaSetCreateFailures', failedWrites.description),
    ...{ replicas: 100, running: 0, quota: 10, creates: 15, deletes: 0 },
  },
  {
    origin: syncOrigin('TestSyncReplicaSetDormancy', '1 of 2 is running'),
    ...{ replicas: 2, running: 1, creates: 1, deletes: 0 },
  },
];
