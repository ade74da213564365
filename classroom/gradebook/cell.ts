import type { ResultRecord, ScoringMode } from '../../grader/index.ts';
import { computeLateness, getExtendedDueMs, type Lateness } from '../assignment/late-policy.ts';
import type { Override } from '../store/adjustment-log.ts';
import type { JobSummary, StoredLearner, StoredWork } from '../store/read-rows.ts';
import { type Attempt, chooseAttempt, numberOf } from './attempts.ts';
import { type Evidence, findSubmissionTime, type SubmissionTime } from './evidence.ts';
import type { GradebookColumn, GradingRules } from './grading-rules.ts';
import { roundPoints } from './points.ts';

/** How a learner stands with an exercise. `waiting`: not graded yet. */
export type CellStatus = ResultRecord['status'] | 'not-submitted' | 'waiting';

/** Points of an exercise's own for one group of its tests, set by hand. */
export interface GroupOverride {
  readonly group: string;
  readonly points: number;
  readonly reason: string;
}

/** One learner's one exercise. */
export interface Cell {
  readonly exercise: string;
  readonly status: CellStatus;
  /** What counts, of `of`: after lateness and overrides, rounded to hundredths. */
  readonly points: number;
  readonly of: number;
  /** Before lateness and an override of the whole; points by hand for a group are in it. */
  readonly earned: number;
  readonly override: Pick<Override, 'points' | 'reason' | 'beforeLateness'> | null;
  /** Groups of tests whose points were set by hand. */
  readonly groups: readonly GroupOverride[];
  /** What earns points in it; absent: each test. */
  readonly count?: Exclude<ScoringMode, 'tests'>;
  readonly job: string | null;
  /** Why the teacher should look at it; null when there is no reason. */
  readonly aside: string | null;
  /** The attempt that counts, and how many there are with this exercise; null and 0 where nothing was handed in. */
  readonly attempt: number | null;
  readonly attempts: number;
  /** Nothing was found, but it can be among work that the roster does not know. */
  readonly open?: boolean;
  /** It is not known which work counts: it has no points until the teacher has answered a question. */
  readonly held?: boolean;
  /** A person has finished marking the work that counts. */
  readonly marked?: boolean;
  /** The file that counts is the exercise's stub, unchanged. */
  readonly isStub?: boolean;
  /** When the attempt that counts was submitted; absent where nothing was. */
  readonly time?: SubmissionTime;
  /** Where the best attempt counts: a better one that lost its place to the late penalty. */
  readonly outscored?: Pick<Cell, 'attempt' | 'time' | 'earned' | 'lateMs' | 'percentOff'>;
  /** Of the attempt that counts. */
  readonly lateMs: number;
  readonly percentOff: number;
}

/** What a cell is made from. */
export interface CellFacts {
  readonly learner: StoredLearner;
  /** All attempts at the exercise, oldest first. */
  readonly works: readonly StoredWork[];
  readonly jobs: ReadonlyMap<string, JobSummary>;
  /** Oldest first; the last of the whole counts, and the last of each group. */
  readonly overrides: readonly Override[];
  /** The attempt that the teacher chose. */
  readonly chosen: number | null;
  readonly shareOf: ShareOf;
  readonly evidence?: Evidence | undefined;
}

/** The share of an exercise's points that a job earns before lateness, from 0 to 1. */
export type ShareOf = (
  exercise: string,
  job: JobSummary | null,
  byHand: readonly GroupOverride[],
) => number;

/** Makes a cell by the class's rules. */
export function makeCell(rules: GradingRules, column: GradebookColumn, facts: CellFacts): Cell {
  const { learner, jobs, works, chosen, shareOf, evidence } = facts;
  const { count = 'tests' } = rules;
  const attempts = works.map((work): Attempt => {
    const job = work.job ? (jobs.get(work.job) ?? null) : null;
    const late = latenessOf(work, learner, rules);
    return { work, job, ...late, share: shareOf(column.id, job, []) * (1 - late.percentOff / 100) };
  });
  const counting = chooseAttempt(attempts, rules.attempts ?? 'last', chosen);
  const job = counting?.job ?? null;
  const { lateMs, percentOff } = counting ?? { lateMs: 0, percentOff: 0 };
  const groups = listGroups(facts.overrides);
  const earned = roundPoints(shareOf(column.id, job, groups) * column.points);
  const whole = facts.overrides.findLast(({ group }) => !group);
  const given = whole && whole.points !== null ? whole : null;
  const stubs = counting && evidence?.attempts[numberOf(counting.work) - 1]?.stubs;
  const isAutomatic = rules.attempts === 'best' && chosen === null && !given && groups.length === 0;
  const [outscored] = (isAutomatic ? attempts : [])
    .map((one) => ({
      attempt: numberOf(one.work),
      time: findSubmissionTime(one.work, learner, evidence),
      earned: roundPoints(shareOf(column.id, one.job, []) * column.points),
      lateMs: one.lateMs,
      percentOff: one.percentOff,
    }))
    .filter((one) => one.earned > earned && one.percentOff > 0)
    .sort((a, b) => b.earned - a.earned);
  const cut = (points: number) => roundPoints(points * (1 - percentOff / 100));
  return {
    exercise: column.id,
    status: statusOf(counting?.work, job),
    points: given && !given.beforeLateness ? given.points! : cut(given?.points ?? earned),
    of: column.points,
    earned,
    override: given && {
      points: given.points,
      reason: given.reason,
      ...(given.beforeLateness && { beforeLateness: true }),
    },
    groups,
    ...(count !== 'tests' && { count }),
    job: counting?.work.job ?? null,
    aside: job?.aside ?? null,
    attempt: counting ? numberOf(counting.work) : null,
    attempts: works.filter(({ missing }) => missing !== 'not-submitted').length,
    ...(stubs?.includes(column.id) && { isStub: true }),
    ...(outscored && { outscored }),
    ...(counting && { time: findSubmissionTime(counting.work, learner, evidence) }),
    lateMs,
    percentOff,
  };
}

/** Whether there is a grade to defend: a verdict, points by hand, or nothing was handed in. */
export function isDecided({ status, override, open, held }: Cell): boolean {
  return override !== null || !(open || held || status === 'waiting' || status === 'not-gradable');
}

/** Whether lateness lowers a cell's points. Points by hand can be final. */
export function takesPenalty({ override }: Cell): boolean {
  return override === null || override.beforeLateness === true;
}

/** How late a learner's attempt was, by the learner's own due time. */
export function latenessOf(
  work: Pick<StoredWork, 'submittedMs' | 'late'>,
  learner: Pick<StoredLearner, 'submittedMs' | 'extension'>,
  { dueMs, late, timeZone = null }: Pick<GradingRules, 'dueMs' | 'late' | 'timeZone'>,
): Lateness {
  const submittedMs = work.submittedMs ?? learner.submittedMs;
  const due = getExtendedDueMs(dueMs, learner.extension, timeZone);
  if (submittedMs !== null) return computeLateness(submittedMs, due, late, timeZone);
  if (work.late !== true || learner.extension !== null || due === null) return noLateness;
  // The school's system says that it was late, not how much: it costs the least that lateness can, and no time is made up.
  const { percentOff } = computeLateness(due + leastLate(late), due, late, timeZone);
  return { lateMs: 0, percentOff };
}

const noLateness: Lateness = { lateMs: 0, percentOff: 0 };

function leastLate(rule: GradingRules['late']): number {
  return (rule?.graceMinutes ?? 0) * 60_000 + 1;
}

/** The share that a job's tests earn, each for itself. */
export function shareByTests(job: JobSummary | null): number {
  return job?.done && job.maxPoints > 0 ? job.points / job.maxPoints : 0;
}

function listGroups(overrides: readonly Override[]): GroupOverride[] {
  const last = new Map(
    overrides.flatMap((given) => (given.group ? [[given.group, given] as const] : [])),
  );
  return [...last].flatMap(([group, { points, reason }]) =>
    points === null ? [] : [{ group, points, reason }],
  );
}

function statusOf(work: StoredWork | undefined, job: JobSummary | null): CellStatus {
  if (!work || work.missing) return work?.missing ?? 'not-submitted';
  if (!job?.done) return 'waiting';
  // Our own trouble is never a verdict.
  return job.status === null || job.status === 'error' ? 'not-gradable' : job.status;
}
