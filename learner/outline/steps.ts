import { t } from '../../text/messages.ts';
import type { Progress } from '../progress/progress-state.ts';
import { itemAfter } from './active-path.ts';
import { findCheckpointAfter, formatCheckpointTitle, getClosingItem } from './checkpoints.ts';
import {
  canChooseMilestone,
  findChosenMilestone,
  findMilestoneOf,
  hasWorkLeft,
  isMilestoneReached,
  recommendMilestone,
} from './milestones.ts';
import { nextItem } from './next-item.ts';
import {
  getAssignedPath,
  type ItemRef,
  isDone,
  isExercise,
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
 * Returns the next item, unless the learner is between two milestones and has a choice to make.
 * Nothing follows a finished assignment, because only the teacher knows what comes next.
 */
export function nextStep(outline: Outline, progress: Progress): PathStep | undefined {
  const milestone = recommendMilestone(outline, progress);
  if (milestone) return toStep('milestone', milestone);
  const assigned = getAssignedPath(outline);
  const isFinished = assigned.length > 0 && assigned.every((item) => isDone(item, progress));
  return isFinished ? undefined : nextItem(outline, progress);
}

/** Returns where "Next" leads from an item. It never enters a later milestone without asking. */
export function stepAfter(
  outline: Outline,
  progress: Progress,
  from: ItemRef,
): PathStep | undefined {
  const checkpoint = findCheckpointAfter(outline, progress, from);
  return checkpoint ? toStep('checkpoint', checkpoint) : moveOn(outline, progress, from);
}

/** Returns what follows a checkpoint. It doesn't lead back to an exercise that the learner has left. */
export function stepAfterCheckpoint(
  outline: Outline,
  progress: Progress,
  milestone: Milestone,
): PathStep | undefined {
  const next = nextStep(outline, progress);
  const isLeaving = findMilestoneOf(outline, progress.current)?.id === milestone.id;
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

/** Returns what follows the screen that was last open, unless its lesson or exercise isn't done. */
export function nextFromLastScreen(outline: Outline, progress: Progress): PathStep | undefined {
  const { screen, id } = progress.place;
  const open = itemsOf(outline).find((item) => item.kind === screen && item.id === id);
  if (!open) return nextStep(outline, progress);
  return isDone(open, progress) ? moveOn(outline, progress, open) : undefined;
}
