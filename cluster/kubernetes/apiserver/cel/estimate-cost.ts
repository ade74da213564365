// Statically estimates the cost of a CRD validation rule or a device selector. It walks the syntax
// tree, taking the maximum size of each value from the schema. Operators are calls with names like
// `_==_`, and the constants are upstream's cost units.
import { estimateMaxEntries, estimateMaxStringBytes } from '../crd/rules/sizes.ts';
import type { Schema } from '../crd/schema.ts';
import type { Expr } from './parser.ts';
import { findPropertySchema } from './schema-values.ts';

/**
 * The worst-case cost of a subexpression, and what's known about its value. Unknown sizes count as
 * small.
 */
interface Estimate {
  readonly cost: number;
  readonly schema?: Schema | undefined;
  /** The maximum size of a string, list or map. */
  readonly size?: number;
}

export type SchemasByName = ReadonlyMap<string, Schema | undefined>;

const traversalCost = (size: number) => Math.ceil(size * 0.1);
const withCost = (names: string, cost: (a: number, b: number) => number) =>
  names.split(' ').map((name) => [name, cost] as const);

/** The cost of a call, given the sizes of its first two arguments. Other calls cost 1. */
const callCosts = new Map([
  ...withCost('_&&_ _||_', () => 0),
  ...withCost('_==_ _!=_', (a, b) => traversalCost(Math.min(a, b))),
  ...withCost('contains', (a, b) => traversalCost(a) * traversalCost(b)),
  ...withCost('startsWith endsWith', (_, b) => traversalCost(b)),
  ...withCost('matches find findAll', (a, b) => traversalCost(a + 1) * Math.ceil(b / 4)),
  ...withCost(
    'lowerAscii upperAscii substring trim url quantity isQuantity ip isIP cidr isCIDR',
    traversalCost,
  ),
  ...withCost('replace split', (a) => traversalCost(2 * a)),
  ...withCost('isSorted sum min max', (a) => a),
  ...withCost('sets.contains sets.intersects sets.equivalent', (a, b) => 1 + a * b),
]);
/** Functions whose result can be as large as their first argument. */
const sizePreserving = new Set(['lowerAscii', 'upperAscii', 'substring', 'trim', 'split']);

/** Each loop's setup cost and cost per iteration, excluding its body. */
const loopCosts = new Map<string, readonly [number, number]>([
  ['all', [1, 3]],
  ['exists', [1, 4]],
  ['exists_one', [2, 2]],
  ['map', [11, 12]],
  ['filter', [11, 13]],
]);

/**
 * Estimates a rule's cost for the largest value that its schema allows. The estimate never exceeds
 * the real apiserver's, so no valid rule is rejected.
 * Upstream: cel-go checker/cost.go and apiserver pkg/cel/library/cost.go.
 */
export function estimateCost(root: Expr, schemas: SchemasByName): number {
  return estimate(root, schemas).cost;
}

function estimate(expr: Expr, names: SchemasByName): Estimate {
  switch (expr.kind) {
    case 'literal':
      return { cost: 0, size: typeof expr.value === 'string' ? [...expr.value].length : 0 };
    case 'name':
      return withSchema(1, names.get(expr.name));
    case 'select': {
      const { cost, schema } = estimate(expr.operand, names);
      if (expr.mode !== 'value') return { cost };
      const selected =
        schema && (findPropertySchema(schema, expr.field) ?? findValueSchema(schema));
      return withSchema(cost + (schema ? 1 : 0), selected);
    }
    case 'call':
      return estimateCall(
        expr.name,
        expr.args.map((arg) => estimate(arg, names)),
      );
    case 'bind': {
      const { cost, schema } = estimate(expr.value, names);
      const body = estimate(expr.body, new Map([...names, [expr.name, schema]]));
      return { ...body, cost: cost + body.cost };
    }
    case 'macro':
      return estimateLoop(expr, names);
    default: {
      const entries = sum(expr.entries.map(({ value }) => estimate(value, names)));
      return { cost: (expr.kind === 'list' ? 10 : 30) + entries, size: expr.entries.length };
    }
  }
}

function withSchema(cost: number, schema: Schema | undefined): Estimate {
  return {
    cost,
    schema,
    size: schema ? (estimateMaxEntries(schema) ?? estimateMaxStringBytes(schema)) : 0,
  };
}

function findValueSchema({ additionalProperties }: Schema = {}): Schema | undefined {
  return typeof additionalProperties === 'object' ? additionalProperties : undefined;
}

function sum(estimates: readonly Estimate[]): number {
  return estimates.reduce((total, { cost }) => total + cost, 0);
}

function estimateCall(name: string, args: readonly Estimate[]): Estimate {
  const [a = { cost: 0 }, b = { cost: 0 }, c = { cost: 0 }] = args;
  if (name === '_?_:_') return { cost: a.cost + Math.max(b.cost, c.cost) };
  if (name === '_[_]') return withSchema(sum(args) + 1, findValueSchema(a.schema));
  if (name === '@in' && b.schema?.items) return { cost: sum(args) + (b.size ?? 0) };
  const cost = sum(args) + (callCosts.get(name)?.(a.size ?? 0, b.size ?? 0) ?? 1);
  return { cost, size: sizePreserving.has(name) ? (a.size ?? 0) : 0 };
}

function estimateLoop(
  { name, range, names: [first], filter, body }: Expr<'macro'>,
  outer: SchemasByName,
): Estimate {
  const { cost, schema, size = 0 } = estimate(range, outer);
  const names = new Map([...outer, [first!, loopCosts.has(name) ? schema?.items : undefined]]);
  const [setupCost, iterationCost] = loopCosts.get(name) ?? [0, 0];
  const stepCost =
    iterationCost + sum((filter ? [filter, body] : [body]).map((inner) => estimate(inner, names)));
  return {
    cost: cost + setupCost + size * stepCost,
    size: name === 'map' || name === 'filter' ? size : 0,
  };
}
