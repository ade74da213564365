// How CEL values are represented, compared and converted from JSON. `spend` charges the current
// evaluation's cost budget and throws when it runs out.
import { isObject } from 'course/kit';
import { spend, traversalCost } from './budget.ts';

/** A CEL runtime value. An `int` is a bigint, a `double` is a number, and an object is a Map. */
export type Value =
  | null
  | boolean
  | bigint
  | number
  | string
  | Uint8Array
  | readonly Value[]
  | ReadonlyMap<Value, Value>
  | TypedValue;

/**
 * A value of a CEL type that JavaScript has no equivalent for. Two are equal if their `type` and
 * `value` are.
 */
export class TypedValue<Inner = unknown> {
  readonly type: string;
  readonly value: Inner;

  constructor(type: string, value: Inner) {
    this.type = type;
    this.value = value;
  }
}

export type Optional = TypedValue<Value | undefined>;

export const durationType = 'google.protobuf.Duration';
export const timestampType = 'google.protobuf.Timestamp';

/** Identifiers that name a type, as in `type(x) == string`. */
export const typeNames: ReadonlySet<string> = new Set([
  ...'bool bytes double int list map null_type optional_type string type uint net.IP net.CIDR'.split(
    ' ',
  ),
  durationType,
  timestampType,
]);

const primitives: Readonly<Record<string, string>> = {
  boolean: 'bool',
  bigint: 'int',
  number: 'double',
  string: 'string',
};

export function typeNameOf(value: Value): string {
  if (typeof value !== 'object') return primitives[typeof value]!;
  if (value === null) return 'null_type';
  if (value instanceof TypedValue) return value.type;
  if (value instanceof Map) return 'map';
  return Array.isArray(value) ? 'list' : 'bytes';
}

/** Wraps a value as an optional. Without an argument, returns `optional.none()`. */
export function optional(value?: Value): Optional {
  return new TypedValue('optional_type', value);
}

export function isOptional(value: Value): value is Optional {
  return value instanceof TypedValue && value.type === 'optional_type';
}

export function isInt(value: bigint): boolean {
  return BigInt.asIntN(64, value) === value;
}

export function int(value: bigint): bigint {
  return isInt(value) ? value : fail('integer overflow');
}

export function uint(value: bigint): TypedValue<bigint> {
  return BigInt.asUintN(64, value) === value
    ? new TypedValue('uint', value)
    : fail('unsigned integer overflow');
}

/** Throws an evaluation error. */
export function fail(message: string): never {
  throw new Error(message);
}

export function requireBool(value: Value): boolean {
  return typeof value === 'boolean' ? value : fail('no such overload');
}

/**
 * Evaluates `||` (`shortCircuitOn` is true) or `&&` (false). An operand's error is only thrown if
 * no other operand decides the result.
 */
export function shortCircuit<T>(
  shortCircuitOn: boolean,
  operands: Iterable<T>,
  evaluate: (item: T) => Value,
): boolean {
  let failure: unknown;
  for (const item of operands) {
    try {
      if (requireBool(evaluate(item)) === shortCircuitOn) return shortCircuitOn;
    } catch (error) {
      // Creating an error is slow, so charge for it. This also rethrows if the error was an
      // exhausted budget.
      spend(20);
      failure ??= error;
    }
  }
  if (failure) throw failure;
  return !shortCircuitOn;
}

/** Returns the numeric value of an int, uint or double, or undefined for other types. */
export function toNumeric(value: Value): bigint | number | undefined {
  if (typeof value === 'bigint' || typeof value === 'number') return value;
  return value instanceof TypedValue && value.type === 'uint' ? (value.value as bigint) : undefined;
}

/** Normalizes a map key, so that equal numbers of different types are the same key. */
export function toMapKey(value: Value): Value {
  const number = toNumeric(value) ?? Number.NaN;
  return typeof number === 'bigint' || Number.isInteger(number) ? BigInt(number) : value;
}

export function createMap(entries: readonly (readonly [Value, Value])[]): Map<Value, Value> {
  const map = new Map<Value, Value>();
  spend(entries.length / 2);
  for (const [key, value] of entries) {
    if (map.has(toMapKey(key))) fail(`insert failed: key ${toMapKey(key)} already exists`);
    map.set(toMapKey(key), value);
  }
  return map;
}

/**
 * Maps each list of type `set` or `map` to the function that returns an entry's key. Order doesn't
 * matter in these lists.
 */
export const listKeyFunctions = new WeakMap<readonly Value[], (entry: Value) => string>();

/** Compares two values deeply. Numbers of different types are equal if their values are. */
export function equals(a: Value, b: Value): boolean {
  spend(0.1 + Math.min(traversalCost(a), traversalCost(b)));
  const x = toNumeric(a);
  const y = toNumeric(b);
  if (x !== undefined && y !== undefined) return x <= y && x >= y;
  if (typeof a !== 'object' || a === null) return a === b;
  if (typeNameOf(a) !== typeNameOf(b)) return false;
  if (a instanceof TypedValue) {
    const [inner, other] = [a.value, (b as TypedValue).value] as Value[];
    return inner === undefined || other === undefined ? inner === other : equals(inner, other);
  }
  if (!(a instanceof Map)) return equalLists(a as Value[], b as Value[]);
  const other = b as ReadonlyMap<Value, Value>;
  if (a.size !== other.size) return false;
  spend(a.size / 10);
  return [...a.keys()].every((key) => other.has(key) && equals(a.get(key), other.get(key)!));
}

function equalLists(a: readonly Value[], b: readonly Value[]): boolean {
  if (a.length !== b.length) return false;
  const getKey = listKeyFunctions.get(a);
  if (!getKey) return a.every((item, i) => equals(item, b[i]!));
  const entriesByKey = new Map(a.map((item) => [getKey(item), item]));
  return b.every(
    (item) => entriesByKey.has(getKey(item)) && equals(entriesByKey.get(getKey(item))!, item),
  );
}

/** Converts plain JSON to a CEL value. Integers become `int`. */
export function toValue(json: unknown): Value {
  if (typeof json === 'number') return Number.isSafeInteger(json) ? BigInt(json) : json;
  if (typeof json === 'string' || typeof json === 'boolean') return json;
  if (Array.isArray(json)) return json.map(toValue);
  if (!isObject(json)) return null;
  const fields = Object.entries(json).filter(([, item]) => item !== undefined);
  return new Map(fields.map(([name, item]) => [name, toValue(item)]));
}

/** A map whose values are computed on access. */
export class LazyMap extends Map<Value, Value> {
  readonly #getters: Readonly<Record<string, () => Value>>;

  constructor(getters: Readonly<Record<string, () => Value>>) {
    super(Object.keys(getters).map((name) => [name, null]));
    this.#getters = getters;
  }

  override get(name: Value): Value | undefined {
    return this.has(name) ? this.#getters[name as string]!() : undefined;
  }
}
