import { ClassInputError } from '../common/class-input-error.ts';
import { escapeCsvText, quoteCsvCell } from './format-csv.ts';
import type { Table } from './table.ts';

/** New text for a cell. */
export interface CellChange {
  /** The index in the table's rows, or -1 for the header. */
  readonly row: number;
  /** An index just past the last header cell appends a column. */
  readonly column: number;
  readonly text: string;
}

/**
 * Returns a CSV file's bytes with some cells changed and everything else untouched. Throws
 * ClassInputError if the file's encoding can't represent a character.
 */
export function changeCells(table: Table, changes: readonly CellChange[]): Uint8Array {
  const { bytes, encoding, spans } = table.source;
  const edits = changes.map(({ row, column, text }) => {
    const cells = spans[row + 1]!;
    const cell = cells[column];
    const written = quoteCsvCell(escapeCsvText(text), table.separator, cell?.quoted);
    if (cell) return { ...cell, text: written };
    const end = cells.at(-1)!.to;
    const missing = table.separator.repeat(column - cells.length + 1);
    return { from: end, to: end, text: missing + written };
  });
  const parts: Uint8Array[] = [];
  let offset = 0;
  for (const { from, to, text } of edits.sort((a, b) => a.from - b.from)) {
    const encoded = encoding.encode(text);
    if (encoded === null)
      throw new ClassInputError(
        `${table.path} isn't UTF-8, so ${JSON.stringify(text)} can't be written to it.`,
        'Save it as "CSV UTF-8" and try again.',
      );
    parts.push(bytes.subarray(offset, from), encoded);
    offset = to;
  }
  return Buffer.concat([...parts, bytes.subarray(offset)]);
}
