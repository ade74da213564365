/**
 * Returns true for an integer whose digits change when JavaScript parses and prints it. One that
 * was stored as a number keeps its digits, so clients can always write back what they've read.
 * Integers with more than 21 digits are floats everywhere.
 */
export function isRounded(digits: string): boolean {
  return /^-?\d{16,21}$/.test(digits) && String(Number(digits)) !== digits;
}

/** Describes what happens to such an integer. */
export function formatRounding(field: string, digits: string): string {
  return `${field}: this cluster can't store ${digits} exactly, because it rounds integers beyond ±${2 ** 53} (this one to ${Number(digits)})`;
}
