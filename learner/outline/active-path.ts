import { warmUpId } from '../../content/index.ts';
import { sum } from '../../platform/index.ts';
import { exerciseProgress, type Progress } from '../progress/progress-state.ts';
import { nextMilestone } from './milestones.ts';
import {
  assignedWay,
  isDone,
  itemsOf,
  maxPoints,
  nextItem,
  type Outline,
  type OutlineItem,
  shortWay,
  wayThrough,
} from './outline.ts';

type ItemName = Pick<OutlineItem, 'kind' | 'id'>;

/** A learner is on the core path until its last exercise passes, unless the current item is off it. */
export function isOnShortWay(outline: Outline, progress: Progress): boolean {
  const items = itemsOf(outline);
  if (items.some((item) => !item.heart && isSame(item, progress.current))) return false;
  return items.some((item) => item.heart && item.kind === 'exercise' && !isDone(item, progress));
}

/** Do the map and the list show the whole course, and not only an assignment or the core path? */
export function showsAll(outline: Outline, progress: Progress): boolean {
  return progress.showsAll === true || !hasOwnWay(outline, progress);
}

/** Is the learner on a way that is less than the whole course? */
export function hasOwnWay(outline: Outline, progress: Progress): boolean {
  return assignedWay(outline).length > 0 || isOnShortWay(outline, progress);
}

/** How far the learner is on the core path, or in the whole course. The warm-up takes time, but builds nothing. */
export function countWay(outline: Outline, progress: Progress, isShort: boolean) {
  const items = isShort ? shortWay(outline) : itemsOf(outline);
  const parts = items.filter(
    (item) => item.kind === 'exercise' && item.exercise.component !== warmUpId,
  );
  const built = parts.filter((item) => isDone(item, progress)).length;
  return { built, parts: parts.length, minutes: minutesLeft(items, progress) };
}

/** Summarizes the learner's progress: `Core path: 2 of 8 built, about 5 h left.`, then a line on the next milestone. */
export function wayText(outline: Outline, progress: Progress): string {
  const isShort = isOnShortWay(outline, progress);
  const { built, parts, minutes } = countWay(outline, progress, isShort);
  const left = minutes > 0 ? `, about ${durationText(minutes)} left` : '';
  const total = `${isShort ? 'Core path' : 'Full course'}: ${built} of ${parts} built${left}.`;
  const milestone = isShort && nextMilestone(outline, progress);
  if (!milestone) return total;
  const time = durationText(minutesLeft(milestone.items, progress));
  return `${total}\nNext milestone: ${milestone.title}, about ${time} to go.`;
}

/** Is this what the learner worked on last, and is it done? */
export function isJustFinished(item: OutlineItem, progress: Progress): boolean {
  return isSame(item, progress.current) && isDone(item, progress);
}

/**
 * What is called "Next" behind an item. Behind the one that was just finished, it is what the course goes on with. A
 * learner who only looks around gets the neighbor, unless that leads away from an assignment.
 */
export function itemAfter(
  outline: Outline,
  progress: Progress,
  here: ItemName,
): OutlineItem | undefined {
  const way = wayThrough(outline);
  const at = way.findIndex((item) => isSame(item, here));
  if (at < 0) return undefined;
  const assigned = assignedWay(outline);
  const leavesAssignment = assigned.length > 0 && at + 1 >= assigned.length;
  const goesOn =
    isJustFinished(way[at]!, progress) || (leavesAssignment && isDone(way[at]!, progress));
  return (goesOn && nextItem(outline, progress)) || way[at + 1];
}

/** What is next at the place that was open last; nothing while its lesson or exercise is not done. */
export function nextFromPlace(outline: Outline, progress: Progress): OutlineItem | undefined {
  const { screen, id } = progress.place;
  const open = itemsOf(outline).find((item) => item.kind === screen && item.id === id);
  if (!open) return nextItem(outline, progress);
  return isDone(open, progress) ? itemAfter(outline, progress, open) : undefined;
}

function isSame(item: ItemName, other: ItemName | null): boolean {
  return item.kind === other?.kind && item.id === other.id;
}

/** Minutes that the rest of some items is expected to take; of an exercise that has points already, a part. */
export function minutesLeft(items: readonly OutlineItem[], progress: Progress): number {
  return sum(items.filter((item) => !isDone(item, progress)).map((item) => restOf(item, progress)));
}

function restOf(item: OutlineItem, progress: Progress): number {
  if (item.kind === 'lesson') return item.lesson.minutes;
  const { bestPoints } = exerciseProgress(progress, item.id);
  return Math.ceil(item.exercise.minutes * (1 - bestPoints / maxPoints(item.exercise)));
}

/** `40 min`, `3 h 20`, `21 h`: the longer, the rounder. */
export function durationText(minutes: number): string {
  if (minutes < 60) return `${minutes} min`;
  const hours = Math.floor(minutes / 60);
  const rest = 10 * Math.floor((minutes % 60) / 10);
  return hours >= 10 || rest === 0 ? `${Math.round(minutes / 60)} h` : `${hours} h ${rest}`;
}
