// Converts spreadsheets to CSV text, so that one table reader handles both. What CSV can't hold
// (comments, strikethrough and formulas without a result) is returned separately as annotations.
import { readComments } from './cell-comments.ts';
import { formatAddress, parseRange } from './cell-references.ts';
import { type CellValue, createCellReader } from './cell-values.ts';
import { decodeFile, type Encoding } from './encoding.ts';
import { isXlsx } from './file-format.ts';
import { quoteCsvCell } from './format-csv.ts';
import type { StoredCell } from './sheet-cells.ts';
import { attribute, listElements, type Position, parseCellAddress } from './sheet-xml.ts';
import { maxCells, tooLargeError, unpackWorkbook, type Workbook } from './workbook-parts.ts';
import { readWorksheets, type Worksheet } from './worksheets.ts';

/** A table as CSV text. `path` identifies it in messages. */
export interface Sheet {
  /** Empty for a text file. */
  readonly name: string;
  readonly path: string;
  readonly text: string;
  /** Whether the sheet's tab is hidden. */
  readonly isHidden?: boolean;
  /** In reading order. A text file has none. */
  readonly annotations?: readonly CellAnnotation[];
}

/**
 * Information about a cell that CSV can't express. An empty cell may be beyond the text's last line
 * or column.
 */
export interface CellAnnotation {
  /** The one-based line in the sheet's text, like `TableRow.line`. */
  readonly line: number;
  /** The zero-based index in that line. */
  readonly column: number;
  /** For example, `C7`. */
  readonly address: string;
  readonly kind: 'comment' | 'struck-through' | 'uncalculated';
  /** The comment without its author, the text of the struck cell, or the formula with its `=`. */
  readonly text: string;
}

/** The fix for formulas that have no result. */
export const calculateAdvice =
  'Open the workbook in your spreadsheet program, recalculate it (Ctrl+Shift+F9 in LibreOffice), save it, and try again.';

type Cell = StoredCell & CellValue;

const maxCharacters = 32_000_000;

/**
 * Reads each sheet of an .xlsx file as CSV text, one line per row. A text file is a single sheet.
 * Throws ClassInputError.
 */
export async function readSheets(
  bytes: Uint8Array,
  path: string,
  encoding?: Encoding,
): Promise<Sheet[]> {
  if (!isXlsx(bytes)) return [{ name: '', path, text: decodeFile({ bytes, path, encoding }) }];
  const workbook = await unpackWorkbook(bytes, path);
  return toSheets(workbook, readWorksheets(workbook));
}

/** Converts the worksheets of an unpacked workbook to CSV text. Throws ClassInputError. */
export function toSheets(workbook: Workbook, worksheets: readonly Worksheet[]): Sheet[] {
  const readCell = createCellReader(workbook);
  const size = { cells: 0, characters: 0 };
  return worksheets.map(({ name, isHidden, part, xml, cells: stored }) => {
    const path = `${workbook.path}, sheet "${name}"`;
    const cells = stored
      .filter(({ result, formula }) => result || formula !== undefined)
      .map((cell): Cell => ({ ...cell, ...readCell(cell) }));
    const comments = readComments(workbook.parts, part).map(({ address, text }) =>
      annotate(parseCellAddress(address), 'comment', text),
    );
    const annotations = [...comments, ...cells.flatMap(annotateCell)].sort(
      (a, b) => a.line - b.line || a.column - b.column,
    );
    const rows = fillMergedRows(toRows(cells), xml);
    checkSize(rows, size, path);
    return { name, path, isHidden, text: toSheetText(rows), annotations };
  });
}

function annotateCell(cell: Cell): CellAnnotation[] {
  if (cell.isStruck) return [annotate(cell, 'struck-through', cell.text)];
  return cell.result ? [] : [annotate(cell, 'uncalculated', `=${cell.formula}`)];
}

function annotate(cell: Position, kind: CellAnnotation['kind'], text: string): CellAnnotation {
  return { line: cell.row, column: cell.column - 1, address: formatAddress(cell), kind, text };
}

/** A sheet's values by zero-based row and column. Both arrays are sparse. */
type Rows = (string[] | undefined)[];

/** A row with nothing but errors counts as empty, because formulas are often filled down past the end of a table. */
function toRows(cells: readonly Cell[]): Rows {
  const rows: Rows = [];
  const filled = cells.filter(({ text }) => text !== '');
  for (const { row, isError } of filled) {
    if (!isError) rows[row - 1] ??= [];
  }
  for (const { row, column, text } of filled) {
    if (rows[row - 1]) rows[row - 1]![column - 1] = text;
  }
  return rows;
}

/** Copies the text of a merged cell to each row that it spans. A row that is otherwise empty stays empty. */
function fillMergedRows(rows: Rows, xml: string): Rows {
  for (const merge of listElements(xml, 'mergeCell')) {
    const { first, last } = parseRange(attribute(merge, 'ref') ?? '');
    const text = rows[first.row - 1]?.[first.column - 1];
    if (!text) continue;
    for (const row of rows.slice(first.row, last.row)) {
      if (row) row[first.column - 1] = text;
    }
  }
  return rows;
}

function widthOf(rows: Rows): number {
  return rows.reduce((width, row) => Math.max(width, row?.length ?? 0), 0);
}

/**
 * Adds a sheet to the workbook's running `size` and enforces the limits. A distant cell or a
 * repeated string can expand a small file into a huge text.
 */
function checkSize(rows: Rows, size: { cells: number; characters: number }, path: string): void {
  const filled = rows.filter((row) => row !== undefined);
  const width = widthOf(filled);
  size.cells += filled.length * width;
  const corner = formatAddress({ row: rows.length, column: width });
  if (size.cells > maxCells)
    throw tooLargeError(path, `it extends to cell ${corner}`, `${maxCells / 1e6} million cells`);
  size.characters += filled.flat().reduce((sum, text) => sum + text.length, rows.length);
  if (size.characters > maxCharacters)
    throw tooLargeError(
      path,
      'its cells contain too much text',
      `${maxCharacters / 1e6} million characters`,
    );
}

/** A run of empty rows becomes one line of empty cells, followed by blank lines, so that every row keeps its number. */
function toSheetText(rows: Rows): string {
  const width = widthOf(rows);
  const quote = (text = '') => quoteCsvCell(text.replace(/[\r\n]+/g, ' '), ',', true);
  return Array.from(rows, (row, index) =>
    row || index === 0 || rows[index - 1]
      ? Array.from({ length: width }, (_, column) => quote(row?.[column])).join(',')
      : '',
  ).join('\n');
}
