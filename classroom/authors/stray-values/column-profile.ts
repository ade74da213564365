import { isBlankValue, isNoGroup } from '../../inputs/assignment/roster-cells.ts';
import { thresholds } from '../attempts/thresholds.ts';
import type { UnparsedValue } from '../attempts/unparsed-value.ts';

/** Statistics over all values of one subject. A field in a file counts as a column too. */
export interface ColumnProfile {
  /** Only a few students have a value. */
  readonly isSparse: boolean;
  /** Every student has a value. */
  readonly isFull: boolean;
  /** Every student with work has a value, and all values are the same. */
  readonly isConstant: boolean;
  /** At least one student in the class has no work. */
  readonly hasAbsentees: boolean;
  /** The value that at least half of the students with work share. */
  readonly typicalValue: string | undefined;
  readonly valuesWithWork: ReadonlySet<string>;
  /** Most students with work have a date. */
  readonly hasDatesWithWork: boolean;
  /** Most students have a date, and at least half of those vary and are far from the deadline. */
  readonly hasUnrelatedDates: boolean;
  /** All values are 0 or 1. */
  readonly hasFlags: boolean;
  /** All values could count days or hours. */
  readonly hasSmallNumbers: boolean;
  /** Several values are each shared by students who have at most one submission between them. */
  readonly hasTeams: boolean;
}

/** `submitterIds` are those of the class's `learnerCount` students who have work. */
export function profileColumn(
  values: readonly UnparsedValue[],
  submitterIds: ReadonlySet<string>,
  learnerCount: number,
): ColumnProfile {
  const count = (subset: readonly UnparsedValue[]) =>
    new Set(subset.map(({ learner }) => learner)).size;
  const withWork = (subset: readonly UnparsedValue[]) =>
    subset.filter((one) => submitterIds.has(one.learner));
  const filled = values.filter(({ text }) => !isBlankValue(text));
  const shared = [...Map.groupBy(values, ({ text }) => text).values()].filter(
    (group) => group.length > 1,
  );
  const teams = shared.filter(([first]) => !isNoGroup(first!.text));
  const isFew =
    count(filled) <= Math.max(thresholds.sparseCount, learnerCount * thresholds.sparseShare) ||
    count(withWork(filled)) <= submitterIds.size * thresholds.sparseShare;
  const farDates = filled.filter(({ date, isNearDeadline }) => date && !isNearDeadline);
  return {
    isSparse: isFew && count(filled) < learnerCount,
    isFull: count(filled) === learnerCount,
    isConstant:
      shared[0]?.length === values.length && count(withWork(values)) === submitterIds.size,
    hasAbsentees: submitterIds.size < learnerCount,
    typicalValue: shared.find((group) => count(withWork(group)) * 2 >= submitterIds.size)?.[0]
      ?.text,
    valuesWithWork: new Set(withWork(values).map(({ text }) => text)),
    hasDatesWithWork: count(withWork(filled.filter(({ date }) => date))) * 2 > submitterIds.size,
    hasUnrelatedDates:
      !isFew &&
      farDates.length * 2 >= filled.length &&
      farDates.some(({ text }) => text !== farDates[0]!.text),
    hasFlags: values.every(({ text }) => /^[01]$/.test(text)),
    hasSmallNumbers: filled.every(({ text }) => isSmallNumber(text)),
    hasTeams: teams.length > 1 && teams.every((group) => count(withWork(group)) <= 1),
  };
}

function isSmallNumber(text: string): boolean {
  const number = /^\+?\d+(?:[.,]5)?$/.test(text) ? Number(text.replace(',', '.')) : Number.NaN;
  return number <= thresholds.maxPlainDays || number % thresholds.hoursStep === 0;
}
