import type { TypesetOptions } from '../../../content/index.ts';
import { warmUpId } from '../../../content/index.ts';
import { storyId } from '../../../exercises/index.ts';
import { getExerciseSteps } from '../../../grader/index.ts';
import type { EarlierWork, VerdictLookup } from '../../../learner/index.ts';
import {
  exerciseProgress,
  formatEarnedPoints,
  getRecommendedOrder,
  isDone,
  isPassing,
  isSameItem,
  itemsOf,
  listPassingSteps,
  maxPoints,
} from '../../../learner/index.ts';
import { sum } from '../../../platform/index.ts';
import type { ItemRef, KitTypes, SavedRun, SearchDocument } from '../../../presenter/index.ts';
import { t } from '../../../text/messages.ts';
import type {
  ConformanceScore,
  ExerciseItem,
  Goal,
  Lesson,
  Outline,
  OutlineItem,
  Progress,
} from '../ports.ts';

/** The size of the terminal. Screens leave the last row empty. */
export interface Size {
  readonly columns: number;
  readonly rows: number;
}

/** The display settings of a session. */
export interface SessionSettings {
  readonly size: Size;
  /** Whether inline code keeps its backticks, because no color sets it apart. */
  readonly showBackticks: boolean;
  /** Whether a screen reader is in use, which calls for one column and text instead of diagrams. */
  readonly screenReader: boolean;
  /** Whether animation, autoplay and live updates are off. A screen reader implies it. */
  readonly reducedMotion: boolean;
  /** Whether the terminal reports mouse events. */
  readonly mouse?: boolean;
}

/**
 * The data that all screens share: the course, the learner's progress and the terminal. Screens
 * also spread it into the typesetter's options, so the fields that both have must keep the same
 * names.
 */
export interface ScreenContext extends SessionSettings {
  readonly outline: Outline;
  /** Empty until after the first frame. */
  readonly goals: readonly Goal[];
  readonly progress: Progress;
  /** When the session started, in milliseconds since the epoch. */
  readonly startedAt: number;
  readonly verdictOf: VerdictLookup;
  /** The simulation runs that the learner left in this session, by simulation id. */
  readonly savedRuns: Readonly<Record<string, SavedRun>>;
  /** The component that a pass in this session completed, until its summary has been seen. */
  readonly completed: string | null;
  /** Notices about the workspace, one sentence each. */
  readonly notices: readonly string[];
  /** The cluster's latest conformance test score. */
  readonly conformanceScore: ConformanceScore | undefined;
  /** The absolute path of the workspace. */
  readonly workspace: string;
  /** Set if the session started without a workspace. */
  readonly earlierWork?: EarlierWork;
  /** Returns the command that changes to the workspace in a second terminal. */
  readonly cd: () => string;
  /** Says what this computer lacks for any goal, or for this one, if anything. */
  readonly goalObstacle: (goal?: Goal) => string | null;
  /** Whether an editor can open in a tmux pane. */
  readonly hasPanes: boolean;
  /** Returns the editor's name, or null if none was found. The lookup happens on the first call. */
  readonly editor: () => string | null;
  readonly editorInTerminal: () => boolean;
  readonly firstExercise?: string | undefined;
  readonly recapLessons?: readonly Lesson[] | undefined;
  /** The syntax highlighter, once it has loaded. */
  readonly highlight: TypesetOptions['highlight'];
  readonly definition: (term: string) => string | undefined;
  /** Returns the exercises whose code a simulation runs, starting with its own. */
  readonly partsOf: (simulation: string) => readonly string[];
  /** Returns all searchable documents, loading them on the first call. */
  readonly documents: () => readonly SearchDocument[];
  /** Returns the exports of `course/kit`, loading them on the first call. */
  readonly kitTypes: () => KitTypes;
  readonly kitImports: (exercise: string) => readonly string[];
  /** Resolves a workspace file to an absolute path. */
  readonly pathOf: (file: string) => string;
}

/** The learner's progress on an item. `open` means not started. */
export type ItemStatus = 'done' | 'started' | 'open';

/** Returns the item that comes before this one in course order. */
export function getPreviousItem(
  { outline }: ScreenContext,
  item: ItemRef,
): OutlineItem | undefined {
  const items = getRecommendedOrder(outline);
  return items[items.findIndex((each) => isSameItem(each, item)) - 1];
}

/**
 * Returns the exercises that a lesson prepares for. The warm-up is excluded because it comes before
 * its lesson.
 */
export function exercisesOf(outline: Outline, lesson: string): ExerciseItem['exercise'][] {
  return itemsOf(outline).flatMap((item) =>
    item.kind === 'exercise' &&
    item.exercise.lesson === lesson &&
    item.exercise.component !== warmUpId
      ? [item.exercise]
      : [],
  );
}

/** Returns whether the cluster runs this exercise's code, as it does for almost all exercises. */
export function isClusterPart(
  exercise: string,
  { partsOf }: Pick<ScreenContext, 'partsOf'>,
): boolean {
  return partsOf(storyId).includes(exercise);
}

export function getItemStatus(item: OutlineItem, progress: Progress): ItemStatus {
  if (isDone(item, progress)) return 'done';
  const isStarted =
    item.kind === 'lesson'
      ? Object.hasOwn(progress.lessons, item.id)
      : exerciseProgress(progress, item.id).points > 0;
  return isStarted ? 'started' : 'open';
}

/** Returns the component that an item belongs to. */
export function componentOf(outline: Outline, { kind, id }: ItemRef) {
  return outline.components.find(({ items }) =>
    items.some((item) => item.kind === kind && item.id === id),
  );
}

/** Counts the passed and total exercises, and the earned and possible points. */
export function getTotals(items: readonly OutlineItem[], progress: Progress) {
  const exercises = items.filter((item) => item.kind === 'exercise');
  return {
    passed: exercises.filter((item) => isDone(item, progress)).length,
    exercises: exercises.length,
    points: sum(exercises.map(({ id }) => exerciseProgress(progress, id).points)),
    maxPoints: sum(exercises.map(({ exercise }) => maxPoints(exercise))),
  };
}

/** Counts an exercise's steps, and those that pass. */
export function countSteps(exercise: ExerciseItem['exercise'], progress: Progress) {
  const steps = getExerciseSteps(exercise);
  return { worked: listPassingSteps(progress, exercise.id, steps).length, all: steps.length };
}

/**
 * Formats the progress on a started exercise: in steps if some pass but the exercise doesn't, and
 * in points otherwise.
 */
export function formatExerciseProgress(
  exercise: ExerciseItem['exercise'],
  progress: Progress,
): string {
  const { worked, all } = countSteps(exercise, progress);
  if (worked > 0 && !isPassing(progress, exercise.id))
    return t('{done} of {total} steps', { done: worked, total: all });
  return formatEarnedPoints({
    earned: exerciseProgress(progress, exercise.id).points,
    worth: maxPoints(exercise),
  });
}
