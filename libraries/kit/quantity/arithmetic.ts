import { shape, signature } from '../arguments/shape.ts';
import type { Quantity } from '../kubernetes.ts';
import { type Amount, divideUp, nanosPerUnit } from './amount.ts';
import { parseQuantity } from './parse.ts';

/** A quantity, parsed or not. Functions that take one throw QuantityError for an invalid string. */
export type QuantityLike = Quantity | Amount;

/**
 * Returns the value as an integer (bytes or devices), rounded away from zero. `1Ki` is 1024, and `100m` is 1. Exact up to
 * 2^53 (8Pi).
 * Upstream: quantity.go, Value.
 */
export function quantityValue(quantity: QuantityLike): number {
  return Number(divideUp(toAmount('quantityValue', quantity).nano, nanosPerUnit));
}

/**
 * Returns the value in thousandths (millicores), rounded away from zero. `2` is 2000, and `0.0001` is 1.
 * Upstream: quantity.go, MilliValue.
 */
export function quantityMilliValue(quantity: QuantityLike): number {
  return Number(divideUp(toAmount('quantityMilliValue', quantity).nano, nanosPerUnit / 1000n));
}

/** Returns -1 if `a` is less than `b`, 0 if they're equal regardless of notation, and 1 if `a` is greater. */
export function compareQuantities(a: QuantityLike, b: QuantityLike): -1 | 0 | 1 {
  const left = toAmount('compareQuantities', a).nano;
  const right = toAmount('compareQuantities', b).nano;
  return left === right ? 0 : left < right ? -1 : 1;
}

/** Returns exactly a + b, in the format of `a`, or of `b` if `a` is 0. */
export function addQuantities(a: QuantityLike, b: QuantityLike): Amount {
  return combineAmounts(toAmount('addQuantities', a), toAmount('addQuantities', b), 1n);
}

/** Returns exactly a - b, which may be negative, formatted as in addQuantities. */
export function subtractQuantities(a: QuantityLike, b: QuantityLike): Amount {
  return combineAmounts(toAmount('subtractQuantities', a), toAmount('subtractQuantities', b), -1n);
}

function combineAmounts(a: Amount, b: Amount, sign: 1n | -1n): Amount {
  return { nano: a.nano + sign * b.nano, format: a.nano === 0n ? b.format : a.format };
}

function toAmount(functionName: string, quantity: QuantityLike): Amount {
  if (typeof quantity === 'string') return parseQuantity(quantity);
  if (!isAmount(quantity)) signature(functionName, { quantity: amountShape })(quantity);
  return quantity;
}

const amountShape = shape(
  "a string such as '500m' or '2Gi', or a result of parseQuantity",
  isAmount,
);

function isAmount(value: unknown): boolean {
  return typeof (value as Amount | undefined)?.nano === 'bigint';
}
