import type { ResultRecord, ScoringMode } from '../../../grader/index.ts';
import type { GradebookColumn, GradingRules } from '../../inputs/assignment/grading-rules.ts';
import type { Override } from '../../store/adjustments.ts';
import { getAttemptNumber, type ScoredAttempt, selectAttempt } from '../../store/attempts.ts';
import type { Evidence } from '../../store/evidence.ts';
import type { JobSummary, StoredLearner, StoredWork } from '../../store/parse-rows.ts';
import { findUpload } from '../../uploads/times/upload-record.ts';
import { getAttemptLateness } from '../../uploads/times/upload-time.ts';
import type { SubmissionTime } from '../../uploads/times/wording.ts';
import { type DatedWork, dateWorks, type TimedUpload } from './date-works.ts';
import { roundPoints } from './points.ts';

/** A student's status for an exercise. `waiting` means not graded yet. */
export type CellStatus = ResultRecord['status'] | 'not-submitted' | 'waiting';

/** Manual points for one test group, on the exercise's internal 100-point scale. */
export interface GroupOverride {
  readonly group: string;
  readonly points: number;
  readonly reason: string;
}

/** The points that a student would have if the teacher chose this attempt. */
export interface AttemptScore {
  readonly attempt: number;
  readonly points: number;
  readonly pointsIfOnTime: number;
}

/**
 * One student's grade for one exercise. It's saved as JSON during a grading run, so the field names
 * must stay stable.
 */
export interface GradebookCell {
  readonly exercise: string;
  readonly status: CellStatus;
  /**
   * The final points after the late penalty and overrides, rounded to two decimals. `of` is the
   * maximum.
   */
  readonly points: number;
  readonly of: number;
  /**
   * The points before the late penalty and any whole-exercise override. Includes group overrides.
   */
  readonly earned: number;
  readonly override: Pick<Override, 'points' | 'reason' | 'beforeLateness'> | null;
  /** The manual points for test groups that count toward `points`. */
  readonly groups: readonly GroupOverride[];
  /** Those that don't, because of `override` or because the graded tests have no such group. */
  readonly ignoredGroups?: readonly GroupOverride[];
  /** The unit that earns points. If omitted, each test does. */
  readonly count?: Exclude<ScoringMode, 'tests'>;
  readonly job: string | null;
  /** Why the job was set aside for the teacher to review, or null if it wasn't. */
  readonly aside: string | null;
  /**
   * The number of the attempt that counts, and how many attempts include this exercise. Null and 0
   * if nothing was submitted.
   */
  readonly attempt: number | null;
  readonly attempts: number;
  /** True if nothing was found, but an unmatched submission may be this student's. */
  readonly open?: boolean;
  /** True if the grade is on hold until the teacher answers a question. */
  readonly held?: boolean;
  /** True if a person has finished marking the work that counts. */
  readonly marked?: boolean;
  /** True if the graded file is the unchanged stub. */
  readonly isStub?: boolean;
  /** When the attempt that counts was submitted. Omitted if nothing was. */
  readonly time?: SubmissionTime;
  /** The earlier attempt that this time comes from, because it already had the same code. */
  readonly unchangedSince?: number;
  /** Under the `best` rule, a higher-scoring attempt that lost out because of its late penalty. */
  readonly outscored?: Pick<GradebookCell, 'attempt' | 'time' | 'earned' | 'lateMs' | 'percentOff'>;
  /** Only if there are several attempts. It leaves out those that have no grade. */
  readonly attemptScores?: readonly AttemptScore[];
  /** An earlier attempt that would earn more, unless the teacher has chosen one. */
  readonly betterAttempt?: AttemptScore;
  /** The lateness of the attempt that counts. */
  readonly lateMs: number;
  readonly percentOff: number;
}

export interface CellInput {
  readonly learner: StoredLearner;
  /** All attempts at the exercise, oldest first. */
  readonly works: readonly StoredWork[];
  readonly jobs: ReadonlyMap<string, JobSummary>;
  /** The ones that count. The last for the whole exercise wins, as does the last for each group. */
  readonly overrides: readonly Override[];
  /** The number of the attempt that the teacher chose. */
  readonly chosen: number | null;
  readonly getShare: ShareCalculator;
  readonly evidence?: Evidence | undefined;
  readonly uploads?: readonly TimedUpload[] | undefined;
}

/**
 * Returns the fraction of an exercise's points that a job earns before the late penalty, from 0 to
 * 1.
 */
export type ShareCalculator = (
  exercise: string,
  job: JobSummary | null,
  groupOverrides: readonly GroupOverride[],
) => number;

/**
 * Computes one student's grade for one exercise:
 * 1. Picks the attempt (upload) that counts: the teacher's choice, or else the last or best one.
 * 2. Computes its points from its grading job, using any manual points for test groups.
 * 3. Applies the late penalty.
 *
 * Manual points for the whole exercise replace the result, and are only penalized if
 * `beforeLateness` is set. Under the `best` rule, the attempt that was marked keeps counting if a
 * newer one would lower the grade.
 */
export function computeCell(
  rules: GradingRules,
  column: GradebookColumn,
  input: CellInput,
): GradebookCell {
  const { learner, jobs, works, chosen, getShare, evidence, uploads = [] } = input;
  const { count } = rules;
  const attempts = dateWorks(works, learner, uploads, evidence).map(
    (work): ScoredAttempt<DatedWork> => {
      const job = work.job ? (jobs.get(work.job) ?? null) : null;
      const late = getAttemptLateness(work, learner, rules);
      return {
        work,
        job,
        ...late,
        share: getShare(column.id, job, []) * (1 - late.percentOff / 100),
      };
    },
  );
  const groups = listGroupOverrides(input.overrides);
  const lastOverride = input.overrides.findLast(({ group }) => !group);
  const manual = lastOverride && lastOverride.points !== null ? lastOverride : null;
  const score = (attempt: ScoredAttempt | undefined) => {
    const earned = roundPoints(getShare(column.id, attempt?.job ?? null, groups) * column.points);
    const pointsIfOnTime = manual?.points ?? earned;
    const penalized = roundPoints(pointsIfOnTime * (1 - (attempt?.percentOff ?? 0) / 100));
    const points = manual && !manual.beforeLateness ? pointsIfOnTime : penalized;
    return { earned, pointsIfOnTime, points };
  };
  const marked = findMarkedAttempt(attempts, rules, input);
  const byRule = selectAttempt(attempts, rules.attempts, chosen);
  const isBest = rules.attempts === 'best' && chosen === null;
  const keepsMarked = isBest && marked && score(marked).points > score(byRule).points;
  const isPending = !manual && byRule?.job?.done === false;
  const selected = keepsMarked && !isPending ? marked : byRule;
  const job = selected?.job ?? null;
  const { lateMs, percentOff } = selected ?? { lateMs: 0, percentOff: 0 };
  const { earned, points } = score(selected);
  const isScored = (group: GroupOverride) =>
    getShare(column.id, job, [{ ...group, points: 0 }]) <
    getShare(column.id, job, [{ ...group, points: 1 }]);
  const ignoredGroups = groups.filter((group) => manual || !isScored(group));
  const stubs = selected && evidence?.attempts[getAttemptNumber(selected.work) - 1]?.stubs;
  const isAutomatic = isBest && !manual && groups.length === 0;
  const [outscored] = (isAutomatic ? attempts : [])
    .map((candidate) => ({
      attempt: getAttemptNumber(candidate.work),
      time: candidate.work.time,
      earned: roundPoints(getShare(column.id, candidate.job, []) * column.points),
      lateMs: candidate.lateMs,
      percentOff: candidate.percentOff,
    }))
    .filter((candidate) => candidate.earned > earned && candidate.percentOff > 0)
    .sort((a, b) => b.earned - a.earned);
  const attemptScores = works.length > 1 ? scoreChoices(attempts, score, manual !== null) : [];
  // Points for the whole exercise say nothing about any other work.
  const earlier = manual ? [marked] : attempts.slice(0, attempts.indexOf(selected!));
  const rivals = earlier.flatMap((one) => (one?.job ? getAttemptNumber(one.work) : []));
  const [betterAttempt] = (chosen === null && !isAutomatic ? attemptScores : [])
    .filter((one) => rivals.includes(one.attempt) && one.points > points)
    .sort((a, b) => b.points - a.points);
  return {
    exercise: column.id,
    status: getCellStatus(selected?.work, job),
    points,
    of: column.points,
    earned,
    override: manual && {
      points: manual.points,
      reason: manual.reason,
      ...(manual.beforeLateness && { beforeLateness: true }),
    },
    groups: groups.filter((group) => !ignoredGroups.includes(group)),
    ...(ignoredGroups.length > 0 && { ignoredGroups }),
    ...(count !== 'tests' && { count }),
    job: selected?.work.job ?? null,
    aside: job?.aside ?? null,
    attempt: selected ? getAttemptNumber(selected.work) : null,
    attempts: works.filter(({ missing }) => missing !== 'not-submitted').length,
    ...(stubs?.includes(column.id) && { isStub: true }),
    ...(outscored && { outscored }),
    ...(works.length > 1 && { attemptScores }),
    ...(betterAttempt && { betterAttempt }),
    ...(selected && { time: selected.work.time }),
    ...(selected?.work.unchangedSince && { unchangedSince: selected.work.unchangedSince }),
    lateMs,
    percentOff,
  };
}

/** Returns the attempt that counted when the manual points were set, if that's known. */
function findMarkedAttempt(
  attempts: readonly ScoredAttempt<DatedWork>[],
  rules: GradingRules,
  { overrides, uploads = [] }: CellInput,
): ScoredAttempt<DatedWork> | undefined {
  const { upload } = overrides.find(({ group }) => !group) ?? overrides[0] ?? {};
  const number = (upload && findUpload(uploads, upload)?.number) ?? 0;
  const known = attempts.filter(({ work }) => getAttemptNumber(work) <= number);
  return selectAttempt(known, rules.attempts, null);
}

/** Scores each attempt as if the teacher had chosen it. */
function scoreChoices(
  attempts: readonly ScoredAttempt[],
  score: (attempt: ScoredAttempt | undefined) => Omit<AttemptScore, 'attempt'>,
  isManual: boolean,
): AttemptScore[] {
  return attempts.flatMap(({ work }) => {
    const attempt = getAttemptNumber(work);
    const choice = selectAttempt(attempts, 'last', attempt);
    const { points, pointsIfOnTime } = score(choice);
    const isGraded = isManual || hasVerdict(getCellStatus(choice?.work, choice?.job ?? null));
    return isGraded ? [{ attempt, points, pointsIfOnTime }] : [];
  });
}

/** Returns a cell's manual points for test groups, whether they count or not. */
export function listAllGroups({ groups, ignoredGroups = [] }: GradebookCell): GroupOverride[] {
  return [...groups, ...ignoredGroups];
}

/** Returns the number of the attempt whose time a cell has, or 0 if nothing was submitted. */
export function getDatedAttempt({ unchangedSince, attempt }: GradebookCell): number {
  return unchangedSince ?? attempt ?? 0;
}

/**
 * Returns whether a cell has a definite grade: a verdict, manual points, or a zero for no
 * submission.
 */
export function isDecided({ status, override, open, held }: GradebookCell): boolean {
  return override !== null || (!open && !held && hasVerdict(status));
}

function hasVerdict(status: CellStatus): boolean {
  return status !== 'waiting' && status !== 'not-gradable';
}

/** Returns whether the late penalty applies to a cell. Manual points can be exempt. */
export function takesPenalty({ override }: GradebookCell): boolean {
  return override === null || override.beforeLateness === true;
}

/** Returns the fraction of points that a job earns when each test counts separately. */
export function getShareByTests(job: JobSummary | null): number {
  return job?.done && job.maxPoints > 0 ? job.points / job.maxPoints : 0;
}

function listGroupOverrides(overrides: readonly Override[]): GroupOverride[] {
  const latestByGroup = new Map(
    overrides.flatMap((override) => (override.group ? [[override.group, override] as const] : [])),
  );
  return [...latestByGroup].flatMap(([group, { points, reason }]) =>
    points === null ? [] : [{ group, points, reason }],
  );
}

function getCellStatus(work: StoredWork | undefined, job: JobSummary | null): CellStatus {
  if (!work || work.missing) return work?.missing ?? 'not-submitted';
  if (!job?.done) return 'waiting';
  // An internal error never counts as a verdict.
  return job.status === null || job.status === 'error' ? 'not-gradable' : job.status;
}
