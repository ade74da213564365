import type { Progress } from '../progress/progress-state.ts';
import { isDone, nextItem, type Outline, type OutlineItem, shortWay } from './outline.ts';

/** A stretch of the core path that ends with something working. */
export interface Milestone {
  /** Counted from 1. */
  readonly number: number;
  readonly title: string;
  readonly items: readonly OutlineItem[];
}

/** Splits the core path after each exercise that names a milestone. The last milestone takes whatever is left. */
export function listMilestones(outline: Outline): Milestone[] {
  const path = shortWay(outline);
  const ends = path.flatMap((item, index) =>
    item.kind === 'exercise' && item.exercise.milestone
      ? [{ title: item.exercise.milestone, end: index + 1 }]
      : [],
  );
  return ends.map(({ title, end }, index) => ({
    number: index + 1,
    title,
    items: path.slice(ends[index - 1]?.end ?? 0, index + 1 < ends.length ? end : undefined),
  }));
}

/** A milestone is reached once its exercises have passed. Skipping a lesson doesn't hold it back. */
export function isMilestoneReached(
  { items }: Pick<Milestone, 'items'>,
  progress: Progress,
): boolean {
  return items.every((item) => item.kind === 'lesson' || isDone(item, progress));
}

/** The milestone that the learner is working toward; undefined once all are reached. */
export function nextMilestone(outline: Outline, progress: Progress): Milestone | undefined {
  const open = listMilestones(outline).filter((each) => !isMilestoneReached(each, progress));
  const next = nextItem(outline, progress);
  return open.find(({ items }) => next && items.includes(next)) ?? open[0];
}

/** Announces the milestone that ends with this exercise; undefined if there is none, or it isn't reached yet. */
export function announceMilestone(
  outline: Outline,
  progress: Progress,
  exercise: string,
): string | undefined {
  const all = listMilestones(outline);
  const own = all.find(({ items }) => items.at(-1)?.id === exercise);
  if (!own || !isMilestoneReached(own, progress)) return undefined;
  return `Milestone ${own.number} of ${all.length} reached: ${own.title}.`;
}
