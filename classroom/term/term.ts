import type { KnownNames } from '../export/lms-table/known-names.ts';
import { getOutcome } from '../export/outcome.ts';
import { type GradebookRow, hasNoWork } from '../gradebook/gradebook.ts';
import { roundPoints } from '../gradebook/points.ts';
import type { StoredLearner } from '../store/parse-rows.ts';
import { type Attendance, followLearners, hasRoster } from './follow-learners.ts';
import type { Week } from './week.ts';
import { keepBest, meanOf } from './weigh.ts';

/** How weeks become one grade. */
export interface TermRules {
  readonly title: string;
  /** How many of each learner's worst weeks do not count. */
  readonly drop: number;
  /** What a week counts in which somebody had not joined yet, or had left. */
  readonly absent: 'skip' | 'zero';
  /** Count as 0 what has no grade in a week that has a class. */
  readonly zeros?: boolean | undefined;
}

/**
 * How a learner stands in a week. `ungraded`: their work has no grade. `unknown`: the week does not have them, and nothing says
 * why. `ahead`: the week has no class yet.
 */
export type WeekStatus =
  | 'graded'
  | 'not-submitted'
  | 'excused'
  | 'not-joined'
  | 'left'
  | 'ungraded'
  | 'unknown'
  | 'ahead';

/** One learner's one week. */
export interface TermCell {
  readonly week: Week;
  readonly row: GradebookRow | null;
  readonly status: WeekStatus;
  /** From 0 to 100, not rounded; null where nothing counts. */
  readonly percent: number | null;
  readonly dropped: boolean;
}

/** One learner's term. */
export interface TermRow {
  /** As their last week knows them. */
  readonly learner: StoredLearner;
  readonly names: KnownNames;
  readonly cells: readonly TermCell[];
  /** `excused`: no week counts for them. */
  readonly status: 'graded' | 'ungraded' | 'excused' | 'left';
  /** The grade from 0 to 100, rounded to hundredths; null unless the status is `graded`. */
  readonly total: number | null;
  /** The same of the weeks that have a grade; null where none has. */
  readonly soFar: number | null;
}

/** The grades of a term. Nothing of it is stored: it follows from the weeks each time. */
export interface Term {
  readonly rules: TermRules;
  readonly weeks: readonly Week[];
  readonly rows: readonly TermRow[];
  /** Work of somebody whom no roster knows. It is in no grade. */
  readonly strangers: readonly Attendance[];
}

/** Makes a term of weeks, the earliest first. Throws ClassInputError where one id stands for two people. */
export function makeTerm(rules: TermRules, weeks: readonly Week[]): Term {
  const people = followLearners(weeks);
  const isLearner = (person: Attendance) =>
    [...person].some(([week, { learner }]) => learner.inRoster || !hasRoster(week));
  const rows = people.filter(isLearner).map((person) => makeRow(rules, weeks, person));
  return { rules, weeks, rows, strangers: people.filter((person) => !isLearner(person)) };
}

/** Whether a learner's grade must wait for this week. */
export function isWaitedFor({ week, status, percent }: TermCell): boolean {
  return week.weight > 0 && percent === null && ['ungraded', 'unknown', 'ahead'].includes(status);
}

function makeRow(rules: TermRules, weeks: readonly Week[], person: Attendance): TermRow {
  const made = weeks.map((week) => makeCell(rules, week, weeks, person));
  const counting = made.flatMap(({ week, percent }) =>
    percent === null || week.weight === 0 ? [] : [{ week, percent, weight: week.weight }],
  );
  const kept = keepBest(counting, rules.drop);
  const dropped = counting.filter((one) => !kept.includes(one)).map(({ week }) => week);
  const cells = made.map((cell) => ({ ...cell, dropped: dropped.includes(cell.week) }));
  const soFar = kept.length === 0 ? null : roundPoints(meanOf(kept));
  const status = statusOfTerm(cells);
  const seen = [...person];
  const [week, { learner }] = seen.findLast(([, row]) => row.learner.inRoster) ?? seen.at(-1)!;
  const total = status === 'graded' ? soFar : null;
  return { learner, names: week.namesOf(learner), cells, status, total, soFar };
}

function statusOfTerm(cells: readonly TermCell[]): TermRow['status'] {
  const counting = cells.filter(({ week }) => week.weight > 0);
  if (counting.some(({ status, percent }) => status === 'left' && percent === null)) return 'left';
  if (counting.some(isWaitedFor)) return 'ungraded';
  return counting.some(({ percent }) => percent !== null) ? 'graded' : 'excused';
}

function makeCell(
  { absent, zeros }: TermRules,
  week: Week,
  weeks: readonly Week[],
  person: Attendance,
): Omit<TermCell, 'dropped'> {
  const row = person.get(week);
  if (!row) {
    const status = whyAbsent(week, weeks, person);
    const isZero = status === 'unknown' ? zeros : status !== 'ahead' && absent === 'zero';
    return { week, row: null, status, percent: isZero ? 0 : null };
  }
  const points = getOutcome(row, zeros);
  const percent = typeof points === 'number' ? (100 * points) / (week.grades!.of || 1) : null;
  const outcome = getOutcome(row);
  if (typeof outcome === 'string') return { week, row, status: outcome, percent };
  return { week, row, status: hasNoWork(row.cells) ? 'not-submitted' : 'graded', percent };
}

/** Only rosters tell that somebody has joined or left. */
function whyAbsent(week: Week, weeks: readonly Week[], person: Attendance): WeekStatus {
  if (!week.grades) return 'ahead';
  const seen = [...person];
  if (!hasRoster(week) || !seen.some(([, row]) => row.learner.inRoster)) return 'unknown';
  const place = weeks.indexOf(week);
  if (place < weeks.indexOf(seen[0]![0])) return 'not-joined';
  return place > weeks.indexOf(seen.at(-1)![0]) ? 'left' : 'unknown';
}
