import { t } from '../../text/messages.ts';
import { exerciseProgress, hasPassed } from '../progress/exercise-progress.ts';
import type { Progress } from '../progress/progress-state.ts';
import {
  getAssignedPath,
  getCorePath,
  getDoneAt,
  getFullPath,
  type ItemRef,
  isDone,
  isExercise,
  isSameItem,
  listCoreMilestones,
  listLaterMilestones,
  type Milestone,
  type Outline,
  type OutlineItem,
} from './outline.ts';

export function formatMilestoneTitle({ number, title }: Milestone): string {
  return t('Milestone {number}: {title}', { number, title });
}

/** Returns the milestone that a lesson or exercise belongs to, if any. */
export function findMilestoneOf(
  { milestones }: Outline,
  item: ItemRef | null | undefined,
): Milestone | undefined {
  return milestones.find(({ items }) => items.some((each) => isSameItem(each, item)));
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

/** Returns whether an exercise or the closing lesson is left. Lessons that were skipped don't count. */
export function hasWorkLeft({ items }: Milestone, progress: Progress): boolean {
  return [...items.filter(isExercise), items.at(-1)!].some((item) => !isDone(item, progress));
}

/** Returns whether the learner has passed the core path, or has moved on through its ending. */
export function isPastCorePath(outline: Outline, progress: Progress): boolean {
  return (
    progress.seenEnd !== undefined || isMilestoneReached({ items: getCorePath(outline) }, progress)
  );
}

/**
 * Returns whether the last checkpoint can end the core path with exercises left. In a class, it
 * can't unless the assignment is the path's last stretch, because the rest may be still to come.
 */
export function canLeaveCorePath(outline: Outline, progress: Progress): boolean {
  if (!outline.assignment || progress.seenEnd) return true;
  const assigned = outline.assignment.required.filter(isExercise);
  const lastStretch = getCorePath(outline).filter(isExercise).slice(-assigned.length);
  return lastStretch.every((item) => assigned.includes(item));
}

/** Returns whether the later milestones are on offer, which they aren't during an assignment. */
export function canChooseMilestone(outline: Outline, progress: Progress): boolean {
  return (
    listLaterMilestones(outline).length > 0 &&
    getAssignedPath(outline).length === 0 &&
    isPastCorePath(outline, progress)
  );
}

/**
 * Returns the later milestone that the learner is in the middle of. That's the current item's, or
 * else that of what they finished last, so that revisiting an old file doesn't lose their place.
 */
export function findChosenMilestone(outline: Outline, progress: Progress): Milestone | undefined {
  const doneAt = (item: OutlineItem): number => getDoneAt(item, progress) ?? -1;
  const latest = getFullPath(outline)
    .sort((a, b) => doneAt(a) - doneAt(b))
    .at(-1);
  return [progress.current, latest]
    .map((item) => findMilestoneOf(outline, item))
    .find((milestone) => milestone?.heart === false && hasWorkLeft(milestone, progress));
}

/** Returns the milestone to recommend if it's time for the learner to choose one. */
export function recommendMilestone(outline: Outline, progress: Progress): Milestone | undefined {
  if (!canChooseMilestone(outline, progress) || findChosenMilestone(outline, progress))
    return undefined;
  return listLaterMilestones(outline).find((each) => hasWorkLeft(each, progress));
}

/** Returns the item at which to start or resume a milestone, or undefined if no work is left. */
export function findFirstUnfinished(
  milestone: Milestone,
  progress: Progress,
): OutlineItem | undefined {
  if (!hasWorkLeft(milestone, progress)) return undefined;
  return milestone.items.find((item) => !isDone(item, progress));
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
  const { number, title, heart } = milestone;
  const core = listCoreMilestones(outline);
  // A class may take the milestones in another order, and then the number isn't a count.
  const isCount =
    !outline.assignment ||
    core.every((each) => isMilestoneReached(each, progress) === each.number <= number);
  return heart && isCount
    ? t('Milestone {number} of {total} built: {title}.', { number, total: core.length, title })
    : t("You've built everything for “{title}”.", { title });
}

/** Returns the milestone that the learner reached by passing this exercise, if any. */
export function findMilestoneReachedBy(
  outline: Outline,
  progress: Progress,
  exercise: string,
): Milestone | undefined {
  return outline.milestones.find(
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
