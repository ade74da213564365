import { mostEntries, mostLength } from '../crd/rules/sizes.ts';
import type { Schema } from '../crd/schema.ts';
import { findPropertySchema } from './schema-values.ts';
import type { Part } from './syntax.ts';

/** The most that a part can cost, and what is known of its value. What is not known counts as small. */
interface Estimate {
  readonly cost: number;
  readonly schema?: Schema | undefined;
  /** Of a text, list or map. */
  readonly size?: number;
}

type Names = ReadonlyMap<string, Schema | undefined>;

const traverse = (size: number) => Math.ceil(size * 0.1);
const each = (names: string, price: (a: number, b: number) => number) =>
  names.split(' ').map((name) => [name, price] as const);

/** What a call costs, by the sizes of its first two arguments. Other calls cost 1. */
const prices = new Map([
  ...each('_&&_ _||_', () => 0),
  ...each('_==_ _!=_', (a, b) => traverse(Math.min(a, b))),
  ...each('contains', (a, b) => traverse(a) * traverse(b)),
  ...each('startsWith endsWith', (_, b) => traverse(b)),
  ...each('matches find findAll', (a, b) => traverse(a + 1) * Math.ceil(b / 4)),
  ...each(
    'lowerAscii upperAscii substring trim url quantity isQuantity ip isIP cidr isCIDR',
    traverse,
  ),
  ...each('replace split', (a) => traverse(2 * a)),
  ...each('isSorted sum min max', (a) => a),
  ...each('sets.contains sets.intersects sets.equivalent', (a, b) => 1 + a * b),
]);
/** Their result can be as large as their first argument. */
const keepSize = new Set(['lowerAscii', 'upperAscii', 'substring', 'trim', 'split']);

/** What a loop costs at its start and in each round, without its body. */
const loops = new Map<string, readonly [number, number]>([
  ['all', [1, 3]],
  ['exists', [1, 4]],
  ['exists_one', [2, 2]],
  ['map', [11, 12]],
  ['filter', [11, 13]],
]);

/**
 * What a rule can cost with the largest value that its schema allows. It is never more than the real server finds, so that no good rule
 * is refused. Upstream: cel-go checker/cost.go and apiserver pkg/cel/library/cost.go.
 */
export function estimateCost(root: Part, schema: Schema): number {
  return estimate(
    root,
    new Map([
      ['self', schema],
      ['oldSelf', schema],
    ]),
  ).cost;
}

function estimate(part: Part, names: Names): Estimate {
  switch (part.kind) {
    case 'literal':
      return { cost: 0, size: typeof part.value === 'string' ? [...part.value].length : 0 };
    case 'name':
      return withSchema(1, names.get(part.name));
    case 'select': {
      const { cost, schema } = estimate(part.of, names);
      if (part.mode !== 'value') return { cost };
      return withSchema(cost + (schema ? 1 : 0), schema && findPropertySchema(schema, part.field));
    }
    case 'call':
      return estimateCall(
        part.name,
        part.args.map((arg) => estimate(arg, names)),
      );
    case 'macro':
      return estimateLoop(part, names);
    default: {
      const entries = sum(part.entries.map(({ value }) => estimate(value, names)));
      return { cost: (part.kind === 'list' ? 10 : 30) + entries, size: part.entries.length };
    }
  }
}

function withSchema(cost: number, schema: Schema | undefined): Estimate {
  return { cost, schema, size: schema ? (mostEntries(schema) ?? mostLength(schema)) : 0 };
}

function sum(estimates: readonly Estimate[]): number {
  return estimates.reduce((total, { cost }) => total + cost, 0);
}

function estimateCall(name: string, args: readonly Estimate[]): Estimate {
  const [a = { cost: 0 }, b = { cost: 0 }, c = { cost: 0 }] = args;
  if (name === '_?_:_') return { cost: a.cost + Math.max(b.cost, c.cost) };
  if (name === '@in' && b.schema?.items) return { cost: sum(args) + (b.size ?? 0) };
  const cost = sum(args) + (prices.get(name)?.(a.size ?? 0, b.size ?? 0) ?? 1);
  return { cost, size: keepSize.has(name) ? (a.size ?? 0) : 0 };
}

function estimateLoop(
  { name, range, names: [first], filter, body }: Part<'macro'>,
  outer: Names,
): Estimate {
  const { cost, schema, size = 0 } = estimate(range, outer);
  const names = new Map([...outer, [first!, loops.has(name) ? schema?.items : undefined]]);
  const [start, round] = loops.get(name) ?? [0, 0];
  const step =
    round + sum((filter ? [filter, body] : [body]).map((inner) => estimate(inner, names)));
  return { cost: cost + start + size * step, size: name === 'map' || name === 'filter' ? size : 0 };
}
