import type { Quantity } from '../kubernetes.ts';
import { type Amount, abs, nanosPerUnit } from './amount.ts';
import {
  binarySuffix,
  decimalSuffix,
  exponentSuffix,
  maxBinaryPower,
  maxDecimalExponent,
} from './suffix.ts';

/**
 * Formats a quantity in canonical form. It keeps the amount's format and uses the largest suffix that needs no fraction:
 * `0.5` becomes `500m`, and `1024Mi` becomes `1Gi`. A binary amount that is fractional or below 1024 is formatted as
 * decimal.
 * Upstream: apimachinery pkg/api/resource/quantity.go, CanonicalizeBytes.
 */
export function formatQuantity({ nano, format }: Amount): Quantity {
  if (nano === 0n) return '0';
  if (format === 'BinarySI' && nano % nanosPerUnit === 0n && abs(nano) >= 1024n * nanosPerUnit)
    return formatBinary(nano / nanosPerUnit);
  return formatDecimal(nano, format === 'DecimalExponent');
}

function formatBinary(integer: bigint): string {
  let mantissa = integer;
  let power = 0;
  while (mantissa % 1024n === 0n && power < maxBinaryPower) {
    mantissa /= 1024n;
    power += 1;
  }
  return `${mantissa}${binarySuffix(power)}`;
}

function formatDecimal(nano: bigint, withExponent: boolean): string {
  const maxExponent = withExponent ? Number.POSITIVE_INFINITY : maxDecimalExponent;
  let mantissa = nano;
  let exponent = -9;
  while (mantissa % 1000n === 0n && exponent < maxExponent) {
    mantissa /= 1000n;
    exponent += 3;
  }
  return `${mantissa}${withExponent ? exponentSuffix(exponent) : decimalSuffix(exponent)}`;
}
