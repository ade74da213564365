import type { Node, Taint, Toleration } from 'course/kit';
import * as fc from 'fast-check';
import { casesOf } from '#cases';
import { namesLike } from '#lifelike';

/** A Pod's tolerations and the taints of each node. */
interface Case {
  readonly tolerations: Toleration[];
  readonly nodes: Taint[][];
}

// There are few keys and values, so that tolerations often match. They look alike on purpose, to
// catch loose comparisons.
const keys = ['team', 'team2', 'constructor'];
const values = ['', '1', '01'];
const effects = ['NoSchedule', 'NoExecute', 'PreferNoSchedule'];

const anyTaint: fc.Arbitrary<Taint> = fc.record(
  {
    key: fc.constantFrom(...keys),
    value: fc.constantFrom(...values),
    effect: fc.constantFrom(...effects),
  },
  { requiredKeys: ['key', 'effect'] },
);
const anyToleration: fc.Arbitrary<Toleration> = fc.record(
  {
    key: fc.constantFrom('', ...keys),
    operator: fc.constantFrom('', 'Equal', 'Exists', 'Exists', 'exists'),
    value: fc.constantFrom(...values),
    effect: fc.constantFrom('', '', ...effects),
  },
  { requiredKeys: [] },
);

/** Generates 120 cases, each with a Pod and one to three nodes. */
export const anyCases: fc.Arbitrary<Case[]> = casesOf(
  fc.record({
    tolerations: fc.array(anyToleration, { maxLength: 4 }),
    nodes: fc.array(
      fc.uniqueArray(anyTaint, { maxLength: 5, selector: ({ key, effect }) => `${key}:${effect}` }),
      { minLength: 1, maxLength: 3 },
    ),
  }),
  120,
);

/**
 * Creates a node with these taints. Node names depend only on the index, so they repeat across
 * cases.
 */
export function nodeWith(taints: Taint[], i = 0): Node {
  return { metadata: { name: namesLike('node').at(-1 - i)! }, spec: { taints } };
}

/** Describes the tolerations and taints for a failure message. */
export function describeCase(tolerations: readonly Toleration[], ...nodes: Taint[][]): string {
  const formatList = (list: readonly string[]) => list.join(', ') || 'nothing';
  const taints = nodes.map((each) => formatList(each.map(describeTaint)));
  return `The Pod tolerates ${formatList(tolerations.map(describeToleration))}. The taints are ${taints.join('; then ')}`;
}

function describeToleration({ key, operator, value, effect }: Toleration): string {
  const parts = [key && `key ${key}`, operator || 'Equal', value && `value ${value}`, effect];
  return `(${parts.filter(Boolean).join(' ')})`;
}

function describeTaint({ key, value, effect }: Taint): string {
  return `${key}=${value ?? ''}:${effect}`;
}

/**
 * Returns the untolerated taints in order. It expands each toleration into every possible taint
 * that it matches.
 */
export function untoleratedTaints(
  taints: readonly Taint[],
  tolerations: readonly Toleration[],
): Taint[] {
  const tolerated = new Set(tolerations.flatMap(expandToleration));
  return taints.filter((taint) => !tolerated.has(describeTaint(taint)));
}

function expandToleration({ key, operator, value, effect }: Toleration): string[] {
  if (operator === 'exists') return [];
  const matchingValues = operator === 'Exists' ? values : [value ?? ''];
  return (effect ? [effect] : effects).flatMap((effect) =>
    (key ? [key] : keys).flatMap((key) =>
      matchingValues.map((value) => `${key}=${value}:${effect}`),
    ),
  );
}

/** Converts taint counts to scores, using integer arithmetic. */
export function expectedScores(counts: readonly number[]): number[] {
  const highest = counts.reduce((max, count) => (count > max ? count : max), 0);
  return counts.map((count) =>
    highest === 0 ? 100 : 100 - Number((100n * BigInt(count)) / BigInt(highest)),
  );
}
