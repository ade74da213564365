import { costOf, spend } from './budget.ts';
import { findOverloads } from './functions/all.ts';
import { macros, type Round } from './macros.ts';
import type { Entry, Part } from './syntax.ts';
import { isParameter, type Type } from './types.ts';
import {
  decide,
  fail,
  isOptional,
  makeMap,
  optional,
  requireBool,
  Typed,
  typeNameOf,
  typeNames,
  type Value,
} from './values.ts';

/** The value of a name; undefined if it has none. */
type Lookup = (name: string) => Value | undefined;

/** Functions that do not always evaluate all their arguments. */
const lazy = new Map<string, (args: readonly Part[], get: (part: Part) => Value) => Value>([
  ['_&&_', (args, get) => decide(false, args, get)],
  ['_||_', (args, get) => decide(true, args, get)],
  ['_?_:_', ([condition, yes, no], get) => get(requireBool(get(condition!)) ? yes! : no!)],
  ['orValue', ([first, other], get) => orElse(unwrap(get(first!)), () => get(other!))],
  ['or', ([first, other], get) => optional(orElse(unwrap(get(first!)), () => unwrap(get(other!))))],
]);

/** Throws Error. Each step is taken off the budget. Upstream: cel-spec doc/langdef.md, Evaluation. */
export function evaluate(part: Part, lookup: Lookup): Value {
  spend(0.5);
  const get = (each: Part) => evaluate(each, lookup);
  switch (part.kind) {
    case 'literal':
      return part.value;
    case 'name':
      return orElse(lookup(part.name), () => findType(part.name));
    case 'select':
      return select(get(part.of), part);
    case 'call': {
      const own = lazy.get(part.name);
      return own ? own(part.args, get) : call(part, part.args.map(get));
    }
    case 'list':
      return part.entries.flatMap((entry) => listEntry(entry, get));
    case 'map':
      return makeMap(
        part.entries.flatMap((entry) =>
          listEntry(entry, get).map((value) => [get(entry.key!), value] as const),
        ),
      );
    case 'macro':
      return macros.get(part.name)!.collect(listRounds(part, get(part.range), lookup));
  }
}

/** Not `??`: null is a value. */
function orElse<T>(value: Value | undefined, other: () => T): Value | T {
  return value === undefined ? other() : value;
}

function unwrap(value: Value): Value | undefined {
  return isOptional(value) ? value.value : fail('no such overload');
}

function findType(name: string): Value {
  return typeNames.has(name) ? new Typed('type', name) : fail(`no such attribute(s): ${name}`);
}

function select(of: Value, { field, mode }: Part<'select'>): Value {
  const owner = isOptional(of) ? of.value : of;
  const found: Value | undefined = owner instanceof Map ? owner.get(field) : undefined;
  if (mode === 'has') return found !== undefined;
  if (mode === 'optional' || isOptional(of)) return optional(found);
  return orElse(found, () => fail(`no such key: ${field}`));
}

function listEntry({ value, isOptional }: Entry, get: (part: Part) => Value): Value[] {
  const found = isOptional ? unwrap(get(value)) : get(value);
  return found === undefined ? [] : [found];
}

function call({ name, isMethod }: Part<'call'>, args: readonly Value[]): Value {
  const overload = findOverloads(name).find(
    (each) =>
      each.isMethod === isMethod &&
      each.parameters.length === args.length &&
      each.parameters.every((wanted, i) => isOfType(args[i]!, wanted)),
  );
  if (!overload) return fail('no such overload');
  if (!name.startsWith('_[') && name !== 'size') for (const each of args) spend(costOf(each));
  return overload.call(...(args as never[]));
}

/** Of a list, the first entry tells. */
function isOfType(value: Value, wanted: Type): boolean {
  if (wanted.name === 'dyn' || isParameter(wanted)) return true;
  if (typeNameOf(value) !== wanted.name) return false;
  return !Array.isArray(value) || value.length === 0 || isOfType(value[0], wanted.of![0]!);
}

function* listRounds(
  { names, filter, body }: Part<'macro'>,
  range: Value,
  outer: Lookup,
): Iterable<Round> {
  for (const [key, value] of listPairs(range)) {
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

function* listPairs(range: Value): Iterable<readonly [Value, Value]> {
  if (range instanceof Map) yield* range;
  else if (Array.isArray(range)) for (const [i, each] of range.entries()) yield [BigInt(i), each];
  else if (!isOptional(range)) fail(`got '${typeNameOf(range)}', expected iterable type`);
  else if (range.value !== undefined) yield [0n, range.value];
}
