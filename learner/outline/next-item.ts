// Decides what a learner should do next.
import { warmUpId } from '../../content/index.ts';
import type { Exercise } from '../../exercises/index.ts';
import { lessonProgress, type Progress } from '../progress/progress-state.ts';
import {
  findChosenMilestone,
  hasWorkLeft,
  isMilestoneReached,
  isPastCorePath,
} from './milestones.ts';
import {
  getCorePath,
  getEpilogue,
  getFullPath,
  getRecommendedOrder,
  isDone,
  isExercise,
  listCoreMilestones,
  listLaterMilestones,
  type Milestone,
  type Outline,
  type OutlineItem,
} from './outline.ts';

/**
 * A learner is on the core path until they're past its end, unless the lesson that they
 * read last is off it. Only reading decides this, so grading another file never changes the path.
 */
export function isOnCorePath(outline: Outline, progress: Progress): boolean {
  const items = getFullPath(outline);
  const readAt = ({ id }: OutlineItem): number => lessonProgress(progress, id).readAt!;
  const read = items.filter((item) => item.kind === 'lesson' && isDone(item, progress));
  if (read.sort((a, b) => readAt(a) - readAt(b)).at(-1)?.heart === false) return false;
  return !isPastCorePath(outline, progress);
}

/**
 * Returns the recommended next item, or undefined if everything is done. Unfinished assignment
 * items come first, starting from the current item.
 *
 * Next is work in progress: the current item or, after a lesson, its exercise. Then comes the core
 * path or, past its end, the chosen milestone, starting from the current item and wrapping around.
 *
 * The current item is what the learner last worked on: a lesson that was read to the end, or an
 * exercise that was edited or graded by itself. Merely opening an item, from the search for example,
 * doesn't make it current.
 */
export function nextItem(outline: Outline, progress: Progress): OutlineItem | undefined {
  return (
    listAssignedNext(outline, progress)[0] ?? chooseNext(outline, withoutDetour(outline, progress))
  );
}

/** Returns the milestone that the learner is working toward, or undefined between two later ones. */
export function nextMilestone(outline: Outline, progress: Progress): Milestone | undefined {
  if (isPastCorePath(outline, progress)) return findChosenMilestone(outline, progress);
  const unreached = listCoreMilestones(outline).filter(
    (each) => !isMilestoneReached(each, progress),
  );
  const next = nextItem(outline, progress);
  return unreached.find(({ items }) => next && items.includes(next)) ?? unreached[0];
}

/**
 * If a learner on the core path has graded an exercise off it, or has no current item, they
 * continue after the furthest item that's done.
 */
function withoutDetour(outline: Outline, progress: Progress): Progress {
  const { current } = progress;
  const path = getCorePath(outline);
  const isOnPath = path.some(({ kind, id }) => kind === current?.kind && id === current.id);
  if (isOnPath || !isOnCorePath(outline, progress)) return progress;
  return { ...progress, current: path.findLast((item) => isDone(item, progress)) ?? null };
}

/**
 * Returns the default exercise for a command that names none. It's chosen like `nextItem`, ignoring
 * lessons, except that an exercise in progress takes priority.
 */
export function currentExercise(outline: Outline, progress: Progress): Exercise | undefined {
  const candidate = chooseNext(outline, progress, isExercise);
  if (
    candidate &&
    progress.current?.kind === 'exercise' &&
    isInProgress(candidate, progress.current)
  )
    return candidate.exercise;
  return (listAssignedNext(outline, progress).find(isExercise) ?? candidate)?.exercise;
}

/** Bonus work comes last, unless it's in progress. The warm-up keeps its place at any worth. */
function listAssignedNext({ assignment }: Outline, progress: Progress): OutlineItem[] {
  if (!assignment?.isActive) return [];
  const { current } = progress;
  const pending = rotateToCurrent(assignment.items, current).filter(
    (item) => !isDone(item, progress),
  );
  const comesFirst = (item: OutlineItem): boolean =>
    assignment.required.includes(item) ||
    isInProgress(item, current) ||
    (isExercise(item) && item.exercise.component === warmUpId);
  return [...pending.filter(comesFirst), ...pending.filter((item) => !comesFirst(item))];
}

function chooseNext<Item extends OutlineItem = OutlineItem>(
  outline: Outline,
  progress: Progress,
  isWanted: (item: OutlineItem) => item is Item = (item): item is Item => true,
): Item | undefined {
  const { current } = progress;
  const isPending = (item: OutlineItem): item is Item => isWanted(item) && !isDone(item, progress);
  const pending = rotateToCurrent(getRecommendedOrder(outline), current).filter(isPending);
  const [first] = pending;
  if (first && isInProgress(first, current)) return first;
  return (
    listMilestoneItems(outline, progress).find(isPending) ??
    pending.find(({ heart }) => heart) ??
    first
  );
}

/** Lists the chosen milestone's items, starting from the current one, and then what follows it. */
function listMilestoneItems(outline: Outline, progress: Progress): OutlineItem[] {
  if (listLaterMilestones(outline).length === 0 || !isPastCorePath(outline, progress)) return [];
  const chosen = findChosenMilestone(outline, progress)?.items ?? [];
  const unfinished = listLaterMilestones(outline).filter((each) => hasWorkLeft(each, progress));
  return [
    ...rotateToCurrent(chosen, progress.current),
    ...unfinished.flatMap(({ items }) => items),
    ...rotateToCurrent(getEpilogue(outline), progress.current),
  ];
}

function isInProgress(item: OutlineItem, current: Progress['current']): boolean {
  if (item.kind === current?.kind) return item.id === current.id;
  return item.kind === 'exercise' && item.exercise.lesson === current?.id;
}

function rotateToCurrent(
  items: readonly OutlineItem[],
  current: Progress['current'],
): OutlineItem[] {
  const index = items.findIndex(({ kind, id }) => kind === current?.kind && id === current.id);
  const start = Math.max(0, index);
  return [...items.slice(start), ...items.slice(0, start)];
}
