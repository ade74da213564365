import { type CelFunc, type CelMap, CelScalar, celFunc, celMethod, mapType } from '@bufbuild/cel';
import {
  type Amount,
  addQuantities,
  compareQuantities,
  formatQuantity,
  parseQuantity,
  QuantityError,
  subtractQuantities,
} from 'course/kit';

const { BOOL, DOUBLE, DYN, INT, STRING } = CelScalar;
/** How an amount is kept: no user's map has this key. */
const amount = '@quantity';
const quantity = mapType(STRING, DYN);
const one = 1_000_000_000n;

/** `quantity('1Gi').isGreaterThan(quantity('500Mi'))`. Settled by apiserver pkg/cel/library/quantity.go. */
export const quantityFunctions: readonly CelFunc[] = [
  celFunc('quantity', [STRING], quantity, (text) => keep(parseQuantity(text))),
  celFunc('isQuantity', [STRING], BOOL, isQuantity),
  celMethod('sign', quantity, [], INT, function () {
    const { nano } = read(this);
    return nano === 0n ? 0n : nano < 0n ? -1n : 1n;
  }),
  celMethod('isInteger', quantity, [], BOOL, function () {
    return read(this).nano % one === 0n;
  }),
  celMethod('asInteger', quantity, [], INT, function () {
    const { nano } = read(this);
    if (nano % one === 0n) return nano / one;
    throw new Error('cannot convert value to integer');
  }),
  celMethod('asApproximateFloat', quantity, [], DOUBLE, function () {
    return Number(read(this).nano) / Number(one);
  }),
  ...(['isLessThan', 'isGreaterThan'] as const).map((name, i) =>
    celMethod(name, quantity, [quantity], BOOL, function (other) {
      return compareQuantities(read(this), read(other)) === [-1, 1][i];
    }),
  ),
  celMethod('compareTo', quantity, [quantity], INT, function (other) {
    return BigInt(compareQuantities(read(this), read(other)));
  }),
  ...Object.entries({ add: addQuantities, sub: subtractQuantities }).flatMap(([name, join]) => [
    celMethod(name, quantity, [quantity], quantity, function (other) {
      return keep(join(read(this), read(other)));
    }),
    celMethod(name, quantity, [INT], quantity, function (other) {
      return keep(join(read(this), parseQuantity(String(other))));
    }),
  ]),
];

function isQuantity(text: string): boolean {
  try {
    parseQuantity(text);
    return true;
  } catch (error) {
    if (error instanceof QuantityError) return false;
    throw error;
  }
}

function keep(value: Amount): Map<string, string> {
  return new Map([[amount, formatQuantity(value)]]);
}

function read(kept: CelMap): Amount {
  const text = kept.get(amount);
  if (typeof text === 'string') return parseQuantity(text);
  throw new Error('no such overload');
}
