import type { NodeCondition, Taint, Toleration } from 'course/kit';
import { condition } from './objects.ts';

/** The Kubernetes test that a case was ported from, and our own description of the case. */
export type Origin = readonly [file: string, test: string, about: string];

const lifecycleTestFile = 'pkg/controller/nodelifecycle/node_lifecycle_controller_test.go';
const evictionTestFile = 'pkg/controller/tainteviction/taint_eviction_test.go';
const queueTestFile = 'pkg/controller/nodelifecycle/scheduler/rate_limited_queue_test.go';

const zones = (description: string): Origin => [
  lifecycleTestFile,
  'TestMonitorNodeHealth',
  description,
];
const health = (description: string): Origin => [
  lifecycleTestFile,
  'TestMonitorNodeHealthUpdateStatus',
  description,
];
const withLease = 'TestMonitorNodeHealthUpdateNodeAndPodStatusWithLease';
const leases = (description: string): Origin => [lifecycleTestFile, withLease, description];
const byCondition = (description: string): Origin => [
  lifecycleTestFile,
  'TestTaintsNodeByCondition',
  description,
];
const minimum = (description: string): Origin => [
  evictionTestFile,
  'TestGetMinTolerationTime',
  description,
];
const createPod = (description: string): Origin => [evictionTestFile, 'TestCreatePod', description];
const updatePod = (description: string): Origin => [evictionTestFile, 'TestUpdatePod', description];
const createNode = (description: string): Origin => [
  evictionTestFile,
  'TestCreateNode',
  description,
];
const updateNode = (description: string): Origin => [
  evictionTestFile,
  'TestUpdateNode',
  description,
];
const manyTaints = (description: string): Origin => [
  evictionTestFile,
  'TestUpdateNodeWithMultipleTaints',
  description,
];
const manyPods = (description: string): Origin => [
  evictionTestFile,
  'TestUpdateNodeWithMultiplePods',
  description,
];
const delNode = (description: string): Origin => [queueTestFile, 'TestDelNode', description];

/**
 * A node's reported status: `well` is Ready with a fresh heartbeat, `unknown` is Ready=Unknown, and
 * `nothing` has no conditions.
 */
export type ReportedStatus = 'well' | 'unknown' | 'nothing';

/**
 * Cases for zone health: each node's status at first and an hour later, and the expected state of
 * each zone at both times.
 */
export const zoneCases: readonly {
  readonly origin: Origin;
  /** A `!` after the zone name marks a node that is excluded from disruption checks. */
  readonly nodes: readonly (readonly [
    zone: string,
    first: ReportedStatus,
    later: ReportedStatus,
  ])[];
  readonly first: Readonly<Record<string, string>>;
  readonly later: Readonly<Record<string, string>>;
}[] = [
  {
    origin: zones('a healthy node without zone labels'),
    nodes: [['', 'well', 'well']],
    first: { '': 'Normal' },
    later: { '': 'Normal' },
  },
  {
    origin: zones('both zones are down, one comes back'),
    nodes: [
      ['zone1', 'unknown', 'unknown'],
      ['zone2', 'unknown', 'well'],
    ],
    first: { zone1: 'FullDisruption', zone2: 'FullDisruption' },
    later: { zone1: 'FullDisruption', zone2: 'Normal' },
  },
  {
    origin: zones('new nodes have no conditions; one of four becomes ready'),
    nodes: [
      ['zone1', 'nothing', 'unknown'],
      ['zone1', 'nothing', 'unknown'],
      ['zone1', 'nothing', 'unknown'],
      ['zone1', 'nothing', 'well'],
    ],
    first: { zone1: 'FullDisruption' },
    later: { zone1: 'PartialDisruption' },
  },
  {
    origin: zones('a third of five nodes fails'),
    nodes: [
      ['zone1', 'unknown', 'unknown'],
      ['zone1', 'unknown', 'unknown'],
      ['zone1', 'well', 'unknown'],
      ['zone1', 'well', 'well'],
      ['zone1', 'well', 'well'],
    ],
    first: { zone1: 'Normal' },
    later: { zone1: 'PartialDisruption' },
  },
  {
    origin: zones('two of three are down; the last one fails'),
    nodes: [
      ['zone1', 'unknown', 'unknown'],
      ['zone1', 'unknown', 'unknown'],
      ['zone1', 'well', 'unknown'],
    ],
    first: { zone1: 'Normal' },
    later: { zone1: 'FullDisruption' },
  },
  {
    origin: zones('one zone of two is down'),
    nodes: [
      ['zone1', 'unknown', 'unknown'],
      ['zone2', 'well', 'well'],
    ],
    first: { zone1: 'FullDisruption', zone2: 'Normal' },
    later: { zone1: 'FullDisruption', zone2: 'Normal' },
  },
  {
    origin: zones('both zones are down'),
    nodes: [
      ['zone1', 'unknown', 'unknown'],
      ['zone2', 'unknown', 'unknown'],
    ],
    first: { zone1: 'FullDisruption', zone2: 'FullDisruption' },
    later: { zone1: 'FullDisruption', zone2: 'FullDisruption' },
  },
  {
    origin: zones('the Ready condition is removed'),
    nodes: [['zone1', 'well', 'nothing']],
    first: { zone1: 'Normal' },
    later: { zone1: 'FullDisruption' },
  },
  {
    origin: zones('the only node that is ready is excluded'),
    nodes: [
      ['zone1', 'unknown', 'unknown'],
      ['zone1!', 'well', 'well'],
    ],
    first: { zone1: 'FullDisruption' },
    later: { zone1: 'FullDisruption' },
  },
];

/**
 * Cases for a node that is observed at second 0 and again at `later`. `reason` is set if its Ready
 * condition should then be Unknown.
 */
export const healthCases: readonly {
  readonly origin: Origin;
  readonly created: 'long ago' | 'now';
  readonly status?: 'posted once' | 'posted again';
  readonly lease?: 'renewed once' | 'renewed again';
  readonly later: number;
  readonly reason?: 'NodeStatusNeverUpdated' | 'NodeStatusUnknown';
  /**
   * Whether its Pod is marked as not ready. Omitted for nodes that were never ready, because
   * upstream leaves the Pod alone there and this exercise doesn't.
   */
  readonly podUpdated?: boolean;
}[] = [
  {
    origin: health('old, without status'),
    ...{ created: 'long ago', later: 0, reason: 'NodeStatusNeverUpdated' },
  },
  {
    origin: health('new, without status'),
    ...{ created: 'now', later: 0, podUpdated: false },
  },
  {
    origin: health('old, its status is an hour old'),
    ...{ created: 'long ago', status: 'posted once', later: 3600, reason: 'NodeStatusUnknown' },
    podUpdated: true,
  },
  {
    origin: health('old, its status is fresh'),
    ...{ created: 'long ago', status: 'posted once', later: 0, podUpdated: false },
  },
  {
    origin: leases('new, without status, without a Lease'),
    ...{ created: 'now', later: 0, podUpdated: false },
  },
  {
    origin: leases('new, without status, with a Lease'),
    ...{ created: 'now', lease: 'renewed once', later: 0, podUpdated: false },
  },
  {
    origin: leases('old, without status, without a Lease'),
    ...{ created: 'long ago', later: 0, reason: 'NodeStatusNeverUpdated' },
  },
  {
    origin: leases('old, without status, its Lease is renewed'),
    ...{ created: 'long ago', lease: 'renewed again', later: 3600, podUpdated: false },
  },
  {
    origin: leases('old, without status, its Lease is not renewed'),
    ...{ created: 'long ago', lease: 'renewed once', later: 3600 },
    ...{ reason: 'NodeStatusNeverUpdated' },
  },
  {
    origin: leases('old, its status is an hour old, its Lease is renewed'),
    ...{ created: 'long ago', status: 'posted once', lease: 'renewed again', later: 3600 },
    podUpdated: false,
  },
  {
    origin: leases('old, its status is fresh, its Lease is not renewed'),
    ...{ created: 'long ago', status: 'posted again', lease: 'renewed once', later: 3600 },
    podUpdated: false,
  },
  {
    origin: leases('old, its status and its Lease are an hour old'),
    ...{ created: 'long ago', status: 'posted once', lease: 'renewed once', later: 3600 },
    ...{ reason: 'NodeStatusUnknown', podUpdated: true },
  },
];

/** Cases for the NoSchedule taints that follow from a node's conditions. */
export const conditionCases: readonly {
  readonly origin: Origin;
  readonly conditions: readonly NodeCondition[];
  readonly expected: readonly string[];
}[] = [
  {
    origin: byCondition('the network is unavailable'),
    conditions: [condition('Ready', 'True'), condition('NetworkUnavailable', 'True')],
    expected: ['network-unavailable:NoSchedule'],
  },
  {
    origin: byCondition('Ready is False'),
    conditions: [condition('Ready', 'False')],
    expected: ['not-ready:NoSchedule'],
  },
  {
    origin: byCondition('Ready is Unknown'),
    conditions: [condition('Ready', 'Unknown')],
    expected: ['unreachable:NoSchedule'],
  },
];

/**
 * Cases for how many seconds a Pod may stay, given the `tolerationSeconds` of its matching
 * tolerations.
 */
export const minimumCases: readonly {
  readonly origin: Origin;
  readonly seconds: readonly (number | undefined)[];
  readonly expected: number | undefined;
}[] = [
  { origin: minimum('none'), seconds: [], expected: 0 },
  { origin: minimum('one without seconds'), seconds: [undefined], expected: undefined },
  { origin: minimum('one and two'), seconds: [1, 2], expected: 1 },
  { origin: minimum('one, and one without'), seconds: [1, undefined], expected: 1 },
  { origin: minimum('one without, and one'), seconds: [undefined, 1], expected: 1 },
];

/** Builds the upstream tests' NoExecute taint with this index. */
const testTaint = (index: number): Taint => ({
  ...{ key: `testTaint${index}`, value: `test${index}`, effect: 'NoExecute' },
});
/** Builds a toleration that matches that taint by key and value. */
const testToleration = (index: number, tolerationSeconds?: number): Toleration => ({
  ...{ key: `testTaint${index}`, value: `test${index}`, effect: 'NoExecute' },
  ...(tolerationSeconds !== undefined && { tolerationSeconds }),
});

/**
 * Sets the node's taints or the Pod's tolerations at second `at`, then syncs the Pod. `podExists`
 * is the expected result.
 */
export interface PodStep {
  readonly at: number;
  readonly taints?: readonly Taint[];
  readonly tolerations?: readonly Toleration[];
  readonly podExists: boolean;
}

export const podCases: readonly {
  readonly origin: Origin;
  readonly steps: readonly PodStep[];
}[] = [
  { origin: createPod('no taint'), steps: [{ at: 0, podExists: true }] },
  {
    origin: createPod('a taint'),
    steps: [{ at: 0, taints: [testTaint(1)], podExists: false }],
  },
  {
    origin: createPod('a taint that is tolerated for a time'),
    steps: [
      { at: 0, taints: [testTaint(1)], tolerations: [testToleration(1, 100)], podExists: true },
    ],
  },
  {
    origin: createPod('a taint that is tolerated forever'),
    steps: [{ at: 0, taints: [testTaint(1)], tolerations: [testToleration(1)], podExists: true }],
  },
  {
    origin: createPod('a different taint is tolerated forever'),
    steps: [{ at: 0, taints: [testTaint(1)], tolerations: [testToleration(2)], podExists: false }],
  },
  {
    origin: updatePod('the toleration is removed'),
    steps: [
      { at: 0, taints: [testTaint(1)], tolerations: [testToleration(1, 100)], podExists: true },
      { at: 0, tolerations: [], podExists: false },
    ],
  },
  {
    origin: updatePod('extending a toleration changes nothing'),
    steps: [
      { at: 0, taints: [testTaint(1)], tolerations: [testToleration(1, 1)], podExists: true },
      { at: 0.5, tolerations: [testToleration(1, 100)], podExists: true },
      { at: 1, podExists: false },
    ],
  },
  {
    origin: createNode('a node that has the taint when it is first seen'),
    steps: [{ at: 0, taints: [testTaint(1)], podExists: false }],
  },
  {
    origin: createNode('the same, tolerated'),
    steps: [{ at: 0, taints: [testTaint(1)], tolerations: [testToleration(1)], podExists: true }],
  },
  {
    origin: updateNode('a taint is added'),
    steps: [
      { at: 0, podExists: true },
      { at: 0, taints: [testTaint(1)], podExists: false },
    ],
  },
  {
    origin: updateNode('a taint is added that is tolerated for a time'),
    steps: [
      { at: 0, tolerations: [testToleration(1, 100)], podExists: true },
      { at: 0, taints: [testTaint(1)], podExists: true },
    ],
  },
  {
    origin: updateNode('only one of two is tolerated'),
    steps: [
      { at: 0, tolerations: [testToleration(1, 100)], podExists: true },
      { at: 0, taints: [testTaint(1), testTaint(2)], podExists: false },
    ],
  },
  {
    origin: updateNode('the taint is removed'),
    steps: [
      { at: 0, taints: [testTaint(1)], tolerations: [testToleration(1, 1)], podExists: true },
      { at: 0, taints: [], podExists: true },
      { at: 1.5, podExists: true },
    ],
  },
  {
    origin: updateNode('the first of two tolerations expires'),
    steps: [
      { at: 0, tolerations: [testToleration(1, 1), testToleration(2, 100)], podExists: true },
      { at: 0, taints: [testTaint(1), testTaint(2)], podExists: true },
      { at: 1, podExists: false },
    ],
  },
  {
    origin: manyTaints(
      'one is tolerated forever, and one tolerated for a minute is added and removed',
    ),
    steps: [
      { at: 0, tolerations: [testToleration(1), testToleration(2, 60)], podExists: true },
      { at: 0, taints: [testTaint(1)], podExists: true },
      { at: 0, taints: [testTaint(1), testTaint(2)], podExists: true },
      { at: 10, taints: [testTaint(1)], podExists: true },
      { at: 60, podExists: true },
    ],
  },
  {
    origin: manyPods('a Pod that tolerates it for one second'),
    steps: [
      { at: 0, taints: [testTaint(1)], tolerations: [testToleration(1, 1)], podExists: true },
      { at: 1, podExists: false },
    ],
  },
  {
    origin: manyPods('a Pod that tolerates one of two forever'),
    steps: [
      {
        at: 0,
        taints: [testTaint(1), testTaint(2)],
        tolerations: [testToleration(1)],
        podExists: false,
      },
    ],
  },
];

/**
 * Cases that add three names, optionally remove one, and check the order in which the rest are
 * released.
 */
export const queueCases: readonly {
  readonly origin: Origin;
  readonly removed?: string;
  readonly expected: readonly string[];
}[] = [
  {
    origin: [queueTestFile, 'TestAddNode', 'all three wait, in order'],
    expected: ['first', 'second', 'third'],
  },
  { origin: delNode('the first'), removed: 'first', expected: ['second', 'third'] },
  { origin: delNode('the middle one'), removed: 'second', expected: ['first', 'third'] },
  { origin: delNode('the last'), removed: 'third', expected: ['first', 'second'] },
];
