import type { NodeInfo, Pod, PodDisruptionBudget } from 'course/kit';
import {
  asTerminating,
  budget,
  labeledPod,
  nodeInfo,
  pod,
  preemptedPod,
  startedPod,
} from './objects.ts';

// Cases transcribed from the Kubernetes v1.32 test tables. Cases for extenders, failing plugins and
// examining only a subset of nodes are omitted, because the exercise doesn't cover them.
// Upstream: pkg/scheduler/framework/plugins/defaultpreemption/default_preemption_test.go and
// pkg/scheduler/util/utils_test.go.

/** The upstream test function and our own description of the case. */
export type Origin = readonly [test: string, description: string];

/** CPU in millicores. Each node has 500 by default. */
const [small, medium, large, nodeCapacity] = [100, 200, 300, 500];
/** Priorities. */
const [negative, low, mid, high, highest] = [-100, 0, 100, 1000, 10_000];

/** A Pod on a node, with the minute at which it started. */
type RunningPod = readonly [name: string, priority: number, cpu: number, minute?: number];

/** The expected victims on each node where preemption is possible. */
type Victims = Readonly<Record<string, readonly string[]>>;

export interface PreemptCase {
  readonly origin: Origin;
  readonly priority: number;
  readonly cpu: number;
  readonly nodes: Readonly<Record<string, readonly RunningPod[]>>;
  readonly capacity?: number;
  readonly budgets?: readonly PodDisruptionBudget[];
  readonly victims: Victims;
  readonly violations?: number;
  /** The nodes that may be picked. Any one of them is correct. */
  readonly picked?: readonly string[];
}

const dryRun = (description: string): Origin => ['TestDryRunPreemption', description];
const bestCandidate = (description: string): Origin => ['TestSelectBestCandidate', description];
const customSelection = (description: string): Origin => ['TestCustomSelection', description];
const postFilter = (description: string): Origin => ['TestPostFilter', description];

/** Two Pods of the same app that fill a node. */
const twoFoos: readonly RunningPod[] = [
  ['foo1', mid, medium],
  ['foo2', mid, medium],
];
/** Creates a budget that already lists this Pod as disrupted. */
const budgetWithDisrupted = (name: string): PodDisruptionBudget => {
  const base = budget('foo', 1);
  return {
    ...base,
    status: { ...base.status!, disruptedPods: { [name]: '2026-01-01T10:00:00Z' } },
  };
};

export const preemptCases: readonly PreemptCase[] = [
  {
    origin: dryRun('no node fits, even with preemption'),
    priority: high,
    cpu: nodeCapacity + 1,
    nodes: { node1: [['p1', mid, 0]], node2: [['p2', mid, 0]] },
    victims: {},
  },
  {
    origin: dryRun('the Pod fits without preemption'),
    priority: high,
    cpu: 0,
    nodes: { node1: [['p1', mid, small]], node2: [['p2', mid, small]] },
    victims: {},
  },
  {
    origin: dryRun('one victim on each of two nodes'),
    priority: high,
    cpu: large,
    nodes: { node1: [['p1', mid, large]], node2: [['p2', mid, large]] },
    victims: { node1: ['p1'], node2: ['p2'] },
    picked: ['node1', 'node2'],
  },
  {
    origin: dryRun('the others are more important'),
    priority: low,
    cpu: large,
    nodes: { node1: [['p1', mid, large]], node2: [['p2', mid, large]] },
    victims: {},
  },
  {
    origin: dryRun('a small Pod with a low priority can stay'),
    priority: high,
    cpu: large,
    nodes: {
      node1: [
        ['p1.1', low, small],
        ['p1.2', mid, large],
      ],
      node2: [['p2', mid, large]],
    },
    victims: { node1: ['p1.2'], node2: ['p2'] },
  },
  {
    origin: dryRun('victims of several priorities'),
    priority: high,
    cpu: large,
    nodes: {
      node1: [
        ['p1.1', mid, small],
        ['p1.2', low, small],
        ['p1.3', mid, medium],
        ['p1.4', high, small],
      ],
      node2: [['p2', high, large]],
    },
    victims: { node1: ['p1.3', 'p1.2'] },
  },
  {
    origin: dryRun('with equal priorities, the Pod that started later is the victim'),
    priority: high,
    cpu: large,
    nodes: {
      node1: [
        ['p1.1', low, small, 5],
        ['p1.2', low, small, 4],
        ['p1.3', mid, medium, 3],
        ['p1.4', high, small, 2],
      ],
      node2: [['p2', high, large, 1]],
    },
    victims: { node1: ['p1.3', 'p1.1'] },
  },
  {
    origin: dryRun('two victims under a budget that allows one disruption'),
    priority: high,
    cpu: nodeCapacity,
    nodes: { node1: twoFoos },
    budgets: [budget('foo', 1)],
    victims: { node1: ['foo1', 'foo2'] },
    violations: 1,
  },
  {
    origin: dryRun('the budget lists another Pod as disrupted'),
    priority: high,
    cpu: nodeCapacity,
    nodes: { node1: twoFoos },
    budgets: [budgetWithDisrupted('bar')],
    victims: { node1: ['foo1', 'foo2'] },
    violations: 1,
  },
  {
    origin: dryRun('the budget lists one of the victims as disrupted'),
    priority: high,
    cpu: nodeCapacity,
    nodes: { node1: twoFoos },
    budgets: [budgetWithDisrupted('foo2')],
    victims: { node1: ['foo1', 'foo2'] },
    violations: 0,
  },
  {
    origin: dryRun('three victims, one of them listed as disrupted'),
    priority: high,
    cpu: nodeCapacity,
    nodes: { node1: [...twoFoos, ['foo3', mid, medium]] },
    budgets: [budgetWithDisrupted('foo3')],
    victims: { node1: ['foo1', 'foo2', 'foo3'] },
    violations: 1,
  },
  {
    origin: dryRun('one victim on each of five nodes'),
    priority: high,
    cpu: large,
    nodes: Object.fromEntries([1, 2, 3, 4, 5].map((i) => [`node${i}`, [[`p${i}`, mid, large]]])),
    victims: Object.fromEntries([1, 2, 3, 4, 5].map((i) => [`node${i}`, [`p${i}`]])),
  },
  {
    origin: dryRun('two of five nodes have more important Pods'),
    priority: high,
    cpu: large,
    nodes: Object.fromEntries(
      [mid, highest, mid, mid, highest].map((each, i) => [
        `node${i + 1}`,
        [[`p${i + 1}`, each, large]],
      ]),
    ),
    victims: { node1: ['p1'], node3: ['p3'], node4: ['p4'] },
  },
  {
    origin: dryRun('three of five nodes have protected Pods'),
    priority: high,
    cpu: large,
    nodes: {
      node1: [['foo1', mid, large]],
      node2: [['foo2', mid, large]],
      node3: [['p3', mid, large]],
      node4: [['p4', mid, large]],
      node5: [['foo5', mid, large]],
    },
    budgets: [budget('foo', 0)],
    victims: { node1: ['foo1'], node2: ['foo2'], node3: ['p3'], node4: ['p4'], node5: ['foo5'] },
    picked: ['node3', 'node4'],
  },
  {
    origin: bestCandidate('two equal nodes'),
    priority: high,
    cpu: large,
    nodes: { node1: [['p1', mid, large, 1]], node2: [['p2', mid, large, 1]] },
    victims: { node1: ['p1'], node2: ['p2'] },
    picked: ['node1', 'node2'],
  },
  {
    origin: bestCandidate('the lowest maximum priority'),
    priority: high,
    cpu: nodeCapacity,
    nodes: {
      node1: [
        ['p1.1', mid, medium, 1],
        ['p1.2', mid, large, 1],
      ],
      node2: [
        ['p2.1', mid, medium, 1],
        ['p2.2', low, medium, 1],
      ],
      node3: [
        ['p3.1', low, medium, 1],
        ['p3.2', low, medium, 1],
      ],
    },
    victims: { node1: ['p1.1', 'p1.2'], node2: ['p2.1', 'p2.2'], node3: ['p3.1', 'p3.2'] },
    picked: ['node3'],
  },
  {
    origin: bestCandidate('the smallest sum'),
    priority: high,
    cpu: nodeCapacity,
    nodes: {
      node1: [
        ['p1.1', mid, medium, 1],
        ['p1.2', mid, large, 1],
      ],
      node2: [
        ['p2.1', mid, large, 1],
        ['p2.2', low, medium, 1],
      ],
      node3: [
        ['p3.1', mid, medium, 1],
        ['p3.2', mid, medium, 1],
      ],
    },
    victims: { node1: ['p1.1', 'p1.2'], node2: ['p2.1', 'p2.2'], node3: ['p3.1', 'p3.2'] },
    picked: ['node2'],
  },
  {
    origin: bestCandidate('the fewest victims'),
    priority: high,
    cpu: nodeCapacity,
    nodes: {
      node1: [
        ['p1.1', mid, small, 1],
        ['p1.2', negative, small, 1],
        ['p1.3', mid, small, 1],
        ['p1.4', negative, small, 1],
      ],
      node2: [
        ['p2.1', mid, large, 1],
        ['p2.2', negative, medium, 1],
      ],
      node3: [
        ['p3.1', mid, medium, 1],
        ['p3.2', negative, small, 1],
        ['p3.3', low, small, 1],
      ],
    },
    victims: {
      node1: ['p1.1', 'p1.3', 'p1.2', 'p1.4'],
      node2: ['p2.1', 'p2.2'],
      node3: ['p3.1', 'p3.3', 'p3.2'],
    },
    picked: ['node2'],
  },
  {
    origin: bestCandidate('negative priorities add to the sum'),
    priority: high,
    cpu: nodeCapacity,
    nodes: {
      node1: [
        ['p1.1', mid, small, 1],
        ['p1.2', negative, small, 1],
        ['p1.3', negative, small, 1],
      ],
      node2: [
        ['p2.1', mid, large, 1],
        ['p2.2', negative, medium, 1],
      ],
      node3: [
        ['p3.1', mid, medium, 1],
        ['p3.2', negative, small, 1],
        ['p3.3', low, small, 1],
      ],
    },
    victims: {
      node1: ['p1.1', 'p1.2', 'p1.3'],
      node2: ['p2.1', 'p2.2'],
      node3: ['p3.1', 'p3.3', 'p3.2'],
    },
    picked: ['node2'],
  },
  {
    origin: bestCandidate('each rule would choose another node'),
    priority: highest,
    cpu: nodeCapacity,
    nodes: {
      node1: [
        ['p1.1', mid, small, 1],
        ['p1.2', low, small, 1],
        ['p1.3', low, small, 1],
      ],
      node2: [['p2.1', high, large, 1]],
      node3: [
        ['p3.1', mid, medium, 1],
        ['p3.2', low, small, 1],
        ['p3.3', low, small, 1],
        ['p3.4', low, medium, 1],
      ],
      node4: [
        ['p4.1', mid, medium, 1],
        ['p4.2', mid, small, 1],
        ['p4.3', mid, small, 1],
        ['p4.4', negative, small, 1],
      ],
    },
    victims: {
      node1: ['p1.1', 'p1.2', 'p1.3'],
      node2: ['p2.1'],
      node3: ['p3.1', 'p3.2', 'p3.3', 'p3.4'],
      node4: ['p4.1', 'p4.2', 'p4.3', 'p4.4'],
    },
    picked: ['node1'],
  },
  {
    origin: bestCandidate('the victims that were started last'),
    priority: high,
    cpu: nodeCapacity,
    nodes: {
      node1: [
        ['p1.1', mid, medium, 2],
        ['p1.2', mid, medium, 2],
      ],
      node2: [
        ['p2.1', mid, medium, 3],
        ['p2.2', mid, medium, 3],
      ],
      node3: [
        ['p3.1', mid, medium, 1],
        ['p3.2', mid, medium, 1],
      ],
    },
    victims: { node1: ['p1.1', 'p1.2'], node2: ['p2.1', 'p2.2'], node3: ['p3.1', 'p3.2'] },
    picked: ['node2'],
  },
  {
    origin: bestCandidate('the earliest victim of each node counts'),
    priority: high,
    cpu: nodeCapacity,
    nodes: {
      node1: [
        ['p1.1', mid, medium, 4],
        ['p1.2', mid, medium, 2],
      ],
      node2: [
        ['p2.1', mid, medium, 5],
        ['p2.2', mid, medium, 1],
      ],
      node3: [
        ['p3.1', mid, medium, 3],
        ['p3.2', mid, medium, 6],
      ],
    },
    victims: { node1: ['p1.2', 'p1.1'], node2: ['p2.2', 'p2.1'], node3: ['p3.1', 'p3.2'] },
    picked: ['node3'],
  },
  {
    origin: bestCandidate('only victims with the highest priority count for the time'),
    priority: high,
    cpu: nodeCapacity,
    nodes: {
      node1: [
        ['p1.1', low, medium, 4],
        ['p1.2', mid, medium, 2],
      ],
      node2: [
        ['p2.1', mid, medium, 6],
        ['p2.2', low, medium, 1],
      ],
      node3: [
        ['p3.1', low, medium, 3],
        ['p3.2', mid, medium, 5],
      ],
    },
    victims: { node1: ['p1.2', 'p1.1'], node2: ['p2.1', 'p2.2'], node3: ['p3.2', 'p3.1'] },
    picked: ['node2'],
  },
  {
    origin: customSelection('a node with one Pod that is more important than the new one'),
    priority: high,
    cpu: large,
    nodes: {
      node1: [
        ['v1', high, medium, 1],
        ['v2', mid, small, 1],
        ['v3', low, small, 1],
      ],
    },
    victims: { node1: ['v3'] },
    capacity: 600,
  },
  {
    origin: customSelection('two small Pods are preempted'),
    priority: high,
    cpu: large,
    nodes: {
      node1: [
        ['v1', high, medium, 1],
        ['v2', mid, small, 1],
        ['v3', low, small, 1],
      ],
    },
    victims: { node1: ['v2', 'v3'] },
  },
  {
    origin: customSelection('only Pods below medium priority are preempted'),
    priority: mid,
    cpu: large,
    nodes: {
      node1: [
        ['v1', high, small, 1],
        ['v2', mid, small, 1],
        ['v3', low, small, 1],
      ],
      node2: [['v4', mid, large, 1]],
      node3: [['v5', low, large, 1]],
    },
    victims: { node1: ['v3'], node3: ['v5'] },
  },
  {
    origin: postFilter('a node with room for one Pod'),
    priority: high,
    cpu: 1,
    capacity: 1,
    nodes: { node1: [['p1', low, 1]] },
    victims: { node1: ['p1'] },
    picked: ['node1'],
  },
  {
    origin: postFilter('equal priorities'),
    priority: low,
    cpu: 1,
    capacity: 1,
    nodes: { node1: [['p1', low, 1]] },
    victims: {},
  },
  {
    origin: postFilter('one of two nodes has a less important Pod'),
    priority: mid,
    cpu: 1,
    capacity: 1,
    nodes: { node1: [['p1', high, 1]], node2: [['p2', low, 1]] },
    victims: { node2: ['p2'] },
    picked: ['node2'],
  },
  {
    origin: postFilter('too small even without the others'),
    priority: high,
    cpu: large,
    capacity: medium,
    nodes: { node1: [['p1', low, 0]], node2: [['p2', low, 0]] },
    victims: {},
  },
  {
    origin: postFilter('one node too small, two without victims'),
    priority: high,
    cpu: large,
    capacity: medium,
    nodes: { node1: [['p1', high, 0]], node2: [['p2', low, 0]], node3: [['p3', high, 0]] },
    victims: {},
  },
  {
    origin: postFilter('fits once a medium-sized Pod is preempted'),
    priority: high,
    cpu: large,
    capacity: large,
    nodes: { node2: [['p2', low, medium]] },
    victims: { node2: ['p2'] },
    picked: ['node2'],
  },
  {
    origin: ['TestPreempt', 'three nodes, of which one has only Pods with a low priority'],
    priority: high,
    cpu: nodeCapacity,
    nodes: {
      node1: [
        ['p1.1', low, small],
        ['p1.2', low, small],
      ],
      node2: [['p2.1', high, large]],
      node3: [['p3.1', mid, medium]],
    },
    victims: { node1: ['p1.1', 'p1.2'], node3: ['p3.1'] },
    picked: ['node1'],
  },
];

export interface OrderCase {
  readonly origin: Origin;
  readonly running: readonly RunningPod[];
  /** The first victims expected, in order, when all Pods must be preempted. */
  readonly first: readonly string[];
}

const importance = (description: string): Origin => ['TestMoreImportantPod', description];
const earliest = (description: string): Origin => ['TestGetEarliestPodStartTime', description];

export const orderCases: readonly OrderCase[] = [
  {
    origin: importance('a higher priority'),
    running: [
      ['pod1', 1, 1, 1],
      ['pod2', 2, 1, 2],
    ],
    first: ['pod2', 'pod1'],
  },
  {
    origin: importance('the same priority, started earlier'),
    running: [
      ['pod2', 2, 1, 2],
      ['pod3', 2, 1, 1],
    ],
    first: ['pod3', 'pod2'],
  },
  {
    origin: importance('a higher priority, started at the same time'),
    running: [
      ['pod3', 2, 1, 1],
      ['pod1', 1, 1, 1],
    ],
    first: ['pod3', 'pod1'],
  },
  {
    origin: earliest('a Pod that has not started yet'),
    running: [
      ['pod2', 1, 1],
      ['pod1', 1, 1, 1],
    ],
    first: ['pod1'],
  },
  {
    origin: earliest('the last in the list'),
    running: [
      ['pod1', 1, 1, 2],
      ['pod2', 2, 1, 2],
      ['pod3', 2, 1, 1],
    ],
    first: ['pod3'],
  },
  {
    origin: earliest('the first in the list'),
    running: [
      ['pod1', 2, 1, 1],
      ['pod2', 2, 1, 2],
      ['pod3', 2, 1, 3],
    ],
    first: ['pod1'],
  },
];

export interface EligibilityCase {
  readonly origin: Origin;
  readonly pod: Pod;
  readonly nodes: readonly NodeInfo[];
  readonly expected: boolean;
}

const eligibility = (description: string): Origin => [
  'TestPodEligibleToPreemptOthers',
  description,
];
const nominated = pod('p', high, { nominatedNodeName: 'node1' });

export const eligibilityCases: readonly EligibilityCase[] = [
  {
    // Nodes where preemption can't help are left out of the list.
    origin: eligibility('the nominated node cannot help any more'),
    pod: nominated,
    nodes: [],
    expected: true,
  },
  { origin: eligibility('no nominated node'), pod: pod('p', high), nodes: [], expected: true },
  {
    origin: eligibility('preemptionPolicy Never'),
    pod: { spec: { containers: [], priority: high, preemptionPolicy: 'Never' } },
    nodes: [],
    expected: false,
  },
  {
    origin: eligibility('a victim is still terminating'),
    pod: nominated,
    nodes: [nodeInfo('node1', preemptedPod('p1', low))],
    expected: false,
  },
  {
    origin: eligibility('a Pod is terminating for another reason'),
    pod: nominated,
    nodes: [nodeInfo('node1', asTerminating(pod('p1', low)))],
    expected: true,
  },
];

/** Builds a case's nodes and their Pods. */
export function createNodes({ nodes }: Pick<PreemptCase, 'nodes'>): NodeInfo[] {
  return Object.entries(nodes).map(([name, running]) => nodeInfo(name, ...running.map(createPod)));
}

function createPod([name, priority, , minute]: RunningPod): Pod {
  return minute === undefined ? labeledPod(name, priority) : startedPod(name, priority, minute);
}

/** Returns the CPU left on a node once the new Pod is on it, and each Pod's CPU request. */
export function getFitArgs({
  nodes,
  capacity = nodeCapacity,
  cpu,
}: PreemptCase): [free: number, sizes: Readonly<Record<string, number>>] {
  const sizes = Object.values(nodes).flatMap((pods) => pods.map(([name, , size]) => [name, size]));
  return [capacity - cpu, Object.fromEntries(sizes)];
}
