import { basename } from 'node:path';
import { formatDateTime } from '../../inputs/assignment/format-date-time.ts';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import type { GradebookCell } from './cell.ts';
import { describeJobChange, type GradedJob } from './describe-job-change.ts';
import { type Gradebook, type GradebookRow, hasNoWork } from './gradebook.ts';
import { formatDeadline, formatSubmissionTime } from './penalties.ts';
import { describeFailure } from './run-failures.ts';

/** A change in one student's grade between two runs. */
export interface GradeChange {
  readonly learner: string;
  readonly name: string;
  /** Formatted totals, such as `16 of 20` or `excused`. */
  readonly before: string;
  readonly after: string;
  /** What changed and why, one line each. */
  readonly reasons: readonly string[];
}

/**
 * Compares two gradebooks for the same class and explains each changed grade. For every exercise
 * whose points differ, it looks for causes: manual points, the teacher's open questions, the
 * assignment's rules, a different submission or grading job, and lateness. Grades that appear or
 * disappear count as changes.
 */
export function listGradeChanges(
  before: Gradebook,
  after: Gradebook,
  getJob: (job: string) => GradedJob,
): GradeChange[] {
  const rowsById = new Map(after.rows.map((row) => [row.learner.id, row]));
  const changes = before.rows.flatMap((row) => {
    const { id, name } = row.learner;
    const newRow = rowsById.get(id);
    const reasons = newRow
      ? compareRows({ row, rules: before.rules }, { row: newRow, rules: after.rules }, getJob)
      : ['no longer in the class'];
    if (reasons.length === 0) return [];
    const newTotal = newRow ? formatTotal(newRow, after.of) : 'no grade';
    return [{ learner: id, name, before: formatTotal(row, before.of), after: newTotal, reasons }];
  });
  const previousIds = new Set(before.rows.map(({ learner }) => learner.id));
  const newRows = after.rows.filter(({ learner }) => !previousIds.has(learner.id));
  return [...newRows.map((row) => describeNewRow(row, after.of)), ...changes];
}

function describeNewRow(row: GradebookRow, of: number): GradeChange {
  const { id, name } = row.learner;
  const reasons = [`new in the class${hasNoWork(row.cells) ? ', and submitted nothing' : ''}`];
  return { learner: id, name, before: 'no grade', after: formatTotal(row, of), reasons };
}

/** Lists the jobs that `listGradeChanges` will look up, so that the caller can load them first. */
export function listChangedJobs(before: Gradebook, after: Gradebook): string[] {
  const jobs = new Set<string>();
  listGradeChanges(before, after, (job) => {
    jobs.add(job);
    return { submission: '', suite: '', version: '' };
  });
  return [...jobs];
}

function formatTotal({ excused, undecided, total }: GradebookRow, of: number): string {
  if (excused) return 'excused';
  if (undecided === 0) return `${total} of ${of}`;
  return undecided === of ? 'pending' : `${total} of ${of}, some points pending`;
}

/** A student's row, with the rules used to compute it. */
interface RowState {
  readonly row: GradebookRow;
  readonly rules: GradingRules;
}

interface CellState extends RowState {
  readonly cell: GradebookCell;
}

function compareRows(
  before: RowState,
  after: RowState,
  getJob: (job: string) => GradedJob,
): string[] {
  const previous = before.row;
  const current = after.row;
  if (previous.excused && current.excused) return [];
  if (previous.excused || current.excused) {
    const by = previous.excusedBy ?? current.excusedBy;
    return [`${current.excused ? 'excused' : 'no longer excused'}${by ? ` by ${by}` : ''}`];
  }
  const previousCells = new Map(previous.cells.map((cell) => [cell.exercise, cell]));
  const currentExercises = new Set(current.cells.map(({ exercise }) => exercise));
  const removed = previous.cells.filter(({ exercise }) => !currentExercises.has(exercise));
  return [
    ...removed.map(({ exercise }) => `${exercise} no longer counts`),
    ...current.cells.flatMap((cell) => {
      const earlier = previousCells.get(cell.exercise);
      if (!earlier) return `${cell.exercise} now counts: ${formatCell(cell)}`;
      if (formatCell(earlier) === formatCell(cell)) return [];
      const reasons = listReasons({ ...before, cell: earlier }, { ...after, cell }, getJob);
      const failure = describeNewFailure(earlier, cell, getJob);
      return `${cell.exercise}: ${formatCell(earlier)} -> ${formatCell(cell)}, because ${reasons.join(', and ')}${failure && `. ${failure}`}`;
    }),
  ];
}

/** Says what fails now if a new result earns less. Otherwise, returns an empty string. */
function describeNewFailure(
  before: GradebookCell,
  after: GradebookCell,
  getJob: (job: string) => GradedJob,
): string {
  if (!before.job || !after.job || before.job === after.job) return '';
  const previous = getJob(before.job).record;
  const current = getJob(after.job).record;
  const isLower = after.earned / after.of < before.earned / before.of;
  return current && isLower ? describeFailure(current, previous) : '';
}

/**
 * Formats a cell's points, or the reason why it has none. It's pending while it awaits the
 * teacher's answer (`held`) or an unmatched submission may be this student's (`open`). A change
 * from passed to failed shows up in the points.
 */
function formatCell({ status, points, of, override, held, open }: GradebookCell): string {
  if (held || open) return 'pending';
  if (override === null && status === 'not-gradable') return 'could not be graded';
  if (override === null && status === 'waiting') return 'not graded yet';
  return `${points} of ${of}`;
}

function listReasons(
  previous: CellState,
  current: CellState,
  getJob: (job: string) => GradedJob,
): string[] {
  const before = previous.cell;
  const after = current.cell;
  const serializeOverrides = ({ override, groups }: GradebookCell) =>
    JSON.stringify([override, groups]);
  const hasLeftWork =
    after.job === null && previous.row.learner.group !== current.row.learner.group;
  const reasons = [
    before.of === after.of &&
      serializeOverrides(before) !== serializeOverrides(after) &&
      (after.override || after.groups[0]
        ? 'points were set manually'
        : 'manual points no longer count'),
    before.held !== after.held && (after.held ? 'a question is open' : 'a question was answered'),
    before.open !== after.open &&
      (after.open
        ? "an entry that isn't in the roster may be theirs"
        : 'no unmatched entry could be theirs'),
    before.of !== after.of && `it's worth ${after.of} points instead of ${before.of}`,
    before.count !== after.count &&
      `${after.count ?? 'tests'} count instead of ${before.count ?? 'tests'}`,
    ...(before.job !== after.job ? listSubmissionChanges(previous, current) : []),
    before.job !== after.job && !hasLeftWork && describeJobChange(before, after, getJob),
    ...(before.percentOff !== after.percentOff && !after.held
      ? listLatenessChanges(previous, current)
      : []),
  ].filter((reason) => reason !== false);
  if (reasons.length > 0) return reasons;
  return [
    after.job === null ? 'the submission was matched or read differently' : 'it was regraded',
  ];
}

/** Explains why different work counts. */
function listSubmissionChanges(before: CellState, after: CellState): string[] {
  const quote = (name: string) => (name === '' ? 'none' : `"${name}"`);
  const compare = (label: string, format: (state: CellState) => string) =>
    describeChange(label, format(before), format(after));
  const hasAttempts = before.cell.attempt !== null && after.cell.attempt !== null;
  return [
    ...compare('the team', ({ row }) => quote(row.learner.group)),
    ...compare('the submission', ({ row }) => quote(basename(row.learner.entry ?? ''))),
    ...(hasAttempts ? compare('the attempt that counts', ({ cell }) => `${cell.attempt}`) : []),
  ];
}

/**
 * Explains a different late penalty: a change in the submission time, the deadline, the extension
 * or the policy.
 */
function listLatenessChanges(before: CellState, after: CellState): string[] {
  const differs = (read: (state: CellState) => unknown) =>
    JSON.stringify(read(before)) !== JSON.stringify(read(after));
  const compare = (label: string, format: (state: CellState) => string) =>
    describeChange(label, format(before), format(after));
  const causes = [
    // A late mark has no time, so only its source shows that it was added or removed.
    before.cell.time && after.cell.time && differs(({ cell }) => cell.time!.ms ?? cell.time!.source)
      ? compare('the submission time', ({ cell, rules }) => formatSubmissionTime(cell.time!, rules))
      : [],
    differs(({ rules }) => rules.dueMs)
      ? compare('the deadline', ({ rules }) =>
          rules.dueMs === null ? 'none' : formatDateTime(rules.dueMs, rules),
        )
      : [],
    differs(({ row }) => row.learner.extension)
      ? compare('the extension', ({ row, rules }) =>
          row.learner.extension ? formatDeadline(row, rules) : 'none',
        )
      : [],
    differs(({ rules }) => rules.late) ? ['the late policy changed'] : [],
  ].flat();
  const effect = `the late penalty is ${after.cell.percentOff}% instead of ${before.cell.percentOff}%`;
  return [causes.length > 0 ? `${causes.join(', and ')}, so ${effect}` : effect];
}

function describeChange(label: string, before: string, after: string): string[] {
  return before === after ? [] : [`${label} changed from ${before} to ${after}`];
}
