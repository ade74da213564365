import { getOutcome } from '../../outputs/export/outcome.ts';
import { type GradebookRow, hasNoWork } from '../../points/gradebook/gradebook.ts';
import { roundPoints } from '../../points/gradebook/points.ts';
import type { KnownNames } from '../../store/known-names.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import { hasRoster, type LearnerWeeks, linkLearners, type TermLinks } from './link-learners.ts';
import { type Mark, noMark } from './parse-mark.ts';
import type { Week } from './week.ts';
import { keepBest, weightedMean } from './weighted-mean.ts';

/** The rules for combining weekly grades into a term grade. */
export interface TermRules {
  readonly title: string;
  /** How many of each student's worst weeks to drop. */
  readonly drop: number;
  /** How to count the weeks before a student joined or after they left. */
  readonly absent: 'skip' | 'zero';
  /** Count ungraded work as 0 in weeks that have been graded. */
  readonly zeros?: boolean | undefined;
}

/**
 * A student's status in one week. `ungraded`: their work has no grade. `unknown`: they're missing
 * from the week for no known reason. `ahead`: the week hasn't been graded yet.
 */
export type WeekStatus =
  'graded' | 'not-submitted' | 'excused' | 'not-joined' | 'left' | 'ungraded' | 'unknown' | 'ahead';

/** One student's result for one week. */
export interface TermCell {
  readonly week: Week;
  readonly row: GradebookRow | null;
  readonly status: WeekStatus;
  /** From 0 to 100, unrounded. Null if the week doesn't count. */
  readonly percent: number | null;
  readonly dropped: boolean;
}

/** A column of marks from outside the course, such as those of interviews or an exam. */
export interface MarkTable {
  /** `FILE` or `FILE#COLUMN`, as the teacher typed it. */
  readonly source: string;
  readonly title: string;
  readonly weight: number;
  /** The column's header. */
  readonly column: string;
  /** Keyed by `TermRow.learner`. */
  readonly marks: ReadonlyMap<StoredLearner, Mark>;
  /** The labels of the rows that aren't about a student, such as "Average". */
  readonly skipped: readonly string[];
  /** Says who was chosen for each row that has only part of a name. */
  readonly shortNames: readonly string[];
}

/** One student's results for the whole term. */
export interface TermRow {
  /** The student's details from their latest week. */
  readonly learner: StoredLearner;
  readonly names: KnownNames;
  readonly cells: readonly TermCell[];
  /** One for each of the term's tables. */
  readonly marks: readonly (Mark & { readonly table: MarkTable })[];
  /** `excused` means that none of their weeks or marks count. */
  readonly status: 'graded' | 'ungraded' | 'excused' | 'left';
  /** The term grade from 0 to 100, rounded to two decimals. Null unless the status is `graded`. */
  readonly total: number | null;
  /** The grade over the weeks graded so far, or null if there are none. */
  readonly soFar: number | null;
}

/**
 * The grades of a term, which is a series of weekly assignments. They're computed from the weeks
 * each time and never stored.
 */
export interface Term {
  readonly rules: TermRules;
  readonly weeks: readonly Week[];
  readonly tables: readonly MarkTable[];
  readonly rows: readonly TermRow[];
  /** Work from people who aren't on any roster. It doesn't count toward any grade. */
  readonly unenrolled: readonly LearnerWeeks[];
  /** The open questions about who is who. */
  readonly questions: TermLinks['questions'];
  readonly linkNotes: TermLinks['linkNotes'];
}

/**
 * Computes the term from its weeks, earliest first. Each week gives a student a percentage, their
 * `rules.drop` worst weeks are dropped, and the grade is the weighted mean of the rest and of
 * any marks that they have in `tables`.
 */
export function computeTerm(
  rules: TermRules,
  weeks: readonly Week[],
  { people, questions, linkNotes, doubtful }: TermLinks = linkLearners(weeks),
  tables: readonly MarkTable[] = [],
): Term {
  const isEnrolled = (person: LearnerWeeks) =>
    [...person].some(([week, { learner }]) => learner.inRoster || !hasRoster(week));
  const rows = people
    .filter(isEnrolled)
    .map((person) => computeRow(rules, weeks, tables, person, doubtful));
  return {
    rules,
    weeks,
    tables,
    rows,
    questions,
    linkNotes,
    unenrolled: people.filter((person) => !isEnrolled(person)),
  };
}

/** Checks whether this week keeps the student's grade from being final. */
export function isPending({ week, status, percent }: TermCell): boolean {
  return week.weight > 0 && percent === null && ['ungraded', 'unknown', 'ahead'].includes(status);
}

function computeRow(
  rules: TermRules,
  weeks: readonly Week[],
  tables: readonly MarkTable[],
  person: LearnerWeeks,
  doubtful: TermLinks['doubtful'],
): TermRow {
  const appearances = [...person];
  const [week, { learner }] =
    appearances.findLast(([, row]) => row.learner.inRoster) ?? appearances.at(-1)!;
  const marks = tables.map((table) => ({ table, ...(table.marks.get(learner) ?? noMark) }));
  const fixed = marks.flatMap(({ table: { weight }, percent }) =>
    percent === null || weight === 0 ? [] : [{ percent, weight }],
  );
  const weekCells = weeks.map((week) => computeCell(rules, week, weeks, person));
  const counting = weekCells.flatMap(({ week, percent }) =>
    percent === null || week.weight === 0 ? [] : [{ week, percent, weight: week.weight }],
  );
  const kept = keepBest(counting, rules.drop, fixed);
  const dropped = counting.filter((one) => !kept.includes(one)).map(({ week }) => week);
  const cells = weekCells.map((cell) => ({ ...cell, dropped: dropped.includes(cell.week) }));
  const scores = [...kept, ...fixed];
  const soFar = scores.length === 0 ? null : roundPoints(weightedMean(scores));
  const status = appearances.some(([, row]) => doubtful.has(row))
    ? 'ungraded'
    : getTermStatus(cells, soFar);
  const total = status === 'graded' ? soFar : null;
  const names = { ...week.namesOf(learner), ...collectNames(person) };
  return { learner, names, cells, marks, status, total, soFar };
}

/** Collects a student's identifiers and names from all weeks, since a gradebook may use any. */
function collectNames(person: LearnerWeeks): Pick<KnownNames, 'logins' | 'aliases'> {
  const logins = [...person]
    .reverse()
    .flatMap(([week, { learner }]) => week.namesOf(learner).logins);
  const names = [...person.values()].flatMap(({ learner: { id, name } }) =>
    name === id ? [] : name,
  );
  return {
    logins: [...new Set(logins)],
    ...(names.length > 0 && { aliases: [...new Set(names)] }),
  };
}

function getTermStatus(cells: readonly TermCell[], soFar: number | null): TermRow['status'] {
  const counting = cells.filter(({ week }) => week.weight > 0);
  if (counting.some(({ status, percent }) => status === 'left' && percent === null)) return 'left';
  if (counting.some(isPending)) return 'ungraded';
  return soFar === null ? 'excused' : 'graded';
}

function computeCell(
  { absent, zeros }: TermRules,
  week: Week,
  weeks: readonly Week[],
  person: LearnerWeeks,
): Omit<TermCell, 'dropped'> {
  const row = person.get(week);
  if (!row) {
    const status = getAbsenceStatus(week, weeks, person);
    const isZero = status === 'unknown' ? zeros : status !== 'ahead' && absent === 'zero';
    return { week, row: null, status, percent: isZero ? 0 : null };
  }
  const points = getOutcome(row, zeros);
  const percent = typeof points === 'number' ? (100 * points) / (week.grades!.of || 1) : null;
  const outcome = getOutcome(row);
  if (typeof outcome === 'string') return { week, row, status: outcome, percent };
  return { week, row, status: hasNoWork(row.cells) ? 'not-submitted' : 'graded', percent };
}

/**
 * Explains why a student is missing from a week. Only rosters can show that they joined late or
 * left.
 */
function getAbsenceStatus(week: Week, weeks: readonly Week[], person: LearnerWeeks): WeekStatus {
  if (!week.grades) return 'ahead';
  const appearances = [...person];
  if (!hasRoster(week) || !appearances.some(([, row]) => row.learner.inRoster)) return 'unknown';
  const index = weeks.indexOf(week);
  if (index < weeks.indexOf(appearances[0]![0])) return 'not-joined';
  return index > weeks.indexOf(appearances.at(-1)![0]) ? 'left' : 'unknown';
}
