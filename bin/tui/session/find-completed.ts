import { warmUpId } from '../../../content/index.ts';
import { hasPassed } from '../../../learner/index.ts';
import { areAllExercisesPassed, findDueEnding, findEnding } from '../../../presenter/index.ts';
import type { Outline, OutlineItem, Progress } from '../ports.ts';

/**
 * Something that the learner just finished: a component, or the core path or whole course if
 * `component` is null.
 */
export interface Completed {
  readonly component: string | null;
}

/**
 * Returns what was completed between two versions of the progress: the core path or course, or else
 * a component. The warm-up doesn't count, and neither does repairing a file that passed before.
 */
export function findCompleted(
  outline: Outline,
  before: Progress,
  after: Progress,
): Completed | null {
  if (findDueEnding(outline, after) === 'moved-on') return { component: null };
  const isFirstPass = (id: string): boolean => hasPassed(after, id) && !hasPassed(before, id);
  if (!Object.keys(after.exercises).some(isFirstPass)) return null;
  const wasJustCompleted = (items: readonly OutlineItem[]) =>
    areAllExercisesPassed(items, after) && !areAllExercisesPassed(items, before);
  if (findEnding(outline, after) !== findEnding(outline, before)) return { component: null };
  const component = outline.components.find(
    ({ id, items }) => id !== warmUpId && wasJustCompleted(items),
  );
  return component ? { component: component.id } : null;
}
