/** A quantity's notation, kept when formatting: `12M`, `12Mi` or `12e6`. */
export type QuantityFormat = 'DecimalSI' | 'BinarySI' | 'DecimalExponent';

/** A parsed quantity. It's plain data, so you can store, send and compare it. */
export interface Amount {
  /** The exact value in billionths (10^-9), the smallest unit. */
  readonly nano: bigint;
  readonly format: QuantityFormat;
}

/** The number of billionths in 1. */
export const nanosPerUnit = 1_000_000_000n;

/** Divides, rounding away from zero. */
export function divideUp(dividend: bigint, divisor: bigint): bigint {
  const quotient = dividend / divisor;
  if (dividend % divisor === 0n) return quotient;
  return dividend < 0n ? quotient - 1n : quotient + 1n;
}

export function abs(n: bigint): bigint {
  return n < 0n ? -n : n;
}
