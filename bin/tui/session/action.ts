import type { Setting } from '../../../content/index.ts';
import type { StatsByExercise } from '../../built/built.ts';
import type {
  ClusterView,
  DiffLine,
  ExerciseText,
  Goal,
  Lesson,
  Outline,
  Progress,
  ResultRecord,
  SceneEvent,
  SimulationMoment,
  TestTrace,
} from '../ports.ts';
import type { GoalStatus } from '../screens/goal/goal-state.ts';
import type { SimulationAbout } from '../screens/simulation/simulation-state.ts';
import type { Size } from './world.ts';

/** Something that came from outside: the terminal, the disk, the grader. */
export type Action =
  | { readonly type: 'resized'; readonly size: Size }
  | { readonly type: 'focus-moved'; readonly isTyping: boolean }
  | { readonly type: 'goals-read'; readonly goals: readonly Goal[] }
  | { readonly type: 'lesson-read'; readonly lesson: Lesson }
  | {
      readonly type: 'exercise-read';
      readonly exercise: string;
      readonly text: ExerciseText;
      readonly record: ResultRecord | null;
      readonly canUndo: boolean;
    }
  | { readonly type: 'outline-read'; readonly outline: Outline }
  /** The same exercise in another language. */
  | { readonly type: 'text-read'; readonly exercise: string; readonly text: ExerciseText }
  | { readonly type: 'undo-changed'; readonly exercise: string; readonly canUndo: boolean }
  | { readonly type: 'grading-started'; readonly exercise: string }
  | { readonly type: 'grading-took-long'; readonly exercise: string }
  | {
      readonly type: 'graded';
      readonly exercise: string;
      readonly record: ResultRecord;
      /** Does the verdict come to the front? */
      readonly focusVerdict: boolean;
    }
  | { readonly type: 'not-begun'; readonly exercise: string }
  /** What the learner's file does in the exercise's simulation; null if it cannot run there. */
  | {
      readonly type: 'pictured';
      readonly exercise: string;
      readonly moment: Pick<SimulationMoment, 'picture' | 'sentences'> | null;
    }
  | { readonly type: 'grading-failed'; readonly exercise: string; readonly error: string }
  | {
      readonly type: 'diff-made';
      readonly exercise: string;
      readonly against: 'stub' | 'reference';
      readonly lines: readonly DiffLine[];
    }
  | { readonly type: 'solution-read'; readonly exercise: string; readonly text: string }
  | { readonly type: 'trace-made'; readonly exercise: string; readonly trace: TestTrace }
  | { readonly type: 'progress-changed'; readonly progress: Progress }
  | { readonly type: 'highlighter-loaded'; readonly highlight: Setting['highlight'] }
  | { readonly type: 'simulation-ready'; readonly run: number; readonly about: SimulationAbout }
  /** The whole of a fresh run. */
  | {
      readonly type: 'simulation-begun';
      readonly run: number;
      readonly moments: readonly SimulationMoment[];
    }
  /** What came next in it. */
  | {
      readonly type: 'simulation-gone-on';
      readonly run: number;
      readonly moments: readonly SimulationMoment[];
    }
  | { readonly type: 'simulation-failed'; readonly run: number; readonly error: string }
  | { readonly type: 'scene-told'; readonly event: SceneEvent }
  | { readonly type: 'scene-beat' }
  /** A save has begun it anew. */
  | { readonly type: 'scene-begun' }
  | { readonly type: 'built-measured'; readonly stats: StatsByExercise }
  | { readonly type: 'cluster-seen'; readonly view: ClusterView }
  /** None runs; `trouble` says why none could be started. */
  | { readonly type: 'cluster-absent'; readonly error: string | null }
  | { readonly type: 'interfered'; readonly note: string }
  | {
      readonly type: 'goal-seen';
      readonly goal: string;
      readonly status: GoalStatus;
      readonly news: string | null;
    }
  | { readonly type: 'news'; readonly news: readonly string[] }
  | { readonly type: 'not-created'; readonly error: string }
  | { readonly type: 'said'; readonly message: string };
