import { quoteShellArg } from '../../../platform/index.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { isCanvasGradebook } from '../../inputs/tables/canvas-gradebook.ts';
import { getColumnKind } from '../../inputs/tables/column-kinds.ts';
import type { Table, TableRow } from '../../inputs/tables/table.ts';
import {
  isScaleAmbiguous,
  listMatchingColumns,
  listScales,
} from '../../outputs/export/lms-table/grade-column.ts';
import { markPattern } from './parse-mark.ts';

/** The headers of columns that have numbers, but not marks. */
const otherNumbers =
  /\b(?:date|datum|fecha)$|\bmax(?:imum)?(?: points| score| marks)?$|^(?:out of|points possible|week|day|time|room|n[or]\.?|#)$/i;

/**
 * Finds the column with this name, or else the only one that could hold marks. A stated maximum
 * doesn't break a tie, because "Bonus (2)" may be next to "Exam". Throws ClassInputError.
 */
export function findMarkColumn(
  table: Table,
  file: string,
  name: string | undefined,
  studentColumns: readonly number[],
): number {
  const { header, rows, path } = table;
  const couldHoldMarks = (column: number) => {
    const text = header[column]!;
    if ((getColumnKind(text) ?? 'grade') !== 'grade' || otherNumbers.test(text)) return false;
    if (listHeaderScales(table, column).length > 0) return true;
    const isMark = (cell: string) => markPattern.test(cell) || /^[A-F][+-]?$/.test(cell);
    return !studentColumns.includes(column) && rows.some(({ cells }) => isMark(cells[column]!));
  };
  const columns = name
    ? listMatchingColumns(header, name)
    : [...header.keys()].filter(couldHoldMarks);
  const names = (columns.length > 0 ? columns.map((column) => header[column]!) : header).filter(
    (text) => text && !markPattern.test(text),
  );
  if (columns.length === 1 && names.length === 1) return columns[0]!;
  const list = names.map((text) => `"${text}"`).join(', ');
  if (columns.length > 1 && names.length > 0)
    throw new ClassInputError(
      `${path} has several columns that could hold the marks: ${list}.`,
      `Add one's header to the file name, as in ${quoteShellArg(`${file}#${names[0]}`)}. To count several, list the file once for each.`,
    );
  throw new ClassInputError(
    `${path} has no column ${name ? `"${name}"` : 'of marks with a header'}. Its header row is: ${header.join(', ')}.`,
    'A table of marks needs a header row, such as: Student, Interview (out of 10)',
  );
}

/** Lists each maximum that the header, the `scaleRows` or the row itself states for a mark. */
export function listMarkScales(
  table: Table,
  column: number,
  scaleRows: readonly TableRow[],
  row: TableRow,
): number[] {
  const stated = listScales({ ...table, rows: [row, ...scaleRows] }, column, new Set([0]), '');
  return [
    // In Canvas, the number after an assignment's name is its id.
    ...(isCanvasGradebook(table.header) ? [] : listHeaderScales(table, column)),
    ...stated.filter(({ source }) => source !== 'its name').map(({ outOf }) => outOf),
  ];
}

function listHeaderScales(table: Table, column: number): number[] {
  if (isScaleAmbiguous(table.header[column]!, '')) return [];
  return listScales({ ...table, rows: [] }, column, new Set(), '').map(({ outOf }) => outOf);
}
