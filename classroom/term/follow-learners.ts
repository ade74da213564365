import { groupBy } from '../../platform/index.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import { couldBeSamePerson } from '../matching/name-words.ts';
import { normalizeId } from '../matching/normalize.ts';
import type { StoredLearner } from '../store/parse-rows.ts';
import type { Week } from './week.ts';

/** One person's rows, by week, the earliest first. */
export type Attendance = ReadonlyMap<Week, GradebookRow>;

type Rows = Map<Week, GradebookRow>;

/** What tells that two weeks mean the same person; the surest comes first. */
const keys: readonly ((learner: StoredLearner) => string)[] = [
  ({ id }) => id,
  ({ id }) => normalizeId(id),
  ({ email }) => normalizeId(email),
];

/** Finds each learner in all weeks. Throws ClassInputError where one id stands for two people. */
export function followLearners(weeks: readonly Week[]): Attendance[] {
  const people: Rows[] = [];
  for (const week of weeks) {
    let rows = week.grades?.rows ?? [];
    for (const keyOf of keys) rows = seatKnown(people, week, rows, keyOf);
    for (const row of rows) people.push(new Map([[week, row]]));
  }
  return people;
}

/** Whether a week was graded with a roster. Only then does it know those who handed in nothing. */
export function hasRoster({ grades }: Week): boolean {
  return grades?.rows.some(({ learner }) => learner.inRoster) ?? false;
}

/** Gives rows to the people whom a key names, and nobody else; returns the other rows. */
function seatKnown(
  people: readonly Rows[],
  week: Week,
  rows: readonly GradebookRow[],
  keyOf: (learner: StoredLearner) => string,
): GradebookRow[] {
  const free = people
    .filter((person) => !person.has(week))
    .flatMap((person) => {
      const own = new Set([...person.values()].map(({ learner }) => keyOf(learner)));
      return [...own].map((key) => ({ key, person }));
    });
  const known = groupBy(free, ({ key }) => key);
  const asking = groupBy(rows, ({ learner }) => keyOf(learner));
  return rows.filter((row) => {
    const key = keyOf(row.learner);
    const [found, ...more] = known.get(key) ?? [];
    if (!key || !found || more.length > 0 || asking.get(key)!.length > 1) return true;
    if (found.person.has(week)) return true;
    requireSamePerson(key, [...found.person].at(-1)!, [week, row]);
    found.person.set(week, row);
    return false;
  });
}

function requireSamePerson(key: string, ...both: readonly [Week, GradebookRow][]): void {
  const [one, other] = both.map(([, { learner }]) => learner) as [StoredLearner, StoredLearner];
  const hasSameEmail = one.email !== '' && normalizeId(one.email) === normalizeId(other.email);
  const isNameless = one.name === one.id || other.name === other.id;
  if (hasSameEmail || isNameless || couldBeSamePerson(one.name, other.name)) return;
  const where = both.map(([{ folder }, { learner }]) => `${learner.name} in ${folder}`);
  throw new ClassInputError(
    `"${key}" is ${where.join(', but ')}.`,
    'Use the same id and name for each student in every roster, then run class grade again for that week.',
  );
}
