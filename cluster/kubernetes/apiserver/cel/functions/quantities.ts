import { parseQuantity } from 'course/kit';
import { fail, isInt, Typed } from '../values.ts';
import { compare } from './operators.ts';
import { forEach, type Library, succeeds } from './overload.ts';

/** In billionths. */
type Quantity = Typed<bigint>;

const type = 'kubernetes.Quantity';
const one = 1_000_000_000n;
const quantity = (nano: bigint): Quantity => new Typed(type, nano);
const isInteger = ({ value }: Quantity) => value % one === 0n && isInt(value / one);

/** `quantity('1Gi').isGreaterThan(quantity('500Mi'))`. Upstream: apiserver pkg/cel/library/quantity.go. */
export const quantityFunctions: Library = {
  [`quantity(string) ${type}`]: (text: string) => quantity(parseQuantity(text).nano),
  'isQuantity(string) bool': succeeds(parseQuantity),
  ...forEach(['sign', '.sign'], (name) => ({
    [`${name}(${type}) int`]: ({ value }: Quantity) => BigInt(compare(value, 0n)),
  })),
  [`.isInteger(${type}) bool`]: isInteger,
  [`.asInteger(${type}) int`]: (a: Quantity) =>
    isInteger(a) ? a.value / one : fail('cannot convert value to integer'),
  [`.asApproximateFloat(${type}) double`]: ({ value }: Quantity) => Number(value) / Number(one),
  [`.isLessThan(${type}, ${type}) bool`]: (a: Quantity, b: Quantity) => a.value < b.value,
  [`.isGreaterThan(${type}, ${type}) bool`]: (a: Quantity, b: Quantity) => a.value > b.value,
  [`.compareTo(${type}, ${type}) int`]: (a: Quantity, b: Quantity) => BigInt(compare(a, b)),
  ...forEach(Object.entries({ add: 1n, sub: -1n }), ([name, sign]) => ({
    [`.${name}(${type}, ${type}) ${type}`]: (a: Quantity, b: Quantity) =>
      quantity(a.value + sign * b.value),
    [`.${name}(${type}, int) ${type}`]: (a: Quantity, b: bigint) =>
      quantity(a.value + sign * b * one),
  })),
};
