import { ClassInputError } from '../../assignment/class-input-error.ts';
import { changeCells } from '../../tables/change-cells.ts';
import { type CellFacts, SheetEditor } from '../../tables/change-sheet.ts';
import { countColumnNames } from '../../tables/column-kinds.ts';
import { isXlsx } from '../../tables/encoding.ts';
import { hasDecimalCommas, writeNumber } from '../../tables/numbers.ts';
import { readTable, type Table } from '../../tables/table.ts';
import { type CellAnnotation, type Sheet, toSheets } from '../../tables/workbook.ts';
import { unpackWorkbook } from '../../tables/workbook-parts.ts';
import { readWorksheets } from '../../tables/worksheets.ts';
import type { FilledFile } from './filled-file.ts';
import { listColumns } from './grade-column.ts';
import { explainUncalculated, listUncalculated } from './uncalculated.ts';

/** A text table or a sheet, into which grades can be written. Rows are given by their places. */
export interface OpenTable {
  readonly table: Table;
  /** The formulas that look empty in `table`, because the file has no results for them. */
  readonly uncalculated: readonly CellAnnotation[];
  describe(place: number, column: number): CellFacts;
  /** The whole file, with these grades in a column. */
  write(column: number, grades: ReadonlyMap<number, number>): Uint8Array;
}

/** Opens the file, and of a workbook the sheet that has the column `name`. Throws ClassInputError rather than guess. */
export async function openTable(file: FilledFile, name: string): Promise<OpenTable> {
  const { bytes, path } = file;
  const countKnown = (cells: readonly string[]) => {
    const filled = cells.filter(Boolean).length;
    const hasColumn = filled > 1 && listColumns(cells, name).length > 0;
    // A title above the table has fewer cells than the header.
    return countColumnNames(cells) + (hasColumn ? 1 + filled / 100_000 : 0);
  };
  if (!isXlsx(bytes)) {
    if (file.sheet === undefined) return openText(readTable(bytes, path, countKnown));
    throw new ClassInputError(`${path} is a text file, so it has no sheets.`, 'Remove --sheet.');
  }
  const read = (sheet: Sheet) => readTable(Buffer.from(sheet.text), sheet.path, countKnown);
  const workbook = await unpackWorkbook(bytes, path);
  const worksheets = readWorksheets(workbook);
  const sheets = toSheets(workbook, worksheets);
  // A sheet with the column beats one that only lists people. Between equals, a visible sheet beats a hidden one.
  const rank = (sheet: Sheet) => {
    const { header } = read(sheet);
    const fit = listColumns(header, name).length > 0 ? 2 : Math.min(1, countColumnNames(header));
    return fit - (sheet.isHidden ? 0.5 : 0);
  };
  const sheet = explainUncalculated(sheets.flatMap(listUncalculated), () =>
    chooseSheet(sheets, file, rank),
  );
  const editor = new SheetEditor(workbook, worksheets, worksheets[sheets.indexOf(sheet)]!);
  return { ...openSheet(read(sheet), editor), uncalculated: listUncalculated(sheet) };
}

/** Returns the sheet that `--sheet` names, or else the one with the highest rank. */
function chooseSheet(
  sheets: readonly Sheet[],
  { path, sheet }: FilledFile,
  rank: (sheet: Sheet) => number,
): Sheet {
  const used = sheets.filter(({ text }) => /[^",\s]/.test(text));
  if (used.length === 0) throw new ClassInputError(`${path} is empty.`, 'Add your students to it.');
  const ranks = used.map((one) => (sheet === undefined ? rank(one) : 0));
  const fits = used.filter(({ name }, index) =>
    sheet === undefined ? ranks[index] === Math.max(...ranks) : name.trim() === sheet.trim(),
  );
  if (fits.length === 1) return fits[0]!;
  const names = (fits.length > 0 ? fits : used).map(({ name }) => `"${name}"`).join(', ');
  throw new ClassInputError(
    fits.length > 0
      ? `${path} has several sheets that could take the grades.`
      : `${path} has no table on a sheet named "${sheet}".`,
    `Choose one with --sheet: ${names}.`,
  );
}

function openText(table: Table): OpenTable {
  const texts = table.rows.flatMap(({ cells }) => cells.map((text) => text.replace(/ ?%$/, '')));
  const hasPoints = texts.some((text) => /^\d+\.\d+$/.test(text));
  // Spreadsheets put semicolons between cells where the comma is in numbers.
  const comma = hasDecimalCommas(texts) || (!hasPoints && table.separator === ';');
  const signOf = (column: number) =>
    table.rows.map(({ cells }) => /\d( ?%)$/.exec(cells[column]!)?.[1]).find(Boolean) ?? '';
  const signs = table.header.map((_, column) => signOf(column));
  return {
    table,
    uncalculated: [],
    describe: (place, column) => ({
      isFormula: table.rows[place]!.cells[column]!.startsWith('='),
      isMerged: false,
      isPercent: signs[column] !== '',
    }),
    write: (column, grades) =>
      changeCells(
        table,
        [...grades].map(([row, grade]) => {
          return { row, column, text: writeNumber(grade, comma) + signs[column] };
        }),
      ),
  };
}

function openSheet(table: Table, editor: SheetEditor): Omit<OpenTable, 'uncalculated'> {
  const lineOf = (place: number) => table.rows[place]!.line;
  const describe = (place: number, column: number) => editor.describe(lineOf(place), column + 1);
  return {
    table,
    describe,
    write: (column, grades) => {
      const numbers = [...grades].map(([place, grade]): [number, number] => {
        const stored = describe(place, column).isPercent ? Math.round(grade * 100) / 10_000 : grade;
        return [lineOf(place), stored];
      });
      return editor.write(column + 1, new Map(numbers));
    },
  };
}
