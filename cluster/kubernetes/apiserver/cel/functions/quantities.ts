import { parseQuantity } from 'course/kit';
import { fail, isInt, TypedValue } from '../values.ts';
import { compare } from './operators.ts';
import { canParse, defineEach, type Library } from './overload.ts';

/** A quantity in nano units (billionths). */
type Quantity = TypedValue<bigint>;

export const quantityType = 'kubernetes.Quantity';
const type = quantityType;
const nanosPerUnit = 1_000_000_000n;
const quantity = (nano: bigint): Quantity => new TypedValue(type, nano);
export const toQuantity = (text: string): Quantity => quantity(parseQuantity(text).nano);
const isInteger = ({ value }: Quantity) =>
  value % nanosPerUnit === 0n && isInt(value / nanosPerUnit);

/**
 * CEL's quantity functions, as in `quantity('1Gi').isGreaterThan(quantity('500Mi'))`.
 * Upstream: apiserver pkg/cel/library/quantity.go.
 */
export const quantityFunctions: Library = {
  [`quantity(string) ${type}`]: toQuantity,
  'isQuantity(string) bool': canParse(parseQuantity),
  ...defineEach(['sign', '.sign'], (name) => ({
    [`${name}(${type}) int`]: ({ value }: Quantity) => BigInt(compare(value, 0n)),
  })),
  [`.isInteger(${type}) bool`]: isInteger,
  [`.asInteger(${type}) int`]: (a: Quantity) =>
    isInteger(a) ? a.value / nanosPerUnit : fail('cannot convert value to integer'),
  [`.asApproximateFloat(${type}) double`]: ({ value }: Quantity) =>
    Number(value) / Number(nanosPerUnit),
  [`.isLessThan(${type}, ${type}) bool`]: (a: Quantity, b: Quantity) => a.value < b.value,
  [`.isGreaterThan(${type}, ${type}) bool`]: (a: Quantity, b: Quantity) => a.value > b.value,
  [`.compareTo(${type}, ${type}) int`]: (a: Quantity, b: Quantity) => BigInt(compare(a, b)),
  ...defineEach(Object.entries({ add: 1n, sub: -1n }), ([name, sign]) => ({
    [`.${name}(${type}, ${type}) ${type}`]: (a: Quantity, b: Quantity) =>
      quantity(a.value + sign * b.value),
    [`.${name}(${type}, int) ${type}`]: (a: Quantity, b: bigint) =>
      quantity(a.value + sign * b * nanosPerUnit),
  })),
};
