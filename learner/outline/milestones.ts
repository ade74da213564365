import type { Exercise } from '../../exercises/index.ts';
import { t } from '../../text/messages.ts';
import { exerciseProgress, hasPassed } from '../progress/exercise-progress.ts';
import type { Progress } from '../progress/progress-state.ts';
import { getCorePath, nextItem, type Outline, type OutlineItem } from './outline.ts';

/** A section of the core path that ends with something working. */
export interface Milestone extends NonNullable<Exercise['milestone']> {
  /** 1-based. */
  readonly number: number;
  /** The id of its last exercise, which also identifies its checkpoint. */
  readonly id: string;
  readonly items: readonly OutlineItem[];
}

/** Splits the core path after each exercise that names a milestone. The last milestone takes whatever is left. */
export function listMilestones(outline: Outline): Milestone[] {
  const path = getCorePath(outline);
  const ends = path.flatMap((item, index) =>
    item.kind === 'exercise' && item.exercise.milestone
      ? [{ ...item.exercise.milestone, id: item.id, end: index + 1 }]
      : [],
  );
  return ends.map(({ end, ...milestone }, index) => ({
    ...milestone,
    number: index + 1,
    items: path.slice(ends[index - 1]?.end ?? 0, index + 1 < ends.length ? end : undefined),
  }));
}

/**
 * A milestone is reached once its exercises have passed, and it stays reached. Skipping a lesson
 * doesn't hold it back.
 */
export function isMilestoneReached(
  { items }: Pick<Milestone, 'items'>,
  progress: Progress,
): boolean {
  return items.every((item) => item.kind === 'lesson' || hasPassed(progress, item.id));
}

/** Returns the milestone that the learner is working toward, or undefined once all are reached. */
export function nextMilestone(outline: Outline, progress: Progress): Milestone | undefined {
  const unreached = listMilestones(outline).filter((each) => !isMilestoneReached(each, progress));
  const next = nextItem(outline, progress);
  return unreached.find(({ items }) => next && items.includes(next)) ?? unreached[0];
}

/**
 * Returns the announcement for the milestone that this exercise completed, or undefined if there is
 * none or it isn't reached yet.
 */
export function announceMilestone(
  outline: Outline,
  progress: Progress,
  exercise: string,
): string | undefined {
  const milestone = findMilestoneReachedBy(outline, progress, exercise);
  if (!milestone) return undefined;
  const { number, title } = milestone;
  const total = listMilestones(outline).length;
  return t('Milestone {number} of {total} reached: {title}.', { number, total, title });
}

/** Returns the milestone that the learner reached by passing this exercise, if any. */
export function findMilestoneReachedBy(
  outline: Outline,
  progress: Progress,
  exercise: string,
): Milestone | undefined {
  return listMilestones(outline).find(
    (each) =>
      isMilestoneReached(each, progress) && findLastPassed(each.items, progress) === exercise,
  );
}

/** Returns the exercise that was the last to pass, which may be one that the learner had skipped. */
export function findLastPassed(
  items: readonly OutlineItem[],
  progress: Progress,
): string | undefined {
  const passedAt = (id: string): number => exerciseProgress(progress, id).firstPassedAt ?? 0;
  const ids = items.filter(({ kind }) => kind === 'exercise').map(({ id }) => id);
  return ids.sort((a, b) => passedAt(a) - passedAt(b)).at(-1);
}
