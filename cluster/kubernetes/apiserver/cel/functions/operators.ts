import { spend, traversalCost } from '../budget.ts';
import {
  equals,
  fail,
  int,
  listKeyFunctions,
  TypedValue,
  toMapKey,
  toNumeric,
  typeNameOf,
  uint,
  type Value,
} from '../values.ts';
import { defineEach, type Library } from './overload.ts';

type List = readonly Value[];
type Entries = ReadonlyMap<Value, Value>;

const numericTypes = ['int', 'uint', 'double'];
/** The types that support ordering. */
export const orderedTypes = [...numericTypes, 'bool', 'string', 'bytes', 'duration', 'timestamp'];

/**
 * Returns a negative number if `a` comes first, a positive one if `b` does, 0 if they're equal, and
 * NaN if they're unordered.
 */
export function compare(a: Value, b: Value): number {
  const areNumbers = toNumeric(a) !== undefined && toNumeric(b) !== undefined;
  if (!areNumbers && typeNameOf(a) !== typeNameOf(b)) fail('no such overload');
  spend(traversalCost(a));
  const [x, y] = [a, b].map((each) => {
    if (each instanceof Uint8Array)
      return Array.from(each, (byte) => String.fromCharCode(byte)).join('');
    return each instanceof TypedValue ? each.value : each;
  }) as [number, number];
  if (x < y) return -1;
  return x > y ? 1 : x >= y ? 0 : Number.NaN;
}

const relations: Readonly<Record<string, (order: number) => boolean>> = {
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
};
const comparablePairs = [
  ...orderedTypes.map((type) => `${type}, ${type}`),
  ...numericTypes.flatMap((a) => numericTypes.map((b) => `${a}, ${b}`)),
];

const arithmetic: Readonly<Record<string, (a: bigint, b: bigint) => bigint>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => (b === 0n ? fail('division by zero') : a / b),
  '%': (a, b) => (b === 0n ? fail('modulus by zero') : a % b),
};

/**
 * A placeholder that only declares a signature. The evaluator implements these functions itself.
 */
export const evaluatedLazily = (): Value => fail('no such overload');

/**
 * CEL's standard operators, keyed by signature: `name(parameters) result`. In a name, `_` stands
 * for an operand and a leading dot marks a method. `A` and `B` are type parameters.
 * Upstream: cel-spec doc/langdef.md, Standard Definitions.
 */
export const operators: Library = {
  '_&&_(bool, bool) bool': evaluatedLazily,
  '_||_(bool, bool) bool': evaluatedLazily,
  '_?_:_(bool, A, A) A': evaluatedLazily,
  '!_(bool) bool': (a: boolean) => !a,
  '-_(int) int': (a: bigint) => int(-a),
  '-_(double) double': (a: number) => -a,
  '_==_(A, A) bool': (a: Value, b: Value) =>
    isComparable(a, b) ? equals(a, b) : fail('no such overload'),
  '_!=_(A, A) bool': (a: Value, b: Value) => !equals(a, b),
  ...defineEach(Object.entries(relations), ([operator, test]) =>
    defineEach(comparablePairs, (types) => ({
      [`_${operator}_(${types}) bool`]: (a: Value, b: Value) => test(compare(a, b)),
    })),
  ),
  ...defineEach(Object.entries(arithmetic), ([operator, apply]) => ({
    [`_${operator}_(int, int) int`]: (a: bigint, b: bigint) => int(apply(a, b)),
    [`_${operator}_(uint, uint) uint`]: (a: TypedValue<bigint>, b: TypedValue<bigint>) =>
      uint(apply(a.value, b.value)),
  })),
  '_+_(double, double) double': (a: number, b: number) => a + b,
  '_-_(double, double) double': (a: number, b: number) => a - b,
  '_*_(double, double) double': (a: number, b: number) => a * b,
  '_/_(double, double) double': (a: number, b: number) => a / b,
  '_+_(string, string) string': (a: string, b: string) => a + b,
  '_+_(bytes, bytes) bytes': (a: Uint8Array, b: Uint8Array) => Uint8Array.from([...a, ...b]),
  '_+_(list<A>, list<A>) list<A>': concatenate,
  '@in(A, list<A>) bool': (item: Value, list: List) => list.some((each) => equals(item, each)),
  '@in(A, map<A, B>) bool': (key: Value, map: Entries) => map.has(toMapKey(key)),
  '_[_](list<A>, int) A': (list: List, index: bigint) =>
    index >= 0 && index < list.length
      ? list[Number(index)]!
      : fail(`index out of bounds: ${index}`),
  '_[_](map<A, B>, A) B': (map: Entries, key: Value) => {
    const value = map.get(toMapKey(key));
    return value === undefined ? fail(`no such key: ${toMapKey(key)}`) : value;
  },
  ...defineEach(['size', '.size'], (size) => ({
    [`${size}(string) int`]: countCharacters,
    [`${size}(bytes) int`]: (bytes: Uint8Array) => BigInt(bytes.length),
    [`${size}(list<A>) int`]: (list: List) => BigInt(list.length),
    [`${size}(map<A, B>) int`]: (map: Entries) => BigInt(map.size),
  })),
};

function countCharacters(text: string): bigint {
  spend(traversalCost(text) / 10);
  return BigInt(text.replace(/[\uD800-\uDBFF]/g, '').length);
}

/**
 * Concatenates two lists. In a list of type `set` or `map`, an entry replaces an earlier one with
 * the same key.
 */
function concatenate(a: List, b: List): List {
  const getKey = listKeyFunctions.get(a);
  if (!getKey) return a.concat(b);
  const merged = [...new Map(a.concat(b).map((each) => [getKey(each), each])).values()];
  listKeyFunctions.set(merged, getKey);
  return merged;
}

/** Kubernetes' own types, such as versions, reject a value of another type on the right of `==`. */
function isComparable(a: Value, b: Value): boolean {
  return !typeNameOf(a).startsWith('kubernetes.') || b === null || typeNameOf(a) === typeNameOf(b);
}
