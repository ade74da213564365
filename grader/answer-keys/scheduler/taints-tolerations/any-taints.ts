import type { Node, Taint, Toleration } from 'course/kit';
import fc from 'fast-check';
import { casesOf } from '#cases';
import { namesLike } from '#lifelike';

/** A Pod with these tolerations, and the taints of each node. */
interface Case {
  readonly tolerations: Toleration[];
  readonly nodes: Taint[][];
}

// A small world, so that tolerations often fit. What differs in it is still alike.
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

/** Many Pods, each with one to three nodes. */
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

/** A node with these taints. The nodes of each case have the same names in the same order. */
export function nodeWith(taints: Taint[], i = 0): Node {
  return { metadata: { name: namesLike('node').at(-1 - i)! }, spec: { taints } };
}

/** Says in words which tolerations and taints meet. */
export function describeCase(tolerations: readonly Toleration[], ...nodes: Taint[][]): string {
  const said = (list: readonly string[]) => list.join(', ') || 'nothing';
  const taints = nodes.map((each) => said(each.map(describeTaint)));
  return `The Pod tolerates ${said(tolerations.map(describeToleration))}. The taints are ${taints.join('; then ')}`;
}

function describeToleration({ key, operator, value, effect }: Toleration): string {
  const parts = [key && `key ${key}`, operator || 'Equal', value && `value ${value}`, effect];
  return `(${parts.filter(Boolean).join(' ')})`;
}

function describeTaint({ key, value, effect }: Taint): string {
  return `${key}=${value ?? ''}:${effect}`;
}

/** The taints that no toleration fits, in their order. The model writes out all taints of the world that one fits. */
export function uncovered(taints: readonly Taint[], tolerations: readonly Toleration[]): Taint[] {
  const covered = new Set(tolerations.flatMap(writeOut));
  return taints.filter((taint) => !covered.has(describeTaint(taint)));
}

function writeOut({ key, operator, value, effect }: Toleration): string[] {
  if (operator === 'exists') return [];
  const fitting = operator === 'Exists' ? values : [value ?? ''];
  return (effect ? [effect] : effects).flatMap((effect) =>
    (key ? [key] : keys).flatMap((key) => fitting.map((value) => `${key}=${value}:${effect}`)),
  );
}

/** Scores from counts, in whole numbers. */
export function scored(counts: readonly number[]): number[] {
  const highest = counts.reduce((most, count) => (count > most ? count : most), 0);
  return counts.map((count) =>
    highest === 0 ? 100 : 100 - Number((100n * BigInt(count)) / BigInt(highest)),
  );
}
