import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { formatLearnerName } from '../../inputs/assignment/learner-name.ts';
import { isColumnMetadataRow, isTotalsRow } from '../../inputs/assignment/roster-cells.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { readInputBytes } from '../../inputs/common/read-input-bytes.ts';
import { isCanvasMetadataRow, isTestStudent } from '../../inputs/tables/canvas-gradebook.ts';
import { parseNumber } from '../../inputs/tables/numbers.ts';
import type { Table, TableRow } from '../../inputs/tables/table.ts';
import { calculateAdvice } from '../../inputs/tables/workbook.ts';
import { noStudentsError } from '../../outputs/export/lms-table/find-rows.ts';
import { findScaleLabel } from '../../outputs/export/lms-table/grade-column.ts';
import { type EditableTable, openTable } from '../../outputs/export/lms-table/open-table.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import { findMarkColumn, listMarkScales } from './mark-column.ts';
import { findMarkOwners, type MarkOwner } from './mark-owners.ts';
import { type Mark, noMark, parseMark } from './parse-mark.ts';
import type { MarkTable, Term } from './term.ts';
import { findWeight, type WeightOverride } from './week.ts';

const statisticLabel = /^(?:avg|min(?:imum)?|highest|lowest|st(?:d|andard)?\.? ?dev\w*)[.:]?$/i;

/** Checks whether an argument of `class term` is a table, rather than a week's folder. */
export function isMarkTable(source: string): boolean {
  const stats = statSync(splitSource(source).path, { throwIfNoEntry: false });
  return stats ? !stats.isDirectory() : /\.(?:[ct]sv|xls[xm])(?:#|$)/i.test(source);
}

/** Splits `FILE#COLUMN`. The file's own name may contain `#` too. */
function splitSource(source: string): { path: string; name?: string | undefined } {
  const [, path = source, name] = /^(.+?\.\w+)#(.+)$/.exec(source) ?? [];
  return statSync(source, { throwIfNoEntry: false }) ? { path: source } : { path, name };
}

/** Reads the marks of a term's students. Throws ClassInputError rather than guess. */
export async function readMarkTables(
  sources: readonly string[],
  weights: readonly WeightOverride[],
  term: Term,
): Promise<MarkTable[]> {
  const titleOf = (source: string) =>
    source.replace(splitSource(source).path, (path) => basename(path));
  const tables: MarkTable[] = [];
  for (const source of sources) {
    const isShared = sources.some(
      (other) => other !== source && titleOf(other) === titleOf(source),
    );
    const title = isShared ? source : titleOf(source);
    const weight = findWeight(weights, source) ?? 1;
    tables.push({ source, title, weight, ...(await readMarks(source, term)) });
  }
  return tables;
}

async function readMarks(source: string, term: Term) {
  const { path, name } = splitSource(source);
  const file = { bytes: readInputBytes(path, 'table'), path };
  const sheetFix = `Add a header that only one sheet has to the file name, as in ${path}#Exam, or save the sheet as its own file. The sheets are`;
  const opened = await openTable(file, name, term.rows, sheetFix);
  const { table } = opened;
  const column = findMarkColumn(table, path, name, findMarkOwners(term, table, -1).columns);
  const { columns, owners } = findMarkOwners(term, table, column);
  const skipped = listLabelRows(table, owners, columns);
  // Below the students, "Max" is more likely to be the best mark than the maximum.
  const firstLine =
    table.rows.find((row, index) => owners[index]!.learner && !skipped.includes(row))?.line ??
    Infinity;
  const scaleRows = skipped.filter(
    ({ line, cells }) => line < firstLine || /possible|out of/i.test(findScaleLabel(cells) ?? ''),
  );
  const marks = new Map<StoredLearner, Mark>();
  const teamMarks = new Map<StoredLearner, Mark>();
  const shortNames: string[] = [];
  const problems = table.rows.flatMap((row, index) => {
    const who = columns.map((one) => row.cells[one]!).filter(Boolean);
    if (skipped.includes(row) || isTestStudent(who, table.header)) return [];
    const text = readCell(opened, index, column);
    const mark = parseMark(text, listMarkScales(table, column, scaleRows, row));
    const report = (problem: string) => `  ${[`Line ${row.line}`, ...who].join(', ')}: ${problem}`;
    const cellProblem = findCellProblem(opened, row, column, columns);
    if (cellProblem) return report(cellProblem);
    if (mark === noMark) return [];
    const owner = owners[index]!;
    if (!owner.learner) return report(owner.problem);
    const { learner, shortName, members } = owner;
    if (shortName && isLabelRow(row, columns))
      return report(
        `this could be a statistic or ${formatLearnerName(learner)}. Write the student's full name, or remove the row.`,
      );
    if (shortName) shortNames.push(`"${shortName}" is ${formatLearnerName(learner)}`);
    if (typeof mark === 'string') return report(`"${text}" ${mark}`);
    const given = members ? teamMarks : marks;
    const recipients = members ?? [learner];
    if (recipients.some((one) => (given.get(one) ?? mark).percent !== mark.percent))
      return report('an earlier row has a different mark for them. Keep the one that counts.');
    for (const one of recipients) given.set(one, mark);
    return [];
  });
  if (problems.length > 0)
    throw new ClassInputError(
      `Can't use the marks in ${table.path}, column "${table.header[column]}":\n${problems.join('\n')}`,
      'Correct the table, then run the command again.',
    );
  if (!owners.some(({ learner }) => learner))
    throw noStudentsError(
      term.rows.map(({ learner }) => learner),
      table,
    );
  const labels = skipped.flatMap(({ cells }) => cells.find(Boolean) ?? []);
  // A student's own mark outranks their team's.
  const allMarks = new Map([...teamMarks, ...marks]);
  return { column: table.header[column]!, marks: allMarks, skipped: labels, shortNames };
}

/** Among first names, "Max" and "Min" may be students, unless those have rows of their own. */
function listLabelRows(
  { rows }: Table,
  owners: readonly MarkOwner[],
  columns: readonly number[],
): TableRow[] {
  const students = owners.filter((_, index) => !isLabelRow(rows[index]!, columns));
  const hasShortNames = students.some(({ shortName }) => shortName);
  const couldBeStudent = ({ learner, shortName }: MarkOwner) =>
    shortName
      ? hasShortNames && students.every((other) => other.learner !== learner)
      : learner !== undefined;
  return rows.filter((row, index) => isLabelRow(row, columns) && !couldBeStudent(owners[index]!));
}

/** Checks for a row such as "Points possible" or "Average". A student named Max isn't one. */
function isLabelRow({ cells }: TableRow, columns: readonly number[]): boolean {
  const personal = columns.map((column) => cells[column]!);
  const label = findScaleLabel(cells) ?? cells.find((cell) => statisticLabel.test(cell));
  if (label) return personal.every((cell) => !cell || cell === label);
  return isTotalsRow(cells) || isColumnMetadataRow(cells, personal) || isCanvasMetadataRow(cells);
}

/** Returns a cell's text. A workbook stores 80% as 0.8. */
function readCell(opened: EditableTable, index: number, column: number): string {
  const text = opened.table.rows[index]!.cells[column]!;
  const percent = Number((parseNumber(text) * 100).toFixed(8));
  const isWorkbook = opened.annotations !== undefined;
  const isPercent = isWorkbook && opened.describe(index, column).isPercent;
  return isPercent && !Number.isNaN(percent) ? `${percent}%` : text;
}

function findCellProblem(
  { annotations = [] }: EditableTable,
  { line, cells }: TableRow,
  column: number,
  studentColumns: readonly number[],
): string | undefined {
  const columns = cells[column] ? [column, ...studentColumns] : [column];
  const cell = annotations.find(
    (one) => one.line === line && columns.includes(one.column) && one.kind !== 'comment',
  );
  if (!cell) return undefined;
  return cell.kind === 'uncalculated'
    ? `the formula in ${cell.address} has no saved result. ${calculateAdvice}`
    : `${cell.address} is struck through. Clear the mark, or remove the strikethrough.`;
}
