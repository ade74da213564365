import { groupBy } from '../../platform/index.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import { couldBeSamePerson } from '../matching/name-words.ts';
import { normalizeId } from '../matching/normalize.ts';
import type { StoredLearner } from '../store/parse-rows.ts';
import type { Week } from './week.ts';

/** One student's gradebook rows by week, earliest first. */
export type LearnerWeeks = ReadonlyMap<Week, GradebookRow>;

type RowsByWeek = Map<Week, GradebookRow>;

/** The keys that identify the same student in different weeks, most reliable first. */
const keys: readonly ((learner: StoredLearner) => string)[] = [
  ({ id }) => id,
  ({ id }) => normalizeId(id),
  ({ email }) => normalizeId(email),
];

/**
 * Links each student's rows across all weeks. Throws ClassInputError if one id refers to two
 * people.
 */
export function linkLearners(weeks: readonly Week[]): LearnerWeeks[] {
  const people: RowsByWeek[] = [];
  for (const week of weeks) {
    let rows = week.grades?.rows ?? [];
    for (const keyOf of keys) rows = assignToKnown(people, week, rows, keyOf);
    for (const row of rows) people.push(new Map([[week, row]]));
  }
  return people;
}

/**
 * Checks whether a week was graded with a roster. Without one, students who submitted nothing are
 * missing from it.
 */
export function hasRoster({ grades }: Week): boolean {
  return grades?.rows.some(({ learner }) => learner.inRoster) ?? false;
}

/**
 * Assigns each row to the one known student with the same key, and returns the rows that have no
 * unique match.
 */
function assignToKnown(
  people: readonly RowsByWeek[],
  week: Week,
  rows: readonly GradebookRow[],
  keyOf: (learner: StoredLearner) => string,
): GradebookRow[] {
  const candidates = people
    .filter((person) => !person.has(week))
    .flatMap((person) => {
      const personKeys = new Set([...person.values()].map(({ learner }) => keyOf(learner)));
      return [...personKeys].map((key) => ({ key, person }));
    });
  const candidatesByKey = groupBy(candidates, ({ key }) => key);
  const rowsByKey = groupBy(rows, ({ learner }) => keyOf(learner));
  return rows.filter((row) => {
    const key = keyOf(row.learner);
    const [match, ...others] = candidatesByKey.get(key) ?? [];
    if (!key || !match || others.length > 0 || rowsByKey.get(key)!.length > 1) return true;
    if (match.person.has(week)) return true;
    requireSamePerson(key, [...match.person].at(-1)!, [week, row]);
    match.person.set(week, row);
    return false;
  });
}

function requireSamePerson(key: string, ...pair: readonly [Week, GradebookRow][]): void {
  const [first, second] = pair.map(([, { learner }]) => learner) as [StoredLearner, StoredLearner];
  const hasSameEmail = first.email !== '' && normalizeId(first.email) === normalizeId(second.email);
  const isNameless = first.name === first.id || second.name === second.id;
  if (hasSameEmail || isNameless || couldBeSamePerson(first.name, second.name)) return;
  const where = pair.map(([{ folder }, { learner }]) => `${learner.name} in ${folder}`);
  throw new ClassInputError(
    `"${key}" is ${where.join(', but ')}.`,
    'Use the same id and name for each student in every roster, then run class grade again for that week.',
  );
}
