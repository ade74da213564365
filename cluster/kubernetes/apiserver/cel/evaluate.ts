// A tree-walking interpreter for CEL. Operators are calls with names like `_&&_`, and macros are
// loops such as `all` and `map`. `spend` charges the current evaluation's cost budget and throws
// when it runs out.
import { spend, traversalCost } from './budget.ts';
import { findOverloads } from './functions/all.ts';
import { type Iteration, macros } from './macros.ts';
import type { Entry, Expr } from './parser.ts';
import { isTypeParameter, type Type } from './types.ts';
import {
  createMap,
  fail,
  isOptional,
  optional,
  requireBool,
  shortCircuit,
  TypedValue,
  typeNameOf,
  typeNames,
  type Value,
} from './values.ts';

/** Returns a variable's value, or undefined if it isn't bound. */
type Lookup = (name: string) => Value | undefined;

/** Functions that short-circuit, and so don't always evaluate all their arguments. */
const lazyFunctions = new Map<string, (args: readonly Expr[], get: (expr: Expr) => Value) => Value>(
  [
    ['_&&_', (args, get) => shortCircuit(false, args, get)],
    ['_||_', (args, get) => shortCircuit(true, args, get)],
    [
      '_?_:_',
      ([condition, ifTrue, ifFalse], get) => get(requireBool(get(condition!)) ? ifTrue! : ifFalse!),
    ],
    ['orValue', ([first, fallback], get) => orElse(unwrap(get(first!)), () => get(fallback!))],
    [
      'or',
      ([first, fallback], get) =>
        optional(orElse(unwrap(get(first!)), () => unwrap(get(fallback!)))),
    ],
  ],
);

/**
 * Evaluates an expression, charging each step to the budget. Throws on evaluation errors.
 * Upstream: cel-spec doc/langdef.md, Evaluation.
 */
export function evaluate(expr: Expr, lookup: Lookup): Value {
  spend(0.5);
  const get = (each: Expr) => evaluate(each, lookup);
  switch (expr.kind) {
    case 'literal':
      return expr.value;
    case 'name':
      return orElse(lookup(expr.name), () => resolveTypeName(expr.name));
    case 'select':
      return select(get(expr.operand), expr);
    case 'call': {
      const lazyFunction = lazyFunctions.get(expr.name);
      return lazyFunction ? lazyFunction(expr.args, get) : call(expr, expr.args.map(get));
    }
    case 'list':
      return expr.entries.flatMap((entry) => evaluateEntry(entry, get));
    case 'map':
      return createMap(
        expr.entries.flatMap((entry) =>
          evaluateEntry(entry, get).map((value) => [get(entry.key!), value] as const),
        ),
      );
    case 'bind':
      return evaluate(expr.body, bind(expr, lookup));
    case 'macro':
      return macros.get(expr.name)!.collect(iterate(expr, get(expr.range), lookup));
  }
}

/** Adds a variable that's evaluated on first use, so an unused one can't cause an error. */
function bind(expr: Expr<'bind'>, outer: Lookup): Lookup {
  let value: Value | undefined;
  return (name) => {
    if (name !== expr.name) return outer(name);
    value = orElse(value, () => evaluate(expr.value, outer));
    return value;
  };
}

/** Like `??`, except that null counts as a value. */
function orElse<T>(value: Value | undefined, fallback: () => T): Value | T {
  return value === undefined ? fallback() : value;
}

function unwrap(value: Value): Value | undefined {
  return isOptional(value) ? value.value : fail('no such overload');
}

function resolveTypeName(name: string): Value {
  return typeNames.has(name) ? new TypedValue('type', name) : fail(`no such attribute(s): ${name}`);
}

function select(operand: Value, { field, mode }: Expr<'select'>): Value {
  const owner = isOptional(operand) ? operand.value : operand;
  const value: Value | undefined = owner instanceof Map ? owner.get(field) : undefined;
  if (mode === 'has') return value !== undefined;
  if (mode === 'optional' || isOptional(operand)) return optional(value);
  return orElse(value, () => fail(`no such key: ${field}`));
}

function evaluateEntry({ value, isOptional }: Entry, get: (expr: Expr) => Value): Value[] {
  const result = isOptional ? unwrap(get(value)) : get(value);
  return result === undefined ? [] : [result];
}

function call({ name, isMethod }: Expr<'call'>, args: readonly Value[]): Value {
  const overload = findOverloads(name).find(
    (each) =>
      each.isMethod === isMethod &&
      each.parameters.length === args.length &&
      each.parameters.every((expected, i) => isOfType(args[i]!, expected)),
  );
  if (!overload) return fail('no such overload');
  if (!name.startsWith('_[') && name !== 'size') {
    for (const each of args) spend(traversalCost(each));
  }
  return overload.call(...(args as never[]));
}

/** For a list, only the first element is checked. */
function isOfType(value: Value, expected: Type): boolean {
  if (expected.name === 'dyn' || isTypeParameter(expected)) return true;
  if (typeNameOf(value) !== expected.name) return false;
  return !Array.isArray(value) || value.length === 0 || isOfType(value[0], expected.typeArgs![0]!);
}

function* iterate(
  { names, filter, body }: Expr<'macro'>,
  range: Value,
  outer: Lookup,
): Iterable<Iteration> {
  for (const [key, value] of iterateEntries(range)) {
    spend(0.5);
    const item = names.length > 1 || range instanceof Map ? key : value;
    const lookup: Lookup = (name) => {
      if (name === names[0]) return item;
      return name === names[1] ? value : outer(name);
    };
    if (!filter || requireBool(evaluate(filter, lookup)))
      yield { key, item, body: () => evaluate(body, lookup) };
  }
}

function* iterateEntries(range: Value): Iterable<readonly [Value, Value]> {
  if (range instanceof Map) {
    yield* range;
  } else if (Array.isArray(range)) {
    for (const [i, each] of range.entries()) yield [BigInt(i), each];
  } else if (!isOptional(range)) {
    fail(`got '${typeNameOf(range)}', expected iterable type`);
  } else if (range.value !== undefined) {
    yield [0n, range.value];
  }
}
