import { type Assignment, defaultTitle } from './assignment.ts';
import type { GradingRules } from './grading-rules.ts';

/**
 * Returns whether `current` is a different assignment rather than a correction of the previous one.
 * An unchanged title means the same assignment, unless every exercise changed. A new title alone is
 * a correction, unless the numbers in it changed.
 */
export function isDifferentAssignment(
  previous: Pick<GradingRules, 'title' | 'dueMs' | 'exercises'>,
  current: Pick<Assignment, 'title' | 'dueMs'> & {
    readonly exercises: readonly { readonly exercise: { readonly id: string } }[];
  },
): boolean {
  const ids = current.exercises.map(({ exercise }) => exercise.id);
  const sharedCount = previous.exercises.filter(({ id }) => ids.includes(id)).length;
  const exercisesDiffer = sharedCount < Math.max(ids.length, previous.exercises.length);
  const deadlineDiffers = previous.dueMs !== current.dueMs;
  if (sharedCount === 0 && previous.exercises.length > 0) return true;
  if (previous.title === current.title)
    return current.title === defaultTitle && exercisesDiffer && deadlineDiffers;
  return exercisesDiffer || deadlineDiffers || haveDifferentNumbers(previous.title, current.title);
}

/** Returns whether two graded classes have the same assignment, apart from corrections. */
export function isSameAssignment(a: GradingRules, b: GradingRules): boolean {
  const exercises = b.exercises.map(({ id }) => ({ exercise: { id } }));
  return !isDifferentAssignment(a, { ...b, exercises });
}

function haveDifferentNumbers(...titles: readonly string[]): boolean {
  const [first, second] = titles.map((title) => title.match(/\d+/g)?.map(Number).join());
  return first !== undefined && second !== undefined && first !== second;
}
