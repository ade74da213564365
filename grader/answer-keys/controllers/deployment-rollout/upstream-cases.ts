/**
 * The Kubernetes test that a case was ported from (relative to pkg/controller/deployment), and our
 * own description of the case.
 */
export type Origin = readonly [file: string, test: string, about: string];

type IntOrPercent = number | string;

const utilTestFile = 'util/deployment_util_test.go';
const fromTest = (file: string, test: string) => (description: string) =>
  [file, test, description] as const;

const fenceposts = fromTest(utilTestFile, 'TestResolveFenceposts');
const unavailable = fromTest(utilTestFile, 'TestMaxUnavailable');

/**
 * Cases for resolving maxSurge and maxUnavailable to Pod counts. Undefined means that the case
 * doesn't specify the value.
 */
export const fencePostCases: readonly {
  readonly origin: Origin;
  readonly replicas: number;
  readonly surge: IntOrPercent;
  readonly unavailable: IntOrPercent;
  readonly expected: readonly [maxSurge: number | undefined, maxUnavailable: number];
}[] = [
  {
    origin: fenceposts('39% of 10'),
    ...{ replicas: 10, surge: '39%', unavailable: '39%', expected: [4, 3] },
  },
  {
    origin: unavailable('less than replicas'),
    ...{ replicas: 10, surge: 1, unavailable: 5, expected: [1, 5] },
  },
  {
    origin: unavailable('as many as replicas'),
    ...{ replicas: 10, surge: 1, unavailable: 10, expected: [1, 10] },
  },
  {
    origin: unavailable('more than replicas'),
    ...{ replicas: 5, surge: 1, unavailable: 10, expected: [1, 5] },
  },
  {
    origin: unavailable('no replicas'),
    ...{ replicas: 0, surge: 1, unavailable: 10, expected: [1, 0] },
  },
  {
    origin: unavailable('a percentage less than replicas'),
    ...{ replicas: 10, surge: 1, unavailable: '50%', expected: [1, 5] },
  },
  {
    origin: unavailable('100%'),
    ...{ replicas: 10, surge: 1, unavailable: '100%', expected: [1, 10] },
  },
  {
    origin: unavailable('100% of fewer replicas'),
    ...{ replicas: 5, surge: 1, unavailable: '100%', expected: [1, 5] },
  },
];

const reconcileNew = fromTest('rolling_test.go', 'TestDeploymentController_reconcileNewReplicaSet');
const newReplicas = fromTest(utilTestFile, 'TestNewRSNewReplicas');

/**
 * Cases for the new ReplicaSet's size. Upstream's Recreate case with old Pods is omitted, because
 * our controller empties the old ReplicaSets first.
 */
export const newSizeCases: readonly {
  readonly origin: Origin;
  readonly replicas: number;
  readonly surge: number;
  readonly old: number;
  readonly newSet: number;
  readonly expected: number;
}[] = [
  {
    origin: reconcileNew('no surge, no room'),
    ...{ replicas: 10, surge: 0, old: 10, newSet: 0, expected: 0 },
  },
  {
    origin: reconcileNew('the surge makes room'),
    ...{ replicas: 10, surge: 2, old: 10, newSet: 0, expected: 2 },
  },
  {
    origin: reconcileNew('fewer old Pods leave more room'),
    ...{ replicas: 10, surge: 2, old: 5, newSet: 0, expected: 7 },
  },
  {
    origin: reconcileNew('the surge is used up'),
    ...{ replicas: 10, surge: 2, old: 10, newSet: 2, expected: 2 },
  },
  {
    origin: reconcileNew('larger than the desired count'),
    ...{ replicas: 10, surge: 2, old: 2, newSet: 11, expected: 10 },
  },
  {
    origin: newReplicas('capped at the desired count'),
    ...{ replicas: 6, surge: 10, old: 5, newSet: 2, expected: 6 },
  },
];

const reconcileOld = fromTest(
  'rolling_test.go',
  'TestDeploymentController_reconcileOldReplicaSets',
);
const scaleDown = fromTest(
  'rolling_test.go',
  'TestDeploymentController_scaleDownOldReplicaSetsForRollingUpdate',
);

/** Cases for the old ReplicaSet's size, with a maxSurge of 0. */
export const oldSizeCases: readonly {
  readonly origin: Origin;
  readonly replicas: number;
  readonly unavailable: number;
  readonly old: readonly [size: number, available: number];
  readonly newSet: readonly [size: number, available: number];
  readonly expected: number;
}[] = [
  {
    origin: reconcileOld('removes one Pod if both limits are 0'),
    ...{ replicas: 10, unavailable: 0, old: [10, 10], newSet: [0, 0], expected: 9 },
  },
  {
    origin: reconcileOld('two may be unavailable'),
    ...{ replicas: 10, unavailable: 2, old: [10, 10], newSet: [0, 0], expected: 8 },
  },
  {
    origin: reconcileOld('removes two unhealthy Pods'),
    ...{ replicas: 10, unavailable: 2, old: [10, 8], newSet: [0, 0], expected: 8 },
  },
  {
    origin: reconcileOld('removes one unhealthy and one healthy Pod'),
    ...{ replicas: 10, unavailable: 2, old: [10, 9], newSet: [0, 0], expected: 8 },
  },
  {
    origin: reconcileOld('the new ones are not available yet'),
    ...{ replicas: 10, unavailable: 2, old: [8, 8], newSet: [2, 0], expected: 8 },
  },
  {
    origin: scaleDown('both limits are 0'),
    ...{ replicas: 10, unavailable: 0, old: [10, 10], newSet: [0, 0], expected: 9 },
  },
  {
    origin: scaleDown('two may be unavailable'),
    ...{ replicas: 10, unavailable: 2, old: [10, 10], newSet: [0, 0], expected: 8 },
  },
  {
    origin: scaleDown('already scaled to 0'),
    ...{ replicas: 10, unavailable: 2, old: [0, 10], newSet: [0, 0], expected: 0 },
  },
];

const scale = fromTest('sync_test.go', 'TestScale');

type SizeChange = readonly [name: string, before: number, after: number];

/**
 * Cases for proportional scaling. `sets` runs from newest to oldest and starts with the new
 * ReplicaSet, or null if there is none.
 * `was` holds the Deployment's replicas and surge when they were last scaled, and `is` holds the
 * current values.
 */
export const resizeCases: readonly {
  readonly origin: Origin;
  readonly was: readonly [replicas: number, surge: number];
  readonly is: readonly [replicas: number, surge: number];
  readonly sets: readonly [newSet: SizeChange | null, ...olds: SizeChange[]];
  /** Overrides for ReplicaSets that were last scaled for a different number of replicas. */
  readonly desired?: Record<string, number>;
}[] = [
  { origin: scale('10 to 12'), was: [10, 0], is: [12, 0], sets: [['v1', 10, 12]] },
  { origin: scale('10 to 5'), was: [10, 0], is: [5, 0], sets: [['v1', 10, 5]] },
  {
    origin: scale('proportional, 5 to 10'),
    ...{ was: [5, 0], is: [10, 0] },
    sets: [
      ['v2', 2, 4],
      ['v1', 3, 6],
    ],
  },
  {
    origin: scale('proportional, 5 to 3'),
    ...{ was: [5, 0], is: [3, 0] },
    sets: [
      ['v2', 2, 1],
      ['v1', 3, 2],
    ],
  },
  {
    origin: scale('proportional, 9 to 4'),
    ...{ was: [9, 0], is: [4, 0] },
    sets: [
      ['v2', 8, 4],
      ['v1', 1, 0],
    ],
  },
  {
    origin: scale('proportional, 7 to 10'),
    ...{ was: [7, 0], is: [10, 0] },
    sets: [
      ['v3', 2, 3],
      ['v2', 3, 4],
      ['v1', 2, 3],
    ],
  },
  {
    origin: scale('proportional, 13 to 8'),
    ...{ was: [13, 0], is: [8, 0] },
    sets: [
      ['v3', 2, 1],
      ['v2', 8, 5],
      ['v1', 3, 2],
    ],
  },
  {
    origin: scale('3 to 4 adds the remainder to the newest'),
    ...{ was: [3, 0], is: [4, 0] },
    sets: [
      ['v3', 1, 2],
      ['v2', 1, 1],
      ['v1', 1, 1],
    ],
  },
  {
    origin: scale('3 to 2 takes the remainder from the oldest'),
    ...{ was: [3, 0], is: [2, 0] },
    sets: [
      ['v3', 1, 1],
      ['v2', 1, 1],
      ['v1', 1, 0],
    ],
  },
  {
    origin: scale('no new ReplicaSet, 4 to 5'),
    ...{ was: [4, 0], is: [5, 0] },
    sets: [null, ['v2', 2, 3], ['v1', 2, 2]],
  },
  {
    origin: scale('6 to 0'),
    ...{ was: [6, 0], is: [0, 0] },
    sets: [
      ['v3', 3, 0],
      ['v2', 2, 0],
      ['v1', 1, 0],
    ],
  },
  {
    origin: scale('0 to 6'),
    ...{ was: [6, 0], is: [6, 0] },
    sets: [
      ['v3', 0, 6],
      ['v2', 0, 0],
      ['v1', 0, 0],
    ],
  },
  {
    origin: scale('after a failed update'),
    ...{ was: [5, 0], is: [5, 0], desired: { v2: 3 } },
    sets: [
      ['v3', 2, 2],
      ['v2', 1, 2],
      ['v1', 1, 1],
    ],
  },
  {
    origin: scale('with a surge'),
    ...{ was: [10, 2], is: [20, 2] },
    sets: [
      ['v2', 6, 11],
      ['v1', 6, 11],
    ],
  },
  {
    origin: scale('the surge changes too'),
    ...{ was: [10, 3], is: [50, 6] },
    sets: [
      ['v2', 5, 22],
      ['v1', 8, 34],
    ],
  },
  {
    origin: scale('the template changes too'),
    ...{ was: [10, 0], is: [14, 0] },
    sets: [null, ['v2', 7, 10], ['v1', 3, 4]],
  },
  {
    origin: scale('a fully scaled but unhealthy new ReplicaSet'),
    ...{ was: [2, 1], is: [2, 1] },
    sets: [
      ['v2', 2, 2],
      ['v1', 1, 1],
    ],
  },
];

const equalIgnoreHash = fromTest(utilTestFile, 'TestEqualIgnoreHash');

type Template = readonly [
  name: string,
  labels: Record<string, string>,
  annotations?: Record<string, string>,
];

const hashLabel = 'pod-template-hash';

/** Cases for whether two Pod templates are equal, ignoring the hash label. */
export const templateCases: readonly {
  readonly origin: Origin;
  readonly templates: readonly [Template, Template];
  readonly same: boolean;
}[] = [
  {
    origin: equalIgnoreHash('identical templates'),
    templates: [
      ['foo', { [hashLabel]: 'value-1', something: 'else' }],
      ['foo', { [hashLabel]: 'value-1', something: 'else' }],
    ],
    same: true,
  },
  {
    origin: equalIgnoreHash('different hashes'),
    templates: [
      ['foo', { [hashLabel]: 'value-1', something: 'else' }],
      ['foo', { [hashLabel]: 'value-2', something: 'else' }],
    ],
    same: true,
  },
  {
    origin: equalIgnoreHash('one without a hash'),
    templates: [
      ['foo', { something: 'else' }],
      ['foo', { [hashLabel]: 'value-2', something: 'else' }],
    ],
    same: true,
  },
  {
    origin: equalIgnoreHash('different labels, same hash'),
    templates: [
      ['foo', { [hashLabel]: 'value-1' }],
      ['foo', { [hashLabel]: 'value-1', something: 'else' }],
    ],
    same: false,
  },
  {
    origin: equalIgnoreHash('different annotations, same labels'),
    templates: [
      ['foo', { [hashLabel]: 'value-1', something: 'else' }, { former: 'value' }],
      ['foo', { [hashLabel]: 'value-1', something: 'else' }, { latter: 'value' }],
    ],
    same: false,
  },
  {
    origin: equalIgnoreHash('different names and hashes'),
    templates: [
      ['foo-1', { [hashLabel]: 'value-1', something: 'else' }],
      ['foo-2', { [hashLabel]: 'value-2', something: 'else' }],
    ],
    same: false,
  },
  {
    origin: equalIgnoreHash('different names, one without a hash'),
    templates: [
      ['foo-1', { something: 'else' }],
      ['foo-2', { [hashLabel]: 'value-2', something: 'else' }],
    ],
    same: false,
  },
  {
    origin: equalIgnoreHash('different labels'),
    templates: [
      ['foo', { something: 'else' }],
      ['foo', { nothing: 'else' }],
    ],
    same: false,
  },
];

const findNew = fromTest(utilTestFile, 'TestFindNewReplicaSet');

/** Cases for finding the new ReplicaSet of a Deployment whose image is `nginx`. */
export const findNewCases: readonly {
  readonly origin: Origin;
  readonly sets: readonly (readonly [name: string, image: string, at: number])[];
  readonly expected: string | undefined;
}[] = [
  {
    origin: findNew('the same template'),
    sets: [
      ['new', 'nginx', 9],
      ['old', 'old', 0],
    ],
    expected: 'new',
  },
  {
    origin: findNew('the oldest of two'),
    sets: [
      ['new', 'nginx', 9],
      ['old', 'old', 0],
      ['twin', 'nginx', 5],
    ],
    expected: 'twin',
  },
  { origin: findNew('none'), sets: [['old', 'old', 0]], expected: undefined },
];

const cleanup = fromTest('sync_test.go', 'TestDeploymentController_cleanupDeployment');
const order = fromTest('sync_test.go', 'TestDeploymentController_cleanupDeploymentOrder');

/**
 * Cases for pruning the revision history. `olds` runs from oldest to newest, and `expected` is the
 * deleted names or just their count.
 */
export const historyCases: readonly {
  readonly origin: Origin;
  readonly olds: readonly {
    readonly size?: number;
    readonly running?: number;
    readonly revision?: string;
    readonly isTerminating?: boolean;
  }[];
  readonly limit: number;
  readonly expected: number | readonly string[];
}[] = [
  { origin: cleanup('two beyond the limit'), olds: [{}, {}, {}], limit: 1, expected: 2 },
  {
    origin: cleanup('only without Pods'),
    olds: [{}, { running: 1 }, { size: 1 }, { size: 1, running: 1 }],
    ...{ limit: 0, expected: 1 },
  },
  { origin: cleanup('no history at all'), olds: [{}, {}], limit: 0, expected: 2 },
  {
    origin: cleanup('all have Pods'),
    olds: [
      { size: 1, running: 1 },
      { size: 1, running: 1 },
    ],
    ...{ limit: 0, expected: 0 },
  },
  {
    origin: cleanup('already being deleted'),
    ...{ olds: [{ isTerminating: true }], limit: 0, expected: 0 },
  },
  {
    origin: order('1 before 2'),
    ...{ olds: [{ revision: '1' }, { revision: '2' }], limit: 1, expected: ['foo-1'] },
  },
  {
    origin: order('the newer one has the lower revision'),
    ...{ olds: [{ revision: '2' }, { revision: '1' }], limit: 1, expected: ['foo-2'] },
  },
  {
    origin: order('the newer one has no revision'),
    ...{ olds: [{ revision: '1' }, {}], limit: 1, expected: ['foo-2'] },
  },
  {
    origin: order('the older one has no revision'),
    ...{ olds: [{}, { revision: '2' }], limit: 1, expected: ['foo-1'] },
  },
  {
    origin: order('the first has Pods'),
    olds: [{ size: 1, running: 1, revision: '1' }, { revision: '2' }, { revision: '3' }],
    ...{ limit: 1, expected: ['foo-2'] },
  },
  {
    origin: order('the first two have Pods'),
    olds: [
      { size: 1, running: 1, revision: '1' },
      { size: 1, running: 1, revision: '2' },
      { revision: '3' },
    ],
    ...{ limit: 1, expected: [] },
  },
  {
    origin: order('revision order differs from creation order'),
    olds: [{ revision: '3' }, { revision: '1' }, { revision: '4' }, { revision: '2' }],
    ...{ limit: 2, expected: ['foo-2', 'foo-4'] },
  },
];

const complete = fromTest(utilTestFile, 'TestDeploymentComplete');

/** Cases for whether a rollout with these replica counts is complete. */
export const completeCases: readonly {
  readonly origin: Origin;
  readonly counts: readonly [wanted: number, current: number, updated: number, available: number];
  readonly expected: boolean;
}[] = [
  { origin: complete('one is not available'), counts: [5, 5, 5, 4], expected: false },
  { origin: complete('two are not available'), counts: [5, 5, 5, 3], expected: false },
  { origin: complete('all are available'), counts: [5, 5, 5, 5], expected: true },
  { origin: complete('one is not updated'), counts: [5, 5, 4, 5], expected: false },
  { origin: complete('an old one still runs'), counts: [1, 2, 1, 1], expected: false },
  { origin: complete('the only one does not come up'), counts: [1, 1, 1, 0], expected: false },
];

const isProgress = fromTest(utilTestFile, 'TestDeploymentProgressing');

type Counts = readonly [current: number, updated: number, ready: number, available: number];

/** Cases for whether a change in replica counts is progress. */
export const progressCases: readonly {
  readonly origin: Origin;
  readonly before: Counts;
  readonly now: Counts;
  readonly expected: boolean;
}[] = [
  {
    origin: isProgress('more updated Pods'),
    ...{ before: [10, 4, 4, 4], now: [10, 6, 4, 4], expected: true },
  },
  {
    origin: isProgress('no change'),
    ...{ before: [10, 4, 4, 4], now: [10, 4, 4, 4], expected: false },
  },
  {
    origin: isProgress('fewer old Pods'),
    ...{ before: [10, 4, 6, 6], now: [8, 4, 6, 6], expected: true },
  },
  {
    origin: isProgress('fewer updated Pods'),
    ...{ before: [10, 7, 3, 3], now: [10, 6, 3, 3], expected: false },
  },
  {
    origin: isProgress('fewer Pods in total, but more updated'),
    ...{ before: [10, 4, 7, 7], now: [8, 8, 5, 5], expected: true },
  },
  {
    origin: isProgress('more are ready'),
    ...{ before: [10, 10, 9, 8], now: [10, 10, 10, 8], expected: true },
  },
  {
    origin: isProgress('more are available'),
    ...{ before: [10, 10, 10, 9], now: [10, 10, 10, 10], expected: true },
  },
];

const timedOut = fromTest(utilTestFile, 'TestDeploymentTimedOut');

/**
 * Cases for whether a 10-second progress deadline is exceeded. `elapsedSeconds` counts from the
 * condition's last update.
 */
export const deadlineCases: readonly {
  readonly origin: Origin;
  readonly reason: string;
  readonly elapsedSeconds: number;
  readonly expected: boolean;
}[] = [
  { origin: timedOut('11 s'), reason: '', elapsedSeconds: 11, expected: true },
  { origin: timedOut('9 s'), reason: '', elapsedSeconds: 9, expected: false },
  {
    origin: timedOut('already complete'),
    ...{ reason: 'NewReplicaSetAvailable', elapsedSeconds: 9999, expected: false },
  },
];

const requeue = fromTest('progress_test.go', 'TestRequeueStuckDeployment');

/**
 * Cases for requeuing with a 60-second progress deadline. `elapsedSeconds` counts from the
 * condition's last update, and `expected` is the delay in seconds, or null for no requeue.
 */
export const requeueCases: readonly {
  readonly origin: Origin;
  readonly available: number;
  readonly condition: readonly [status: string, reason: string];
  readonly elapsedSeconds: number;
  readonly expected: number | null;
}[] = [
  {
    origin: requeue('complete'),
    ...{ available: 3, condition: ['True', ''], elapsedSeconds: 0, expected: null },
  },
  {
    origin: requeue('already failed'),
    ...{ available: 0, condition: ['False', 'ProgressDeadlineExceeded'], elapsedSeconds: 0 },
    expected: null,
  },
  {
    origin: requeue('stuck for 30 s'),
    ...{ available: 1, condition: ['True', ''], elapsedSeconds: 30, expected: 30 },
  },
  {
    origin: requeue('stuck for 59 s'),
    ...{ available: 1, condition: ['True', ''], elapsedSeconds: 59, expected: 1 },
  },
];

const oldPods = fromTest('recreate_test.go', 'TestOldPodsRunning');

/** Cases for whether Recreate waits for the Pods of old ReplicaSets. */
export const recreateCases: readonly {
  readonly origin: Origin;
  /** The `status.replicas` of each old ReplicaSet. All of them are scaled to 0. */
  readonly running: readonly number[];
  /** The phases of each old ReplicaSet's Pods. Undefined means that a Pod has no phase. */
  readonly pods: readonly (readonly (string | undefined)[])[];
  readonly waits: boolean;
}[] = [
  { origin: oldPods('no old ReplicaSets'), running: [], pods: [], waits: false },
  {
    origin: oldPods('two old ReplicaSets have Pods'),
    running: [0, 0],
    pods: [
      [undefined, undefined],
      [undefined, undefined],
    ],
    waits: true,
  },
  {
    origin: oldPods('the status counts a Pod that is not in the cache'),
    running: [1],
    pods: [],
    waits: true,
  },
  { origin: oldPods('no Pods left'), running: [0], pods: [], waits: false },
  {
    origin: oldPods('all Pods have terminated'),
    running: [0],
    pods: [['Failed', 'Succeeded']],
    waits: false,
  },
  { origin: oldPods('in phase Unknown'), running: [0], pods: [['Unknown']], waits: true },
  { origin: oldPods('one is pending'), running: [0], pods: [['Pending']], waits: true },
  { origin: oldPods('one is running'), running: [0], pods: [['Running']], waits: true },
  {
    origin: oldPods('some have terminated, one is pending'),
    ...{ running: [0, 0, 0], pods: [['Failed', 'Succeeded'], [], ['Pending']], waits: true },
  },
];
