import { ClassInputError } from '../common/class-input-error.ts';

/**
 * Matches a number that may have a thousands separator. Decimals don't usually end in 0, so `1.500`
 * is in doubt and `33.333` isn't.
 */
export const groupedNumber = String.raw`[1-9]\d{0,2}(?:[,'’ ]\d{3}|\.\d\d0)(?:[.,]\d+)?(?!\d)`;
const groupedPattern = new RegExp(`^${groupedNumber}$`);

export function mayHaveThousands(text: string): boolean {
  return groupedPattern.test(text);
}

/** Parses a table's maximum points like `parseNumber`. Throws ClassInputError if it's ambiguous. */
export function parseMaximum(text: string, where: string): number {
  if (!mayHaveThousands(text)) return parseNumber(text);
  throw new ClassInputError(
    `${where}: the maximum "${text}" is ambiguous, because it may have a thousands separator.`,
    'Write it without one, and with at most two decimals, such as 1000 or 1.5.',
  );
}

/** Parses a number with a decimal point or comma. Returns NaN for anything else. */
export function parseNumber(text: string): number {
  return /^-?\d+(?:[.,]\d+)?$/.test(text) ? Number(text.replace(',', '.')) : Number.NaN;
}

/** Checks whether any value uses a decimal comma, as spreadsheets in many countries do. */
export function hasDecimalCommas(texts: readonly string[]): boolean {
  return texts.some((text) => /^-?\d+,\d+$/.test(text) && !mayHaveThousands(text));
}

/** Formats points with up to two decimals, using the target table's decimal separator. */
export function formatTableNumber(value: number, decimalComma: boolean): string {
  const text = String(Math.round(value * 100) / 100);
  return decimalComma ? text.replace('.', ',') : text;
}
