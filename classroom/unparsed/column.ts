import { groupBy } from '../../platform/index.ts';
import { isBlankValue, isNoGroup } from '../assignment/roster-cells.ts';
import type { LearnerSubmissions } from '../discovery/class-submissions.ts';
import { thresholds } from './thresholds.ts';
import type { UnreadValue } from './unread-value.ts';

/** What all values of one subject look like together. A field in a file counts as a column too. */
export interface Column {
  /** Only a few learners have a value. */
  readonly isSparse: boolean;
  /** Every learner has a value. */
  readonly isFull: boolean;
  /** Every learner with work has a value, and all values are the same. */
  readonly isConstant: boolean;
  /** Some learner of the class has no work. */
  readonly hasAbsentees: boolean;
  /** The value that at least half of the learners with work share. */
  readonly usual: string | undefined;
  readonly valuesWithWork: ReadonlySet<string>;
  /** All values are 0 or 1. */
  readonly hasFlags: boolean;
  /** All values could count days or hours. */
  readonly hasSmallNumbers: boolean;
  /** Several values are shared, each by learners with at most one submission between them. */
  readonly hasTeams: boolean;
}

export function describeColumn(
  values: readonly UnreadValue[],
  learners: readonly LearnerSubmissions[],
): Column {
  const working = new Set(learners.flatMap((one) => (one.attempts.length ? one.person.id : [])));
  const count = (some: readonly UnreadValue[]) => new Set(some.map(({ learner }) => learner)).size;
  const withWork = (some: readonly UnreadValue[]) => some.filter((one) => working.has(one.learner));
  const filled = values.filter(({ text }) => !isBlankValue(text));
  const shared = [...groupBy(values, ({ text }) => text).values()].filter(
    (same) => same.length > 1,
  );
  const teams = shared.filter(([first]) => !isNoGroup(first!.text));
  const isFew =
    count(filled) <= Math.max(thresholds.sparseCount, learners.length * thresholds.sparseShare) ||
    count(withWork(filled)) <= working.size * thresholds.sparseShare;
  return {
    isSparse: isFew && count(filled) < learners.length,
    isFull: count(filled) === learners.length,
    isConstant: shared[0]?.length === values.length && count(withWork(values)) === working.size,
    hasAbsentees: working.size < learners.length,
    usual: shared.find((same) => count(withWork(same)) * 2 >= working.size)?.[0]?.text,
    valuesWithWork: new Set(withWork(values).map(({ text }) => text)),
    hasFlags: values.every(({ text }) => /^[01]$/.test(text)),
    hasSmallNumbers: filled.every(({ text }) => isSmallNumber(text)),
    hasTeams: teams.length > 1 && teams.every((same) => count(withWork(same)) <= 1),
  };
}

function isSmallNumber(text: string): boolean {
  const number = /^\+?\d+(?:[.,]5)?$/.test(text) ? Number(text.replace(',', '.')) : Number.NaN;
  return number <= thresholds.maxPlainDays || number % thresholds.hoursStep === 0;
}
