import { ClassInputError } from '../assignment/class-input-error.ts';
import type { OpenedClass } from '../opened-class.ts';
import { findCell } from './find-named.ts';

/** Points that a teacher gives by hand. */
export interface GivenPoints {
  readonly learner: string;
  readonly exercise: string;
  /** A group of the exercise's tests: its points are the exercise's own, as the feedback shows them. Absent: the whole. */
  readonly group?: string | undefined;
  /** Null takes back what was given. */
  readonly points: number | null;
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
  const { exercise, points, reason, latePenalty = true } = given;
  const { cell, id } = await findCell(course, given.learner, exercise);
  const group = given.group === undefined ? null : findGroup(course, exercise, given.group);
  const most = group === null ? cell.of : course.exercise(exercise).points[group]!;
  const what = group === null ? exercise : `"${group}" of ${exercise}`;
  if (points !== null && points > most && !given.bonus)
    throw new ClassInputError(
      `${points} points are more than ${what} counts: ${most}.`,
      `Give a number up to ${most}, or add --bonus if you mean more than full points.`,
    );
  if (group !== null && !latePenalty)
    throw new ClassInputError(
      `The late penalty is taken off the whole of ${exercise}, not off one group of its tests.`,
      'Leave out --group, and give the points for the whole exercise.',
    );
  await course.store.book.byHand.override(
    { learner: id, exercise, group, points, reason, beforeLateness: latePenalty },
    given.since,
  );
  return id;
}

function findGroup(course: OpenedClass, exercise: string, name: string): string {
  const { points, steps } = course.exercise(exercise);
  const fold = (text: string) => text.trim().toLowerCase();
  const found = Object.keys(points).find((group) => fold(group) === fold(name));
  if (found !== undefined) return found;
  // A step of the stub is often one group under another name.
  const step = Object.entries(steps ?? {}).find(([title]) => fold(title) === fold(name))?.[1];
  if (step?.length === 1) return step[0]!;
  const known = Object.entries(points).map(([group, worth]) => `"${group}" (${worth})`);
  throw new ClassInputError(
    `${exercise} has no group of tests "${name}".`,
    `It has: ${known.join(', ')}.`,
  );
}
