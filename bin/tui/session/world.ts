import { storyId } from '../../../cluster/index.ts';
import type { Setting } from '../../../content/index.ts';
import { warmUp } from '../../../content/index.ts';
import { getExerciseSteps } from '../../../grader/index.ts';
import type { VerdictOf } from '../../../learner/index.ts';
import {
  clusterItems,
  durationText,
  exerciseProgress,
  hasPassed,
  isDone,
  isRead,
  itemAfter,
  itemsOf,
  lessonProgress,
  maxPoints,
  minutesLeft,
  nextItem,
  wayThrough,
  workedSteps,
} from '../../../learner/index.ts';
import { sum } from '../../../platform/index.ts';
import type { KitTypes } from '../../kit-types/kit-type.ts';
import type {
  ConformanceScore,
  ExerciseItem,
  Goal,
  ItemRef,
  Outline,
  OutlineItem,
  Progress,
  SearchDocument,
} from '../ports.ts';
import type { SavedRun } from '../screens/simulation/simulation-state.ts';
import type { Completed } from './find-completed.ts';

/** The terminal's size; a screen draws one row less. */
export interface Size {
  readonly columns: number;
  readonly rows: number;
}

/** What every screen may look at: the course, the learner, the terminal. */
export interface ScreenContext {
  readonly size: Size;
  readonly outline: Outline;
  /** None until the first picture stands. */
  readonly goals: readonly Goal[];
  readonly progress: Progress;
  readonly verdictOf: VerdictOf;
  /** Simulations that were left, by id, as long as the course is open. */
  readonly savedRuns: Readonly<Record<string, SavedRun>>;
  /** What a pass of this sitting completed, until it is seen. */
  readonly completed: Completed | null;
  /** What the learner should know of the workspace, a sentence each. */
  readonly news: readonly string[];
  /** How many official tests the learner's cluster did right last. */
  readonly conformanceScore: ConformanceScore | undefined;
  /** The learner's folder, absolute. */
  readonly workspace: string;
  /** What keeps it, where it is no folder that the learner can see or choose. */
  readonly storageName?: string;
  /** Where there is no shell: what a key that needs one answers. */
  readonly noShell?: string;
  /** The command that takes a second terminal there. */
  readonly cd: () => string;
  /** The command that opens a shell for a goal in a second terminal. */
  readonly goalShell: () => string;
  /** Can a shell open in a pane beside the screen? */
  readonly hasPanes: boolean;
  /** Name of the editor, looked for when it is first asked; null when none was found. */
  readonly editor: () => string | null;
  /** It is always beside the screens, and there is no other. */
  readonly isEditorEmbedded?: boolean;
  /** Is the picture of a scene drawn beside the screens? */
  readonly isPictureVisible?: () => boolean;
  /** That editor has the keyboard, so a key would land in the file. */
  readonly isTyping?: boolean;
  /** Colors code, once it is loaded. */
  readonly highlight: Setting['highlight'];
  /** No color tells anything: inline code keeps its backticks. */
  readonly ticks: boolean;
  /** A screen reader reads: words instead of drawings, one column. */
  readonly spoken: boolean;
  /** Nothing moves by itself: a simulation is stepped, never run. */
  readonly reducedMotion: boolean;
  /** Does the terminal report the mouse? */
  readonly mouse?: boolean;
  readonly definition: (term: string) => string | undefined;
  /** Exercises whose parts a simulation is played with, its own first. */
  readonly partsOf: (simulation: string) => readonly string[];
  /** All that can be searched; read when it is first asked for. */
  readonly texts: () => readonly SearchDocument[];
  /** What `course/kit` exports; read when it is first asked for. */
  readonly kitTypes: () => KitTypes;
  readonly kitImports: (exercise: string) => readonly string[];
  /** A file of the workspace, absolute. */
  readonly pathOf: (file: string) => string;
}

/** How far an item is. */
export type ItemStatus = 'done' | 'begun' | 'open';

/** The item with this kind and id. */
export function findItem(outline: Outline, { kind, id }: ItemRef): OutlineItem | undefined {
  return itemsOf(outline).find((item) => item.kind === kind && item.id === id);
}

/** The exercise with this id. */
export function lookUpExercise(outline: Outline, id: string): ExerciseItem['exercise'] | undefined {
  const item = findItem(outline, { kind: 'exercise', id });
  return item?.kind === 'exercise' ? item.exercise : undefined;
}

/** The item before this one on the way through the course, or the one that is called "Next" behind it. */
export function neighborOf({ outline, progress }: ScreenContext, here: ItemRef, by: 1 | -1) {
  if (by === 1) return itemAfter(outline, progress, here);
  const items = wayThrough(outline);
  return items[items.findIndex(({ kind, id }) => kind === here.kind && id === here.id) - 1];
}

/** Exercises that a lesson prepares. The warm-up comes before its lesson. */
export function exercisesOf(outline: Outline, lesson: string): ExerciseItem['exercise'][] {
  return itemsOf(outline).flatMap((item) =>
    item.kind === 'exercise' &&
    item.exercise.lesson === lesson &&
    item.exercise.component !== warmUp
      ? [item.exercise]
      : [],
  );
}

/** Does the cluster run the code of this exercise? Nearly all are parts of it. */
export function isClusterPart(
  exercise: string,
  { partsOf }: Pick<ScreenContext, 'partsOf'>,
): boolean {
  return partsOf(storyId).includes(exercise);
}

/** How far the learner is with an item. */
export function standingOf(item: OutlineItem, progress: Progress): ItemStatus {
  if (isDone(item, progress)) return 'done';
  const begun =
    item.kind === 'lesson'
      ? Object.hasOwn(progress.lessons, item.id)
      : exerciseProgress(progress, item.id).bestPoints > 0;
  return begun ? 'begun' : 'open';
}

/** The component that an item belongs to. */
export function componentOf(outline: Outline, { kind, id }: ItemRef) {
  return outline.components.find(({ items }) =>
    items.some((item) => item.kind === kind && item.id === id),
  );
}

/** Exercises and points of some items, reached and in all. */
export function totals(items: readonly OutlineItem[], progress: Progress) {
  const exercises = items.filter((item) => item.kind === 'exercise');
  return {
    passed: exercises.filter((item) => isDone(item, progress)).length,
    exercises: exercises.length,
    points: sum(exercises.map(({ id }) => exerciseProgress(progress, id).bestPoints)),
    maxPoints: sum(exercises.map(({ exercise }) => maxPoints(exercise))),
  };
}

/** How many steps of an exercise have worked, and how many it has. */
export function countSteps(exercise: ExerciseItem['exercise'], progress: Progress) {
  const steps = getExerciseSteps(exercise);
  const worked = workedSteps(progress, exercise.id, steps);
  return { worked: steps.filter(({ title }) => worked.includes(title)).length, all: steps.length };
}

/** How far an exercise is that was begun: in steps as long as it is not passed, and as soon as one works. */
export function standingText(exercise: ExerciseItem['exercise'], progress: Progress): string {
  const { worked, all } = countSteps(exercise, progress);
  if (worked > 0 && !hasPassed(progress, exercise.id)) return `${worked} of ${all} steps`;
  return `${exerciseProgress(progress, exercise.id).bestPoints} of ${maxPoints(exercise)} points`;
}

/** What the rest of the course knows about progress and order, for the screens. */
export {
  clusterItems,
  durationText,
  exerciseProgress,
  hasPassed,
  isDone,
  isRead,
  itemsOf,
  lessonProgress,
  maxPoints,
  minutesLeft,
  nextItem,
};
