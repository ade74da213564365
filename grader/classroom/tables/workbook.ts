import { ClassInputError } from '../assignment/class-input-error.ts';
import { readComments } from './cell-comments.ts';
import { formatAddress, parseRange } from './cell-references.ts';
import { type CellValue, createCellReader } from './cell-values.ts';
import { decodeFile, isXlsx } from './encoding.ts';
import { isUncalculated, parseCells, type StoredCell } from './sheet-cells.ts';
import {
  attribute,
  elements,
  isTrue,
  listElements,
  type Position,
  readAddress,
  readPart,
  unpackWorkbook,
} from './sheet-xml.ts';

/** A table as CSV text, and how messages name it. */
export interface Sheet {
  /** Empty for a text file. */
  readonly name: string;
  readonly path: string;
  readonly text: string;
  /** In reading order. A text file has none. */
  readonly annotations?: readonly CellAnnotation[];
}

/** Something about a cell that the CSV text can't express. An empty cell can lie beyond the last line or column of the text. */
export interface CellAnnotation {
  /** The line of the sheet's text, from 1, like `TableRow.line`. */
  readonly line: number;
  /** The index in that line, from 0. */
  readonly column: number;
  /** For example, `C7`. */
  readonly address: string;
  readonly kind: 'comment' | 'struck-through' | 'uncalculated';
  /** The comment without its author, the text of the struck cell, or the formula with its `=`. */
  readonly text: string;
  /**
   * Set on an `uncalculated` formula whose result `class export --into` cleared because it depends on the grades, such as a total.
   * That is expected after an export, so it deserves a question only in a column that grading reads.
   */
  readonly dependsOnGrades?: true;
}

type Cell = StoredCell & CellValue;

/** The sheets of an .xlsx file, with a line for each row; a text file is one sheet. Throws ClassInputError. */
export async function readSheets(bytes: Uint8Array, path: string): Promise<Sheet[]> {
  if (!isXlsx(bytes)) return [{ name: '', path, text: decodeFile(bytes, path) }];
  const { parts, sheets } = unpack(bytes, path);
  const readCell = createCellReader(parts);
  return sheets.map((sheet) => {
    const xml = readPart(parts, sheet.path);
    const cells = parseCells(xml).map((cell) => ({ ...cell, ...readCell(cell) }));
    const comments = readComments(parts, sheet.path).map(({ address, text }) =>
      annotate(readAddress(address), 'comment', text),
    );
    return {
      name: sheet.name,
      path: `${path}, sheet "${sheet.name}"`,
      text: formatCsv(fillMergedRows(toRows(cells), xml)),
      annotations: [...comments, ...cells.flatMap(annotateCell)].sort(
        (a, b) => a.line - b.line || a.column - b.column,
      ),
    };
  });
}

function unpack(bytes: Uint8Array, path: string): ReturnType<typeof unpackWorkbook> {
  try {
    return unpackWorkbook(bytes);
  } catch (error) {
    throw new ClassInputError(
      `${path} cannot be read as a workbook: ${(error as Error).message}`,
      'Open it in your spreadsheet program, and save it again as .xlsx or as "CSV UTF-8".',
    );
  }
}

function annotateCell(cell: Cell): CellAnnotation[] {
  if (cell.isStruck) return [annotate(cell, 'struck-through', cell.text)];
  if (!isUncalculated(cell)) return [];
  const wasCleared = isTrue(attribute(elements('f').exec(cell.content)?.[2] ?? '', 'ca'));
  const annotation = annotate(cell, 'uncalculated', `=${cell.formula}`);
  return [wasCleared ? { ...annotation, dependsOnGrades: true } : annotation];
}

function annotate(cell: Position, kind: CellAnnotation['kind'], text: string): CellAnnotation {
  return { line: cell.row, column: cell.column - 1, address: formatAddress(cell), kind, text };
}

function toRows(cells: readonly Cell[]): string[][] {
  const filled = cells.filter(({ text }) => text !== '');
  const height = filled.reduce((max, { row }) => Math.max(max, row), 0);
  const width = filled.reduce((max, { column }) => Math.max(max, column), 0);
  const rows = Array.from({ length: height }, () => Array<string>(width).fill(''));
  for (const { row, column, text } of filled) rows[row - 1]![column - 1] = text;
  return rows;
}

/** Copies the text of a merged cell to each row that it spans. A row that is otherwise empty stays empty. */
function fillMergedRows(rows: string[][], xml: string): string[][] {
  for (const merge of listElements(xml, 'mergeCell')) {
    const { first, last } = parseRange(attribute(merge, 'ref') ?? '');
    const text = rows[first.row - 1]?.[first.column - 1];
    if (!text) continue;
    for (const row of rows.slice(first.row, last.row))
      if (row.some(Boolean)) row[first.column - 1] = text;
  }
  return rows;
}

function formatCsv(rows: readonly (readonly string[])[]): string {
  const quote = (text: string) => `"${text.replace(/[\r\n]+/g, ' ').replaceAll('"', '""')}"`;
  return rows.map((row) => row.map(quote).join(',')).join('\n');
}
