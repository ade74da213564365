import { warmUp } from '../../../content/index.ts';
import { areAllExercisesPassed, findEnding } from '../../built/built.ts';
import type { Outline, OutlineItem, Progress } from '../ports.ts';

/** What is built to its end: a component, or with null a way (the short one, or the whole course). */
export interface Completed {
  readonly component: string | null;
}

/** What became complete between two states of progress: a way, or else a component. The warm-up is none. */
export function findCompleted(
  outline: Outline,
  before: Progress,
  after: Progress,
): Completed | null {
  const hasBecomeBuilt = (items: readonly OutlineItem[]) =>
    areAllExercisesPassed(items, after) && !areAllExercisesPassed(items, before);
  if (findEnding(outline, after) !== findEnding(outline, before)) return { component: null };
  const component = outline.components.find(
    ({ id, items }) => id !== warmUp && hasBecomeBuilt(items),
  );
  return component ? { component: component.id } : null;
}
