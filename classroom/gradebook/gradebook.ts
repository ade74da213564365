import { groupBy } from '../../platform/index.ts';
import { normalizeId } from '../matching/normalize.ts';
import type { Decision, Override } from '../store/adjustment-log.ts';
import type { JobSummary, StoredLearner, StoredWork } from '../store/parse-rows.ts';
import {
  computeCell,
  type GradebookCell,
  getAttemptLateness,
  getShareByTests,
  isDecided,
  type ShareCalculator,
} from './cell.ts';
import type { Evidence } from './evidence.ts';
import { type Extensions, withExtension } from './extensions.ts';
import type { GradingRules } from './grading-rules.ts';
import { sumPoints } from './points.ts';
import {
  type AskedQuestion,
  holdCells,
  isOpen,
  type Question,
  withoutChosen,
} from './questions.ts';

/** One learner's line. */
export interface GradebookRow {
  readonly learner: StoredLearner;
  /** True: this learner gets no grade. The cells tell how the work went, and no cell has points. */
  readonly excused: boolean;
  /** Why, where the teacher excused them by command; for the teacher alone. */
  readonly excuse?: string;
  /** Who or what excused them, and gave them their extension, in words; absent where that wasn't recorded. */
  readonly excusedBy?: string | undefined;
  readonly extendedBy?: string | undefined;
  /** The attempt that the teacher chose by command, and why. */
  readonly choice?: Pick<Decision, 'value' | 'reason'> | null;
  /** The extension by hand, as the teacher wrote it. The learner has it in place of the roster's. */
  readonly extended?: string;
  /** The teacher's comment on the whole work, which the learner reads. It can have several lines. */
  readonly comment?: string;
  /** True: a person has marked each exercise that was handed in, as it counts now. */
  readonly marked?: boolean;
  /** Of the attempt that was latest among those that count. */
  readonly lateMs: number;
  readonly percentOff: number;
  /** In the order of the gradebook's exercises. */
  readonly cells: readonly GradebookCell[];
  readonly total: number;
  /** Full points of the exercises that could not be graded or are not graded yet: the total says nothing of them. */
  readonly undecided: number;
}

/** A class's grades. It is computed from what the store holds each time, so that a changed rule needs no new grading. */
export interface Gradebook {
  readonly rules: GradingRules;
  readonly rows: readonly GradebookRow[];
  /** The sum of all columns' points. */
  readonly of: number;
  /** What the teacher has not answered yet. */
  readonly questions: readonly Question[];
  /** Absent in classes of older versions. */
  readonly unsureTimes?: UnsureTimes;
}

/** Learners whose time of submission the teacher should state, by id. */
export interface UnsureTimes {
  /** Nothing tells when they handed in, so it counts as in time. */
  readonly unknown: readonly string[];
  /** They are late by the times of their files alone. */
  readonly byFiles: readonly string[];
  /** They are in time by a time that they can choose. */
  readonly byLearner?: readonly string[];
  /** The platform calls them late, and does not tell how late. */
  readonly marked?: readonly string[];
}

/** What a gradebook is made from. */
export interface GradebookFacts {
  readonly learners: readonly StoredLearner[];
  /** Of a learner's attempts at an exercise, the oldest comes first. */
  readonly works: readonly StoredWork[];
  readonly jobs: readonly JobSummary[];
  /** Oldest first, as the decisions are. */
  readonly overrides: readonly Override[];
  readonly decisions?: readonly Decision[];
  readonly extensions?: Extensions;
  readonly questions?: readonly AskedQuestion[];
  readonly unsureTimes?: UnsureTimes;
  /** By learner. */
  readonly evidence?: ReadonlyMap<string, Evidence>;
  /** Needed where steps or exercises count, or a group has points by hand. */
  readonly shareOf?: ShareCalculator;
}

/** Makes the gradebook. */
export function gradebook(rules: GradingRules, facts: GradebookFacts): Gradebook {
  const jobs = new Map(facts.jobs.map((job) => [job.id, job]));
  const works = groupBy(facts.works, cellKey);
  const overrides = groupBy(facts.overrides, cellKey);
  // The last decision about the same counts.
  const decisions = new Map(
    (facts.decisions ?? []).map((made) => [`${made.learner}\n${made.about}`, made]),
  );
  const hasUnmatched = hasUnmatchedWork(facts.learners);
  const asked = withoutChosen(facts.questions ?? [], facts.decisions ?? []);
  const rows = facts.learners.map((stored) => {
    const learner = withExtension(stored, facts.extensions);
    const { id } = learner;
    const evidence = facts.evidence?.get(id);
    const made = rules.exercises.map((column) =>
      computeCell(rules, column, {
        learner,
        jobs,
        evidence,
        shareOf: facts.shareOf ?? ((_, job) => getShareByTests(job)),
        works: works.get(`${id}\n${column.id}`) ?? [],
        overrides: overrides.get(`${id}\n${column.id}`) ?? [],
        chosen: decisions.get(`${id}\nattempt`)?.value ?? null,
      }),
    );
    const isMissed = hasUnmatched && learner.inRoster && hasNothing(made);
    const cells = isMissed
      ? made.map((cell) => ({ ...cell, open: true }))
      : holdCells(id, made, asked);
    const decided = decisions.get(`${id}\nexcused`);
    const excused = Boolean(decided?.value ?? isExcused(learner, rules));
    const choice = decisions.get(`${id}\nattempt`) ?? null;
    const extension = facts.extensions?.get(id);
    const extended = extension?.text;
    const byHand = { excuse: decided?.reason ?? '', choice, ...(extended && { extended }) };
    const listedBy = learner.excused ? evidence?.excused : 'the assignment';
    const sources = {
      ...(excused && { excusedBy: decided?.value ? nameMarker(decided) : listedBy }),
      ...(learner.extension && {
        extendedBy: extension ? nameMarker(extension) : evidence?.extension,
      }),
    };
    return { ...makeRow(rules, learner, cells, excused), ...byHand, ...sources };
  });
  const of = sumPoints(rules.exercises.map(({ points }) => points));
  const unsureTimes = facts.unsureTimes && followExtensions(facts.unsureTimes, rows);
  const questions = asked.filter((question) => isOpen(question, rows));
  return { rules, rows, of, questions, ...(unsureTimes && { unsureTimes }) };
}

function nameMarker({ author }: Pick<Decision, 'author'>): string {
  return author ? `${author}, manually` : 'a teacher';
}

/** A learner whom an extension by hand has made punctual is no longer told of as late. */
function followExtensions(times: UnsureTimes, rows: readonly GradebookRow[]): UnsureTimes {
  const inTime = rows.filter(({ extended, percentOff }) => extended && percentOff === 0);
  if (inTime.length === 0) return times;
  const isInTime = (id: string) => inTime.some(({ learner }) => learner.id === id);
  const { unknown, byFiles, byLearner = [], marked = [] } = times;
  return {
    unknown: [...new Set([...unknown, ...marked.filter(isInTime)])],
    byFiles: byFiles.filter((id) => !isInTime(id)),
    byLearner: [...new Set([...byLearner, ...byFiles.filter(isInTime)])],
    marked: marked.filter((id) => !isInTime(id)),
  };
}

/** Whether there is work of somebody whom the roster does not know. It can be that of a learner from whom nothing was found. */
function hasUnmatchedWork(learners: readonly StoredLearner[]): boolean {
  return (
    learners.some(({ inRoster, entry }) => !inRoster && entry !== null) &&
    learners.some(({ inRoster }) => inRoster)
  );
}

/** True when nothing was found from a learner, and no points were given by hand. */
export function hasNothing(cells: readonly GradebookCell[]): boolean {
  return cells.every((cell) => cell.status === 'not-submitted' && !cell.override);
}

/** Whether a learner's total is a grade: all is decided, and nobody excused them. Only grades count in a mean. */
export function hasGrade({ excused, undecided }: GradebookRow): boolean {
  return !excused && !undecided;
}

function isExcused({ id, excused }: StoredLearner, rules: GradingRules): boolean {
  return Boolean(excused || rules.excused?.some((named) => normalizeId(named) === normalizeId(id)));
}

function makeRow(
  rules: GradingRules,
  learner: StoredLearner,
  cells: readonly GradebookCell[],
  excused: boolean,
): GradebookRow {
  const counting = cells.filter(({ attempt }) => attempt !== null);
  const late = counting.length > 0 ? counting : [getAttemptLateness({}, learner, rules)];
  const undecided = cells.filter((cell) => !isDecided(cell)).map(({ of }) => of);
  return {
    learner,
    excused,
    lateMs: Math.max(...late.map(({ lateMs }) => lateMs)),
    percentOff: Math.max(...late.map(({ percentOff }) => percentOff)),
    cells: excused ? cells.map((cell) => ({ ...cell, points: 0 })) : cells,
    total: excused ? 0 : sumPoints(cells.map(({ points }) => points)),
    undecided: excused ? 0 : sumPoints(undecided),
  };
}

function cellKey({ learner, exercise }: StoredWork | Override): string {
  return `${learner}\n${exercise}`;
}
