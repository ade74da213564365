/** A number of a table, written with a point or a comma; NaN for other texts. */
export function parseNumber(text: string): number {
  return /^-?\d+(?:[.,]\d+)?$/.test(text) ? Number(text.replace(',', '.')) : Number.NaN;
}

/** True when some texts have numbers with a comma, as spreadsheets in many countries read them. */
export function hasDecimalCommas(texts: readonly string[]): boolean {
  return texts.some((text) => /^-?\d+,\d+$/.test(text));
}

/** Points in hundredths, with the decimal sign of the table that they go into. */
export function writeNumber(value: number, decimalComma: boolean): string {
  const text = String(Math.round(value * 100) / 100);
  return decimalComma ? text.replace('.', ',') : text;
}
