import { ClassInputError } from '../../../inputs/common/class-input-error.ts';
import { changeCells } from '../../../inputs/tables/change-cells.ts';
import { countColumnNames } from '../../../inputs/tables/column-kinds.ts';
import { isXlsx } from '../../../inputs/tables/file-format.ts';
import { formatTableNumber, hasDecimalCommas } from '../../../inputs/tables/numbers.ts';
import { type CellInfo, SheetEditor } from '../../../inputs/tables/sheet-editor.ts';
import { readTable, type Table } from '../../../inputs/tables/table.ts';
import { type CellAnnotation, type Sheet, toSheets } from '../../../inputs/tables/workbook.ts';
import { unpackWorkbook } from '../../../inputs/tables/workbook-parts.ts';
import { readWorksheets } from '../../../inputs/tables/worksheets.ts';
import type { GradebookRow } from '../../../points/gradebook/gradebook.ts';
import { listMatchingColumns } from './grade-column.ts';
import { matchEncoding } from './match-encoding.ts';
import type { TableFile } from './table-file.ts';
import { explainUncalculated, listUncalculated } from './uncalculated.ts';

/** A text table or a workbook sheet that grades can be written to. Rows are identified by index. */
export interface EditableTable {
  readonly table: Table;
  /** Undefined for a text file. */
  readonly annotations?: readonly CellAnnotation[];
  describe(rowIndex: number, column: number): CellInfo;
  /** Returns the whole file with these grades written to a column. */
  write(column: number, grades: ReadonlyMap<number, number>): Uint8Array;
}

/**
 * Opens a table file. In a workbook, picks the sheet that has the column `name`. Throws
 * ClassInputError rather than guess. `sheetFix` introduces the list of sheets in that error.
 */
export async function openTable(
  file: Omit<TableFile, 'getNames'>,
  name: string | undefined,
  rows: readonly Pick<GradebookRow, 'learner'>[],
  sheetFix = 'Choose one with --sheet',
): Promise<EditableTable> {
  const { bytes, path } = file;
  const hasName = (cells: readonly string[]) =>
    name !== undefined && listMatchingColumns(cells, name).length > 0;
  const scoreHeaderRow = (cells: readonly string[]) => {
    const filled = cells.filter(Boolean).length;
    const hasColumn = filled > 1 && hasName(cells);
    // A title above the table has fewer cells than the header.
    return countColumnNames(cells) + (hasColumn ? 1 + filled / 100_000 : 0);
  };
  if (!isXlsx(bytes)) {
    if (file.sheet === undefined)
      return openText(readTable(bytes, path, scoreHeaderRow, matchEncoding(file, rows, name)));
    throw new ClassInputError(`${path} is a text file, so it has no sheets.`, 'Remove --sheet.');
  }
  const read = (sheet: Sheet) => readTable(Buffer.from(sheet.text), sheet.path, scoreHeaderRow);
  const workbook = await unpackWorkbook(bytes, path);
  const worksheets = readWorksheets(workbook);
  const sheets = toSheets(workbook, worksheets);
  // Prefer a sheet that has the column over one that only lists people. In a tie, prefer a visible
  // sheet.
  const rank = (sheet: Sheet) => {
    const { header } = read(sheet);
    const fit = hasName(header) ? 2 : Math.min(1, countColumnNames(header));
    return fit - (sheet.isHidden ? 0.5 : 0);
  };
  const sheet = explainUncalculated(sheets.flatMap(listUncalculated), () =>
    chooseSheet(sheets, file, rank, sheetFix),
  );
  const editor = new SheetEditor(workbook, worksheets, worksheets[sheets.indexOf(sheet)]!);
  const { annotations = [] } = sheet;
  return { ...openSheet(read(sheet), editor), annotations };
}

/** Returns the sheet that `--sheet` names, or else the one with the highest rank. */
function chooseSheet(
  sheets: readonly Sheet[],
  { path, sheet }: Omit<TableFile, 'getNames'>,
  rank: (sheet: Sheet) => number,
  fix: string,
): Sheet {
  const used = sheets.filter(({ text }) => /[^",\s]/.test(text));
  if (used.length === 0) throw new ClassInputError(`${path} is empty.`, 'Add your students to it.');
  const ranks = used.map((candidate) => (sheet === undefined ? rank(candidate) : 0));
  const matches = used.filter(({ name }, index) =>
    sheet === undefined ? ranks[index] === Math.max(...ranks) : name.trim() === sheet.trim(),
  );
  if (matches.length === 1) return matches[0]!;
  const names = (matches.length > 0 ? matches : used).map(({ name }) => `"${name}"`).join(', ');
  throw new ClassInputError(
    matches.length > 0
      ? `${path} has several sheets that could take the grades.`
      : `${path} has no table on a sheet named "${sheet}".`,
    `${fix}: ${names}.`,
  );
}

function openText(table: Table): EditableTable {
  const texts = table.rows.flatMap(({ cells }) => cells.map((text) => text.replace(/ ?%$/, '')));
  const hasDecimalPoints = texts.some((text) => /^\d+\.\d+$/.test(text));
  // Spreadsheet programs separate cells with semicolons in locales that use a decimal comma.
  const usesDecimalComma =
    hasDecimalCommas(texts) || (!hasDecimalPoints && table.separator === ';');
  const percentSuffixes = table.header.map(
    (_, column) =>
      table.rows.map(({ cells }) => /\d( ?%)$/.exec(cells[column]!)?.[1]).find(Boolean) ?? '',
  );
  return {
    table,
    describe: (rowIndex, column) => ({
      isFormula: table.rows[rowIndex]!.cells[column]!.startsWith('='),
      isMerged: false,
      isPercent: percentSuffixes[column] !== '',
    }),
    write: (column, grades) =>
      changeCells(
        table,
        [...grades].map(([row, grade]) => {
          return {
            row,
            column,
            text: formatTableNumber(grade, usesDecimalComma) + percentSuffixes[column],
          };
        }),
      ),
  };
}

function openSheet(table: Table, editor: SheetEditor): EditableTable {
  const getLine = (rowIndex: number) => table.rows[rowIndex]!.line;
  const describe = (rowIndex: number, column: number) =>
    editor.describe(getLine(rowIndex), column + 1);
  return {
    table,
    describe,
    write: (column, grades) => {
      const numbers = [...grades].map(([rowIndex, grade]): [number, number] => {
        const stored = describe(rowIndex, column).isPercent
          ? Math.round(grade * 100) / 10_000
          : grade;
        return [getLine(rowIndex), stored];
      });
      return editor.write(column + 1, new Map(numbers));
    },
  };
}
