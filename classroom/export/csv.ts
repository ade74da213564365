import { stringify } from 'csv-stringify/sync';
import { makeVisible } from '../../text/index.ts';

/** A cell of Excel holds 32,767 characters. */
const longest = 30_000;

/** Rows as CSV. A text that a spreadsheet would take for a formula is quoted by it, and control characters are made visible. */
export function csv(rows: readonly (readonly (string | number)[])[]): string {
  const cells = rows.map((row) =>
    row.map((cell) => (typeof cell === 'number' ? cell : makeVisible(cell, longest))),
  );
  return stringify(cells, { escape_formulas: true, record_delimiter: '\r\n' });
}
