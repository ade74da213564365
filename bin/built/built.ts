import { warmUp } from '../../content/index.ts';
import type { Progress } from '../../learner/index.ts';
import {
  clusterItems,
  type ExerciseItem,
  isDone,
  itemsOf,
  nextItem,
  type Outline,
  type OutlineItem,
  wayThrough,
} from '../../learner/index.ts';

/** The ends that a learner can reach: of the core path, and of the whole course. */
export type End = 'short-way' | 'course';

/** What a learner has built. */
export interface Built {
  /** The furthest end that is reached; null before the first. */
  readonly end: End | null;
  /** The exercises that have passed, in the order of the way. The warm-up is none. */
  readonly own: readonly ExerciseItem['exercise'][];
  /** How many exercises the references still stand in for. */
  readonly references: number;
}

/** The size of a learner's file, and its last verdict. */
export interface FileFigures {
  /** Lines that are not empty; null if the file is gone. */
  readonly lines: number | null;
  /** Null if no verdict was kept. */
  readonly tests: { readonly passed: number; readonly all: number } | null;
}

/** Figures by the id of the exercise. */
export type Figures = Readonly<Record<string, FileFigures>>;

/** What the learner has built so far. */
export function findBuilt(outline: Outline, progress: Progress): Built {
  const parts = exercisesAmong(wayThrough(outline)).filter(
    ({ exercise }) => exercise.component !== warmUp,
  );
  const own = parts.filter((item) => isDone(item, progress)).map(({ exercise }) => exercise);
  return { end: findEnd(outline, progress), own, references: parts.length - own.length };
}

/** The furthest end that is reached. Lessons that are not read do not hold it up. */
export function findEnd(outline: Outline, progress: Progress): End | null {
  if (isBuilt(clusterItems(outline), progress)) return 'course';
  const shortWay = itemsOf(outline).filter(({ heart }) => heart);
  return isBuilt(shortWay, progress) ? 'short-way' : null;
}

/** Was the learner's last work the pass that reached an end, with its page not seen and nothing begun since? Then it comes next. */
export function isEndDue(outline: Outline, progress: Progress): boolean {
  const { current, exercises, lessons, place } = progress;
  if (current?.kind !== 'exercise' || progress.seenEnd === findEnd(outline, progress)) return false;
  const { [current.id]: _, ...others } = exercises;
  if (findEnd(outline, progress) === findEnd(outline, { ...progress, exercises: others }))
    return false;
  const next = nextItem(outline, progress);
  if (!next) return true;
  const isOpen = place.screen === next.kind && place.id === next.id;
  return !isOpen && !Object.hasOwn(next.kind === 'lesson' ? lessons : exercises, next.id);
}

/** The end that comes next; null if a lesson or an exercise does. */
export function findDueEnd(outline: Outline, progress: Progress): End | null {
  return isEndDue(outline, progress) ? findEnd(outline, progress) : null;
}

/** Are there exercises among these, and is every one passed? */
export function isBuilt(items: readonly OutlineItem[], progress: Progress): boolean {
  const exercises = exercisesAmong(items);
  return exercises.length > 0 && exercises.every((item) => isDone(item, progress));
}

function exercisesAmong(items: readonly OutlineItem[]): ExerciseItem[] {
  return items.filter((item) => item.kind === 'exercise');
}
