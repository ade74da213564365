// Picks the lesson or exercise to do next. Screens ask `nextStep`, which also knows about checkpoints.
import { warmUpId } from '../../content/index.ts';
import type { Exercise } from '../../exercises/index.ts';
import { exerciseProgress } from '../progress/exercise-progress.ts';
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
  type ItemRef,
  isDone,
  isExercise,
  isSameItem,
  listCoreMilestones,
  listDone,
  listLaterMilestones,
  type Milestone,
  type Outline,
  type OutlineItem,
} from './outline.ts';

/** A learner is on the core path until they're past its end, or choose to leave it. */
export function isOnCorePath(outline: Outline, progress: Progress): boolean {
  const hasLeft = progress.leftCorePath ?? hasLeftByReading(outline, progress);
  return !hasLeft && !isPastCorePath(outline, progress);
}

/**
 * Reading a side lesson only leaves the core path if a teacher assigned it, or if it was read in a
 * release that had no other way to leave. Reading a lesson of the core path then returns to it.
 */
function hasLeftByReading(outline: Outline, progress: Progress): boolean {
  const setsPath = (item: OutlineItem): boolean =>
    item.heart ||
    !lessonProgress(progress, item.id).keepsPath ||
    outline.assignment?.items.includes(item) === true;
  const lessons = getFullPath(outline).filter((item) => item.kind === 'lesson' && setsPath(item));
  return listDone(lessons, progress).at(-1)?.heart === false;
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

/** Returns whether the learner follows the core path, and this item isn't on it. */
export function isDetour(outline: Outline, progress: Progress, item: ItemRef | null): boolean {
  return (
    !getCorePath(outline).some((each) => isSameItem(each, item)) && isOnCorePath(outline, progress)
  );
}

/**
 * During a detour, makes the learner's place on the core path current again. That's what they
 * finished last, or the exercise after it if they've started that.
 */
export function withoutDetour(outline: Outline, progress: Progress): Progress {
  if (!isDetour(outline, progress, progress.current)) return progress;
  const path = getCorePath(outline);
  const finished = listDone(path, progress).at(-1) ?? null;
  const following = path.slice(finished ? path.indexOf(finished) + 1 : 0).find(isExercise);
  const isStarted =
    following && !['none', 'passed'].includes(exerciseProgress(progress, following.id).status);
  return { ...progress, current: isStarted ? following : finished };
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
  const followsCurrent = progress.leftCorePath && !isPastCorePath(outline, progress);
  if (first && (followsCurrent || isInProgress(first, current))) return first;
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
