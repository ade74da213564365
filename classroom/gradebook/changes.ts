import { basename } from 'node:path';
import { formatDateTime } from '../assignment/format-date-time.ts';
import type { Cell } from './cell.ts';
import type { Gradebook, GradebookRow } from './gradebook.ts';
import type { GradingRules } from './grading-rules.ts';
import { type JobFacts, tellJobChange } from './job-change.ts';
import { formatDeadline, formatSubmissionTime } from './penalties.ts';

/** One learner whose grade is another than before. */
export interface GradeChange {
  readonly learner: string;
  readonly name: string;
  /** Totals in words, such as `16 of 20` or `excused`. */
  readonly before: string;
  readonly after: string;
  /** What changed and why, a line each. */
  readonly because: readonly string[];
}

/** Compares two gradebooks of a class. Learners who are new have no grade that could change. */
export function listChanges(
  before: Gradebook,
  after: Gradebook,
  factsOf: (job: string) => JobFacts,
): GradeChange[] {
  const now = new Map(after.rows.map((row) => [row.learner.id, row]));
  return before.rows.flatMap((row) => {
    const { id, name } = row.learner;
    const then = now.get(id);
    const because = then
      ? compareRows({ row, rules: before.rules }, { row: then, rules: after.rules }, factsOf)
      : ['no longer in the class'];
    if (because.length === 0) return [];
    const told = then ? tellTotal(then, after.of) : 'no grade';
    return [{ learner: id, name, before: tellTotal(row, before.of), after: told, because }];
  });
}

/** The jobs about which `listChanges` will ask. */
export function listChangedJobs(before: Gradebook, after: Gradebook): string[] {
  const asked = new Set<string>();
  listChanges(before, after, (job) => {
    asked.add(job);
    return { submission: '', suite: '', version: '' };
  });
  return [...asked];
}

function tellTotal({ excused, undecided, total }: GradebookRow, of: number): string {
  if (excused) return 'excused';
  if (undecided === 0) return `${total} of ${of}`;
  return undecided === of ? 'pending' : `${total} of ${of}, some points pending`;
}

/** A learner's row with the rules by which it was computed. */
interface RowState {
  readonly row: GradebookRow;
  readonly rules: GradingRules;
}

interface CellState extends RowState {
  readonly cell: Cell;
}

function compareRows(
  before: RowState,
  after: RowState,
  factsOf: (job: string) => JobFacts,
): string[] {
  const [was, now] = [before.row, after.row];
  if (was.excused && now.excused) return [];
  if (was.excused || now.excused) {
    const by = was.excusedBy ?? now.excusedBy;
    return [`${now.excused ? 'excused' : 'no longer excused'}${by ? ` by ${by}` : ''}`];
  }
  const old = new Map(was.cells.map((cell) => [cell.exercise, cell]));
  const kept = new Set(now.cells.map(({ exercise }) => exercise));
  const gone = was.cells.filter(({ exercise }) => !kept.has(exercise));
  return [
    ...gone.map(({ exercise }) => `${exercise} no longer counts`),
    ...now.cells.flatMap((cell) => {
      const earlier = old.get(cell.exercise);
      if (!earlier) return `${cell.exercise} now counts: ${tellCell(cell)}`;
      if (tellCell(earlier) === tellCell(cell)) return [];
      const why = listReasons({ ...before, cell: earlier }, { ...after, cell }, factsOf);
      return `${cell.exercise}: ${tellCell(earlier)} -> ${tellCell(cell)}, because ${why.join(', and ')}`;
    }),
  ];
}

/** Points, or why there are none; that a passed exercise is a failed one now shows in them. */
function tellCell({ status, points, of, override, held, open }: Cell): string {
  if (held || open) return 'pending';
  if (override === null && status === 'not-gradable') return 'could not be graded';
  if (override === null && status === 'waiting') return 'not graded yet';
  return `${points} of ${of}`;
}

function listReasons(was: CellState, now: CellState, factsOf: (job: string) => JobFacts): string[] {
  const [before, after] = [was.cell, now.cell];
  const byHand = ({ override, groups }: Cell) => JSON.stringify([override, groups]);
  const reasons = [
    byHand(before) !== byHand(after) && 'points were set manually',
    before.held !== after.held && (after.held ? 'a question is open' : 'a question was answered'),
    before.open !== after.open &&
      (after.open
        ? "an entry that isn't in the roster may be theirs"
        : 'no unmatched entry could be theirs'),
    before.of !== after.of && `it's worth ${after.of} points instead of ${before.of}`,
    before.count !== after.count &&
      `${after.count ?? 'tests'} count instead of ${before.count ?? 'tests'}`,
    ...(before.job !== after.job ? listSubmissionChanges(was, now) : []),
    before.job !== after.job && tellJobChange(before, after, factsOf),
    ...(before.percentOff !== after.percentOff && !after.held ? listLatenessChanges(was, now) : []),
  ].filter((reason) => reason !== false);
  if (reasons.length > 0) return reasons;
  return [
    after.job === null ? 'the submission was matched or read differently' : 'it was regraded',
  ];
}

/** Why other work counts. */
function listSubmissionChanges(before: CellState, after: CellState): string[] {
  const quote = (name: string) => (name === '' ? 'none' : `"${name}"`);
  const compare = (what: string, format: (state: CellState) => string) =>
    describeChange(what, format(before), format(after));
  const hasAttempts = before.cell.attempt !== null && after.cell.attempt !== null;
  return [
    ...compare('the team', ({ row }) => quote(row.learner.group)),
    ...compare('the submission', ({ row }) => quote(basename(row.learner.entry ?? ''))),
    ...(hasAttempts ? compare('the attempt that counts', ({ cell }) => `${cell.attempt}`) : []),
  ];
}

/** Why the late penalty differs: the time, the deadline, the extension or the rule. */
function listLatenessChanges(before: CellState, after: CellState): string[] {
  const differs = (read: (state: CellState) => unknown) =>
    JSON.stringify(read(before)) !== JSON.stringify(read(after));
  const compare = (what: string, format: (state: CellState) => string) =>
    describeChange(what, format(before), format(after));
  const causes = [
    // A late mark has no time, so only its source shows that it came or went.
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

function describeChange(what: string, before: string, after: string): string[] {
  return before === after ? [] : [`${what} changed from ${before} to ${after}`];
}
