import type { TypesetOptions } from '../../../content/index.ts';
import type {
  DiffLine,
  ExerciseText,
  ResetTarget,
  RunnerAction,
  StatsByExercise,
  TestTrace,
  VersionSummary,
} from '../../../presenter/index.ts';
import type { ClusterView, Goal, Lesson, Outline, ResultRecord } from '../ports.ts';
import type { ResetRequest } from '../screens/exercise/exercise-state.ts';
import type { GoalUpdate } from '../screens/goal/goal-state.ts';
import type { Size } from './screen-context.ts';

/** An event from outside the screens, such as the terminal, the disk or the grader. */
export type Action =
  | RunnerAction
  | { readonly type: 'resized'; readonly size: Size }
  | { readonly type: 'goals-read'; readonly goals: readonly Goal[] }
  | { readonly type: 'lesson-read'; readonly lesson: Lesson }
  | {
      readonly type: 'exercise-read';
      readonly exercise: string;
      readonly text: ExerciseText;
      readonly record: ResultRecord | null;
      readonly canUndo: boolean;
    }
  /** The scene showed what goes wrong without the next step, or that no longer applies. */
  | { readonly type: 'symptom-changed'; readonly exercise: string; readonly symptom: string | null }
  | { readonly type: 'outline-read'; readonly outline: Outline }
  /** The exercise's text was reloaded in another language. */
  | { readonly type: 'text-read'; readonly exercise: string; readonly text: ExerciseText }
  | {
      readonly type: 'versions-read';
      readonly exercise: string;
      readonly versions: readonly VersionSummary[];
      readonly selected: number;
    }
  | {
      readonly type: 'version-diff-ready';
      readonly exercise: string;
      readonly lines: readonly DiffLine[];
    }
  | {
      readonly type: 'reset-reviewed';
      readonly exercise: string;
      readonly warnings: readonly string[];
    }
  | { readonly type: 'review-failed'; readonly exercise: string }
  /** The warnings have been on screen long enough for a `y` to be an answer to them. */
  | { readonly type: 'warnings-seen'; readonly exercise: string; readonly request: ResetRequest }
  | {
      readonly type: 'reset-done';
      readonly exercise: string;
      readonly target: ResetTarget;
      readonly files: readonly string[];
      readonly canUndo: boolean;
    }
  | {
      readonly type: 'diff-ready';
      readonly exercise: string;
      readonly against: 'stub' | 'reference';
      readonly lines: readonly DiffLine[];
    }
  | { readonly type: 'solution-read'; readonly exercise: string; readonly text: string }
  | { readonly type: 'trace-ready'; readonly exercise: string; readonly trace: TestTrace }
  | { readonly type: 'highlighter-loaded'; readonly highlight: TypesetOptions['highlight'] }
  | { readonly type: 'built-measured'; readonly stats: StatsByExercise }
  | { readonly type: 'cluster-updated'; readonly view: ClusterView }
  /** No cluster is running. `error` is set if one failed to start. */
  | { readonly type: 'cluster-absent'; readonly error: string | null }
  /** An action on a machine finished. */
  | { readonly type: 'machine-action-done'; readonly note: string }
  | { readonly type: 'goal-updated'; readonly goal: string; readonly update: GoalUpdate }
  | { readonly type: 'notices-received'; readonly notices: readonly string[] }
  /** The workspace couldn't be created. */
  | { readonly type: 'create-workspace-failed'; readonly error: string };
