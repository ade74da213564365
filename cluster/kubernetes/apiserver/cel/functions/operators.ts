import { spend, traversalCost } from '../budget.ts';
import {
  equals,
  fail,
  identities,
  int,
  keyOf,
  numberIn,
  Typed,
  typeNameOf,
  uint,
  type Value,
} from '../values.ts';
import { forEach, type Library } from './overload.ts';

type List = readonly Value[];
type Entries = ReadonlyMap<Value, Value>;

const numbers = ['int', 'uint', 'double'];
/** The types whose values have an order. */
export const ordered = [...numbers, 'bool', 'string', 'bytes', 'duration', 'timestamp'];

/** Below 0 if `a` comes first. NaN if neither does and they are not equal. */
export function compare(a: Value, b: Value): number {
  const areNumbers = numberIn(a) !== undefined && numberIn(b) !== undefined;
  if (!areNumbers && typeNameOf(a) !== typeNameOf(b)) fail('no such overload');
  spend(traversalCost(a));
  const [x, y] = [a, b].map((each) => {
    if (each instanceof Uint8Array)
      return Array.from(each, (byte) => String.fromCharCode(byte)).join('');
    return each instanceof Typed ? each.value : each;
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
const comparable = [
  ...ordered.map((type) => `${type}, ${type}`),
  ...numbers.flatMap((a) => numbers.map((b) => `${a}, ${b}`)),
];

const arithmetic: Readonly<Record<string, (a: bigint, b: bigint) => bigint>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => (b === 0n ? fail('division by zero') : a / b),
  '%': (a, b) => (b === 0n ? fail('modulus by zero') : a % b),
};

/** Only for its signature: the evaluation does it by itself. */
export const evaluatedLazily = (): Value => fail('no such overload');

/** Upstream: cel-spec doc/langdef.md, Standard Definitions. */
export const operators: Library = {
  '_&&_(bool, bool) bool': evaluatedLazily,
  '_||_(bool, bool) bool': evaluatedLazily,
  '_?_:_(bool, A, A) A': evaluatedLazily,
  '!_(bool) bool': (a: boolean) => !a,
  '-_(int) int': (a: bigint) => int(-a),
  '-_(double) double': (a: number) => -a,
  '_==_(A, A) bool': equals,
  '_!=_(A, A) bool': (a: Value, b: Value) => !equals(a, b),
  ...forEach(Object.entries(relations), ([sign, holds]) =>
    forEach(comparable, (types) => ({
      [`_${sign}_(${types}) bool`]: (a: Value, b: Value) => holds(compare(a, b)),
    })),
  ),
  ...forEach(Object.entries(arithmetic), ([sign, apply]) => ({
    [`_${sign}_(int, int) int`]: (a: bigint, b: bigint) => int(apply(a, b)),
    [`_${sign}_(uint, uint) uint`]: (a: Typed<bigint>, b: Typed<bigint>) =>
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
  '@in(A, map<A, B>) bool': (key: Value, map: Entries) => map.has(keyOf(key)),
  '_[_](list<A>, int) A': (list: List, index: bigint) =>
    index >= 0 && index < list.length
      ? list[Number(index)]!
      : fail(`index out of bounds: ${index}`),
  '_[_](map<A, B>, A) B': (map: Entries, key: Value) =>
    map.has(keyOf(key)) ? map.get(keyOf(key))! : fail(`no such key: ${keyOf(key)}`),
  ...forEach(['size', '.size'], (size) => ({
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

/** In a list of the type `set` or `map`, an entry takes the place of the one with its key. */
function concatenate(a: List, b: List): List {
  const identify = identities.get(a);
  if (!identify) return a.concat(b);
  const both = [...new Map(a.concat(b).map((each) => [identify(each), each])).values()];
  identities.set(both, identify);
  return both;
}
