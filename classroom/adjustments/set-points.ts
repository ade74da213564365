import { resolveGroup } from '../../exercises/index.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { Cell } from '../gradebook/cell.ts';
import { roundPoints, scalePoints, unscalePoints } from '../gradebook/points.ts';
import type { OpenedClass } from '../opened-class.ts';
import { findCell } from './find-named.ts';

/** Points that a teacher gives by hand. */
export interface GivenPoints {
  readonly learner: string;
  readonly exercise: string;
  /** A group of the exercise's tests: its points are the exercise's own, of 100 in all. Absent: the whole. */
  readonly group?: string | undefined;
  /** Null takes back what was given. */
  readonly points: number | null;
  /** The points are those that pages show, also for a group, or a percentage of full points. */
  readonly unit?: 'assignment' | 'percent' | undefined;
  readonly reason: string;
  /** More than full points are meant. */
  readonly bonus?: boolean | undefined;
  /** False: nothing is taken off these points for lateness. Only for the whole exercise. */
  readonly latePenalty?: boolean | undefined;
  /** See ByHand. */
  readonly since?: number;
}

/** Sets points by hand; they stay when the work is graded again. Gives the learner's id. Throws ClassInputError. */
export async function setPoints(course: OpenedClass, given: GivenPoints): Promise<string> {
  const { exercise, reason, latePenalty = true } = given;
  const { cell, id } = await findCell(course, given.learner, exercise);
  const group = given.group === undefined ? null : findGroup(course, exercise, given.group);
  const most = group === null ? cell.of : course.exercise(exercise).points[group]!;
  const points = convertPoints(given, cell, group, most);
  const what = group === null ? exercise : `"${group}" of ${exercise}`;
  const [unit, full] = given.unit === 'percent' ? ['%', '100%'] : ['points', most];
  if (points !== null && points > most && !given.bonus)
    throw new ClassInputError(
      `${given.points} ${unit} is more than ${what} is worth: ${most}.`,
      `Use a number up to ${full}, or add --bonus to award more than full points.`,
    );
  if (group !== null && !latePenalty)
    throw new ClassInputError(
      `The late penalty applies to all of ${exercise}, not to a single test group.`,
      'Remove --group and set the points for the whole exercise.',
    );
  await course.store.book.byHand.override(
    { learner: id, exercise, group, points, reason, beforeLateness: latePenalty },
    given.since,
  );
  return id;
}

function convertPoints(
  { points, unit }: GivenPoints,
  cell: Cell,
  group: string | null,
  most: number,
): number | null {
  if (points === null || unit === undefined) return points;
  if (unit === 'percent') return points === 100 ? most : roundPoints((points * most) / 100);
  if (group === null) return points;
  // Who changes only the reason sends the rounded points again.
  const kept = cell.groups.find((given) => given.group === group)?.points;
  if (kept !== undefined && scalePoints(kept, cell.of) === points) return kept;
  return unscalePoints(points, cell.of, most);
}

function findGroup(course: OpenedClass, exercise: string, name: string): string {
  const { points, steps } = course.exercise(exercise);
  const fold = (text: string) => text.trim().toLowerCase();
  const wanted = fold(resolveGroup(exercise, name));
  const found = Object.keys(points).find((group) => fold(group) === wanted);
  if (found !== undefined) return found;
  // A step of the stub is often one group under another name.
  const step = Object.entries(steps ?? {}).find(([title]) => fold(title) === fold(name))?.[1];
  if (step?.length === 1) return step[0]!;
  const known = Object.entries(points).map(([group, worth]) => `"${group}" (${worth})`);
  throw new ClassInputError(
    `${exercise} has no test group "${name}".`,
    `Its groups are: ${known.join(', ')}.`,
  );
}
