import { markup } from '../../../text/index.ts';
import { ClassInputError } from '../../assignment/class-input-error.ts';
import type { Gradebook, GradebookRow } from '../../gradebook/gradebook.ts';
import { formatNameList } from '../../pages/format-name-list.ts';
import { words } from '../../pages/wording.ts';
import { type CellChange, changeCells } from '../../tables/change-cells.ts';
import { countColumnNames, findColumn } from '../../tables/column-kinds.ts';
import { hasDecimalCommas, parseNumber, writeNumber } from '../../tables/numbers.ts';
import { readTable, type Table } from '../../tables/table.ts';
import { createExportResult, type ExportResult } from '../export-result.ts';
import { formatCsv } from '../format-csv.ts';
import { formatGradeNotes, getGradeNotes, type LineNotes } from '../notes.ts';
import { getOutcome } from '../outcome.ts';
import type { FilledFile } from './filled-file.ts';
import { matchLearners } from './match-learners.ts';

/**
 * Moodle's offline grading worksheet, in any language, with grades on Moodle's scale and comments. Every other byte stays as it was.
 * What Moodle reads of it is settled by its mod/assign/feedback/offline/importgradeslib.php. Throws ClassInputError for other files.
 */
export function fillMoodle(
  gradebook: Gradebook,
  file: FilledFile,
  lineNotes?: LineNotes,
): ExportResult {
  const table = readTable(file.bytes, file.path, countColumnNames);
  const columns = findColumns(table);
  const named = gradebook.rows.map((row) => ({ row, names: file.namesOf(row.learner) }));
  const match = matchLearners(named, table, [...table.rows.keys()]);
  const comma = hasDecimalCommas(table.rows.map(({ cells }) => cells[columns.highest]!));
  const ungraded: GradebookRow[] = [];
  const excused: string[] = [];
  const ownComments: string[] = [];
  const changes = [...match.learners].flatMap(([place, row]): CellChange[] => {
    const { cells, line } = table.rows[place]!;
    const outcome = getOutcome(row, file.zeros);
    if (outcome === 'ungraded') ungraded.push(row);
    if (outcome === 'excused') excused.push(row.learner.id);
    if (typeof outcome === 'string') return [];
    const highest = readHighest(cells[columns.highest]!, `${file.path}, line ${line}`);
    const scale = gradebook.of === 0 ? 1 : highest / gradebook.of;
    const grade = { row: place, column: columns.grade, text: writeNumber(outcome * scale, comma) };
    if (columns.comments < 0) return [grade];
    const comment = cells[columns.comments]!;
    if (comment === '' || isFeedbackLine(comment))
      return [
        grade,
        { row: place, column: columns.comments, text: feedbackLine(gradebook, row, lineNotes) },
      ];
    ownComments.push(row.learner.id);
    return [grade];
  });
  return createExportResult(changeCells(table, changes), ungraded, [
    ...match.remarks,
    ...(excused.length > 0
      ? [
          `Excused and left unchanged (Moodle's worksheet has no way to mark this): ${formatNameList(excused)}.`,
        ]
      : []),
    ...(ownComments.length > 0
      ? [`Your existing comments were kept for: ${formatNameList(ownComments)}.`]
      : []),
  ]);
}

/** For Moodle's grade import, which finds learners by ID number or e-mail address. Who is excused or not graded is left out. */
export function moodleImport(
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
      : [[id, email, name, outcome, feedbackLine(gradebook, row, lineNotes)]];
  });
  return createExportResult(formatCsv([header, ...lines]), ungraded);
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

function readHighest(text: string, where: string): number {
  const points = parseNumber(text);
  if (points > 0) return points;
  throw new ClassInputError(
    `${where}: the maximum grade is ${JSON.stringify(text)}, so the scale of the grades is unknown.`,
    'Download the worksheet from Moodle again.',
  );
}

/** Moodle shows a comment as HTML. The points come last, because `isFeedbackLine` knows a comment of ours by its end. */
function feedbackLine({ rules }: Gradebook, row: GradebookRow, lineNotes?: LineNotes): string {
  const points = row.cells
    .map((cell, index) => {
      const { title } = rules.exercises[index]!;
      return `${title}: ${cell.points} of ${cell.of} (${words.status[cell.status]})`;
    })
    .join('; ');
  return [...formatGradeNotes(getGradeNotes(row, lineNotes)), points]
    .flatMap((note) => note.split(/\r?\n/))
    .map((line) => markup`${line}`.text)
    .join(' <br>');
}

/** A comment of an earlier export, which Moodle may have put into a paragraph. */
function isFeedbackLine(text: string): boolean {
  return /^(?:<[^>]+>)?.+: [\d.]+ of [\d.]+ \([a-z ]+\)(?:<[^>]+>)?$/s.test(text);
}
