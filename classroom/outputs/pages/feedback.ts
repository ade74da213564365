// Decides what a student's feedback says, for both its Markdown and HTML forms. `row` is the
// student's gradebook row, a `cell` is their grade for one exercise, and a `record` holds that
// exercise's test results. `of` is the maximum points, and `words` has the sentences.

import type { ExerciseMetadata } from '../../../exercises/index.ts';
import {
  escapeMarkdown,
  findBlockingTests,
  formatBlockQuote,
  formatCodeBlock,
  formatExerciseMarkdown,
  type GradedExercise,
  getGroupRows,
  type ReportedExercise,
  type ResultRecord,
} from '../../../grader/index.ts';
import { formatList } from '../../../text/words.ts';
import type { PlacedComment } from '../../points/adjustments/place-comments.ts';
import { type GradebookCell, isDecided, takesPenalty } from '../../points/gradebook/cell.ts';
import type { GradebookRow } from '../../points/gradebook/gradebook.ts';
import { internalMaxPoints, roundPoints } from '../../points/gradebook/points.ts';
import { listWithheldSteps, rescoreRecord } from '../../points/gradebook/rescore-record.ts';
import { describeManualPenalty, words } from './wording.ts';

/**
 * Feedback on one exercise: the gradebook cell, and as much of the result record as the student may
 * see.
 */
export interface ExerciseFeedback {
  readonly exercise: ReportedExercise & Pick<ExerciseMetadata, 'steps'>;
  readonly cell: GradebookCell;
  readonly record: ResultRecord | null;
  readonly comments?: readonly PlacedComment[];
}

/** Everything that goes into one student's feedback. */
export interface Feedback {
  readonly title: string;
  readonly row: GradebookRow;
  readonly of: number;
  readonly parts: readonly ExerciseFeedback[];
}

/** Formats a student's feedback as Markdown. */
export function formatFeedbackMarkdown(feedback: Feedback): string {
  const { title, row } = feedback;
  const { learner } = row;
  const total = formatTotalPoints(feedback);
  const blocks = [
    `# ${escapeMarkdown(`${title}: ${learner.name}`)}`,
    total && `**${total}**`,
    ...[...describeAuthors(row), ...listGeneralNotes(row)].map(escapeMarkdown),
    row.comment ? `${words.comments}:\n\n${formatBlockQuote(row.comment)}` : '',
    learner.problem ? formatCodeBlock(learner.problem) : '',
    learner.remarks.length > 0
      ? `${words.leftOut}\n\n${formatCodeBlock(learner.remarks.join('\n'))}`
      : '',
    ...listFeedbackExercises(feedback).map((part) => formatExercise(row, part)),
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

/**
 * Formats the student's total. Returns an empty string if nothing is graded yet or the student is
 * excused.
 */
export function formatTotalPoints({ row, of }: Pick<Feedback, 'row' | 'of'>): string {
  const { excused, undecided, total } = row;
  if (excused || (undecided > 0 && undecided === of)) return '';
  if (undecided === 0) return words.total(total, of);
  return words.totalSoFar(total, roundPoints(of - undecided), undecided);
}

/** Says who wrote a team's work, so that a student who is missing or misplaced can speak up. */
export function describeAuthors({ authors = [], cells }: GradebookRow): string[] {
  const submittedCount = cells.filter(({ attempt }) => attempt !== null).length;
  return authors.map(({ names, exercises }) =>
    words.authors(
      formatList(names),
      exercises.length < submittedCount ? formatList(exercises) : '',
    ),
  );
}

/** Returns notes about a student's submission as a whole. */
export function listGeneralNotes(row: GradebookRow): string[] {
  if (row.excused) return [words.excused];
  return [
    ...(isUnreadable(row) ? [words.unreadable] : []),
    ...(hasUniformLateness(row) ? describeLatePenalties(row) : []),
  ];
}

/** Describes the late penalty: one sentence overall, or one per exercise if they differ. */
export function describeLatePenalties(row: GradebookRow): string[] {
  const late = row.excused ? [] : row.cells.filter(isPenalized);
  const describe = ({ lateMs, percentOff }: GradebookCell) => words.late(lateMs, percentOff);
  return hasUniformLateness(row)
    ? late.slice(0, 1).map(describe)
    : late.map((cell) => `${cell.exercise}: ${describe(cell)}`);
}

/**
 * Returns the exercises to include. An unreadable submission has none, because one general note
 * covers it.
 */
export function listFeedbackExercises({ row, parts }: Feedback): readonly ExerciseFeedback[] {
  if (isUnreadable(row)) return [];
  if (!row.excused) return parts;
  // On the assignment's scale, an excused student's points would look like a grade.
  return parts.map((part) => ({ ...part, cell: { ...part.cell, of: internalMaxPoints } }));
}

/** Returns the notes shown next to one exercise's results. */
export function listExerciseNotes(
  row: GradebookRow,
  { cell, exercise, record }: ExerciseFeedback,
): string[] {
  // Records that were graded before Node 26 was required may have this problem.
  const notes = record?.problem?.kind === 'old-node' ? [record.problem.message] : [];
  if (cell.status === 'not-submitted') notes.push(words.notSubmitted);
  if (cell.status === 'not-gradable' && !cell.override)
    notes.push(lacksFile(cell) ? words.noGradableFile : words.notGradable);
  if (cell.status === 'waiting') notes.push(words.waiting);
  if (cell.held && !row.excused) notes.push(words.held);
  else if (cell.attempts > 1) notes.push(words.attempt(cell.attempt!));
  if (row.excused) return notes;
  if (!cell.override) notes.push(...explainWithheldPoints({ cell, exercise, record }));
  if (isPenalized(cell) && !hasUniformLateness(row))
    notes.push(words.lateExercise(cell.lateMs, cell.percentOff));
  for (const groupOverride of cell.groups)
    notes.push(
      endSentence(words.group(groupOverride, exercise.points[groupOverride.group] ?? 0, cell.of)),
    );
  if (cell.override)
    notes.push(endSentence(words.override(cell.override.points, cell.override.reason)));
  return [...notes, ...describeManualPenalty(cell)];
}

/** Checks whether an exercise lacks points because of what was submitted, which the student can fix. */
export function lacksFile({ job, override, open, held }: GradebookCell): boolean {
  return job === null && override === null && !open && !held;
}

/** Adds a final period. Teachers often leave it out of a reason, and another sentence follows. */
function endSentence(text: string): string {
  return text.replace(/(?<=[\p{L}\p{N}])$/u, '.');
}

/**
 * Formats an exercise's score, such as `6 of 10`. Returns an empty string if it isn't graded yet or
 * the student is excused.
 */
export function formatExerciseScore({ excused }: GradebookRow, { cell }: ExerciseFeedback): string {
  return excused || !isDecided(cell) ? '' : `${cell.points} of ${cell.of}`;
}

/**
 * Returns the record to show, with the points that count. Returns null if there's no verdict on the
 * work, so students never see our own errors.
 */
export function getVisibleRecord({
  record,
  cell,
  exercise,
}: ExerciseFeedback): ResultRecord | null {
  if (cell.held || cell.status === 'not-gradable' || cell.status === 'waiting') return null;
  return record && rescoreRecord(cell, exercise, record);
}

/** Checks that the submission couldn't be read and has no manual points. */
function isUnreadable({ learner, cells }: GradebookRow): boolean {
  return learner.problem !== null && !cells.some(isDecided);
}

/**
 * Checks whether lateness cost any points. It doesn't if the penalty is waived or the exercise
 * isn't graded yet.
 */
function isPenalized(cell: GradebookCell): boolean {
  return cell.percentOff > 0 && takesPenalty(cell) && isDecided(cell);
}

function hasUniformLateness({ cells }: GradebookRow): boolean {
  const counting = cells.filter((cell) => cell.attempt !== null && isDecided(cell));
  const kinds = counting.map((cell) => `${cell.lateMs} ${isPenalized(cell)}`);
  return new Set(kinds).size < 2;
}

function formatExercise(row: GradebookRow, part: ExerciseFeedback): string {
  const { exercise } = part;
  const record = getVisibleRecord(part);
  const score = formatExerciseScore(row, part);
  const notes = [...listExerciseNotes(row, part), score && !record ? `Score: ${score}.` : ''];
  const note = notes.filter(Boolean).map(escapeMarkdown).join(' ');
  // The tests' own points would read as the grade.
  const graded = record && (score ? { ...record, points: part.cell.points } : record);
  const body = graded
    ? [formatExerciseMarkdown({ exercise, record: graded }, note)]
    : [`## ${escapeMarkdown(exercise.title)} (${escapeMarkdown(exercise.id)})`, note];
  const lineComments = part.comments ?? [];
  const comments = lineComments.length > 0 ? [`### ${words.comments}`] : [];
  for (const { line, text, code } of lineComments) {
    comments.push(formatCodeBlock(code.map((one) => `${one.line}  ${one.text}`).join('\n')));
    comments.push(formatBlockQuote(`Line ${line}: ${text}`));
  }
  return [...body, ...comments].filter(Boolean).join('\n\n');
}

/**
 * Explains why passing tests earned no points: their group's first test doesn't pass, their share
 * is too small, or only completed steps or exercises count (`cell.count`).
 */
export function explainWithheldPoints({ cell, exercise, record }: ExerciseFeedback): string[] {
  if (!record || !isDecided(cell)) return [];
  if (!cell.count) return explainWithheldGroups(cell, { exercise, record });
  const withheldSteps = listWithheldSteps(cell, exercise, record);
  if (withheldSteps.length === 0) return [];
  return [
    words.count[cell.count],
    ...(cell.count === 'steps' ? withheldSteps.map(words.heldStep) : []),
  ];
}

function explainWithheldGroups(
  cell: GradebookCell,
  { exercise, record }: GradedExercise,
): string[] {
  const blockingTests = findBlockingTests(record.groups ? record.tests : []);
  return getGroupRows({ exercise, record }).flatMap(({ group, passedCount, testCount, worth }) => {
    if (passedCount === 0 || cell.groups.some((manual) => manual.group === group)) return [];
    const blocking = blockingTests.find((test) => test.group === group);
    if (blocking) return words.blockedGroup(blocking);
    return worth > 0 && worth * passedCount < testCount ? words.roundedToZero(group) : [];
  });
}
