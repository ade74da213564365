import { markup } from '../../../text/index.ts';
import { ClassInputError } from '../../assignment/class-input-error.ts';
import { createWorksheetParser } from '../../assignment/moodle-worksheet.ts';
import type { Gradebook, GradebookRow } from '../../gradebook/gradebook.ts';
import { formatNameList } from '../../pages/format-name-list.ts';
import { words } from '../../pages/wording.ts';
import { formatLearnerName } from '../../people/learner-name.ts';
import { type CellChange, changeCells } from '../../tables/change-cells.ts';
import { countColumnNames, findColumn } from '../../tables/column-kinds.ts';
import { formatCsv } from '../../tables/format-csv.ts';
import { formatTableNumber, hasDecimalCommas, parseNumber } from '../../tables/numbers.ts';
import { readTable, type Table } from '../../tables/table.ts';
import { createExportResult, type ExportResult } from '../export-result.ts';
import { formatGradeNotes, getGradeNotes, type LineNotes } from '../notes.ts';
import { getOutcome } from '../outcome.ts';
import { formatSection, type GradeProblem, scaleOutcome, withProblems } from './grade-problems.ts';
import { matchLearners } from './match-learners.ts';
import { createWorksheetCheck, moodleObstacles, uploadOrderAdvice } from './moodle-rules.ts';
import type { TableFile } from './table-file.ts';

/**
 * Fills a Moodle offline grading worksheet, in any language, with comments and with grades on
 * Moodle's scale. Every other byte is preserved. Throws ClassInputError for any other file.
 * Upstream: mod/assign/feedback/offline/importgradeslib.php.
 */
export function fillMoodle(
  gradebook: Gradebook,
  file: TableFile,
  lineNotes?: LineNotes,
): ExportResult {
  const table = readTable(file.bytes, file.path, countColumnNames);
  const columns = findColumns(table);
  const match = matchLearners(gradebook.rows, file, table, [...table.rows.keys()]);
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
  const ungraded: GradebookRow[] = [];
  const excused: string[] = [];
  const keptCommentIds: string[] = [];
  const changes = [...match.learners].flatMap(([rowIndex, row]): CellChange[] => {
    const { cells } = table.rows[rowIndex]!;
    const outcome = getGrade(row);
    if (outcome === 'ungraded') ungraded.push(row);
    if (outcome === 'excused') excused.push(row.learner.id);
    if (outcome === 'excused' && parseNumber(cells[columns.grade]!) >= 0)
      problems.push({ row, grade: outcome, obstacle: moodleObstacles.keepsGrade });
    if (typeof outcome === 'string') return [];
    if (hasNoWork(row) && parseRow(cells).submittedMs !== null)
      problems.push({ row, grade: outcome, obstacle: moodleObstacles.hasNewWork });
    const obstacle = checkWorksheet(rowIndex, outcome);
    // Without the cap, the best students would be the ones without a grade.
    const isCapped = obstacle === moodleObstacles.tooHigh;
    if (obstacle)
      problems.push({
        row,
        grade: outcome,
        obstacle: isCapped ? moodleObstacles.capped : obstacle,
      });
    if (obstacle === moodleObstacles.locked) return [];
    const grade = {
      row: rowIndex,
      column: columns.grade,
      text: formatTableNumber(isCapped ? maxGrade : outcome, usesDecimalComma),
    };
    if (columns.comments < 0) return [grade];
    const comment = cells[columns.comments]!;
    if (comment === '' || isGeneratedComment(comment))
      return [
        grade,
        {
          row: rowIndex,
          column: columns.comments,
          text: formatFeedbackComment(gradebook, row, lineNotes),
        },
      ];
    keptCommentIds.push(row.learner.id);
    return [grade];
  });
  const result = createExportResult(changeCells(table, changes), ungraded, [
    ...match.remarks,
    ...(excused.length > 0
      ? [
          `Excused and left unchanged (Moodle's worksheet has no way to mark this): ${excused.join(', ')}.`,
        ]
      : []),
    ...(keptCommentIds.length > 0
      ? [`Your existing comments were kept for: ${formatNameList(keptCommentIds)}.`]
      : []),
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
  const ungraded = gradebook.rows.filter((row) => getOutcome(row, zeros) === 'ungraded');
  const lines = gradebook.rows.flatMap((row) => {
    const outcome = getOutcome(row, zeros);
    const { id, email, name } = row.learner;
    return typeof outcome === 'string'
      ? []
      : [[id, email, name, outcome, formatFeedbackComment(gradebook, row, lineNotes)]];
  });
  // The file doesn't show the grade item's maximum, which may leave room for a bonus, so don't cap.
  const problems = gradebook.rows.flatMap((row): GradeProblem[] => {
    const grade = getOutcome(row, zeros);
    const isTooHigh = typeof grade === 'number' && grade > gradebook.of;
    return isTooHigh
      ? [{ row, grade, obstacle: moodleObstacles.tooHigh, detail: `of ${gradebook.of}` }]
      : [];
  });
  const excused = gradebook.rows
    .filter((row) => row.excused)
    .map(({ learner }) => formatLearnerName(learner));
  const remarks = formatSection(
    'Excused and left out, so delete any grade that they have in Moodle',
    excused,
  );
  return withProblems(
    createExportResult(formatCsv([header, ...lines]), ungraded, remarks),
    problems,
  );
}

function hasNoWork({ cells }: GradebookRow): boolean {
  return (
    cells.length > 0 &&
    cells.every(({ status, override }) => status === 'not-submitted' && override === null)
  );
}

function findColumns({ header, path }: Table) {
  const [grade, highest] = [findColumn(header, 'grade'), findColumn(header, 'highestGrade')];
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
  const points = parseNumber(text);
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
