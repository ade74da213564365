import type { Quantity } from '../kubernetes.ts';
import { type Amount, divideUp, magnitude, nanosInOne } from './amount.ts';
import { readSuffix } from './suffix.ts';

/** Thrown for an invalid quantity, with the same message as in Kubernetes. */
export class QuantityError extends Error {
  override readonly name = 'QuantityError';
  constructor(
    /** The input string. */
    readonly text: string,
    why: string,
  ) {
    super(why);
  }
}

const shape = /^([+-]?)(\d*)(?:\.(\d*))?((?:[eEinumkKMGTP]+[-+]?|[-+])\d*)?$/;
const wrongFormat =
  "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";
const wrongSuffix = "unable to parse quantity's suffix";
/** Binary quantities are capped at the largest 64-bit integer. */
const largestBinary = (2n ** 63n - 1n) * nanosInOne;

/**
 * Parses a quantity, such as `100m`, `0.5`, `2`, `1e3`, `2k` or `1Gi`. Rounds away from zero to a billionth, so a nonzero
 * request stays nonzero. Throws QuantityError if it's invalid or its exponent has over three digits.
 * Upstream: apimachinery pkg/api/resource/quantity.go, ParseQuantity.
 */
export function parseQuantity(text: Quantity): Amount {
  const match = text === '' ? null : shape.exec(text);
  if (!match) throw new QuantityError(text, wrongFormat);
  const [, sign, whole = '', fraction = '', suffix = ''] = match;
  const scale = readSuffix(suffix);
  if (!scale) throw new QuantityError(text, wrongSuffix);

  const digits = BigInt(whole + fraction) * nanosInOne;
  const nano = scaleNumber(digits, scale.base, scale.exponent, 10n ** BigInt(fraction.length));
  const capped = scale.format === 'BinarySI' && nano > largestBinary ? largestBinary : nano;
  // A binary quantity below 1 couldn't be printed without rounding, so it becomes decimal.
  const tiny = scale.format === 'BinarySI' && magnitude(nano) < nanosInOne && nano !== 0n;
  return {
    nano: sign === '-' ? -capped : capped,
    format: tiny ? 'DecimalSI' : scale.format,
  };
}

function scaleNumber(n: bigint, base: bigint, exponent: number, divisor: bigint): bigint {
  const factor = base ** BigInt(Math.abs(exponent));
  return exponent < 0 ? divideUp(n, divisor * factor) : divideUp(n * factor, divisor);
}
