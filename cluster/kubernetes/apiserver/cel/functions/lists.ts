import { durationType, equals, fail, int, TypedValue, uint, type Value } from '../values.ts';
import { compare, orderedTypes } from './operators.ts';
import { defineEach, type Library } from './overload.ts';

type List = readonly Value[];

/**
 * CEL's list and set functions, keyed by signature. A leading dot marks a method, whose first
 * parameter is the receiver.
 * Upstream: apiserver pkg/cel/library/lists.go and cel-go ext/sets.go.
 */
export const listFunctions: Library = {
  ...defineEach(orderedTypes, (type) => ({
    [`.isSorted(list<${type}>) bool`]: (list: List) =>
      list.every((each, i) => i === 0 || compare(list[i - 1]!, each) <= 0),
    [`.min(list<${type}>) ${type}`]: (list: List) => findExtreme(list, 'min', -1),
    [`.max(list<${type}>) ${type}`]: (list: List) => findExtreme(list, 'max', 1),
  })),
  '.sum(list<int>) int': (list: bigint[]) => int(list.reduce((sum, each) => sum + each, 0n)),
  '.sum(list<double>) double': (list: number[]) =>
    list.reduce((sum, each) => sum + Number(each), 0),
  '.sum(list<uint>) uint': (list: TypedValue<bigint>[]) => uint(sumTyped(list)),
  '.sum(list<duration>) duration': (list: TypedValue<bigint>[]) =>
    new TypedValue(durationType, int(sumTyped(list))),
  '.indexOf(list<A>, A) int': (list: List, item: Value) =>
    BigInt(list.findIndex((each) => equals(each, item))),
  '.lastIndexOf(list<A>, A) int': (list: List, item: Value) =>
    BigInt(list.findLastIndex((each) => equals(each, item))),
  'sets.contains(list<A>, list<A>) bool': containsAll,
  'sets.equivalent(list<A>, list<A>) bool': (a: List, b: List) =>
    containsAll(a, b) && containsAll(b, a),
  'sets.intersects(list<A>, list<A>) bool': (a: List, b: List) =>
    b.some((each) => containsAll(a, [each])),
};

function findExtreme(list: List, name: string, direction: number): Value {
  if (list.length === 0) fail(`${name} called on empty list`);
  return list.reduce((best, each) => (compare(each, best) === direction ? each : best));
}

function sumTyped(list: readonly TypedValue<bigint>[]): bigint {
  return list.reduce((sum, { value }) => sum + value, 0n);
}

function containsAll(list: List, items: List): boolean {
  return items.every((item) => list.some((each) => equals(each, item)));
}
