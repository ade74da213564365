// Works out which path a learner is following and how far along it they are: a teacher's
// assignment, the core path, a later milestone, or the whole course.
import { warmUpId } from '../../content/index.ts';
import { sum } from '../../platform/index.ts';
import { msg, t } from '../../text/messages.ts';
import { exerciseProgress, hasPassed } from '../progress/exercise-progress.ts';
import type { Progress } from '../progress/progress-state.ts';
import { getCheckpointMinutes, isCheckpointPending } from './checkpoints.ts';
import { isMilestoneReached, isPastCorePath } from './milestones.ts';
import { getMilestoneOf, listSteps, nextStep, type StepFilter } from './next-step.ts';
import {
  getCorePath,
  getFullPath,
  isDone,
  isExercise,
  listLaterMilestones,
  type Milestone,
  maxPoints,
  type Outline,
  type OutlineItem,
} from './outline.ts';

/**
 * Returns whether the course map and list show everything by component, rather than an assignment
 * or the milestones.
 */
export function showsAll(outline: Outline, progress: Progress): boolean {
  return progress.showsAll === true || !isOnFocusedPath(outline, progress);
}

/** Returns whether an assignment or the milestones lead on. Without later ones, the core path is all. */
export function isOnFocusedPath(outline: Outline, progress: Progress): boolean {
  return (
    outline.assignment?.isActive === true ||
    listLaterMilestones(outline).length > 0 ||
    !isPastCorePath(outline, progress)
  );
}

/** Returns whether the learner has moved on to the later milestones, by finishing or by choice. */
export function followsLaterMilestones(outline: Outline, progress: Progress): boolean {
  return (
    listLaterMilestones(outline).length > 0 &&
    !outline.assignment?.isActive &&
    (isPastCorePath(outline, progress) || !nextStep(outline, progress)?.heart)
  );
}

/** Returns the milestone that the learner is in, if any. Its checkpoint still counts. */
export function nextMilestone(
  outline: Outline,
  progress: Progress,
  canOffer?: StepFilter,
): Milestone | undefined {
  return getMilestoneOf(outline, listSteps(outline, progress, canOffer)[0]);
}

/**
 * Returns whether to measure progress on the core path. That includes its finish, until the learner
 * takes on something else, because the rest of the course is an offer rather than work left.
 */
export function measuresCorePath(outline: Outline, progress: Progress): boolean {
  if (nextStep(outline, progress)?.heart) return true;
  const hasMore = getFullPath(outline).some(
    (item) => !item.heart && isExercise(item) && hasPassed(progress, item.id),
  );
  return !hasMore && !nextMilestone(outline, progress);
}

/**
 * Measures progress on the core path or the whole course. The warm-up counts toward the time left,
 * but not toward the parts built.
 */
export function measurePathProgress(outline: Outline, progress: Progress, corePathOnly: boolean) {
  const items = corePathOnly ? getCorePath(outline) : getFullPath(outline);
  const parts = items.filter(
    (item) => item.kind === 'exercise' && item.exercise.component !== warmUpId,
  );
  const built = parts.filter((item) => isDone(item, progress)).length;
  const isFinished = corePathOnly ? built === parts.length : minutesLeft(items, progress) === 0;
  const checkpoints = outline.milestones.filter(
    (each) => (each.heart || !corePathOnly) && isCheckpointPending(each, progress),
  );
  const minutes = minutesLeft(items, progress) + sum(checkpoints.map(getCheckpointMinutes));
  return { built, parts: parts.length, minutes: isFinished ? 0 : minutes };
}

/** Estimates the minutes needed to finish a milestone, including its checkpoint. */
export function milestoneMinutesLeft(milestone: Milestone, progress: Progress): number {
  const checkpoint = isCheckpointPending(milestone, progress) ? getCheckpointMinutes(milestone) : 0;
  return minutesLeft(milestone.items, progress) + checkpoint;
}

/** Summarizes the learner's progress: `Core path: 2 of 8 built, about 5 h left.`, then a line on the next milestone. */
export function formatPathProgress(outline: Outline, progress: Progress): string {
  const corePathOnly = measuresCorePath(outline, progress);
  const { built, parts, minutes } = measurePathProgress(outline, progress, corePathOnly);
  const values = {
    path: corePathOnly ? t('Core path') : t('Full course'),
    built,
    parts,
    time: formatMinutes(minutes),
  };
  const total =
    minutes > 0
      ? t('{path}: {built} of {parts} built, about {time} left.', values)
      : t('{path}: {built} of {parts} built.', values);
  const milestone = nextMilestone(outline, progress);
  if (!milestone || isMilestoneReached(milestone, progress)) return total;
  const time = formatMinutes(milestoneMinutesLeft(milestone, progress));
  const next = t('Next milestone: {title}, about {time} to go.', { title: milestone.title, time });
  return `${total}\n${next}`;
}

/**
 * Estimates the minutes needed to finish the items. An exercise with partial points counts
 * proportionally.
 */
export function minutesLeft(items: readonly OutlineItem[], progress: Progress): number {
  return sum(
    items.filter((item) => !isDone(item, progress)).map((item) => remainingMinutes(item, progress)),
  );
}

function remainingMinutes(item: OutlineItem, progress: Progress): number {
  if (item.kind === 'lesson') return item.lesson.minutes;
  const { points } = exerciseProgress(progress, item.id);
  return Math.ceil(item.exercise.minutes * (1 - points / maxPoints(item.exercise)));
}

/** Formats a duration as `40 min`, `3 h 20` or `21 h`, rounding longer ones more coarsely. */
export function formatMinutes(
  minutes: number,
  hoursAndMinutes: string = msg('{hours} h {minutes}'),
): string {
  if (minutes < 60) return t('{minutes} min', { minutes });
  const rounded = 10 * Math.round(minutes / 10);
  const hours = Math.floor(rounded / 60);
  const rest = rounded % 60;
  return hours >= 10 || rest === 0
    ? t('{hours} h', { hours: Math.round(minutes / 60) })
    : t(hoursAndMinutes, { hours, minutes: rest });
}
