import type { Quantity } from '../kubernetes.ts';
import { type Amount, abs, divideUp, nanosPerUnit } from './amount.ts';
import { parseSuffix } from './suffix.ts';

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

const quantityPattern = /^([+-]?)(\d*)(?:\.(\d*))?((?:[eEinumkKMGTP]+[-+]?|[-+])\d*)?$/;
const invalidFormatMessage =
  "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";
const invalidSuffixMessage = "unable to parse quantity's suffix";
/** Binary quantities are capped at the largest 64-bit integer. */
const maxBinaryNanos = (2n ** 63n - 1n) * nanosPerUnit;

/**
 * Parses a quantity, such as `100m`, `0.5`, `2`, `1e3`, `2k` or `1Gi`. Rounds away from zero to a billionth, so a nonzero
 * request stays nonzero. Throws QuantityError if it's invalid or its exponent has over three digits.
 * Upstream: apimachinery pkg/api/resource/quantity.go, ParseQuantity.
 */
export function parseQuantity(text: Quantity): Amount {
  const match = text === '' ? null : quantityPattern.exec(text);
  if (!match) throw new QuantityError(text, invalidFormatMessage);
  const [, sign, whole = '', fraction = '', suffix = ''] = match;
  const scale = parseSuffix(suffix);
  if (!scale) throw new QuantityError(text, invalidSuffixMessage);

  const digits = BigInt(whole + fraction) * nanosPerUnit;
  const nano = scaleNumber(digits, scale.base, scale.exponent, 10n ** BigInt(fraction.length));
  const capped = scale.format === 'BinarySI' && nano > maxBinaryNanos ? maxBinaryNanos : nano;
  // A binary quantity below 1 couldn't be printed without rounding, so it becomes decimal.
  const isBelowOne = scale.format === 'BinarySI' && abs(nano) < nanosPerUnit && nano !== 0n;
  return {
    nano: sign === '-' ? -capped : capped,
    format: isBelowOne ? 'DecimalSI' : scale.format,
  };
}

function scaleNumber(n: bigint, base: bigint, exponent: number, divisor: bigint): bigint {
  const factor = base ** BigInt(Math.abs(exponent));
  return exponent < 0 ? divideUp(n, divisor * factor) : divideUp(n * factor, divisor);
}
