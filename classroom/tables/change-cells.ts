import { ClassInputError } from '../assignment/class-input-error.ts';
import type { Table } from './table.ts';

/** New text for a cell. */
export interface CellChange {
  /** The row's place among the table's rows; -1 is the header. */
  readonly row: number;
  /** One more than the header has adds a column at the end. */
  readonly column: number;
  readonly text: string;
}

/** The file of a table with some cells changed; all other bytes are as they were. Throws ClassInputError for a character that the file cannot hold. */
export function changeCells(table: Table, changes: readonly CellChange[]): Uint8Array {
  const { bytes, encoding, places } = table.source;
  const edits = changes.map(({ row, column, text }) => {
    const cells = places[row + 1]!;
    const cell = cells[column];
    if (cell) return { ...cell, text: quote(text, table.separator, cell.quoted) };
    const end = cells.at(-1)!.to;
    const missing = table.separator.repeat(column - cells.length + 1);
    return { from: end, to: end, text: missing + quote(text, table.separator, false) };
  });
  const parts: Uint8Array[] = [];
  let at = 0;
  for (const { from, to, text } of edits.sort((a, b) => a.from - b.from)) {
    const written = encoding.encode(text);
    if (written === null)
      throw new ClassInputError(
        `${table.path} is stored in a code page that can't represent ${JSON.stringify(text)}.`,
        'Save it as "CSV UTF-8" and try again.',
      );
    parts.push(bytes.subarray(at, from), written);
    at = to;
  }
  return Buffer.concat([...parts, bytes.subarray(at)]);
}

function quote(text: string, separator: string, always: boolean): string {
  if (!always && !text.includes(separator) && !/["\r\n]/.test(text)) return text;
  return `"${text.replaceAll('"', '""')}"`;
}
