import { isUtf8 } from 'node:buffer';
import { distance } from 'fastest-levenshtein';
import { ClassInputError } from '../../../inputs/common/class-input-error.ts';
import {
  findScoreColumns,
  isCanvasMetadataRow,
  isExcusedScore,
  isPointsRow,
  listPartialMatches,
} from '../../../inputs/tables/canvas-gradebook.ts';
import { type CellChange, changeCells } from '../../../inputs/tables/change-cells.ts';
import {
  formatTableNumber,
  hasDecimalCommas,
  parseMaximum,
  parseNumber,
} from '../../../inputs/tables/numbers.ts';
import { readTable, type Table } from '../../../inputs/tables/table.ts';
import type { Gradebook, GradebookRow } from '../../../points/gradebook/gradebook.ts';
import { createExportResult, type ExportResult } from '../export-result.ts';
import { getOutcome, listUngraded } from '../outcome.ts';
import { type GradeProblem, type Obstacle, scaleOutcome, withProblems } from './grade-problems.ts';
import { matchEncoding } from './match-encoding.ts';
import { matchLearners } from './match-learners.ts';
import type { TableFile } from './table-file.ts';

/**
 * The column that receives the scores. `maxPoints` is its value in Canvas, or null for a new
 * column.
 */
interface ScoreColumn {
  readonly index: number;
  readonly maxPoints: number | null;
}

const obstacles = {
  unavailable: {
    reason: 'Skipped because Canvas ignores grades in cells marked N/A',
    fix: "In Canvas, assign the work to them, or post its grades if it's graded anonymously. Then export the gradebook again. If they need no grade, use class excuse.",
  },
  excused: {
    reason: 'Skipped because they are excused (EX) in Canvas, but not in this class',
    fix: 'Excuse them here too with class excuse, or clear the cell so that the grade can be filled in.',
  },
} as const satisfies Record<string, Obstacle>;

/**
 * Fills the assignment's column in a Canvas gradebook export with the totals, on Canvas's scale.
 * Every other byte is preserved. Canvas only reads "Points Possible" for new assignments. Throws
 * ClassInputError if the file isn't a Canvas export or the column is ambiguous.
 * Upstream: lib/gradebook_importer.rb.
 */
export function fillCanvas(gradebook: Gradebook, file: TableFile): ExportResult {
  const table = readTable(
    file.bytes,
    file.path,
    undefined,
    matchEncoding(file, gradebook.rows, file.column ?? gradebook.rules.title),
  );
  requireCanvasGradebook(table);
  const { learners, unmatched, remarks } = matchLearners(
    gradebook.rows,
    file,
    table,
    isCanvasMetadataRow,
  );
  const { title } = gradebook.rules;
  const name = file.column ?? title;
  const column = findScoreColumn(table, name, file.column !== undefined);
  const getGrade = (row: GradebookRow) =>
    scaleOutcome(getOutcome(row, file.zeros), gradebook.of, column.maxPoints ?? gradebook.of);
  const problems: GradeProblem[] = unmatched.map((one) => ({ ...one, grade: getGrade(one.row) }));
  const usesDecimalComma = hasDecimalCommas(
    table.rows.find(({ cells }) => isPointsRow(cells))?.cells ?? [],
  );
  const changes = [...learners].flatMap(([rowIndex, row]): CellChange[] => {
    const current = table.rows[rowIndex]!.cells[column.index] ?? '';
    const grade = getGrade(row);
    const obstacle = findCellObstacle(current);
    if (obstacle && typeof grade === 'number') problems.push({ row, grade, obstacle });
    if (obstacle || grade === 'ungraded') return [];
    if (grade === 'excused') return [{ row: rowIndex, column: column.index, text: 'EX' }];
    const score = formatTableNumber(grade, usesDecimalComma);
    if (parseNumber(current) === parseNumber(score)) return [];
    return [{ row: rowIndex, column: column.index, text: score }];
  });
  const isNew = column.maxPoints === null;
  const points = formatTableNumber(gradebook.of, usesDecimalComma);
  const data = changeCells(
    table,
    isNew ? addColumn(table, changes, column.index, title, points) : changes,
  );
  const isPartial = listPartialMatches(table.header, name).includes(column.index);
  const rejection = describeRejection(table, file, table.header[column.index] ?? title);
  const added = `${file.path} has no column "${title}", so one was added. Canvas will create a new assignment for it, worth ${gradebook.of} points.`;
  const result = createExportResult(data, listUngraded([...learners.values()], file.zeros), [
    isPartial && `The grades are in the column "${table.header[column.index]}".`,
    ...remarks,
    rejection ?? (isNew && added),
  ]);
  return withProblems({ ...result, complete: result.complete && !rejection }, problems);
}

export function noCanvasGradebookError(): ClassInputError {
  return new ClassInputError(
    'Canvas can only import a gradebook that it exported.',
    "Pass your course's gradebook export: --into grades.csv",
  );
}

function findCellObstacle(text: string): Obstacle | undefined {
  if (/^n\/a$/i.test(text)) return obstacles.unavailable;
  return isExcusedScore(text) ? obstacles.excused : undefined;
}

/** Returns why Canvas would import none of the grades in the column with this name. */
function describeRejection(
  { header, path }: Table,
  { bytes }: TableFile,
  name: string,
): string | undefined {
  const [total] =
    /(?:Current|Final) (?:Score|Points|Grade)|Override (?:Score|Grade)/.exec(name) ?? [];
  if (total)
    return `Canvas will ignore the column "${name}", because it uses "${total}" for its own totals. Give the assignment a different title.`;
  if (!/^(?:Student|LastName,FirstName),ID,(?:.*,)?Section\b/.test(header.join()))
    return `Canvas will reject ${path}, because its first columns, up to "Section", were moved or deleted. Export the gradebook again.`;
  if (isUtf8(bytes)) return undefined;
  return `Canvas will reject ${path}, because it isn't in UTF-8. Save it as "CSV UTF-8", or export the gradebook again.`;
}

function requireCanvasGradebook({ header, path }: Table): void {
  const has = (name: string) => header.includes(name);
  if ((has('Student') || (has('LastName') && has('FirstName'))) && has('ID')) return;
  throw new ClassInputError(
    `${path} has no column "${has('ID') ? 'Student' : 'ID'}", so it isn't a Canvas gradebook.`,
    'In Canvas, choose Grades > Export > Export Entire Gradebook.',
  );
}

/**
 * Finds the assignment's column. Throws instead of guessing if the title matches several columns,
 * or only nearly matches one.
 */
function findScoreColumn(table: Table, name: string, isExplicit: boolean): ScoreColumn {
  const { header, path } = table;
  const formatColumns = (indexes: readonly number[]) =>
    indexes.map((i) => `"${header[i]}"`).join(', ');
  const matches = findScoreColumns(header, name);
  if (matches.length > 1)
    throw new ClassInputError(
      `${path} has ${matches.length} columns for "${name}": ${formatColumns(matches)}.`,
      `Choose one: --column '${header[matches[0]!]}'`,
    );
  if (matches.length === 1)
    return { index: matches[0]!, maxPoints: getPointsPossible(table, matches[0]!) };
  const similar = [...header.keys()].filter((index) => isSimilarTitle(header[index]!, name));
  const near = [...new Set([...similar, ...listPartialMatches(header, name)])];
  if (near.length > 0 || isExplicit)
    throw new ClassInputError(
      `${path} has no column "${name}"${near.length > 0 ? `, but it does have ${formatColumns(near)}` : ''}.`,
      `Use the column's name as it appears in the header row: --column ${near.length > 0 ? `'${header[near[0]!]}'` : 'NAME'}`,
    );
  return { index: header.length, maxPoints: null };
}

function isSimilarTitle(name: string, title: string): boolean {
  const normalize = (text: string) =>
    text
      .replace(/ \(\d+\)$/, '')
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]/gu, '');
  const a = normalize(name);
  const b = normalize(title);
  // "Week 1" and "Week 2" are different assignments, however similar the names are.
  return (
    a === b ||
    (a.replace(/\d/g, '') !== b.replace(/\d/g, '') && a.length > 4 && distance(a, b) === 1)
  );
}

/**
 * Returns the assignment's maximum points in Canvas. Throws ClassInputError if the file doesn't
 * have them.
 */
function getPointsPossible({ header, path, rows }: Table, column: number): number {
  const row = rows.find(({ cells }) => isPointsRow(cells));
  const text = row?.cells[column] ?? '';
  const points = parseMaximum(text, `${path}, "Points Possible" for "${header[column]}"`);
  if (points > 0) return points;
  const problem = row
    ? `${path}, line ${row.line}: "${header[column]}" has ${JSON.stringify(text)} for "Points Possible"`
    : `${path} has no row "Points Possible"`;
  throw new ClassInputError(
    `${problem}, so the scale of the grades is unknown.`,
    "Set the assignment's points in Canvas, then export the gradebook again.",
  );
}

/** Returns the changes that add a column: its header, its points, and a cell in every row. */
function addColumn(
  { rows }: Table,
  scores: readonly CellChange[],
  column: number,
  title: string,
  points: string,
): CellChange[] {
  const scoreByRow = new Map(scores.map(({ row, text }) => [row, text]));
  const cells = rows.map(({ cells }, row) => {
    return { row, column, text: scoreByRow.get(row) ?? (isPointsRow(cells) ? points : '') };
  });
  return [{ row: -1, column, text: title }, ...cells];
}
