import { pluralize } from '../../../../text/words.ts';
import { formatLearnerName } from '../../../inputs/assignment/learner-name.ts';
import { isColumnMetadataRow, isTotalsRow } from '../../../inputs/assignment/roster-cells.ts';
import { ClassInputError } from '../../../inputs/common/class-input-error.ts';
import { formatNameList } from '../../../inputs/common/format-name-list.ts';
import { isCanvasGradebook } from '../../../inputs/tables/canvas-gradebook.ts';
import { findColumn } from '../../../inputs/tables/column-kinds.ts';
import { isXlsx } from '../../../inputs/tables/file-format.ts';
import { parseNumber } from '../../../inputs/tables/numbers.ts';
import { calculateAdvice } from '../../../inputs/tables/workbook.ts';
import type { Gradebook, GradebookRow } from '../../../points/gradebook/gradebook.ts';
import { roundPoints } from '../../../points/gradebook/points.ts';
import { createExportResult, type ExportResult } from '../export-result.ts';
import { getOutcome, listUngraded } from '../outcome.ts';
import { fillCanvas } from './canvas.ts';
import { findRows, noStudentsError, type RowMatches } from './find-rows.ts';
import {
  findGradeColumn,
  findScaleLabel,
  isScaleAmbiguous,
  listScales,
  type Scale,
} from './grade-column.ts';
import {
  duplicatedRows,
  formatSection,
  type GradeProblem,
  listExcusedNames,
  scaleOutcome,
  withProblems,
} from './grade-problems.ts';
import { fillMoodle } from './moodle.ts';
import { createWorksheetCheck } from './moodle-rules.ts';
import { type EditableTable, openTable } from './open-table.ts';
import { listStudents, type TableFile } from './table-file.ts';
import { explainUncalculated, listUncalculated } from './uncalculated.ts';

/** The reasons why a grade can't be written, each with its fix. */
const obstacles = {
  missing: { reason: 'Not in the table', fix: 'Add their rows, or enter their grades yourself.' },
  uncalculated: {
    reason: 'Not found, possibly because some ids or names are formulas with no saved result',
    fix: calculateAdvice,
  },
  ambiguous: {
    reason: "Skipped because the id and name don't clearly identify their row",
    fix: 'Correct the id or name in the table, or add a column of ids.',
  },
  duplicated: duplicatedRows,
  formula: {
    reason: 'Skipped because their cell contains a formula',
    fix: 'Clear the cell so that the grade can be filled in.',
  },
  merged: { reason: 'Skipped because their cell is merged with others', fix: 'Unmerge it.' },
  text: {
    reason: 'Skipped because their cell contains text',
    fix: 'Clear the cell so that the grade can be filled in.',
  },
} as const;

/** The placeholders that Moodle and Blackboard put in a cell that has no grade yet. */
const noGradePattern = /^(?:[-–—]*|needs (?:grading|marking)(?:\(.*\))?|in progress)$/i;

/** An open table, with the column that receives the grades and the students' rows. */
interface FillTarget extends EditableTable {
  readonly column: number;
  readonly found: RowMatches;
}

/**
 * Fills the assignment's column in any CSV or .xlsx table with the totals, leaving all other cells
 * unchanged. Canvas gradebooks and Moodle worksheets get platform-specific handling. Throws
 * ClassInputError if the sheet, column or scale is ambiguous.
 */
export async function fillTable(grades: Gradebook, file: TableFile): Promise<ExportResult> {
  const name = file.column ?? grades.rules.title;
  const opened = await openTable(file, name, grades.rows);
  const platformResult = fillForPlatform(opened.table.header, grades, file);
  if (platformResult) return platformResult;
  const { table } = opened;
  const uncalculated = listUncalculated(opened);
  const aboveRows = uncalculated.filter(({ line }) => line < (table.rows[0]?.line ?? Infinity));
  const column = explainUncalculated(aboveRows, () =>
    findGradeColumn(table, name, file.column !== undefined),
  );
  const students = listStudents(grades.rows, file);
  const found = explainUncalculated(uncalculated, () => {
    const matches = findRows(students, table, column);
    if (matches.rows.size === 0) throw noStudentsError(students, table);
    return matches;
  });
  if (found.columns.includes(column))
    throw new ClassInputError(
      `The column "${table.header[column]}" in ${table.path} contains the students' names.`,
      'Choose the column for the grades with --column.',
    );
  return fillColumn({ ...opened, column, found }, grades, file);
}

function fillForPlatform(
  header: readonly string[],
  grades: Gradebook,
  file: TableFile,
): ExportResult | undefined {
  if (isXlsx(file.bytes) || file.outOf !== undefined) return undefined;
  const withRemark = (filled: ExportResult, kind: string, scale: string) => {
    const remark = `${file.path} is ${kind}, so the grades are scaled to its ${scale}.`;
    return { ...filled, remarks: [remark, ...filled.remarks] };
  };
  if (isCanvasGradebook(header) && header.some((name) => name.startsWith('SIS ')))
    return withRemark(fillCanvas(grades, file), 'a Canvas gradebook', '"Points Possible" row');
  if (findColumn(header, 'graded') < 0 || file.column !== undefined) return undefined;
  return withRemark(fillMoodle(grades, file), 'a Moodle worksheet', 'maximum grade');
}

/**
 * Writes each grade that has a usable cell, and reports what was replaced and who was skipped.
 * Excused and ungraded students, whose outcome is a string rather than points, are left unchanged.
 */
function fillColumn(target: FillTarget, grades: Gradebook, file: TableFile): ExportResult {
  const { table, column, found } = target;
  const { outOf, source } = chooseScale(target, grades, file);
  const written = new Map<number, number>();
  const problems: GradeProblem[] = [];
  const checkWorksheet = createWorksheetCheck(table, column);
  const aboveMax: string[] = [];
  const replaced: string[] = [];
  let unchangedCount = 0;
  for (const row of grades.rows) {
    const grade = scaleOutcome(getOutcome(row, file.zeros), grades.of, outOf);
    if (typeof grade === 'string') continue;
    const cell = findGradeCell(target, row);
    if ('obstacle' in cell) {
      problems.push({ row, grade, ...cell, obstacle: obstacles[cell.obstacle] });
      continue;
    }
    const obstacle = checkWorksheet(cell.rowIndex, grade);
    if (!obstacle && grade > outOf)
      aboveMax.push(`${formatLearnerName(row.learner)} gets ${grade}`);
    if (obstacle) problems.push({ row, grade, obstacle });
    else if (cell.before === grade) unchangedCount += 1;
    else {
      written.set(cell.rowIndex, grade);
      if (!Number.isNaN(cell.before))
        replaced.push(`${formatLearnerName(row.learner)}: ${cell.before} is now ${grade}`);
    }
  }
  const ungraded = listUngraded(grades.rows, file.zeros);
  const unknownRows = [...found.unknown].filter(([rowIndex]) => !isMetadataRow(target, rowIndex));
  const filled = createExportResult(target.write(column, written), ungraded, [
    `${table.path}: the column "${table.header[column]}" has ${pluralize(written.size + unchangedCount, 'grade')} from this class.`,
    `They are out of ${outOf}, ${source}`,
    `Students were matched by ${[...new Set(found.columns)].map((index) => `"${table.header[index]}"`).join(', ')}.`,
    ...formatSection('Replaced', replaced),
    ...formatSection('Above the maximum, so check that your gradebook accepts them', aboveMax),
    ...formatSection('Excused, so their cells are unchanged', listExcusedNames(grades)),
    unknownRows.length > 0 &&
      `Not in the class, so their rows are unchanged: ${formatNameList(unknownRows.map(([, name]) => name))}.`,
  ]);
  return withProblems(filled, problems);
}

function findGradeCell(
  target: FillTarget,
  { learner }: GradebookRow,
): { rowIndex: number; before: number } | { obstacle: keyof typeof obstacles; detail?: string } {
  const { table, column, found } = target;
  const rowIndexes = found.rows.get(learner.id) ?? [];
  const [rowIndex, ...others] = rowIndexes.filter((candidate) => !found.ambiguous.has(candidate));
  const detail = rowIndexes.map((candidate) => `line ${table.rows[candidate]!.line}`).join(', ');
  const hasBlankIds = () =>
    listUncalculated(target).some((cell) => found.columns.includes(cell.column));
  if (rowIndexes.length === 0 && hasBlankIds()) return { obstacle: 'uncalculated' };
  if (rowIndex === undefined)
    return { obstacle: rowIndexes.length > 0 ? 'ambiguous' : 'missing', detail };
  if (others.length > 0) return { obstacle: 'duplicated', detail };
  const { isFormula, isMerged } = target.describe(rowIndex, column);
  if (isFormula || isMerged) return { obstacle: isFormula ? 'formula' : 'merged', detail };
  const text = table.rows[rowIndex]!.cells[column]!;
  const before = getCellNumber(target, rowIndex);
  if (!Number.isNaN(before) || noGradePattern.test(text)) return { rowIndex, before };
  return { obstacle: 'text', detail: `${detail} has "${text}"` };
}

/** Returns the number that a cell displays, or NaN if there is none. */
function getCellNumber({ table, column, describe }: FillTarget, rowIndex: number): number {
  const text = table.rows[rowIndex]!.cells[column]!;
  const number = parseNumber(text.replace(/ ?%$/, ''));
  const isFraction = describe(rowIndex, column).isPercent && !text.endsWith('%');
  return isFraction ? roundPoints(number * 100) : number;
}

function isMetadataRow({ table, found }: FillTarget, rowIndex: number): boolean {
  const { cells } = table.rows[rowIndex]!;
  const personal = found.columns.map((column) => cells[column]!);
  return (
    findScaleLabel(cells) !== undefined ||
    isTotalsRow(cells) ||
    isColumnMetadataRow(cells, personal)
  );
}

/**
 * Determines the column's maximum points. `--out-of` wins, then a scale that the table states, and
 * then the assignment's own. Throws ClassInputError if the table contradicts itself or hints at a
 * scale without stating it. `source` completes the sentence that reports the result.
 */
function chooseScale(target: FillTarget, grades: Gradebook, { outOf }: TableFile): Scale {
  const { table, column, found } = target;
  const header = table.header[column]!;
  const { title } = grades.rules;
  const rowIndexes = new Set([...found.rows.values()].flat());
  const scaleError = (problem: string, fix = 'Specify its maximum points, such as --out-of 100.') =>
    new ClassInputError(`${table.path}: the scale of "${header}" is unclear. ${problem}`, fix);
  const percents = [...rowIndexes].filter(
    (rowIndex) => target.describe(rowIndex, column).isPercent,
  );
  if (percents.length > 0 && (outOf ?? 100) !== 100)
    throw scaleError(`Its cells show percentages, but --out-of is ${outOf}.`, 'Remove --out-of.');
  if (outOf !== undefined) return { outOf, source: 'according to --out-of.' };
  const scales = listScales(table, column, rowIndexes, title);
  if (percents.length > 0) scales.push({ outOf: 100, source: 'the format of its cells' });
  const [first] = scales;
  const other = scales.find((scale) => scale.outOf !== first!.outOf);
  if (first && other)
    throw scaleError(
      `It's ${first.outOf} according to ${first.source}, but ${other.outOf} according to ${other.source}.`,
    );
  if (isScaleAmbiguous(header, title) && scales.every(({ source }) => source === 'its name'))
    throw scaleError('Its name may refer to something other than points.');
  if (first) return { outOf: first.outOf, source: `according to ${first.source}.` };
  const firstRow = Math.min(...rowIndexes);
  const ambiguousRow = table.rows.find(({ cells }, rowIndex) => {
    const isNameless =
      rowIndex < firstRow && !found.unknown.has(rowIndex) && !isMetadataRow(target, rowIndex);
    const isFilled = /\d/.test(cells[column]!) || target.describe(rowIndex, column).isFormula;
    return isFilled && !rowIndexes.has(rowIndex) && (isNameless || findScaleLabel(cells));
  });
  if (ambiguousRow) throw scaleError(`Line ${ambiguousRow.line} may specify it, but is ambiguous.`);
  const maxGrade = Math.max(grades.of, ...grades.rows.map(({ total }) => total));
  const rowOverMax = [...rowIndexes, ...found.unknown.keys()].find(
    (rowIndex) => !isMetadataRow(target, rowIndex) && getCellNumber(target, rowIndex) > maxGrade,
  );
  if (rowOverMax !== undefined)
    throw scaleError(
      `Line ${table.rows[rowOverMax]!.line} has ${getCellNumber(target, rowOverMax)}, but the grades are out of ${grades.of}.`,
    );
  const source =
    "as in the assignment, because the table doesn't specify a scale. To change it, use --out-of.";
  return { outOf: grades.of, source };
}
