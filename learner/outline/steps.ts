import { t } from '../../text/messages.ts';
import type { Progress } from '../progress/progress-state.ts';
import { isJustFinished, itemAfter } from './active-path.ts';
import {
  findCheckpointAfter,
  findNextCheckpoint,
  formatCheckpointTitle,
  getClosingItem,
} from './checkpoints.ts';
import {
  canChooseMilestone,
  findChosenMilestone,
  findMilestoneOf,
  hasWorkLeft,
  isMilestoneReached,
  recommendMilestone,
} from './milestones.ts';
import { isDetour, nextItem, withoutDetour } from './next-item.ts';
import {
  getAssignedPath,
  type ItemRef,
  isDone,
  isExercise,
  isSameItem,
  itemsOf,
  listLaterMilestones,
  type Milestone,
  type Outline,
  type OutlineItem,
  titleOf,
} from './outline.ts';

/**
 * Where "Next" can lead: to a lesson, an exercise, a checkpoint, or the list of later milestones,
 * with the one that we recommend.
 */
export type PathStep = OutlineItem | MilestoneStep<'checkpoint'> | MilestoneStep<'milestone'>;

interface MilestoneStep<Kind> extends Pick<Milestone, 'id' | 'heart'> {
  readonly kind: Kind;
  readonly milestone: Milestone;
}

export function toStep<Kind extends 'checkpoint' | 'milestone'>(
  kind: Kind,
  milestone: Milestone,
): MilestoneStep<Kind> {
  return { kind, id: milestone.id, heart: milestone.heart, milestone };
}

export function formatStepTitle(step: PathStep): string {
  if (step.kind === 'checkpoint') return formatCheckpointTitle(step.milestone);
  return step.kind === 'milestone' ? t('Choose a milestone') : titleOf(step);
}

/**
 * Lists an assignment's items, and the checkpoint of each milestone that it finishes. Earlier
 * assignments may have covered part of that milestone.
 */
export function listAssignedSteps(outline: Outline, progress: Progress): PathStep[] {
  const assigned = getAssignedPath(outline);
  const finished = outline.milestones.filter(({ items }) => {
    const exercises = items.filter(isExercise);
    const others = exercises.filter((item) => !assigned.includes(item));
    return others.length < exercises.length && isMilestoneReached({ items: others }, progress);
  });
  return assigned.flatMap((item) => [
    item,
    ...finished
      .filter((milestone) => getClosingItem(outline, milestone) === item)
      .map((milestone) => toStep('checkpoint', milestone)),
  ]);
}

/**
 * Says what's next, for every screen, command and page: a checkpoint, a lesson, an exercise, or the
 * choice of a milestone. Work on a detour doesn't change the answer.
 */
export function nextStep(outline: Outline, progress: Progress): PathStep | undefined {
  const checkpoint = findNextCheckpoint(outline, resumePath(outline, progress));
  return checkpoint ? toStep('checkpoint', checkpoint) : nextBesidesCheckpoint(outline, progress);
}

/** In an assignment, work off the core path is no detour. */
function resumePath(outline: Outline, progress: Progress): Progress {
  return getAssignedPath(outline).length > 0 ? progress : withoutDetour(outline, progress);
}

/** Nothing follows a finished assignment, because only the teacher knows what comes next. */
function nextBesidesCheckpoint(outline: Outline, progress: Progress): PathStep | undefined {
  const milestone = recommendMilestone(outline, progress);
  if (milestone) return toStep('milestone', milestone);
  const assigned = getAssignedPath(outline);
  const isFinished = assigned.length > 0 && assigned.every((item) => isDone(item, progress));
  return isFinished ? undefined : nextItem(outline, progress);
}

/**
 * Returns where "Next" leads from an item. That's `nextStep` once the item is finished. Otherwise
 * the learner is skipping or browsing, and moves along the path, but never into a later milestone
 * without being asked.
 */
export function stepAfter(
  outline: Outline,
  progress: Progress,
  from: ItemRef,
): PathStep | undefined {
  const next = leadsToNextStep(outline, progress, from) && nextStep(outline, progress);
  if (next) return next;
  const checkpoint = findCheckpointAfter(outline, progress, from);
  return checkpoint ? toStep('checkpoint', checkpoint) : moveOn(outline, progress, from);
}

/** An assignment has its own order, and may put a checkpoint before what's left of it. */
function leadsToNextStep(outline: Outline, progress: Progress, from: ItemRef): boolean {
  const item = itemsOf(outline).find((each) => isSameItem(each, from));
  if (!item || !isDone(item, progress) || getAssignedPath(outline).length > 0) return false;
  return isJustFinished(item, progress) || isDetour(outline, progress, item);
}

/** Returns what follows a checkpoint. It doesn't lead back to an exercise that the learner has left. */
export function stepAfterCheckpoint(
  outline: Outline,
  progress: Progress,
  milestone: Milestone,
): PathStep | undefined {
  const next = nextBesidesCheckpoint(outline, progress);
  const { current } = resumePath(outline, progress);
  const isLeaving = findMilestoneOf(outline, current)?.id === milestone.id;
  if (!isLeaving || (milestone.heart && isMilestoneReached(milestone, progress))) return next;
  if (milestone.heart) return moveOn(outline, progress, milestone.items.at(-1)!);
  const other = listLaterMilestones(outline).find(
    (each) => each.id !== milestone.id && hasWorkLeft(each, progress),
  );
  return other && canChooseMilestone(outline, progress) ? toStep('milestone', other) : next;
}

function moveOn(outline: Outline, progress: Progress, from: ItemRef): PathStep | undefined {
  const item = itemAfter(outline, progress, from);
  const milestone = findMilestoneOf(outline, item);
  if (!milestone || milestone.heart || !canChooseMilestone(outline, progress)) return item;
  const entered = [findMilestoneOf(outline, from), findChosenMilestone(outline, progress)];
  return entered.includes(milestone) ? item : toStep('milestone', milestone);
}
