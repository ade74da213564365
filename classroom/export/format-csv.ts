import { stringify } from 'csv-stringify/sync';
import { escapeControlChars } from '../../text/index.ts';

/** An Excel cell holds at most 32,767 characters. */
const maxCellLength = 30_000;

/**
 * Formats rows as CSV. Escapes text that a spreadsheet would treat as a formula, and makes control
 * characters visible.
 */
export function formatCsv(rows: readonly (readonly (string | number)[])[]): string {
  const cells = rows.map((row) =>
    row.map((cell) => (typeof cell === 'number' ? cell : escapeControlChars(cell, maxCellLength))),
  );
  return stringify(cells, { escape_formulas: true, record_delimiter: '\r\n' });
}
