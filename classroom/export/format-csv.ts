import { stringify } from 'csv-stringify/sync';
import { makeVisible } from '../../text/index.ts';

/** An Excel cell holds at most 32,767 characters. */
const maxCellLength = 30_000;

/**
 * Formats rows as CSV. Escapes text that a spreadsheet would treat as a formula, and makes control
 * characters visible.
 */
export function formatCsv(rows: readonly (readonly (string | number)[])[]): string {
  const cells = rows.map((row) =>
    row.map((cell) => (typeof cell === 'number' ? cell : makeVisible(cell, maxCellLength))),
  );
  return stringify(cells, { escape_formulas: true, record_delimiter: '\r\n' });
}
