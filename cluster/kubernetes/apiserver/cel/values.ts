import { isObject } from 'course/kit';
import { spend, traversalCost } from './budget.ts';

/** What an expression works with. An `int` is a bigint, a `double` a number, and an object a map. */
export type Value =
  | null
  | boolean
  | bigint
  | number
  | string
  | Uint8Array
  | readonly Value[]
  | ReadonlyMap<Value, Value>
  | Typed;

/** A value of a type that JavaScript does not have. Two are equal if their types and `value`s are. */
export class Typed<Inner = unknown> {
  readonly type: string;
  readonly value: Inner;

  constructor(type: string, value: Inner) {
    this.type = type;
    this.value = value;
  }
}

export type Optional = Typed<Value | undefined>;

export const [durationType, timestampType] = [
  'google.protobuf.Duration',
  'google.protobuf.Timestamp',
];

/** Names that stand for types: `type(x) == string`. */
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
  if (value instanceof Typed) return value.type;
  if (value instanceof Map) return 'map';
  return Array.isArray(value) ? 'list' : 'bytes';
}

/** Without an argument: `optional.none()`. */
export function optional(value?: Value): Optional {
  return new Typed('optional_type', value);
}

export function isOptional(value: Value): value is Optional {
  return value instanceof Typed && value.type === 'optional_type';
}

export function isInt(value: bigint): boolean {
  return BigInt.asIntN(64, value) === value;
}

export function int(value: bigint): bigint {
  return isInt(value) ? value : fail('integer overflow');
}

export function uint(value: bigint): Typed<bigint> {
  return BigInt.asUintN(64, value) === value
    ? new Typed('uint', value)
    : fail('unsigned integer overflow');
}

/** Ends an evaluation with an error. */
export function fail(message: string): never {
  throw new Error(message);
}

export function requireBool(value: Value): boolean {
  return typeof value === 'boolean' ? value : fail('no such overload');
}

/** `||` if true is decisive, `&&` if false is. An error counts only if no operand decides. */
export function decide<T>(
  decisive: boolean,
  operands: Iterable<T>,
  evaluate: (each: T) => Value,
): boolean {
  let failure: unknown;
  for (const each of operands)
    try {
      if (requireBool(evaluate(each)) === decisive) return decisive;
    } catch (error) {
      // An error takes long to make. This also throws if it was the budget that ran out.
      spend(20);
      failure ??= error;
    }
  if (failure) throw failure;
  return !decisive;
}

/** The number, whichever of the three types it has. */
export function numberIn(value: Value): bigint | number | undefined {
  if (typeof value === 'bigint' || typeof value === 'number') return value;
  return value instanceof Typed && value.type === 'uint' ? (value.value as bigint) : undefined;
}

/** Numbers of different types are the same key. */
export function keyOf(value: Value): Value {
  const number = numberIn(value) ?? Number.NaN;
  return typeof number === 'bigint' || Number.isInteger(number) ? BigInt(number) : value;
}

export function makeMap(entries: readonly (readonly [Value, Value])[]): Map<Value, Value> {
  const map = new Map<Value, Value>();
  spend(entries.length / 2);
  for (const [key, value] of entries) {
    if (map.has(keyOf(key))) fail(`insert failed: key ${keyOf(key)} already exists`);
    map.set(keyOf(key), value);
  }
  return map;
}

/** The lists of the types `set` and `map`, with what tells their entries apart. Their order means nothing. */
export const identities = new WeakMap<readonly Value[], (entry: Value) => string>();

export function equals(a: Value, b: Value): boolean {
  spend(0.1 + Math.min(traversalCost(a), traversalCost(b)));
  const [x, y] = [numberIn(a), numberIn(b)];
  if (x !== undefined && y !== undefined) return x <= y && x >= y;
  if (typeof a !== 'object' || a === null) return a === b;
  if (typeNameOf(a) !== typeNameOf(b)) return false;
  if (a instanceof Typed) {
    const [own, other] = [a.value, (b as Typed).value] as Value[];
    return own === undefined || other === undefined ? own === other : equals(own, other);
  }
  if (!(a instanceof Map)) return equalLists(a as Value[], b as Value[]);
  const other = b as ReadonlyMap<Value, Value>;
  if (a.size !== other.size) return false;
  spend(a.size / 10);
  return [...a.keys()].every((key) => other.has(key) && equals(a.get(key), other.get(key)!));
}

function equalLists(a: readonly Value[], b: readonly Value[]): boolean {
  if (a.length !== b.length) return false;
  const identify = identities.get(a);
  if (!identify) return a.every((each, i) => equals(each, b[i]!));
  const own = new Map(a.map((each) => [identify(each), each]));
  return b.every((each) => own.has(identify(each)) && equals(own.get(identify(each))!, each));
}

/** Plain JSON as expressions see it: whole numbers are of the type `int`. */
export function toValue(json: unknown): Value {
  if (typeof json === 'number') return Number.isSafeInteger(json) ? BigInt(json) : json;
  if (typeof json === 'string' || typeof json === 'boolean') return json;
  if (Array.isArray(json)) return json.map(toValue);
  if (!isObject(json)) return null;
  const fields = Object.entries(json).filter(([, each]) => each !== undefined);
  return new Map(fields.map(([name, each]) => [name, toValue(each)]));
}

/** A map whose values are made when they are looked at. */
export class LazyMap extends Map<Value, Value> {
  readonly #make: Readonly<Record<string, () => Value>>;

  constructor(make: Readonly<Record<string, () => Value>>) {
    super(Object.keys(make).map((name) => [name, null]));
    this.#make = make;
  }

  override get(name: Value): Value | undefined {
    return this.has(name) ? this.#make[name as string]!() : undefined;
  }
}
