import { formatList, pluralize } from '../../../text/words.ts';
import { formatDuration } from '../../inputs/assignment/duration.ts';
import { formatDateTime } from '../../inputs/assignment/format-date-time.ts';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import { getExtendedDueMs } from '../../inputs/assignment/late-policy.ts';
import type { SubmissionTime } from '../../uploads/times/wording.ts';
import { describeBetterAttempt } from './better-attempts.ts';
import { type GradebookCell, isDecided, takesPenalty } from './cell.ts';
import { type Gradebook, type GradebookRow, hasGrade } from './gradebook.ts';
import { sumPoints } from './points.ts';
import type { RunFailure } from './run-failures.ts';

/** An explanation of why a student lost points or has no grade. */
export interface Penalty {
  readonly learner: GradebookRow['learner'];
  /** A short label, shared by all students with the same cause. */
  readonly reason: string;
  /** The evidence for this student. Empty if the reason is enough. */
  readonly detail: string;
}

/**
 * The points lost for one late submission. A student who submitted exercises at different times can
 * have several.
 */
export interface LatePenalty extends Penalty {
  readonly lost: number;
  /** For example, `2 of 10 points (20%)`. */
  readonly cost: string;
  readonly deadline: string;
}

/** The students who got a late penalty, a zero, or no grade. */
export interface Penalties {
  /** Largest loss first. */
  readonly late: readonly LatePenalty[];
  /** Those whose earlier attempt was worth more. */
  readonly lowered: readonly Penalty[];
  readonly zero: readonly Penalty[];
  readonly ungraded: readonly Penalty[];
}

/**
 * Explains every late penalty, zero and missing grade in a class, so that the teacher can check
 * them. `failures` explains the files whose tests couldn't run.
 */
export function listPenalties(grades: Gradebook, failures: readonly RunFailure[]): Penalties {
  const { rows, rules, of } = grades;
  const failuresByLearner = Map.groupBy(failures, ({ learner }) => learner.id);
  return {
    late: rows.flatMap((row) => listLatePenalties(row, rules)).sort((a, b) => b.lost - a.lost),
    lowered: rows.flatMap((row) => {
      const detail = describeBetterAttempt(row);
      return detail ? [{ learner: row.learner, reason: attemptRules[rules.attempts], detail }] : [];
    }),
    zero: rows
      .filter((row) => hasGrade(row) && row.total === 0 && of > 0)
      .map((row) => explainZero(row, rules, failuresByLearner.get(row.learner.id) ?? [])),
    ungraded: rows.filter((row) => !hasGrade(row)).map((row) => explainUngraded(row, grades)),
  };
}

/** Formats a time with its source: `22 Dec 2026, 15:00 CET (the roster)`. */
export function formatSubmissionTime({ ms, detail }: SubmissionTime, rules: GradingRules): string {
  const formatted = ms === null ? 'an unknown time' : formatDateTime(ms, rules);
  return detail ? `${formatted} (${detail})` : formatted;
}

/** Formats a student's own deadline, with the source of their extension. */
export function formatDeadline(row: GradebookRow, rules: GradingRules): string {
  const dueMs = getExtendedDueMs(rules.dueMs, row.learner.extension, rules.timeZone);
  if (dueMs === null) return 'none';
  const formatted = formatDateTime(dueMs, rules);
  if (dueMs === rules.dueMs) return formatted;
  return `${formatted} (extended${row.extendedBy ? ` by ${row.extendedBy}` : ''})`;
}

const attemptRules: Readonly<Record<GradingRules['attempts'], string>> = {
  last: 'The assignment counts the last attempt',
  best: 'The best attempt is chosen without your points for test groups',
};

const lateReasons: Readonly<Record<NonNullable<SubmissionTime['source']>, string>> = {
  teacher: 'Based on a time that you supplied',
  platform: "Based on the platform's timestamp",
  mark: 'Based on a late mark (minimum penalty)',
  commit: 'Based on a commit time',
  archive: 'Based on when the work was packed',
  files: 'Based on file times',
};

/**
 * Returns one penalty per late attempt. If a better attempt lost out because it was late
 * (`outscored`), that attempt is the one reported.
 */
function listLatePenalties(row: GradebookRow, rules: GradingRules): LatePenalty[] {
  if (row.excused) return [];
  const submitted = row.cells
    .filter(({ attempt }) => attempt !== null)
    .map((cell) => ({ ...cell, ...cell.outscored }));
  const penalized = submitted.filter((cell) => getPointsLostToLateness(cell) > 0);
  return [...Map.groupBy(penalized, ({ attempt }) => attempt).values()].map((cells) => {
    const { time = { ms: null }, lateMs, percentOff, outscored } = cells[0]!;
    const lost = sumPoints(cells.map(getPointsLostToLateness));
    const scope = submitted.some((cell) => cell.percentOff !== percentOff || !takesPenalty(cell))
      ? ` in ${formatList(cells.map(({ exercise }) => exercise))}`
      : '';
    return {
      learner: row.learner,
      reason: time.source ? lateReasons[time.source] : 'Based on a time with no recorded source',
      detail: describeLateness(time, lateMs, rules),
      lost,
      cost: `${lost} of ${sumPoints(cells.map(getPointsIfOnTime))} points (${percentOff}%${outscored ? ', so an earlier attempt counts' : ''})${scope}`,
      deadline: formatDeadline(row, rules),
    };
  });
}

function describeLateness(
  { ms, detail }: SubmissionTime,
  lateMs: number,
  rules: GradingRules,
): string {
  if (ms === null) return `No time is known, only ${detail ?? 'a late mark'}`;
  const source = detail ? `from ${detail}` : 'source not recorded (grade again to see it)';
  return `${formatDateTime(ms, rules)}, ${formatDuration(lateMs, 'short')} late, ${source}`;
}

function getPointsIfOnTime({ override, earned }: GradebookCell): number {
  return override?.points ?? earned;
}

function getPointsLostToLateness(cell: GradebookCell): number {
  return isDecided(cell) ? getPointsIfOnTime(cell) - cell.points : 0;
}

type Cause = readonly [reason: string, detail?: string];

/** Explains a total of zero, using the first cause that applies to each exercise. */
function explainZero(
  row: GradebookRow,
  rules: GradingRules,
  failures: readonly RunFailure[],
): Penalty {
  const explain = (cell: GradebookCell): Cause => {
    const best = { ...cell, ...cell.outscored };
    const { override, groups, time = { ms: null }, lateMs } = best;
    if (getPointsLostToLateness(best) > 0) {
      const days = rules.late?.closesAfterDays;
      const closing = days === undefined ? '' : `, closed ${pluralize(days, 'day')} later`;
      const evidence = `${describeLateness(time, lateMs, rules)}; due ${formatDeadline(row, rules)}${closing}`;
      return ['Too late to earn points', evidence];
    }
    if (override) return ['Set manually', override.reason];
    if (groups.length > 0) return ['Set manually', groups[0]!.reason];
    if (cell.status === 'not-submitted') return ['Nothing submitted'];
    if (cell.isStub) return ['Unchanged stub'];
    const cause = failures.find(({ exercise }) => exercise === cell.exercise)?.cause;
    if (cause) return ["The tests couldn't run", cause];
    if (cell.count) return [cell.count === 'steps' ? 'No step is complete' : 'No exercise passes'];
    return ['No scoring test passes'];
  };
  // Missing exercises only explain a zero if all of them are missing.
  const scored = row.cells.filter(({ of }) => of > 0);
  const present = scored.filter(
    ({ status, override, groups }) => status !== 'not-submitted' || override || groups.length > 0,
  );
  return combineCauses(row, present.length > 0 ? present : scored, explain);
}

function explainUngraded(row: GradebookRow, { questions }: Gradebook): Penalty {
  const { learner, excusedBy, excuse } = row;
  if (row.excused)
    return {
      learner,
      reason: `Excused by ${excusedBy ?? 'the roster or an answer'}`,
      detail: excuse ?? '',
    };
  const explain = ({ held, open, status, aside }: GradebookCell): Cause => {
    if (held) {
      const learnerQuestions = questions.filter(({ learners }) => learners.includes(learner.id));
      // A question's first sentence says what it is about.
      return [
        'Waiting for your answer',
        learnerQuestions.map(({ text }) => text.split(/(?<=[.?]) (?=\p{Lu})|\n/u)[0]).join(' '),
      ];
    }
    if (open) return ["Nothing found, but an entry that isn't in the roster may be theirs"];
    if (status === 'waiting') return ['Not graded yet'];
    const problem = learner.problem ?? aside;
    const sentence = problem && `${problem[0]!.toUpperCase()}${problem.slice(1)}.`;
    return ['Could not be graded', sentence ?? learner.remarks.join(' ')];
  };
  return combineCauses(
    row,
    row.cells.filter((cell) => !isDecided(cell)),
    explain,
  );
}

/**
 * Merges the causes for several cells, naming the exercises unless one cause covers the whole
 * assignment.
 */
function combineCauses(
  row: GradebookRow,
  cells: readonly GradebookCell[],
  explain: (cell: GradebookCell) => Cause,
): Penalty {
  const { learner } = row;
  const groups = [...Map.groupBy(cells, (cell) => explain(cell).join('\n')).values()];
  const [reason, detail = ''] = explain(cells[0]!);
  if (groups.length === 1 && cells.length === row.cells.length) return { learner, reason, detail };
  const isMixed = cells.some((cell) => explain(cell)[0] !== reason);
  const parts = groups.map((group) => {
    const [groupReason, evidence] = explain(group[0]!);
    const names =
      group.length > maxNamedExercises
        ? `${group.length} exercises`
        : formatList(group.map(({ exercise }) => exercise));
    return [names, isMixed && groupReason, evidence].filter(Boolean).join(': ');
  });
  return { learner, reason: isMixed ? 'Several reasons' : reason, detail: parts.join('; ') };
}

const maxNamedExercises = 3;
