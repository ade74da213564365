import { realpathSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Exercise } from '../../../exercises/index.ts';
import { readRosterHistory } from '../../authors/people/roster-history.ts';
import { defaultTitle } from '../../inputs/assignment/assignment.ts';
import type { Identity } from '../../inputs/assignment/identity.ts';
import { ClassInputError, NoClassError } from '../../inputs/common/class-input-error.ts';
import { hasEarlyRequests } from '../../points/adjustments/early-requests.ts';
import type { Gradebook } from '../../points/gradebook/gradebook.ts';
import { type GradedInputs, isCopy, readGradedInputs } from '../../results/setup/graded-inputs.ts';
import { createNameLookup, type KnownNames } from '../../store/known-names.ts';
import { describeOpenConflicts } from '../../store/open-conflicts.ts';
import type { StoreOptions } from '../../store/open-store.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import { CourseClass } from '../class.ts';

/** One assignment of a term. */
export interface Week {
  /** The week's output folder, as the teacher typed it. */
  readonly folder: string;
  readonly title: string;
  readonly weight: number;
  /** Null if the folder has no graded class yet. */
  readonly grades: Gradebook | null;
  readonly inputs?: GradedInputs | null;
  namesOf(learner: StoredLearner): KnownNames;
  /** Returns how the student was listed before this week's roster was corrected. */
  formerOf?(learner: StoredLearner): readonly Identity[];
  /** The teacher's answers about who this week's students were in earlier weeks. */
  readonly links?: ReadonlyMap<string, string>;
  /** The sets of identical files, one line each. */
  readonly copies?: readonly string[];
  /** One line for each exercise that earns less than `hand-in` recorded. */
  readonly shortfalls?: readonly string[];
  /** A warning if merges left conflicts. */
  readonly conflicts?: readonly string[];
  readonly hasOutdatedPages?: boolean;
}

/** A `--weight` option, which overrides the assignment's own weight. */
export interface WeightOverride {
  readonly folder: string;
  readonly weight: number;
}

/** Returns the weight that `--weight` sets for a folder or a table. */
export function findWeight(weights: readonly WeightOverride[], path: string): number | undefined {
  return weights.findLast(({ folder }) => canonicalPath(folder) === canonicalPath(path))?.weight;
}

/**
 * Reads the classes in these output folders and returns them earliest first. `waiting` are the
 * folders that only exist because of an early extension, which `results/week-*` also matches. Throws
 * ClassInputError.
 */
export async function readWeeks(
  folders: readonly string[],
  weights: readonly WeightOverride[],
  catalog: readonly Exercise[],
  options: StoreOptions = {},
): Promise<{ weeks: Week[]; waiting: string[] }> {
  const weeks: Week[] = [];
  const waiting: string[] = [];
  for (const folder of folders) {
    const week = await readWeek(folder.replace(/(?<=.)[/\\]+$/, ''), catalog, options);
    rejectCopy(week, weeks);
    const weight = findWeight(weights, folder) ?? week.weight;
    if (!week.grades && hasEarlyRequests(folder)) waiting.push(folder);
    else weeks.push({ ...week, weight: week.grades?.of === 0 ? 0 : weight });
  }
  if (weeks.some(({ grades }) => grades))
    return { weeks: orderWeeks(withUniqueTitles(weeks)), waiting };
  throw new ClassInputError(
    `None of these folders contains a graded class: ${folders.join(', ')}.`,
    'Pass the folders that you used as --out for class grade.',
  );
}

/** `results/week-*` also matches the copy that an assistant sent back. */
function rejectCopy({ folder, inputs }: Week, earlier: readonly Week[]): void {
  const original = earlier.find((week) => inputs && week.inputs && isCopy(week.inputs, inputs));
  if (original)
    throw new ClassInputError(
      `${folder} and ${original.folder} are copies of the same week, which would count twice.`,
      'List only one of them. To bring in the marks from the other, use `class merge` first.',
    );
}

async function readWeek(
  folder: string,
  catalog: readonly Exercise[],
  options: StoreOptions,
): Promise<Week> {
  const course = await CourseClass.read(resolve(folder), catalog, options).catch(
    (error: unknown) => {
      if (!(error instanceof NoClassError)) throw error;
    },
  );
  if (!course)
    return { folder, title: folder, weight: 1, grades: null, namesOf: createNameLookup([]) };
  try {
    const grades = await course.gradebook();
    const { title, weight } = grades.rules;
    const { data } = course.store;
    const history = await readRosterHistory(data);
    return {
      folder,
      title: title === defaultTitle ? folder : title,
      weight,
      grades,
      namesOf: createNameLookup(await data.facts.get('names')),
      formerOf: ({ id }) => history.listFormer(id),
      links: new Map(await data.facts.get('links')),
      copies: await course.listCopies(grades),
      shortfalls: await course.listShortfalls(grades),
      conflicts: await describeOpenConflicts(data),
      inputs: await readGradedInputs(data, course.out),
      hasOutdatedPages: !(await course.snapshotPages()).isCurrent(),
    };
  } finally {
    await course.close();
  }
}

/** Stores a week's `links` in its class, since a term has no store of its own. */
export async function saveLinks(
  { folder, links = new Map() }: Week,
  catalog: readonly Exercise[],
  options?: StoreOptions,
): Promise<void> {
  const course = await CourseClass.open(resolve(folder), catalog, options);
  await course.store.data.facts.set('links', [...links]).finally(() => course.close());
}

/** Checks the folders and tables that make up a term. Throws ClassInputError. */
export function validateParts(
  folders: readonly string[],
  tables: readonly string[],
  weights: readonly WeightOverride[],
): void {
  if (folders.length === 0 && tables.length > 0)
    throw new ClassInputError(
      `${tables[0]} is a file, and a term needs at least one week's folder.`,
      'Pass the folders that you used as --out for class grade.',
    );
  const parts = [...folders, ...tables];
  const paths = parts.map(canonicalPath);
  const duplicate = parts.find((_, index) => paths.indexOf(paths[index]!) !== index);
  if (duplicate)
    throw new ClassInputError(
      `The ${tables.includes(duplicate) ? 'table' : 'week'} ${duplicate} is listed twice.`,
      `List it once. To count it twice, add --weight ${duplicate}=2`,
    );
  const unknown = weights.find(({ folder }) => !paths.includes(canonicalPath(folder)));
  if (unknown)
    throw new ClassInputError(
      `There is a weight for ${unknown.folder}, which isn't one of this term's weeks.`,
      `The weeks${tables.length > 0 ? ' and tables' : ''} are: ${parts.join(', ')}.`,
    );
}

function canonicalPath(folder: string): string {
  return statSync(folder, { throwIfNoEntry: false }) ? realpathSync(folder) : resolve(folder);
}

/** Makes titles unique, because they're used as column headers. */
function withUniqueTitles(weeks: readonly Week[]): Week[] {
  return weeks.map((week) => {
    const isShared = weeks.some((other) => other !== week && other.title === week.title);
    return isShared ? { ...week, title: `${week.title} (${week.folder})` } : week;
  });
}

/**
 * Sorts weeks by due date, or else numerically if their folder names differ only in numbers (a
 * shell puts `week-10` before `week-2`). Otherwise keeps the given order.
 */
export function orderWeeks(weeks: readonly Week[]): Week[] {
  const dueOf = ({ grades }: Week) => (grades ? grades.rules.dueMs : Number.MAX_SAFE_INTEGER);
  const areNumbered = new Set(weeks.map(({ folder }) => folder.replace(/\d+/g, ''))).size === 1;
  const byName = areNumbered
    ? weeks.toSorted((a, b) => a.folder.localeCompare(b.folder, 'en', { numeric: true }))
    : [...weeks];
  return weeks.some((week) => dueOf(week) === null)
    ? byName
    : byName.sort((a, b) => dueOf(a)! - dueOf(b)!);
}
