import type { Affinity, NodeSelectorTerm, Pod, PodSpec, Taint, Toleration } from 'course/kit';

/** The Kubernetes test that a case was ported from, and our own description of the case. */
export type Origin = readonly [file: string, test: string, about: string];

const controllerTestFile = 'pkg/controller/daemon/daemon_controller_test.go';
const updateTestFile = 'pkg/controller/daemon/update_test.go';
const utilTestFile = 'pkg/controller/daemon/util/daemonset_util_test.go';

/** A group of identical nodes named `node-0`, `node-1` and so on. `from` sets the first number. */
export interface NodeGroup {
  readonly count: number;
  readonly from?: number;
  readonly labels?: Readonly<Record<string, string>>;
  readonly taints?: readonly Taint[];
  readonly conditions?: Readonly<Record<string, string>>;
  readonly unschedulable?: boolean;
}

/**
 * A group of existing Pods on one node. `hasOtherOwner` marks Pods that don't belong to the
 * DaemonSet.
 */
export interface PodGroup {
  readonly on: string;
  readonly count: number;
  readonly phase?: string;
  readonly isTerminating?: boolean;
  readonly hasOtherOwner?: boolean;
}

const blue = { color: 'blue', speed: 'fast' };
const red = { color: 'red', speed: 'fast' };
const halfBlue: readonly NodeGroup[] = [{ count: 4 }, { count: 3, from: 4, labels: blue }];
const tenHalfBlue: readonly NodeGroup[] = [{ count: 5 }, { count: 5, from: 5, labels: blue }];
const dedicated = { key: 'dedicated', value: 'user1' };
const noSchedule = { ...dedicated, effect: 'NoSchedule' };
const noExecute = { ...dedicated, effect: 'NoExecute' };
const tolerations: readonly Toleration[] = [noSchedule];

function conditionTaint(name: string, effect: string): Taint {
  return { key: `node.kubernetes.io/${name}`, effect };
}

function requiredAffinity(...nodeSelectorTerms: NodeSelectorTerm[]): Affinity {
  const required = { nodeSelectorTerms };
  return { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: required } };
}

function labelIn(key: string, ...values: string[]): NodeSelectorTerm {
  return { matchExpressions: [{ key, operator: 'In', values }] };
}

function fieldIn(key: string, ...values: string[]): NodeSelectorTerm {
  return { matchFields: [{ key, operator: 'In', values }] };
}

/** Cases for a single sync: the initial state, and how many Pods it should create and delete. */
export const syncCases: readonly {
  readonly origin: Origin;
  readonly nodes: readonly NodeGroup[];
  readonly template?: Omit<Partial<PodSpec>, 'tolerations'> & {
    readonly tolerations?: readonly Toleration[];
  };
  readonly pods?: readonly PodGroup[];
  readonly isDeleted?: boolean;
  readonly created: number;
  readonly deleted: number;
}[] = [
  {
    origin: [
      controllerTestFile,
      'TestSimpleDaemonSetLaunchesPods',
      'one Pod for each of five nodes',
    ],
    nodes: [{ count: 5 }],
    ...{ created: 5, deleted: 0 },
  },
  {
    origin: [controllerTestFile, 'TestNoNodesDoesNothing', 'no nodes'],
    nodes: [],
    ...{ created: 0, deleted: 0 },
  },
  {
    origin: [controllerTestFile, 'TestOneNodeDaemonLaunchesPod', 'a single node'],
    nodes: [{ count: 1 }],
    ...{ created: 1, deleted: 0 },
  },
  {
    origin: [controllerTestFile, 'TestNotReadyNodeDaemonDoesLaunchPod', 'a node that is not ready'],
    nodes: [{ count: 1, conditions: { Ready: 'False' } }],
    ...{ created: 1, deleted: 0 },
  },
  {
    origin: [
      controllerTestFile,
      'TestNetworkUnavailableNodeDaemonLaunchesPod',
      'a node without network',
    ],
    nodes: [{ count: 1, conditions: { NetworkUnavailable: 'True' } }],
    ...{ created: 1, deleted: 0 },
  },
  {
    origin: [
      controllerTestFile,
      'TestInsufficientCapacityNodeSufficientCapacityWithNodeLabelDaemonLaunchPod',
      'one of two nodes has the label',
    ],
    nodes: [{ count: 1 }, { count: 1, from: 1, labels: blue }],
    template: { nodeSelector: blue },
    ...{ created: 1, deleted: 0 },
  },
  {
    origin: [
      controllerTestFile,
      'TestInsufficientCapacityNodeDaemonDoesNotUnscheduleRunningPod',
      "another owner's Pod has used up the memory",
    ],
    nodes: [{ count: 1 }],
    template: { nodeName: 'node-0' },
    pods: [{ on: 'node-0', count: 1, hasOtherOwner: true }],
    ...{ created: 1, deleted: 0 },
  },
  {
    origin: [
      controllerTestFile,
      'TestDontDoAnythingIfBeingDeleted',
      'the DaemonSet is being deleted',
    ],
    nodes: [{ count: 1 }],
    isDeleted: true,
    ...{ created: 0, deleted: 0 },
  },
  {
    origin: [
      controllerTestFile,
      'TestPortConflictWithSameDaemonPodDoesNotDeletePod',
      'its own Pod already uses the port',
    ],
    nodes: [{ count: 1 }],
    template: { nodeName: 'node-0' },
    pods: [{ on: 'node-0', count: 1 }],
    ...{ created: 0, deleted: 0 },
  },
  {
    origin: [
      controllerTestFile,
      'TestNoPortConflictNodeDaemonLaunchesPod',
      "another owner's Pod uses a different port",
    ],
    nodes: [{ count: 1 }],
    template: { nodeName: 'node-0' },
    pods: [{ on: 'node-0', count: 1, hasOtherOwner: true }],
    ...{ created: 1, deleted: 0 },
  },
  {
    origin: [controllerTestFile, 'TestDealsWithExistingPods', 'some nodes have several Pods'],
    nodes: [{ count: 5 }],
    pods: [
      { on: 'node-1', count: 1 },
      { on: 'node-2', count: 2 },
      { on: 'node-3', count: 5 },
      { on: 'node-4', count: 2, hasOtherOwner: true },
    ],
    ...{ created: 2, deleted: 5 },
  },
  {
    origin: [controllerTestFile, 'TestSelectorDaemonLaunchesPods', 'a node selector'],
    nodes: halfBlue,
    template: { nodeSelector: blue },
    ...{ created: 3, deleted: 0 },
  },
  {
    origin: [
      controllerTestFile,
      'TestSelectorDaemonDeletesUnselectedPods',
      'Pods on nodes that are not selected',
    ],
    nodes: tenHalfBlue,
    template: { nodeSelector: blue },
    pods: [
      { on: 'node-0', count: 2, hasOtherOwner: true },
      { on: 'node-1', count: 3 },
      { on: 'node-1', count: 1, hasOtherOwner: true },
      { on: 'node-4', count: 1 },
    ],
    ...{ created: 5, deleted: 4 },
  },
  {
    origin: [
      controllerTestFile,
      'TestSelectorDaemonDealsWithExistingPods',
      'too many Pods everywhere',
    ],
    nodes: tenHalfBlue,
    template: { nodeSelector: blue },
    pods: [
      { on: 'node-0', count: 1 },
      { on: 'node-1', count: 3 },
      { on: 'node-1', count: 2, hasOtherOwner: true },
      { on: 'node-2', count: 4 },
      { on: 'node-6', count: 13 },
      { on: 'node-7', count: 4, hasOtherOwner: true },
      { on: 'node-9', count: 1 },
      { on: 'node-9', count: 1, hasOtherOwner: true },
    ],
    ...{ created: 3, deleted: 20 },
  },
  {
    origin: [controllerTestFile, 'TestBadSelectorDaemonDoesNothing', 'no node has the labels'],
    nodes: halfBlue,
    template: { nodeSelector: red },
    ...{ created: 0, deleted: 0 },
  },
  {
    origin: [controllerTestFile, 'TestNameDaemonSetLaunchesPods', 'a node name'],
    nodes: [{ count: 5 }],
    template: { nodeName: 'node-0' },
    ...{ created: 1, deleted: 0 },
  },
  {
    origin: [
      controllerTestFile,
      'TestBadNameDaemonSetDoesNothing',
      'a node name that does not exist',
    ],
    nodes: [{ count: 5 }],
    template: { nodeName: 'node-10' },
    ...{ created: 0, deleted: 0 },
  },
  {
    origin: [
      controllerTestFile,
      'TestNameAndSelectorDaemonSetLaunchesPods',
      'name and selector agree',
    ],
    nodes: halfBlue,
    template: { nodeName: 'node-6', nodeSelector: blue },
    ...{ created: 1, deleted: 0 },
  },
  {
    origin: [
      controllerTestFile,
      'TestInconsistentNameSelectorDaemonSetDoesNothing',
      'name and selector disagree',
    ],
    nodes: halfBlue,
    template: { nodeName: 'node-0', nodeSelector: blue },
    ...{ created: 0, deleted: 0 },
  },
  {
    origin: [controllerTestFile, 'TestNodeAffinityDaemonLaunchesPods', 'a node affinity'],
    nodes: halfBlue,
    template: { affinity: requiredAffinity(labelIn('color', 'blue')) },
    ...{ created: 3, deleted: 0 },
  },
  {
    origin: [controllerTestFile, 'TestDaemonKillFailedPods', 'a normal Pod'],
    nodes: [{ count: 1 }],
    pods: [{ on: 'node-0', count: 1 }],
    ...{ created: 0, deleted: 0 },
  },
  {
    origin: [controllerTestFile, 'TestDaemonKillFailedPods', 'no Pod'],
    nodes: [{ count: 1 }],
    ...{ created: 1, deleted: 0 },
  },
  {
    origin: [
      controllerTestFile,
      'TestDaemonKillFailedPods',
      'a failed Pod; the new one comes later',
    ],
    nodes: [{ count: 1 }],
    pods: [{ on: 'node-0', count: 1, phase: 'Failed' }],
    ...{ created: 0, deleted: 1 },
  },
  {
    origin: [controllerTestFile, 'TestDaemonKillFailedPods', 'a failed Pod and three normal ones'],
    nodes: [{ count: 1 }],
    pods: [
      { on: 'node-0', count: 1, phase: 'Failed' },
      { on: 'node-0', count: 3 },
    ],
    ...{ created: 0, deleted: 3 },
  },
  {
    origin: [
      controllerTestFile,
      'TestNoScheduleTaintedDoesntEvicitRunningIntolerantPod',
      'NoSchedule leaves a running Pod alone',
    ],
    nodes: [{ count: 1, taints: [noSchedule] }],
    pods: [{ on: 'node-0', count: 1 }],
    ...{ created: 0, deleted: 0 },
  },
  {
    origin: [
      controllerTestFile,
      'TestNoExecuteTaintedDoesEvicitRunningIntolerantPod',
      'NoExecute evicts a running Pod',
    ],
    nodes: [{ count: 1, taints: [noExecute] }],
    pods: [{ on: 'node-0', count: 1 }],
    ...{ created: 0, deleted: 1 },
  },
  {
    origin: [
      controllerTestFile,
      'TestTaintedNodeDaemonDoesNotLaunchIntolerantPod',
      'NoSchedule blocks a new Pod',
    ],
    nodes: [{ count: 1, taints: [noSchedule] }],
    ...{ created: 0, deleted: 0 },
  },
  {
    origin: [
      controllerTestFile,
      'TestTaintedNodeDaemonLaunchesToleratePod',
      'the taint is tolerated',
    ],
    nodes: [{ count: 1, taints: [noSchedule] }],
    template: { tolerations },
    ...{ created: 1, deleted: 0 },
  },
  {
    origin: [
      controllerTestFile,
      'TestNodeDaemonLaunchesToleratePod',
      'a toleration without a taint',
    ],
    nodes: [{ count: 1 }],
    template: { tolerations },
    ...{ created: 1, deleted: 0 },
  },
  {
    origin: [controllerTestFile, 'TestNotReadyNodeDaemonLaunchesPod', 'the not-ready taint'],
    nodes: [
      {
        ...{ count: 1, conditions: { Ready: 'False' } },
        taints: [conditionTaint('not-ready', 'NoExecute')],
      },
    ],
    ...{ created: 1, deleted: 0 },
  },
  {
    origin: [controllerTestFile, 'TestUnreachableNodeDaemonLaunchesPod', 'the unreachable taint'],
    nodes: [
      {
        ...{ count: 1, conditions: { Ready: 'Unknown' } },
        taints: [conditionTaint('unreachable', 'NoExecute')],
      },
    ],
    ...{ created: 1, deleted: 0 },
  },
  {
    origin: [
      controllerTestFile,
      'TestTaintPressureNodeDaemonLaunchesPod',
      'resource pressure taints',
    ],
    nodes: [
      {
        count: 1,
        taints: ['disk', 'memory', 'pid'].map((what) =>
          conditionTaint(`${what}-pressure`, 'NoSchedule'),
        ),
      },
    ],
    ...{ created: 1, deleted: 0 },
  },
  {
    origin: [
      controllerTestFile,
      'TestDaemonSetRespectsTermination',
      'the old Pod is still terminating',
    ],
    nodes: [{ count: 1, labels: blue }],
    pods: [{ on: 'node-0', count: 1, isTerminating: true }],
    ...{ created: 0, deleted: 0 },
  },
];

const shouldRunTest = 'TestNodeShouldRunDaemonPod';
const production = { name: 'simple-daemon', type: 'production' };

/**
 * Cases for whether a template's Pod should run on `test-node`, which has the labels
 * name=simple-daemon and type=production.
 */
export const shouldRunCases: readonly {
  readonly origin: Origin;
  readonly template: Partial<PodSpec>;
  readonly unschedulable?: boolean;
  /**
   * The expected value of both `shouldRun` and `shouldContinue`, which agree in all of these cases.
   */
  readonly expected: boolean;
}[] = [
  {
    origin: [controllerTestFile, shouldRunTest, 'a template with no constraints'],
    template: {},
    expected: true,
  },
  {
    origin: [
      controllerTestFile,
      shouldRunTest,
      'more memory than the node has: the scheduler decides',
    ],
    template: {
      containers: [{ name: 'a', resources: { requests: { memory: '200M', cpu: '0.5' } } }],
    },
    expected: true,
  },
  {
    origin: [controllerTestFile, shouldRunTest, 'the name of another node'],
    template: { nodeName: 'other-node' },
    expected: false,
  },
  {
    origin: [controllerTestFile, shouldRunTest, 'a port that is taken: the scheduler decides'],
    template: { containers: [{ name: 'a', ports: [{ containerPort: 666, hostPort: 666 }] }] },
    expected: true,
  },
  {
    origin: [controllerTestFile, shouldRunTest, 'a node selector that does not match'],
    template: { nodeSelector: { ...production, type: 'test' } },
    expected: false,
  },
  {
    origin: [controllerTestFile, shouldRunTest, 'a node selector that matches'],
    template: { nodeSelector: production },
    expected: true,
  },
  {
    origin: [controllerTestFile, shouldRunTest, 'a node affinity that does not match'],
    template: { affinity: requiredAffinity(labelIn('type', 'test')) },
    expected: false,
  },
  {
    origin: [controllerTestFile, shouldRunTest, 'a node affinity that matches'],
    template: { affinity: requiredAffinity(labelIn('type', 'production')) },
    expected: true,
  },
  {
    origin: [controllerTestFile, shouldRunTest, 'a cordoned node'],
    template: {},
    unschedulable: true,
    expected: true,
  },
];

const pinTest = 'TestReplaceDaemonSetPodNodeNameNodeAffinity';
const preferred = {
  preferredDuringSchedulingIgnoredDuringExecution: [
    { weight: 1, preference: labelIn('kubernetes.io/hostname', 'host_1') },
  ],
};

/**
 * Affinities to pin to `host_1`. Afterward, that must be the only requirement, and all preferences
 * must be preserved.
 */
export const pinCases: readonly {
  readonly origin: Origin;
  readonly affinity?: Affinity;
  readonly preserved?: typeof preferred;
}[] = [
  { origin: [utilTestFile, pinTest, 'no affinity'] },
  {
    origin: [utilTestFile, pinTest, 'a required label'],
    affinity: requiredAffinity(labelIn('kubernetes.io/hostname', 'host_1')),
  },
  {
    origin: [utilTestFile, pinTest, 'a preferred label'],
    affinity: { nodeAffinity: preferred },
    preserved: preferred,
  },
  {
    origin: [utilTestFile, pinTest, 'two names'],
    affinity: requiredAffinity(fieldIn('metadata.name', 'host_1', 'host_2')),
  },
  {
    origin: [utilTestFile, pinTest, 'a label, or the name of another node'],
    affinity: requiredAffinity(labelIn('hostname', 'host_1'), fieldIn('metadata.name', 'host_2')),
  },
  {
    origin: [utilTestFile, pinTest, 'any name but one'],
    affinity: requiredAffinity({
      matchFields: [{ key: 'metadata.name', operator: 'NotIn', values: ['host_2'] }],
    }),
  },
  {
    origin: [utilTestFile, pinTest, 'a field that does not exist yet'],
    affinity: requiredAffinity(fieldIn('metadata.foo', 'bar')),
  },
];

const targetNodeTest = 'TestGetTargetNodeName';

/** Cases for finding a Pod's target node. `expected` is '' where upstream returns an error. */
export const targetCases: readonly {
  readonly origin: Origin;
  readonly spec: Partial<NonNullable<Pod['spec']>>;
  readonly expected: string;
}[] = [
  {
    origin: [utilTestFile, targetNodeTest, 'a scheduled Pod'],
    spec: { nodeName: 'node-1' },
    expected: 'node-1',
  },
  {
    origin: [utilTestFile, targetNodeTest, 'an unscheduled Pod'],
    spec: { affinity: requiredAffinity(fieldIn('metadata.name', 'node-1')) },
    expected: 'node-1',
  },
  {
    origin: [utilTestFile, targetNodeTest, 'a Pod that targets either of two nodes'],
    spec: { affinity: requiredAffinity(fieldIn('metadata.name', 'node-1', 'node-2')) },
    expected: '',
  },
  { origin: [utilTestFile, targetNodeTest, 'a Pod with no target node'], spec: {}, expected: '' },
];

/** The change that a test makes before a sync. */
export type Change = 'a new template' | 'new Pods get ready' | 'nothing';

/** Rolling update cases, with the number of Pods that each sync should create and delete. */
export const updateCases: readonly {
  readonly origin: Origin;
  readonly nodes: number;
  readonly maxUnavailable: number | string;
  readonly isInitiallyReady: boolean;
  readonly syncs: readonly (readonly [before: Change, created: number, deleted: number])[];
}[] = [
  {
    origin: [updateTestFile, 'TestDaemonSetUpdatesPods', 'two at a time'],
    ...{ nodes: 5, maxUnavailable: 2, isInitiallyReady: true },
    syncs: [
      ['a new template', 0, 2],
      ['nothing', 2, 0],
      ['new Pods get ready', 0, 2],
      ['nothing', 2, 0],
      ['new Pods get ready', 0, 1],
      ['nothing', 1, 0],
      ['new Pods get ready', 0, 0],
    ],
  },
  {
    origin: [
      updateTestFile,
      'TestDaemonSetUpdatesWhenNewPosIsNotReady',
      'new Pods never become ready',
    ],
    ...{ nodes: 5, maxUnavailable: 3, isInitiallyReady: true },
    syncs: [
      ['a new template', 0, 3],
      ['nothing', 3, 0],
      ['nothing', 0, 0],
    ],
  },
  {
    origin: [updateTestFile, 'TestDaemonSetUpdatesAllOldPodsNotReady', 'no old Pod is ready'],
    ...{ nodes: 5, maxUnavailable: 3, isInitiallyReady: false },
    syncs: [
      ['a new template', 0, 5],
      ['nothing', 5, 0],
      ['nothing', 0, 0],
    ],
  },
  {
    origin: [
      updateTestFile,
      'TestDaemonSetUpdatesSomeOldPodsNotReady',
      'a second update replaces the Pods of the first',
    ],
    ...{ nodes: 5, maxUnavailable: 2, isInitiallyReady: true },
    syncs: [
      ['a new template', 0, 2],
      ['nothing', 2, 0],
      ['nothing', 0, 0],
      ['a new template', 0, 2],
      ['nothing', 2, 0],
      ['nothing', 0, 0],
    ],
  },
  {
    origin: [
      updateTestFile,
      'TestDaemonSetUpdatesNoTemplateChanged',
      'the template stays the same',
    ],
    ...{ nodes: 5, maxUnavailable: 3, isInitiallyReady: false },
    syncs: [['nothing', 0, 0]],
  },
  {
    origin: [updateTestFile, 'TestGetUnavailableNumbers', '50% of two nodes'],
    ...{ nodes: 2, maxUnavailable: '50%', isInitiallyReady: true },
    syncs: [['a new template', 0, 1]],
  },
  {
    origin: [updateTestFile, 'TestGetUnavailableNumbers', '50% of three nodes is rounded up'],
    ...{ nodes: 3, maxUnavailable: '50%', isInitiallyReady: true },
    syncs: [['a new template', 0, 2]],
  },
  {
    origin: [updateTestFile, 'TestGetUnavailableNumbers', '0 means 1'],
    ...{ nodes: 2, maxUnavailable: 0, isInitiallyReady: true },
    syncs: [['a new template', 0, 1]],
  },
];
