import { escapeUnprintable } from '../../../text/index.ts';

/** The most characters that an Excel cell can hold. */
const maxCellLength = 32_767;
const cutMarker = '... (cut)';

/**
 * Matches text that a spreadsheet would evaluate. Some trim a cell first, and some accept the
 * full-width signs. A negative number is only a number.
 */
const formulaPattern = /^\s*(?!-\d+(?:[.,]\d+)?$)[=+@＝＋＠－-]/;

/** LibreOffice also splits at semicolons and tabs by default, whatever the file's separator. */
const needsQuotesPattern = /["\r\n;\t]/;

/** Formats rows as a new CSV file. Text that is too long for a spreadsheet's cell is cut. */
export function formatCsv(rows: readonly (readonly (string | number)[])[]): string {
  const formatCell = (cell: string | number) =>
    quoteCsvCell(fitCell(escapeCsvText(String(cell))), ',');
  return rows.map((row) => `${row.map(formatCell).join(',')}\r\n`).join('');
}

/**
 * Makes sure that text stays text in a spreadsheet: a formula gets a leading apostrophe, and control
 * characters become visible.
 */
export function escapeCsvText(text: string): string {
  const printable = escapeUnprintable(text);
  return formulaPattern.test(printable) ? `'${printable}` : printable;
}

/** Quotes a cell if any reader could split it, or if `always` is set. */
export function quoteCsvCell(text: string, separator: string, always = false): string {
  if (!always && !text.includes(separator) && !needsQuotesPattern.test(text)) return text;
  return `"${text.replaceAll('"', '""')}"`;
}

function fitCell(text: string): string {
  if (text.length <= maxCellLength) return text;
  const start = text.slice(0, maxCellLength - cutMarker.length);
  // The cut may have split a surrogate pair.
  return start.replace(/\p{Cs}$/u, '') + cutMarker;
}
