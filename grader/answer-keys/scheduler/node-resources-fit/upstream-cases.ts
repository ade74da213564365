import type { NodeInfo, Pod } from 'course/kit';
import { container, nodeInfo, pod, podWithInit, type ResourceList } from './objects.ts';

/** A case's source in the Kubernetes repository: the file, the test, and our own description. */
export type Origin = readonly [file: string, test: string, description: string];

const folder = 'pkg/scheduler/framework/plugins/noderesources';
const enoughOrigin = (description: string): Origin => [
  `${folder}/fit_test.go`,
  'TestEnoughRequests',
  description,
];
const notEnoughOrigin = (description: string): Origin => [
  `${folder}/fit_test.go`,
  'TestNotEnoughRequests',
  description,
];
const storageOrigin = (description: string): Origin => [
  `${folder}/fit_test.go`,
  'TestStorageRequests',
  description,
];
const scoreOrigin = (description: string): Origin => [
  `${folder}/least_allocated_test.go`,
  'TestLeastAllocatedScoringStrategy',
  description,
];

/** An insufficient resource. */
type Shortage = readonly [resource: string, requested: number, used: number, capacity: number];

const resourceA = 'example.com/aaa';
const resourceB = 'example.com/bbb';
const hugePages = 'hugepages-2Mi';
/** Creates a resource list from millicores, bytes of memory and any other resources. */
const milliRequests = (cpu: number, memory: number, others: ResourceList = {}): ResourceList => ({
  ...{ cpu: `${cpu}m`, memory: `${memory}` },
  ...others,
});
/**
 * Creates the node from the upstream tests: 10m of CPU, 20 bytes of memory, 32 Pod slots, 5 of
 * `resourceA`, 20 bytes of storage and 5 bytes of huge pages.
 */
const smallNode = (...pods: Pod[]): NodeInfo =>
  nodeInfo(
    {
      ...milliRequests(10, 20, { [resourceA]: '5', 'ephemeral-storage': '20', [hugePages]: '5' }),
      pods: '32',
    },
    ...pods,
  );
/**
 * Creates a Pod with one container that requests `main`, and one init container per item of
 * `inits`.
 */
const initPod = (main: ResourceList, ...inits: ResourceList[]): Pod =>
  podWithInit(inits.map(container), main);

/** A Pod, a node, and the resources expected to be insufficient. */
export const fitCases: readonly {
  readonly origin: Origin;
  readonly pod: Pod;
  readonly node: NodeInfo;
  readonly insufficient: readonly Shortage[];
}[] = [
  {
    origin: enoughOrigin('nothing requested, a full node'),
    pod: {},
    node: smallNode(pod(milliRequests(10, 20))),
    insufficient: [],
  },
  {
    origin: enoughOrigin('both short'),
    pod: pod(milliRequests(1, 1)),
    node: smallNode(pod(milliRequests(10, 20))),
    insufficient: [
      ['cpu', 1, 10, 10],
      ['memory', 1, 20, 20],
    ],
  },
  {
    origin: enoughOrigin('an init container short of cpu'),
    pod: initPod(milliRequests(1, 1), milliRequests(3, 1)),
    node: smallNode(pod(milliRequests(8, 19))),
    insufficient: [['cpu', 3, 8, 10]],
  },
  {
    origin: enoughOrigin('the highest init container short of cpu'),
    pod: initPod(milliRequests(1, 1), milliRequests(3, 1), milliRequests(2, 1)),
    node: smallNode(pod(milliRequests(8, 19))),
    insufficient: [['cpu', 3, 8, 10]],
  },
  {
    origin: enoughOrigin('an init container short of memory'),
    pod: initPod(milliRequests(1, 1), milliRequests(1, 3)),
    node: smallNode(pod(milliRequests(9, 19))),
    insufficient: [['memory', 3, 19, 20]],
  },
  {
    origin: enoughOrigin('the highest init container short of memory'),
    pod: initPod(milliRequests(1, 1), milliRequests(1, 3), milliRequests(1, 2)),
    node: smallNode(pod(milliRequests(9, 19))),
    insufficient: [['memory', 3, 19, 20]],
  },
  {
    origin: enoughOrigin('the larger of init container and container fits'),
    pod: initPod(milliRequests(1, 1), milliRequests(1, 1)),
    node: smallNode(pod(milliRequests(9, 19))),
    insufficient: [],
  },
  {
    origin: enoughOrigin('several init containers fit, because they are not added up'),
    pod: initPod(milliRequests(1, 1), milliRequests(1, 1), milliRequests(1, 1)),
    node: smallNode(pod(milliRequests(9, 19))),
    insufficient: [],
  },
  {
    origin: enoughOrigin('both fit'),
    pod: pod(milliRequests(1, 1)),
    node: smallNode(pod(milliRequests(5, 5))),
    insufficient: [],
  },
  {
    origin: enoughOrigin('only memory fits'),
    pod: pod(milliRequests(2, 1)),
    node: smallNode(pod(milliRequests(9, 5))),
    insufficient: [['cpu', 2, 9, 10]],
  },
  {
    origin: enoughOrigin('only cpu fits'),
    pod: pod(milliRequests(1, 2)),
    node: smallNode(pod(milliRequests(5, 19))),
    insufficient: [['memory', 2, 19, 20]],
  },
  {
    origin: enoughOrigin('exactly what is left'),
    pod: pod(milliRequests(5, 1)),
    node: smallNode(pod(milliRequests(5, 19))),
    insufficient: [],
  },
  {
    origin: enoughOrigin('exactly what is left, for an init container'),
    pod: initPod(milliRequests(4, 1), milliRequests(5, 1)),
    node: smallNode(pod(milliRequests(5, 19))),
    insufficient: [],
  },
  {
    origin: enoughOrigin('an extended resource fits'),
    pod: pod({ [resourceA]: '1' }),
    node: smallNode(pod({})),
    insufficient: [],
  },
  {
    origin: enoughOrigin('an extended resource fits for an init container'),
    pod: initPod({}, { [resourceA]: '1' }),
    node: smallNode(pod({})),
    insufficient: [],
  },
  {
    origin: enoughOrigin('more of an extended resource than there is'),
    pod: pod(milliRequests(1, 1, { [resourceA]: '10' })),
    node: smallNode(pod(milliRequests(0, 0, { [resourceA]: '0' }))),
    insufficient: [[resourceA, 10, 0, 5]],
  },
  {
    origin: enoughOrigin('too much of an extended resource for an init container'),
    pod: initPod({}, milliRequests(1, 1, { [resourceA]: '10' })),
    node: smallNode(pod(milliRequests(0, 0, { [resourceA]: '0' }))),
    insufficient: [[resourceA, 10, 0, 5]],
  },
  {
    origin: enoughOrigin('an extended resource that is all used'),
    pod: pod(milliRequests(1, 1, { [resourceA]: '1' })),
    node: smallNode(pod(milliRequests(0, 0, { [resourceA]: '5' }))),
    insufficient: [[resourceA, 1, 5, 5]],
  },
  {
    origin: enoughOrigin('all used, for an init container'),
    pod: initPod({}, milliRequests(1, 1, { [resourceA]: '1' })),
    node: smallNode(pod(milliRequests(0, 0, { [resourceA]: '5' }))),
    insufficient: [[resourceA, 1, 5, 5]],
  },
  {
    origin: enoughOrigin('several containers add up'),
    pod: pod(milliRequests(1, 1, { [resourceA]: '3' }), milliRequests(1, 1, { [resourceA]: '3' })),
    node: smallNode(pod(milliRequests(0, 0, { [resourceA]: '2' }))),
    insufficient: [[resourceA, 6, 2, 5]],
  },
  {
    origin: enoughOrigin('several init containers do not add up'),
    pod: initPod(
      {},
      milliRequests(1, 1, { [resourceA]: '3' }),
      milliRequests(1, 1, { [resourceA]: '3' }),
    ),
    node: smallNode(pod(milliRequests(0, 0, { [resourceA]: '2' }))),
    insufficient: [],
  },
  {
    origin: enoughOrigin('one of several init containers is too large'),
    pod: initPod(
      {},
      milliRequests(1, 1, { [resourceA]: '6' }),
      milliRequests(1, 1, { [resourceA]: '3' }),
    ),
    node: smallNode(pod(milliRequests(0, 0, { [resourceA]: '2' }))),
    insufficient: [[resourceA, 6, 2, 5]],
  },
  {
    origin: enoughOrigin('a resource that the node lacks'),
    pod: pod(milliRequests(1, 1, { [resourceB]: '1' })),
    node: smallNode(pod(milliRequests(0, 0))),
    insufficient: [[resourceB, 1, 0, 0]],
  },
  {
    origin: enoughOrigin('a resource that the node lacks, for an init container'),
    pod: initPod({}, milliRequests(1, 1, { [resourceB]: '1' })),
    node: smallNode(pod(milliRequests(0, 0))),
    insufficient: [[resourceB, 1, 0, 0]],
  },
  {
    origin: enoughOrigin('more huge pages than there are'),
    pod: pod(milliRequests(1, 1, { [hugePages]: '10' })),
    node: smallNode(pod(milliRequests(0, 0, { [hugePages]: '0' }))),
    insufficient: [[hugePages, 10, 0, 5]],
  },
  {
    origin: enoughOrigin('huge pages of several containers add up'),
    pod: pod(milliRequests(1, 1, { [hugePages]: '3' }), milliRequests(1, 1, { [hugePages]: '3' })),
    node: smallNode(pod(milliRequests(0, 0, { [hugePages]: '2' }))),
    insufficient: [[hugePages, 6, 2, 5]],
  },
  {
    origin: enoughOrigin('overhead and container fit together'),
    pod: { spec: { ...pod(milliRequests(1, 1)).spec!, overhead: milliRequests(3, 13) } },
    node: smallNode(pod(milliRequests(5, 5))),
    insufficient: [],
  },
  {
    origin: enoughOrigin('overhead is too much'),
    pod: { spec: { ...pod(milliRequests(1, 1)).spec!, overhead: milliRequests(1, 15) } },
    node: smallNode(pod(milliRequests(5, 5))),
    insufficient: [['memory', 16, 5, 20]],
  },
  {
    origin: notEnoughOrigin('no Pod slots left, nothing requested'),
    pod: {},
    node: nodeInfo({ ...milliRequests(10, 20), pods: '1' }, pod(milliRequests(10, 20))),
    insufficient: [['pods', 1, 1, 1]],
  },
  {
    origin: notEnoughOrigin('no Pod slots left, everything else fits'),
    pod: pod(milliRequests(1, 1)),
    node: nodeInfo({ ...milliRequests(10, 20), pods: '1' }, pod(milliRequests(5, 5))),
    insufficient: [['pods', 1, 1, 1]],
  },
  {
    origin: storageOrigin('more storage than is left'),
    pod: pod({ 'ephemeral-storage': '25' }),
    node: smallNode(pod(milliRequests(2, 2))),
    insufficient: [['ephemeral-storage', 25, 0, 20]],
  },
  {
    origin: storageOrigin('storage fits'),
    pod: pod(milliRequests(1, 1, { 'ephemeral-storage': '10' })),
    node: smallNode(pod(milliRequests(2, 2))),
    insufficient: [],
  },
];

const coreRequests = (cpu: number, memory: number, others: ResourceList = {}): ResourceList => ({
  ...{ cpu: `${cpu}`, memory: `${memory}` },
  ...others,
});
const twoContainers = pod(coreRequests(1000, 2000), coreRequests(2000, 3000));
const cpuOnly = pod(coreRequests(3000, 0));
const cpuAndMemory = pod(coreRequests(3000, 5000));
const gpu = 'example.com/gpu';
const withGpu = { cpu: 1, memory: 1, [gpu]: 1 };

/** A Pod, several nodes, and their expected scores. */
export const scoreCases: readonly {
  readonly origin: Origin;
  readonly pod: Pod;
  readonly nodes: readonly NodeInfo[];
  readonly weights?: Readonly<Record<string, number>>;
  readonly expected: readonly number[];
}[] = [
  {
    origin: scoreOrigin('no existing Pods, nothing requested'),
    pod: {},
    nodes: [nodeInfo(coreRequests(4000, 10000)), nodeInfo(coreRequests(4000, 10000))],
    expected: [100, 100],
  },
  {
    origin: scoreOrigin('nodes of different size'),
    pod: twoContainers,
    nodes: [nodeInfo(coreRequests(4000, 10000)), nodeInfo(coreRequests(6000, 10000))],
    expected: [37, 50],
  },
  {
    origin: scoreOrigin('existing Pods without containers'),
    pod: {},
    nodes: [
      nodeInfo(coreRequests(4000, 10000), {}, {}),
      nodeInfo(coreRequests(4000, 10000), {}, {}),
    ],
    expected: [100, 100],
  },
  {
    origin: scoreOrigin('nothing requested, with existing Pods'),
    pod: {},
    nodes: [
      nodeInfo(coreRequests(10000, 20000), cpuOnly, cpuOnly),
      nodeInfo(coreRequests(10000, 20000), cpuOnly, cpuAndMemory),
    ],
    expected: [70, 57],
  },
  {
    origin: scoreOrigin('resources requested, with existing Pods'),
    pod: twoContainers,
    nodes: [
      nodeInfo(coreRequests(10000, 20000), cpuOnly),
      nodeInfo(coreRequests(10000, 20000), cpuAndMemory),
    ],
    expected: [57, 45],
  },
  {
    origin: scoreOrigin('the same on nodes of different size'),
    pod: twoContainers,
    nodes: [
      nodeInfo(coreRequests(10000, 20000), cpuOnly),
      nodeInfo(coreRequests(10000, 50000), cpuAndMemory),
    ],
    expected: [57, 60],
  },
  {
    origin: scoreOrigin('requests exceed capacity'),
    pod: cpuOnly,
    nodes: [
      nodeInfo(coreRequests(4000, 10000), cpuOnly),
      nodeInfo(coreRequests(4000, 10000), cpuAndMemory),
    ],
    expected: [50, 25],
  },
  {
    origin: scoreOrigin('nodes with no resources'),
    pod: {},
    nodes: [nodeInfo({}, cpuOnly), nodeInfo({}, cpuAndMemory)],
    expected: [0, 0],
  },
  {
    origin: scoreOrigin('memory weighs twice as much'),
    pod: twoContainers,
    nodes: [nodeInfo(coreRequests(4000, 10000)), nodeInfo(coreRequests(6000, 10000))],
    weights: { memory: 2, cpu: 1 },
    expected: [41, 50],
  },
  {
    origin: scoreOrigin('an extended resource that is not requested'),
    pod: twoContainers,
    nodes: [
      nodeInfo(coreRequests(6000, 10000)),
      nodeInfo(coreRequests(6000, 10000, { [gpu]: '4' })),
    ],
    weights: withGpu,
    expected: [50, 50],
  },
  {
    origin: scoreOrigin('an extended resource that is requested'),
    pod: pod(coreRequests(1000, 2000, { [gpu]: '1' }), coreRequests(2000, 3000, { [gpu]: '1' })),
    nodes: [
      nodeInfo(coreRequests(6000, 10000, { [gpu]: '4' })),
      nodeInfo(coreRequests(6000, 10000, { [gpu]: '10' })),
    ],
    weights: withGpu,
    expected: [50, 60],
  },
];
