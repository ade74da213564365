import { markup } from '../../../../text/index.ts';
import { createWorksheetParser } from '../../../inputs/assignment/moodle-worksheet.ts';
import { ClassInputError } from '../../../inputs/common/class-input-error.ts';
import { formatNameList } from '../../../inputs/common/format-name-list.ts';
import { type CellChange, changeCells } from '../../../inputs/tables/change-cells.ts';
import { findColumn } from '../../../inputs/tables/column-kinds.ts';
import { formatCsv } from '../../../inputs/tables/format-csv.ts';
import {
  formatTableNumber,
  hasDecimalCommas,
  parseMaximum,
  parseNumber,
} from '../../../inputs/tables/numbers.ts';
import { readTable, type Table } from '../../../inputs/tables/table.ts';
import {
  type Gradebook,
  type GradebookRow,
  hasNoWork,
} from '../../../points/gradebook/gradebook.ts';
import { words } from '../../pages/wording.ts';
import { createExportResult, type ExportResult } from '../export-result.ts';
import { formatGradeNotes, getGradeNotes, type LineNotes } from '../notes.ts';
import { getOutcome, listUngraded } from '../outcome.ts';
import {
  formatSection,
  type GradeProblem,
  listExcusedNames,
  type Obstacle,
  scaleOutcome,
  withProblems,
} from './grade-problems.ts';
import { matchEncoding } from './match-encoding.ts';
import { matchLearners } from './match-learners.ts';
import { createWorksheetCheck, moodleObstacles, uploadOrderAdvice } from './moodle-rules.ts';
import type { TableFile } from './table-file.ts';

/**
 * Fills a Moodle offline grading worksheet, in any language, with comments and with grades on
 * Moodle's scale. Every other byte is preserved. Throws ClassInputError for any other file.
 * Upstream: mod/assign/feedback/offline/importgradeslib.php.
 */
export function fillMoodle(gradebook: Gradebook, file: TableFile): ExportResult {
  const table = readTable(file.bytes, file.path, undefined, matchEncoding(file, gradebook.rows));
  const columns = findColumns(table);
  const match = matchLearners(gradebook.rows, file, table);
  const checkWorksheet = createWorksheetCheck(table, columns.grade);
  const parseRow = createWorksheetParser(table, null, null);
  const [firstIndex = 0] = match.learners.keys();
  const first = table.rows[firstIndex]!;
  const maxGrade = parseMaxGrade(first.cells[columns.highest]!, `${file.path}, line ${first.line}`);
  const getGrade = (row: GradebookRow) =>
    scaleOutcome(getOutcome(row, file.zeros), gradebook.of, maxGrade);
  const problems: GradeProblem[] = match.unmatched.map((one) => ({
    ...one,
    grade: getGrade(one.row),
  }));
  const usesDecimalComma = hasDecimalCommas(table.rows.map(({ cells }) => cells[columns.highest]!));
  const keptCommentIds: string[] = [];
  const changes: CellChange[] = [];
  for (const [rowIndex, row] of match.learners) {
    const { cells } = table.rows[rowIndex]!;
    const grade = getGrade(row);
    const report = (obstacle: Obstacle) => problems.push({ row, grade, obstacle });
    const write = (column: number, text: string) => changes.push({ row: rowIndex, column, text });
    if (grade === 'excused' && parseNumber(cells[columns.grade]!) >= 0)
      report(moodleObstacles.keepsGrade);
    if (typeof grade === 'string') continue;
    // A term grade has no cells.
    if (row.cells.length > 0 && hasNoWork(row.cells) && parseRow(cells).submittedMs !== null)
      report(moodleObstacles.hasNewWork);
    const obstacle = checkWorksheet(rowIndex, grade);
    // Without the cap, the best students would be the ones without a grade.
    const isCapped = obstacle === moodleObstacles.tooHigh;
    if (obstacle) report(isCapped ? moodleObstacles.capped : obstacle);
    if (obstacle === moodleObstacles.locked) continue;
    write(columns.grade, formatTableNumber(isCapped ? maxGrade : grade, usesDecimalComma));
    if (columns.comments < 0) continue;
    const comment = cells[columns.comments]!;
    if (comment === '' || isGeneratedComment(comment))
      write(columns.comments, formatFeedbackComment(gradebook, row, file.lineNotes));
    else keptCommentIds.push(row.learner.id);
  }
  const matched = [...match.learners.values()];
  const excused = matched.filter((row) => row.excused).map(({ learner }) => learner.id);
  const ungraded = listUngraded(matched, file.zeros);
  const result = createExportResult(changeCells(table, changes), ungraded, [
    ...match.remarks,
    excused.length > 0 &&
      `Excused and left unchanged (Moodle's worksheet has no way to mark this): ${excused.join(', ')}.`,
    keptCommentIds.length > 0 &&
      `Your existing comments were kept for: ${formatNameList(keptCommentIds)}.`,
    uploadOrderAdvice,
  ]);
  return withProblems(result, problems);
}

/**
 * Exports a CSV for Moodle's grade import, which matches students by ID number or email address.
 * Excused and ungraded students are left out.
 */
export function exportMoodleCsv(
  gradebook: Gradebook,
  zeros?: boolean,
  lineNotes?: LineNotes,
): ExportResult {
  const header = ['ID number', 'Email address', 'Full name', gradebook.rules.title, 'Feedback'];
  const lines: (string | number)[][] = [];
  const problems: GradeProblem[] = [];
  for (const row of gradebook.rows) {
    const grade = getOutcome(row, zeros);
    if (typeof grade === 'string') continue;
    const { id, email, name } = row.learner;
    lines.push([id, email, name, grade, formatFeedbackComment(gradebook, row, lineNotes)]);
    // The file doesn't show the grade item's maximum, which may leave room for a bonus, so don't cap.
    if (grade > gradebook.of)
      problems.push({
        row,
        grade,
        obstacle: moodleObstacles.tooHigh,
        detail: `of ${gradebook.of}`,
      });
  }
  const remarks = formatSection(
    'Excused and left out, so delete any grade that they have in Moodle',
    listExcusedNames(gradebook),
  );
  const data = formatCsv([header, ...lines]);
  const result = createExportResult(data, listUngraded(gradebook.rows, zeros), remarks);
  return withProblems(result, problems);
}

function findColumns({ header, path }: Table) {
  const grade = findColumn(header, 'grade');
  const highest = findColumn(header, 'highestGrade');
  if (findColumn(header, 'scale') >= 0)
    throw new ClassInputError(
      `${path} is for an assignment that is graded on a scale of words rather than points.`,
      'In Moodle, set its grade type to Point, then download the worksheet again.',
    );
  if (grade >= 0 && highest >= 0 && findColumn(header, 'graded') >= 0)
    return { grade, highest, comments: findColumn(header, 'comments') };
  throw new ClassInputError(
    `${path} is not an offline grading worksheet: it has only the columns ${header.join(', ')}.`,
    'In Moodle, open the assignment and choose Submissions > Actions > Download grading worksheet. The assignment must have the "Offline grading worksheet" feedback type enabled.',
  );
}

function parseMaxGrade(text: string, where: string): number {
  const points = parseMaximum(text, where);
  if (points > 0) return points;
  throw new ClassInputError(
    `${where}: the maximum grade is ${JSON.stringify(text)}, so the scale of the grades is unknown.`,
    'Download the worksheet from Moodle again.',
  );
}

/**
 * Formats a feedback comment as HTML. The points come last, because `isGeneratedComment` recognizes
 * our comments by their ending.
 */
function formatFeedbackComment(
  { rules }: Gradebook,
  row: GradebookRow,
  lineNotes?: LineNotes,
): string {
  const points = row.cells
    .map((cell, index) => {
      const { title } = rules.exercises[index]!;
      return `${title}: ${cell.points} of ${cell.of} (${words.status[cell.status]})`;
    })
    .join('; ');
  return [...formatGradeNotes(getGradeNotes(row, lineNotes)), points]
    .flatMap((note) => note.split(/\r\n?|\n/))
    .map((line) => markup`${line}`.text)
    .join(' <br>');
}

/** Detects a comment from an earlier export, which Moodle may have wrapped in a paragraph. */
function isGeneratedComment(text: string): boolean {
  return /^(?:<[^>]+>)?.+: [\d.]+ of [\d.]+ \([a-z ]+\)(?:<[^>]+>)?$/s.test(text);
}
