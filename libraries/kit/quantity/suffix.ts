import type { QuantityFormat } from './amount.ts';

/** A suffix's multiplier: base^exponent. */
export interface Scale {
  readonly base: 2n | 10n;
  readonly exponent: number;
  readonly format: QuantityFormat;
}

/** Decimal suffixes, ordered by exponent / 3, starting at -3. */
const decimal = ['n', 'u', 'm', '', 'k', 'M', 'G', 'T', 'P', 'E'];
/** Binary suffixes, indexed by exponent / 10. */
const binary = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'];

/** The largest exponents that have a suffix. Larger values use more digits instead. */
export const maxDecimalExponent = 18;
export const maxBinaryPower = 6;

/** Parses a suffix, or returns undefined if it's invalid. */
export function parseSuffix(suffix: string): Scale | undefined {
  if (decimal.includes(suffix))
    return { base: 10n, exponent: (decimal.indexOf(suffix) - 3) * 3, format: 'DecimalSI' };
  if (binary.includes(suffix))
    return { base: 2n, exponent: binary.indexOf(suffix) * 10, format: 'BinarySI' };
  if (/^[eE][-+]?\d{1,3}$/.test(suffix))
    return { base: 10n, exponent: Number(suffix.slice(1)), format: 'DecimalExponent' };
  return undefined;
}

/** Returns `m` for 10^-3. The exponent is a multiple of 3 from -9 to 18. */
export function decimalSuffix(exponent: number): string {
  return decimal[exponent / 3 + 3]!;
}

/** Returns `Mi` for 1024^2. */
export function binarySuffix(power: number): string {
  return binary[power]!;
}

/** Returns `e6` for 10^6, or '' for 10^0. */
export function exponentSuffix(exponent: number): string {
  return exponent === 0 ? '' : `e${exponent}`;
}
