import { warmUpId } from '../../content/index.ts';
import type { Progress } from '../../learner/index.ts';
import {
  canLeaveCorePath,
  clusterItems,
  type ExerciseItem,
  getRecommendedOrder,
  isCheckpointPending,
  isDone,
  itemsOf,
  listCoreMilestones,
  markEndSeen,
  nextItem,
  type Outline,
  type OutlineItem,
  skipCheckpoint,
} from '../../learner/index.ts';

/**
 * The finish lines that a learner can reach, as stored in the progress file: the end of the core
 * path with some exercises left (`moved-on`) or none (`short-way`), and the end of the whole course.
 */
export type Ending = 'moved-on' | 'short-way' | 'course';

/** A summary of the cluster components that a learner has written. */
export interface BuiltSummary {
  /** The furthest ending reached, or null if there's none yet. */
  readonly ending: Ending | null;
  /** The exercises that pass, in course order, excluding the warm-up. */
  readonly passed: readonly ExerciseItem['exercise'][];
  /** The ids of the exercises that don't pass yet. */
  readonly remaining: readonly string[];
}

/** The size and latest test results of a learner's file. */
export interface FileStats {
  /** The number of non-blank lines that aren't the stub's, or null if the file is missing. */
  readonly lines: number | null;
  /** Null if no verdict is saved. */
  readonly tests: { readonly passed: number; readonly total: number } | null;
}

/** File statistics by exercise id. */
export type StatsByExercise = Readonly<Record<string, FileStats>>;

/** Summarizes what the learner has built so far. */
export function summarizeBuilt(outline: Outline, progress: Progress): BuiltSummary {
  const parts = filterExercises(getRecommendedOrder(outline)).filter(
    ({ exercise }) => exercise.component !== warmUpId,
  );
  const passed = parts.filter((item) => isDone(item, progress)).map(({ exercise }) => exercise);
  return {
    ending: findEnding(outline, progress),
    passed,
    remaining: parts.filter((item) => !isDone(item, progress)).map(({ id }) => id),
  };
}

/** Returns the furthest ending reached. Only exercises count, so unread lessons don't block it. */
export function findEnding(outline: Outline, progress: Progress): Ending | null {
  if (areAllExercisesPassed(clusterItems(outline), progress)) return 'course';
  const corePath = itemsOf(outline).filter(({ heart }) => heart);
  if (areAllExercisesPassed(corePath, progress)) return 'short-way';
  // Anyone can open the last checkpoint, so leaving it only counts with most of the path built.
  const exercises = filterExercises(corePath);
  if (exercises.filter((item) => isDone(item, progress)).length <= exercises.length / 2)
    return null;
  const last = listCoreMilestones(outline).at(-1);
  const hasLeft =
    last && !isCheckpointPending(last, progress) && canLeaveCorePath(outline, progress);
  return hasLeft ? 'moved-on' : null;
}

/**
 * Takes a learner who is stuck in the core path's last exercise past its ending, for the plain
 * commands, which have no Next. Anyone else's progress stays as it is.
 */
export function moveOnFromCorePath(outline: Outline, progress: Progress): Progress {
  const last = listCoreMilestones(outline).at(-1);
  if (!last || progress.current?.id !== last.id) return progress;
  const skipped = skipCheckpoint(progress, last.id);
  return findDueEnding(outline, skipped) === 'moved-on'
    ? markEndSeen(skipped, 'moved-on')
    : progress;
}

/**
 * Returns whether to show an ending page next: the learner's latest pass reached the ending, they
 * haven't seen its page, and they haven't started anything since. An ending without a pass is due
 * until they've seen any ending or left the core path.
 */
export function isEndingDue(outline: Outline, progress: Progress): boolean {
  const { current, exercises, lessons, place } = progress;
  const ending = findEnding(outline, progress);
  if (ending === 'moved-on')
    return (
      !progress.seenEnd && itemsOf(outline).some(({ id, heart }) => heart && id === current?.id)
    );
  if (current?.kind !== 'exercise' || progress.seenEnd === ending) return false;
  const { [current.id]: _, ...others } = exercises;
  if (ending === findEnding(outline, { ...progress, exercises: others })) return false;
  const next = nextItem(outline, progress);
  if (!next) return true;
  const isOpen = place.screen === next.kind && place.id === next.id;
  return !isOpen && !Object.hasOwn(next.kind === 'lesson' ? lessons : exercises, next.id);
}

/** Returns the ending to show next, or null if a lesson or exercise comes next. */
export function findDueEnding(outline: Outline, progress: Progress): Ending | null {
  return isEndingDue(outline, progress) ? findEnding(outline, progress) : null;
}

/** Returns whether the items include at least one exercise and all their exercises pass. */
export function areAllExercisesPassed(items: readonly OutlineItem[], progress: Progress): boolean {
  const exercises = filterExercises(items);
  return exercises.length > 0 && exercises.every((item) => isDone(item, progress));
}

function filterExercises(items: readonly OutlineItem[]): ExerciseItem[] {
  return items.filter((item) => item.kind === 'exercise');
}
