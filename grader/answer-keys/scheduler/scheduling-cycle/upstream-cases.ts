import type { Pod, SchedulerPlugin, Status } from 'course/kit';
import { fits, node, pod, rejected, scorePlugin } from './objects.ts';

/** A case's source in the Kubernetes repository: the file, the test, and our own description. */
export type Origin = readonly [file: string, test: string, description: string];

const typesTestFile = 'pkg/scheduler/framework/types_test.go';
const scheduleOneTestFile = 'pkg/scheduler/schedule_one_test.go';
const queueTestFile = 'pkg/scheduler/backend/queue/scheduling_queue_test.go';
const sortTestFile = 'pkg/scheduler/framework/plugins/queuesort/priority_sort_test.go';

const fitError = (description: string): Origin => [
  typesTestFile,
  'TestFitError_Error',
  description,
];
const selectHost = (description: string): Origin => [
  scheduleOneTestFile,
  'TestSelectHost',
  description,
];
const schedulePod = (description: string): Origin => [
  scheduleOneTestFile,
  'TestSchedulerSchedulePod',
  description,
];
const queueSort = (description: string): Origin => [sortTestFile, 'TestLess', description];

/** Node statuses and the message expected for them. */
export const messageCases: readonly {
  readonly origin: Origin;
  readonly statuses: readonly Status[];
  readonly expected: string;
}[] = [
  {
    origin: fitError('all nodes failed one filter'),
    statuses: [
      rejected('Filter 1 failed'),
      rejected('Filter 1 failed'),
      rejected('Filter 1 failed'),
    ],
    expected: '0/3 nodes are available: 3 Filter 1 failed.',
  },
  {
    origin: fitError('nodes failed two filters'),
    statuses: [
      rejected('Filter 1 failed'),
      rejected('Filter 1 failed'),
      rejected('Filter 2 failed'),
    ],
    expected: '0/3 nodes are available: 1 Filter 2 failed, 2 Filter 1 failed.',
  },
  {
    origin: fitError('rejected by a Permit plugin'),
    statuses: [rejected('Permit failed')],
    expected: '0/1 nodes are available: 1 Permit failed.',
  },
  {
    origin: fitError('rejected by a Reserve plugin'),
    statuses: [rejected('Reserve failed')],
    expected: '0/1 nodes are available: 1 Reserve failed.',
  },
];

/** Scores and the nodes that may be picked. */
export const pickCases: readonly {
  readonly origin: Origin;
  readonly scores: readonly (readonly [nodeName: string, score: number])[];
  readonly possible: readonly string[];
}[] = [
  {
    origin: selectHost('different scores in order'),
    scores: [
      ['n1.1', 1],
      ['n2.1', 2],
    ],
    possible: ['n2.1'],
  },
  {
    origin: selectHost('several with the highest score'),
    scores: [
      ['n1.1', 1],
      ['n1.2', 2],
      ['n1.3', 2],
      ['n2.1', 2],
    ],
    possible: ['n1.2', 'n1.3', 'n2.1'],
  },
  {
    origin: selectHost('the highest come first and last'),
    scores: [
      ['n1.1', 3],
      ['n1.2', 3],
      ['n2.1', 2],
      ['n3.1', 1],
      ['n1.3', 3],
    ],
    possible: ['n1.1', 'n1.2', 'n1.3'],
  },
];

const trueFilter: SchedulerPlugin = { name: 'TrueFilter', filter: () => fits };
const falseFilter: SchedulerPlugin = { name: 'FalseFilter', filter: () => rejected('fake') };
const matchFilter: SchedulerPlugin = {
  name: 'MatchFilter',
  filter: (newPod, { node: candidate }) =>
    newPod.metadata?.name === candidate.metadata?.name ? fits : rejected('fake'),
};
const noPodsFilter: SchedulerPlugin = {
  name: 'NoPodsFilter',
  filter: (_pod, { pods }) => (pods.length === 0 ? fits : rejected('fake')),
};
const numeric = scorePlugin('NumericMap', { 1: 1, 2: 2, 3: 3 });
const reverse: SchedulerPlugin = {
  ...{ ...numeric, name: 'ReverseNumericMap', weight: 2 },
  normalizeScore: (_pod, scores) =>
    scores.map((score) => Math.max(...scores) + Math.min(...scores) - score),
};

/**
 * A Pod (`name`) and nodes, with either the nodes it may be scheduled on or the plugin that rejects
 * each node. The Pod's name only matters to `matchFilter`, so it's `ignore` in some cases.
 */
export const scheduleCases: readonly {
  readonly origin: Origin;
  readonly plugins: readonly SchedulerPlugin[];
  readonly name: string;
  readonly nodes: readonly string[];
  readonly podsByNode?: Readonly<Record<string, readonly Pod[]>>;
  readonly possible?: readonly string[];
  readonly rejectedBy?: Readonly<Record<string, string>>;
}[] = [
  {
    ...{ origin: schedulePod('test 1, a filter that rejects every node'), plugins: [falseFilter] },
    ...{ name: '2', nodes: ['node1', 'node2'] },
    rejectedBy: { node1: 'FalseFilter', node2: 'FalseFilter' },
  },
  {
    ...{
      origin: schedulePod('test 2, all nodes score the same'),
      plugins: [trueFilter, scorePlugin('Equal', {})],
    },
    ...{ name: 'ignore', nodes: ['node1', 'node2'], possible: ['node1', 'node2'] },
  },
  {
    ...{
      origin: schedulePod('test 3, the node with the same name as the Pod'),
      plugins: [matchFilter],
    },
    ...{ name: 'node2', nodes: ['node1', 'node2'], possible: ['node2'] },
  },
  {
    ...{ origin: schedulePod('test 4, the highest number'), plugins: [trueFilter, numeric] },
    ...{ name: 'ignore', nodes: ['3', '2', '1'], possible: ['3'] },
  },
  {
    ...{ origin: schedulePod('test 5, one feasible node'), plugins: [matchFilter, numeric] },
    ...{ name: '2', nodes: ['3', '2', '1'], possible: ['2'] },
  },
  {
    ...{
      origin: schedulePod('test 6, reversed with weight 2'),
      plugins: [trueFilter, numeric, reverse],
    },
    ...{ name: '2', nodes: ['3', '2', '1'], possible: ['1'] },
  },
  {
    ...{
      origin: schedulePod('test 7, the second filter rejects every node'),
      plugins: [trueFilter, falseFilter, numeric],
    },
    ...{ name: '2', nodes: ['3', '2', '1'] },
    rejectedBy: { 3: 'FalseFilter', 2: 'FalseFilter', 1: 'FalseFilter' },
  },
  {
    origin: schedulePod('test 8, each node rejected by a different filter'),
    plugins: [noPodsFilter, matchFilter, numeric],
    ...{ name: '2', nodes: ['1', '2'], podsByNode: { 2: [pod('2', { nodeName: '2' })] } },
    rejectedBy: { 1: 'MatchFilter', 2: 'NoPodsFilter' },
  },
];

/** Two Pods, each with a priority and timestamp, and which one is popped first. */
export const orderCases: readonly {
  readonly origin: Origin;
  readonly p1: readonly [priority: number, time: number];
  readonly p2: readonly [priority: number, time: number];
  readonly first: 'p1' | 'p2';
}[] = [
  {
    origin: queueSort('the second has the higher priority'),
    p1: [10, 0],
    p2: [100, 0],
    first: 'p2',
  },
  {
    origin: queueSort('the first has the higher priority'),
    p1: [100, 0],
    p2: [10, 0],
    first: 'p1',
  },
  { origin: queueSort('equal, the first came earlier'), p1: [100, 1], p2: [100, 2], first: 'p1' },
  { origin: queueSort('equal, the second came earlier'), p1: [100, 2], p2: [100, 1], first: 'p2' },
];

/** A call on the queue. A pop includes the expected Pod. */
export type QueueStep =
  | readonly ['add', name: string, priority: number, now: number]
  | readonly ['requeue', name: string, rejectedBy: readonly string[], now: number]
  | readonly ['move', 'NodeAdd']
  | readonly ['pop', expected: string | undefined, now: number];

/** Sequences of calls on a queue whose `fake` plugin declares the NodeAdd event. */
export const queueCases: readonly {
  readonly origin: Origin;
  readonly steps: readonly QueueStep[];
}[] = [
  {
    origin: [queueTestFile, 'TestPriorityQueue_Add', 'the highest priority first'],
    steps: [
      ...([
        ['add', 'medium', 50, 0],
        ['add', 'low', 10, 1],
        ['add', 'high', 100, 2],
      ] as const),
      ...([
        ['pop', 'high', 3],
        ['pop', 'medium', 3],
        ['pop', 'low', 3],
      ] as const),
    ],
  },
  {
    origin: [
      queueTestFile,
      'TestHighPriorityBackoff',
      'a high-priority Pod in back-off lets others go first',
    ],
    steps: [
      ...([
        ['add', 'mid', 50, 0],
        ['add', 'high', 100, 1],
        ['pop', 'high', 2],
      ] as const),
      ...([
        ['requeue', 'high', ['fake'], 3],
        ['move', 'NodeAdd'],
        ['pop', 'mid', 4],
      ] as const),
    ],
  },
  {
    origin: [
      queueTestFile,
      'TestHighPriorityFlushUnschedulablePodsLeftover',
      'Pods unschedulable for 5 min 1 s are retried by priority',
    ],
    steps: [
      ...([
        ['add', 'high', 100, 0],
        ['pop', 'high', 0],
        ['add', 'mid', 50, 1],
      ] as const),
      ...([
        ['pop', 'mid', 1],
        ['requeue', 'mid', ['fake'], 2],
        ['requeue', 'high', ['fake'], 3],
      ] as const),
      ...([
        ['pop', 'high', 301_003],
        ['pop', 'mid', 301_003],
      ] as const),
    ],
  },
  {
    origin: [
      queueTestFile,
      'TestPodFailedSchedulingMultipleTimesDoesNotBlockNewerPod',
      'a Pod that keeps failing does not block a newer one',
    ],
    steps: [
      ...([
        ['add', 'old', 100, 0],
        ['pop', 'old', 0],
        ['requeue', 'old', ['fake'], 1],
      ] as const),
      ...([
        ['move', 'NodeAdd'],
        ['pop', 'old', 2001],
        ['add', 'newer', 100, 2002],
      ] as const),
      ...([
        ['requeue', 'old', ['fake'], 2003],
        ['move', 'NodeAdd'],
        ['pop', 'newer', 5000],
      ] as const),
    ],
  },
  {
    origin: [queueTestFile, 'TestPodTimestamp', 'two Pods are popped in timestamp order'],
    steps: [
      ...([
        ['add', 'second', 0, 1000],
        ['add', 'first', 0, 0],
      ] as const),
      ...([
        ['pop', 'first', 1000],
        ['pop', 'second', 1000],
      ] as const),
    ],
  },
  {
    origin: [
      queueTestFile,
      'TestPodTimestamp',
      'two unschedulable Pods are moved and popped in timestamp order',
    ],
    steps: [
      ...([
        ['add', 'a', 0, 0],
        ['add', 'b', 0, 1],
        ['pop', 'a', 2],
        ['pop', 'b', 2],
      ] as const),
      ...([
        ['requeue', 'b', ['fake'], 10],
        ['requeue', 'a', ['fake'], 1010],
      ] as const),
      ...([
        ['move', 'NodeAdd'],
        ['pop', 'b', 3000],
        ['pop', 'a', 3000],
      ] as const),
    ],
  },
];

/** Builds a case's nodes and their Pods. */
export function createNodes({ nodes, podsByNode }: (typeof scheduleCases)[number]) {
  return nodes.map((name) => ({ node: node(name), pods: podsByNode?.[name] ?? [] }));
}
