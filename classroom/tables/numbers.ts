/** Parses a number with a decimal point or comma. Returns NaN for anything else. */
export function parseNumber(text: string): number {
  return /^-?\d+(?:[.,]\d+)?$/.test(text) ? Number(text.replace(',', '.')) : Number.NaN;
}

/** Checks whether any value uses a decimal comma, as spreadsheets in many countries do. */
export function hasDecimalCommas(texts: readonly string[]): boolean {
  return texts.some((text) => /^-?\d+,\d+$/.test(text));
}

/** Formats points with up to two decimals, using the target table's decimal separator. */
export function formatTableNumber(value: number, decimalComma: boolean): string {
  const text = String(Math.round(value * 100) / 100);
  return decimalComma ? text.replace('.', ',') : text;
}
