import type { Container, NodeInfo, Pod } from 'course/kit';
import fc from 'fast-check';
import { casesOf } from '#cases';
import { namesLike, namespaces, oneOf, withGaps } from '#lifelike';
import { container, type List, mi, numbered, sidecar } from './objects.ts';

/** The resources of the random cases, and what one of each is in the numbers of `podRequest`. */
const units = { cpu: 1, memory: mi, 'example.com/gpu': 1, 'hugepages-2Mi': mi } as const;
type Resource = keyof typeof units;
export const resources = Object.keys(units) as Resource[];

/** Thousandths of a CPU, MiB, or pieces. Any of them can be missing. */
type Ask = Partial<Readonly<Record<Resource, number>>>;

/** The containers of a Pod, in the order in which they start. */
interface Life {
  readonly inits: readonly (Ask & { readonly stays: boolean })[];
  readonly mains: readonly Ask[];
  readonly overhead: Ask;
}

/** A node: what it has for Pods, and the Pods on it. */
interface Place {
  readonly name: string;
  readonly has: Ask;
  readonly places: number;
  readonly lives: readonly Life[];
}

interface Case {
  readonly life: Life;
  readonly nodes: readonly Place[];
  readonly weights: Ask;
}

/** Mostly small, and now and then more than 32 bits can count in bytes. */
const anyAmount = (max: number) =>
  fc.oneof(
    { weight: 9, arbitrary: fc.nat(max) },
    { weight: 1, arbitrary: oneOf([3_000_000, 6_000_000]) },
  );
const anyAsk = (max: number, pieces: number): fc.Arbitrary<Ask> =>
  withGaps<Required<Ask>>({
    cpu: anyAmount(max),
    memory: anyAmount(max),
    'example.com/gpu': fc.nat(pieces),
    'hugepages-2Mi': fc.nat(pieces).map((pages) => 2 * pages),
  })
    // The apiserver takes huge pages only beside CPU or memory.
    .map((ask) => {
      const { 'hugepages-2Mi': _, ...rest } = ask;
      return 'cpu' in ask || 'memory' in ask ? ask : rest;
    });
const anyInit = fc.tuple(anyAsk(900, 2), fc.boolean()).map(([ask, stays]) => ({ ...ask, stays }));
const anyLife: fc.Arbitrary<Life> = fc.record({
  inits: fc.array(anyInit, { maxLength: 4 }),
  mains: fc.array(anyAsk(900, 2), { minLength: 1, maxLength: 3 }),
  overhead: fc.oneof(fc.constant({}), fc.constant({}), anyAsk(900, 0)),
});
const smallLife = fc.record({
  inits: fc.constant([]),
  mains: fc.array(anyAsk(300, 1), { minLength: 1, maxLength: 1 }),
  overhead: fc.constant({}),
});
const anyPlace: fc.Arbitrary<Place> = fc.record({
  name: oneOf(namesLike('node')),
  has: anyAsk(4000, 6),
  places: oneOf([110, 110, 2, 1]),
  lives: fc.oneof(
    { weight: 8, arbitrary: fc.array(anyLife, { maxLength: 2 }) },
    { weight: 1, arbitrary: fc.array(smallLife, { minLength: 11, maxLength: 13 }) },
  ),
});

/** Many Pods, each with one to three nodes. */
export const anyCases: fc.Arbitrary<Case[]> = casesOf(
  fc.record({
    life: anyLife,
    nodes: fc.uniqueArray(anyPlace, { minLength: 1, maxLength: 3, selector: ({ name }) => name }),
    weights: oneOf<Ask>([
      { cpu: 1, memory: 1 },
      { cpu: 1, 'example.com/gpu': 3, memory: 2 },
    ]),
  }),
  70,
);

/** The same, but no Pod has more than one container. */
export const anyPlainCases: fc.Arbitrary<Case[]> = anyCases.map((cases) => {
  const plain = ({ mains }: Life): Life => ({ inits: [], mains: mains.slice(0, 1), overhead: {} });
  return cases.map(({ life, nodes, weights }) => ({
    life: plain(life),
    nodes: nodes.map((on) => ({ ...on, lives: on.lives.map(plain) })),
    weights,
  }));
});

/** The new Pod, and those on a node, with the facts that every real Pod has. Equal names are in other namespaces. */
export function podOf({ inits, mains, overhead }: Life, i = -1): Pod {
  const namespace = namespaces[(i + 1) % 3]!;
  return {
    metadata: { namespace, name: `web-${Math.floor((i + 1) / 3)}` },
    spec: {
      restartPolicy: 'Always',
      initContainers: numbered(
        'init',
        inits.map((own) => (own.stays ? sidecar : container)(listOf(own))),
      ),
      containers: numbered(
        'c',
        mains.map((own): Container => container(listOf(own))),
      ),
      overhead: listOf(overhead),
    },
    status: { phase: i % 2 === 0 ? 'Running' : 'Pending' },
  };
}

/** The machine has more than it gives to Pods. */
export function nodeOf({ name, has, places, lives }: Place, at = 0): NodeInfo {
  const capacity = { cpu: '64', memory: '64Gi', 'example.com/gpu': '8', pods: '250' };
  const allocatable = { ...listOf(has), pods: `${places}` };
  return {
    node: { metadata: { name }, status: { capacity, allocatable } },
    pods: lives.map((life, i) => podOf(life, 100 * at + i)),
  };
}

function listOf(ask: Ask): List {
  const written = resources.flatMap((name): [string, string][] => {
    const suffix = name === 'cpu' ? 'm' : units[name] === mi ? 'Mi' : '';
    return ask[name] === undefined ? [] : [[name, `${ask[name]}${suffix}`]];
  });
  return Object.fromEntries(written);
}

/** What a node has of a resource, as `podRequest` counts it. */
export function capacityOf({ has }: Place, resource: Resource): number {
  return (has[resource] ?? 0) * units[resource];
}

/** What the Pod requests of one resource. The model goes through all moments, in whole numbers. */
export function findMost(life: Life, resource: Resource, ifMissing = 0): number {
  const unit = units[resource];
  const amountOf = ({ [resource]: own }: Ask) => (own === undefined ? ifMissing : own * unit);
  const moments = life.inits.map((init, i) => {
    const before = life.inits.slice(0, i).filter(({ stays }) => stays);
    return add([...before, init].map(amountOf));
  });
  const stayed = life.inits.filter(({ stays }) => stays);
  const last = add([...stayed, ...life.mains].map(amountOf));
  return Math.max(last, ...moments) + (life.overhead[resource] ?? 0) * unit;
}

/** What several Pods request together. */
export function sumOf(lives: readonly Life[], resource: Resource, ifMissing = 0): number {
  return add(lives.map((life) => findMost(life, resource, ifMissing)));
}

function add(numbers: readonly number[]): number {
  return numbers.reduce((sum, each) => sum + each, 0);
}

/** The score of a node for the new Pod. */
export function scoreOf({ life, weights }: Case, on: Place): number {
  const ifMissing: Ask = { cpu: 100, memory: 200 * mi };
  const counted = resources.filter(
    (name) =>
      weights[name] && capacityOf(on, name) > 0 && (name in ifMissing || findMost(life, name) > 0),
  );
  let [points, sum] = [0n, 0n];
  for (const name of counted) {
    const has = BigInt(capacityOf(on, name));
    const left = has - BigInt(sumOf([life, ...on.lives], name, ifMissing[name]));
    const weight = BigInt(weights[name]!);
    points += left < 0n ? 0n : weight * ((left * 100n) / has);
    sum += weight;
  }
  return sum === 0n ? 0 : Number(points / sum);
}

/** Says in words who comes to which nodes. */
export function describeCase(life: Life, ...nodes: readonly Place[]): string {
  const places = nodes.map(
    ({ has, places: room, lives }) =>
      `${describeAsk(has)}${room < 110 ? ` and ${room} Pod slots` : ''}, with ${lives.map(describeLife).join(' and ') || 'no Pods'}`,
  );
  return `The new Pod is ${describeLife(life)}. ${nodes.length > 1 ? 'The nodes have' : 'The node has'} ${places.join('; then ')}`;
}

function describeLife({ inits, mains, overhead }: Life): string {
  const parts = [
    ...inits.map((own) => `${own.stays ? 'sidecar' : 'init container'} ${describeAsk(own)}`),
    ...mains.map((own) => `container ${describeAsk(own)}`),
    ...(Object.keys(overhead).length > 0 ? [`overhead ${describeAsk(overhead)}`] : []),
  ];
  return `a Pod (${parts.join(', ') || 'no containers'})`;
}

function describeAsk(ask: Ask): string {
  const told = Object.entries(listOf(ask)).map(([name, quantity]) => `${quantity} ${name}`);
  return told.join(' ') || 'nothing';
}
