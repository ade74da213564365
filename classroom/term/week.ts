import { realpathSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import { defaultTitle } from '../assignment/assignment.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import { CourseClass } from '../class.ts';
import { type KnownNames, parseKnownNames } from '../export/lms-table/known-names.ts';
import type { Gradebook } from '../gradebook/gradebook.ts';
import { hasClass, type StoreOptions } from '../store/open-store.ts';
import type { StoredLearner } from '../store/parse-rows.ts';

/** One assignment of a term. */
export interface Week {
  /** Its output folder, as the teacher named it. */
  readonly folder: string;
  readonly title: string;
  readonly weight: number;
  /** Null: the folder has no class yet. */
  readonly grades: Gradebook | null;
  namesOf(learner: StoredLearner): KnownNames;
}

/** A weight that the teacher gives in place of the assignment's. */
export interface GivenWeight {
  readonly folder: string;
  readonly weight: number;
}

/** Reads the classes of some output folders, the earliest first. Throws ClassInputError. */
export async function readWeeks(
  folders: readonly string[],
  weights: readonly GivenWeight[],
  catalog: readonly Exercise[],
  options: StoreOptions = {},
): Promise<Week[]> {
  checkFolders(folders, weights);
  const weeks: Week[] = [];
  for (const folder of folders) {
    const week = await readWeek(folder.replace(/(?<=.)[/\\]+$/, ''), catalog, options);
    const given = weights.findLast((one) => placeOf(one.folder) === placeOf(folder));
    weeks.push({ ...week, weight: week.grades?.of === 0 ? 0 : (given ?? week).weight });
  }
  if (weeks.some(({ grades }) => grades)) return orderWeeks(withOwnTitles(weeks));
  throw new ClassInputError(
    `None of these folders contains a graded class: ${folders.join(', ')}.`,
    'Pass the folders that you used as --out for class grade.',
  );
}

async function readWeek(
  folder: string,
  catalog: readonly Exercise[],
  options: StoreOptions,
): Promise<Week> {
  const ahead = { folder, title: folder, weight: 1, grades: null, namesOf: parseKnownNames(null) };
  if (!hasClass(folder)) return ahead;
  const course = await CourseClass.open(resolve(folder), catalog, options);
  try {
    if (!course.rules()) return ahead;
    const grades = await course.gradebook();
    const { title, weight = 1 } = grades.rules;
    const namesOf = parseKnownNames(await course.store.data.getMetadata('names'));
    return { folder, title: title === defaultTitle ? folder : title, weight, grades, namesOf };
  } finally {
    await course.close();
  }
}

function checkFolders(folders: readonly string[], weights: readonly GivenWeight[]): void {
  const file = folders.find((path) => statSync(path, { throwIfNoEntry: false })?.isFile());
  if (file)
    throw new ClassInputError(
      `${file} is a file, not a folder.`,
      'Pass the folders that you used as --out for class grade.',
    );
  const places = folders.map(placeOf);
  const twice = folders.find((_, index) => places.indexOf(places[index]!) !== index);
  if (twice)
    throw new ClassInputError(
      `The week ${twice} is listed twice.`,
      `List it once. To count it twice, add --weight ${twice}=2`,
    );
  const unknown = weights.find(({ folder }) => !places.includes(placeOf(folder)));
  if (unknown)
    throw new ClassInputError(
      `There is a weight for ${unknown.folder}, which isn't one of this term's weeks.`,
      `The weeks are: ${folders.join(', ')}.`,
    );
}

function placeOf(folder: string): string {
  return statSync(folder, { throwIfNoEntry: false }) ? realpathSync(folder) : resolve(folder);
}

/** Titles are the heads of columns, so no two can be the same. */
function withOwnTitles(weeks: readonly Week[]): Week[] {
  return weeks.map((week) => {
    const isShared = weeks.some((other) => other !== week && other.title === week.title);
    return isShared ? { ...week, title: `${week.title} (${week.folder})` } : week;
  });
}

/** A shell puts `week-10` before `week-2`. So due times decide, or else the numbers of like names, or else the order as given. */
export function orderWeeks(weeks: readonly Week[]): Week[] {
  const dueOf = ({ grades }: Week) => (grades ? grades.rules.dueMs : Number.MAX_SAFE_INTEGER);
  const areNumbered = new Set(weeks.map(({ folder }) => folder.replace(/\d+/g, ''))).size === 1;
  const named = areNumbered
    ? weeks.toSorted((a, b) => a.folder.localeCompare(b.folder, 'en', { numeric: true }))
    : [...weeks];
  return weeks.some((week) => dueOf(week) === null)
    ? named
    : named.sort((a, b) => dueOf(a)! - dueOf(b)!);
}
