import type { ExerciseMetadata } from '../../exercises/index.ts';
import type { ReportedExercise, ResultRecord } from '../../grader/index.ts';
import {
  escapeMarkdown,
  findBlockingTests,
  formatBlockQuote,
  formatCodeBlock,
  formatExerciseMarkdown,
  isFailure,
} from '../../grader/index.ts';
import type { PlacedComment } from '../adjustments/place-comments.ts';
import { type Cell, isDecided, takesPenalty } from '../gradebook/cell.ts';
import { countRecord, listHeldSteps } from '../gradebook/counted.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import { ownPoints, roundPoints } from '../gradebook/points.ts';
import { tellPenalty, words } from './wording.ts';

/** One exercise as a learner reads of it: the cell of the gradebook, and the record as far as they may see it. */
export interface FeedbackPart {
  readonly exercise: ReportedExercise & Pick<ExerciseMetadata, 'steps'>;
  readonly cell: Cell;
  readonly record: ResultRecord | null;
  readonly comments?: readonly PlacedComment[];
}

/** What one learner reads. */
export interface Feedback {
  readonly title: string;
  readonly row: GradebookRow;
  readonly of: number;
  readonly parts: readonly FeedbackPart[];
}

/** A learner's feedback as Markdown. */
export function feedbackMarkdown(feedback: Feedback): string {
  const { title, row } = feedback;
  const { learner } = row;
  const total = tellTotal(feedback);
  const blocks = [
    `# ${escapeMarkdown(`${title}: ${learner.name}`)}`,
    total && `**${total}**`,
    ...generalNotes(row).map(escapeMarkdown),
    row.comment ? `${words.comments}:\n\n${formatBlockQuote(row.comment)}` : '',
    learner.problem ? formatCodeBlock(learner.problem) : '',
    learner.remarks.length > 0
      ? `${words.leftOut}\n\n${formatCodeBlock(learner.remarks.join('\n'))}`
      : '',
    ...listParts(feedback).map((part) => partMarkdown(row, part)),
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

/** The learner's points in words; empty where nothing is decided or there is no grade. */
export function tellTotal({ row, of }: Pick<Feedback, 'row' | 'of'>): string {
  const { excused, undecided, total } = row;
  if (excused || (undecided > 0 && undecided === of)) return '';
  if (undecided === 0) return words.total(total, of);
  return words.totalSoFar(total, roundPoints(of - undecided), undecided);
}

/** Sentences about a learner's work as a whole. */
export function generalNotes(row: GradebookRow): string[] {
  if (row.excused) return [words.excused];
  return [
    ...(isUnreadable(row) ? [words.unreadable] : []),
    ...(isLateAsOne(row) ? tellLateness(row) : []),
  ];
}

/** What lateness takes away: one sentence for the whole work, or one for each exercise where they differ. */
export function tellLateness(row: GradebookRow): string[] {
  const late = row.excused ? [] : row.cells.filter(isCutForLateness);
  const tell = ({ lateMs, percentOff }: Cell) => words.late(lateMs / 3_600_000, percentOff);
  return isLateAsOne(row)
    ? late.slice(0, 1).map(tell)
    : late.map((cell) => `${cell.exercise}: ${tell(cell)}`);
}

/** The exercises to tell of: of an entry that could not be read there is one thing to say, not one for each. */
export function listParts({ row, parts }: Feedback): readonly FeedbackPart[] {
  if (isUnreadable(row)) return [];
  if (!row.excused) return parts;
  // On the assignment's scale, their points would be read as a grade.
  return parts.map((part) => ({ ...part, cell: { ...part.cell, of: ownPoints } }));
}

/** Sentences about one exercise that stand beside its record. */
export function partNotes(row: GradebookRow, { cell, exercise, record }: FeedbackPart): string[] {
  const notes = record?.problem?.kind === 'old-node' ? [record.problem.message] : [];
  if (cell.status === 'not-submitted') notes.push(words.notSubmitted);
  if (cell.status === 'not-gradable') notes.push(words.notGradable);
  if (cell.status === 'waiting') notes.push(words.waiting);
  if (cell.held) notes.push(words.held);
  else if (cell.attempts > 1) notes.push(words.attempt(cell.attempt!));
  if (row.excused) return notes;
  if (isDecided(cell)) notes.push(...tellCount({ cell, exercise, record }));
  if (isCutForLateness(cell) && !isLateAsOne(row))
    notes.push(words.lateExercise(cell.lateMs / 3_600_000, cell.percentOff));
  for (const given of cell.groups)
    notes.push(endSentence(words.group(given, exercise.points[given.group] ?? 0, cell.of)));
  if (cell.override)
    notes.push(endSentence(words.override(cell.override.points, cell.override.reason)));
  return [...notes, ...tellPenalty(cell)];
}

/** A teacher's reason often has no full stop, and the next sentence follows it. */
function endSentence(text: string): string {
  return text.replace(/(?<=[\p{L}\p{N}])$/u, '.');
}

/** What an exercise counts, such as `6 of 10`; empty where that is not decided or there is no grade. */
export function tellCounted({ excused }: GradebookRow, { cell }: FeedbackPart): string {
  return excused || !isDecided(cell) ? '' : `${cell.points} of ${cell.of}`;
}

/** The record to show, with the points that count: a verdict on the work, never a trouble of ours. */
export function chooseRecord({ record, cell, exercise }: FeedbackPart): ResultRecord | null {
  if (cell.held || cell.status === 'not-gradable' || cell.status === 'waiting') return null;
  return record && countRecord(cell, exercise, record);
}

/** Nothing of the entry could be read, and nobody gave points for it by hand. */
function isUnreadable({ learner, cells }: GradebookRow): boolean {
  return learner.problem !== null && !cells.some(isDecided);
}

/** Lateness is told where it takes something away: not of final points, nor of what is not decided. */
function isCutForLateness(cell: Cell): boolean {
  return cell.percentOff > 0 && takesPenalty(cell) && isDecided(cell);
}

function isLateAsOne({ cells }: GradebookRow): boolean {
  const counting = cells.filter((cell) => cell.attempt !== null && isDecided(cell));
  const kinds = counting.map((cell) => `${cell.lateMs} ${isCutForLateness(cell)}`);
  return new Set(kinds).size < 2;
}

function partMarkdown(row: GradebookRow, part: FeedbackPart): string {
  const { exercise } = part;
  const record = chooseRecord(part);
  const counted = tellCounted(row, part);
  const notes = [...partNotes(row, part), counted && `Score: ${counted}.`];
  const body = record
    ? formatExerciseMarkdown({ exercise, record })
    : `## ${escapeMarkdown(exercise.title)} (${escapeMarkdown(exercise.id)})`;
  const given = part.comments ?? [];
  const comments = given.length > 0 ? [`### ${words.comments}`] : [];
  for (const { line, text, code } of given) {
    comments.push(formatCodeBlock(code.map((one) => `${one.line}  ${one.text}`).join('\n')));
    comments.push(formatBlockQuote(`Line ${line}: ${text}`));
  }
  const told = notes.filter(Boolean).map(escapeMarkdown).join(' ');
  return [body, told, ...comments].filter(Boolean).join('\n\n');
}

/** Why tests that pass give no points. */
function tellCount({ cell, exercise, record }: FeedbackPart): string[] {
  if (!record || cell.override) return [];
  if (!cell.count)
    return findBlockingTests(record.groups ? record.tests : [])
      .filter((test) => isFailure(test) && !cell.groups.some(({ group }) => group === test.group))
      .map(({ group }) => words.blockedGroup(group));
  const held = listHeldSteps(cell, exercise, record);
  if (held.length === 0) return [];
  return [words.count[cell.count], ...(cell.count === 'steps' ? held.map(words.heldStep) : [])];
}
