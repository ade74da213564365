// Random Pods and nodes for the scheduler's resource tests. Cases are generated as shapes, which
// hold plain numbers. `createPod` and `createNodeInfo` turn them into API objects for the learner's
// code, while `peakRequest` and `expectedScore` compute the expected results from the numbers.
import type { Container, NodeInfo, Pod } from 'course/kit';
import * as fc from 'fast-check';
import { casesOf } from '#cases';
import { namesLike, namespaces, oneOf, withGaps } from '#lifelike';
import { container, mi, type ResourceList, sidecar, withUniqueNames } from './objects.ts';

/**
 * The resources used in random cases, each with the factor that converts it to the units of
 * `podRequest`.
 */
const units = { cpu: 1, memory: mi, 'example.com/gpu': 1, 'hugepages-2Mi': mi } as const;
type Resource = keyof typeof units;
export const resources = Object.keys(units) as Resource[];

/** Resource amounts in millicores, MiB or device counts. Any of them may be missing. */
type Amounts = Partial<Readonly<Record<Resource, number>>>;

/** A Pod's containers, in start order. An init container with `stays` is a sidecar. */
interface PodShape {
  readonly inits: readonly (Amounts & { readonly stays: boolean })[];
  readonly mains: readonly Amounts[];
  readonly overhead: Amounts;
}

/**
 * A node: its allocatable resources (`has`), its Pod limit (`places`) and the Pods on it (`lives`).
 */
interface NodeShape {
  readonly name: string;
  readonly has: Amounts;
  readonly places: number;
  readonly lives: readonly PodShape[];
}

/** A new Pod (`life`), the candidate nodes, and the resource weights for scoring. */
interface Case {
  readonly life: PodShape;
  readonly nodes: readonly NodeShape[];
  readonly weights: Amounts;
}

/**
 * Generates mostly small amounts, and occasionally one that overflows 32 bits when converted to
 * bytes.
 */
const anyAmount = (max: number) =>
  fc.oneof(
    { weight: 9, arbitrary: fc.nat(max) },
    { weight: 1, arbitrary: oneOf([3_000_000, 6_000_000]) },
  );
const anyAmounts = (max: number, maxCount: number): fc.Arbitrary<Amounts> =>
  withGaps<Required<Amounts>>({
    cpu: anyAmount(max),
    memory: anyAmount(max),
    'example.com/gpu': fc.nat(maxCount),
    'hugepages-2Mi': fc.nat(maxCount).map((pages) => 2 * pages),
  })
    // The apiserver accepts huge pages only together with CPU or memory.
    .map((amounts) => {
      const { 'hugepages-2Mi': _, ...rest } = amounts;
      return 'cpu' in amounts || 'memory' in amounts ? amounts : rest;
    });
const anyInit = fc
  .tuple(anyAmounts(900, 2), fc.boolean())
  .map(([amounts, stays]) => ({ ...amounts, stays }));
const anyPod: fc.Arbitrary<PodShape> = fc.record({
  inits: fc.array(anyInit, { maxLength: 4 }),
  mains: fc.array(anyAmounts(900, 2), { minLength: 1, maxLength: 3 }),
  overhead: fc.oneof(fc.constant({}), fc.constant({}), anyAmounts(900, 0)),
});
const anySmallPod = fc.record({
  inits: fc.constant([]),
  mains: fc.array(anyAmounts(300, 1), { minLength: 1, maxLength: 1 }),
  overhead: fc.constant({}),
});
const anyNode: fc.Arbitrary<NodeShape> = fc.record({
  name: oneOf(namesLike('node')),
  has: anyAmounts(4000, 6),
  places: oneOf([110, 110, 2, 1]),
  lives: fc.oneof(
    { weight: 8, arbitrary: fc.array(anyPod, { maxLength: 2 }) },
    { weight: 1, arbitrary: fc.array(anySmallPod, { minLength: 11, maxLength: 13 }) },
  ),
});

/** Generates 70 cases, each with a Pod and one to three nodes. */
export const anyCases: fc.Arbitrary<Case[]> = casesOf(
  fc.record({
    life: anyPod,
    nodes: fc.uniqueArray(anyNode, { minLength: 1, maxLength: 3, selector: ({ name }) => name }),
    weights: oneOf<Amounts>([
      { cpu: 1, memory: 1 },
      { cpu: 1, 'example.com/gpu': 3, memory: 2 },
    ]),
  }),
  70,
);

/** Like `anyCases`, but every Pod has a single container. */
export const anySingleContainerCases: fc.Arbitrary<Case[]> = anyCases.map((cases) => {
  const firstContainerOnly = ({ mains }: PodShape): PodShape => ({
    inits: [],
    mains: mains.slice(0, 1),
    overhead: {},
  });
  return cases.map(({ life, nodes, weights }) => ({
    life: firstContainerOnly(life),
    nodes: nodes.map((node) => ({ ...node, lives: node.lives.map(firstContainerOnly) })),
    weights,
  }));
});

/**
 * Builds a realistic Pod, either the new one (the default) or the `i`th existing one. Pods with the
 * same name are in different namespaces.
 */
export function createPod({ inits, mains, overhead }: PodShape, i = -1): Pod {
  const namespace = namespaces[(i + 1) % 3]!;
  return {
    metadata: { namespace, name: `web-${Math.floor((i + 1) / 3)}` },
    spec: {
      restartPolicy: 'Always',
      initContainers: withUniqueNames(
        'init',
        inits.map((requested) =>
          (requested.stays ? sidecar : container)(toResourceList(requested)),
        ),
      ),
      containers: withUniqueNames(
        'c',
        mains.map((requested): Container => container(toResourceList(requested))),
      ),
      overhead: toResourceList(overhead),
    },
    status: { phase: i % 2 === 0 ? 'Running' : 'Pending' },
  };
}

/** Builds a node whose capacity is larger than its allocatable resources. */
export function createNodeInfo({ name, has, places, lives }: NodeShape, nodeIndex = 0): NodeInfo {
  const capacity = { cpu: '64', memory: '64Gi', 'example.com/gpu': '8', pods: '250' };
  const allocatable = { ...toResourceList(has), pods: `${places}` };
  return {
    node: { metadata: { name }, status: { capacity, allocatable } },
    pods: lives.map((life, i) => createPod(life, 100 * nodeIndex + i)),
  };
}

function toResourceList(amounts: Amounts): ResourceList {
  const entries = resources.flatMap((name): [string, string][] => {
    const suffix = name === 'cpu' ? 'm' : units[name] === mi ? 'Mi' : '';
    return amounts[name] === undefined ? [] : [[name, `${amounts[name]}${suffix}`]];
  });
  return Object.fromEntries(entries);
}

/** Returns a node's allocatable amount of a resource, in the units of `podRequest`. */
export function getAllocatable({ has }: NodeShape, resource: Resource): number {
  return (has[resource] ?? 0) * units[resource];
}

/**
 * Returns a Pod's peak request for a resource, by checking every stage of its startup with integer
 * arithmetic.
 */
export function peakRequest(pod: PodShape, resource: Resource, ifMissing = 0): number {
  const unit = units[resource];
  const amountOf = ({ [resource]: requested }: Amounts) =>
    requested === undefined ? ifMissing : requested * unit;
  const initStages = pod.inits.map((init, i) => {
    const before = pod.inits.slice(0, i).filter(({ stays }) => stays);
    return addUp([...before, init].map(amountOf));
  });
  const sidecars = pod.inits.filter(({ stays }) => stays);
  const steadyState = addUp([...sidecars, ...pod.mains].map(amountOf));
  return Math.max(steadyState, ...initStages) + (pod.overhead[resource] ?? 0) * unit;
}

/** Returns the total request of several Pods. */
export function totalRequest(pods: readonly PodShape[], resource: Resource, ifMissing = 0): number {
  return addUp(pods.map((pod) => peakRequest(pod, resource, ifMissing)));
}

function addUp(numbers: readonly number[]): number {
  return numbers.reduce((sum, each) => sum + each, 0);
}

/**
 * Returns a node's expected score for the new Pod: the weighted average of each resource's free
 * percentage. A missing request counts as 100m of CPU or 200Mi of memory.
 */
export function expectedScore({ life, weights }: Case, node: NodeShape): number {
  const ifMissing: Amounts = { cpu: 100, memory: 200 * mi };
  const counted = resources.filter(
    (name) =>
      weights[name] &&
      getAllocatable(node, name) > 0 &&
      (name in ifMissing || peakRequest(life, name) > 0),
  );
  let [weightedTotal, totalWeight] = [0n, 0n];
  for (const name of counted) {
    const allocatable = BigInt(getAllocatable(node, name));
    const free = allocatable - BigInt(totalRequest([life, ...node.lives], name, ifMissing[name]));
    const weight = BigInt(weights[name]!);
    weightedTotal += free < 0n ? 0n : weight * ((free * 100n) / allocatable);
    totalWeight += weight;
  }
  return totalWeight === 0n ? 0 : Number(weightedTotal / totalWeight);
}

/** Describes the new Pod and the nodes for a failure message. */
export function describeCase(pod: PodShape, ...nodes: readonly NodeShape[]): string {
  const descriptions = nodes.map(
    ({ has, places: podLimit, lives }) =>
      `${describeAmounts(has)}${podLimit < 110 ? ` and ${podLimit} Pod slots` : ''}, with ${lives.map(describePod).join(' and ') || 'no Pods'}`,
  );
  return `The new Pod is ${describePod(pod)}. ${nodes.length > 1 ? 'The nodes have' : 'The node has'} ${descriptions.join('; then ')}`;
}

function describePod({ inits, mains, overhead }: PodShape): string {
  const parts = [
    ...inits.map(
      (requested) =>
        `${requested.stays ? 'sidecar' : 'init container'} ${describeAmounts(requested)}`,
    ),
    ...mains.map((requested) => `container ${describeAmounts(requested)}`),
    ...(Object.keys(overhead).length > 0 ? [`overhead ${describeAmounts(overhead)}`] : []),
  ];
  return `a Pod (${parts.join(', ') || 'no containers'})`;
}

function describeAmounts(amounts: Amounts): string {
  const parts = Object.entries(toResourceList(amounts)).map(
    ([name, quantity]) => `${quantity} ${name}`,
  );
  return parts.join(' ') || 'nothing';
}
