import type { Exercise } from '../../../exercises/index.ts';
import type { Step } from '../../../grader/index.ts';
import type { Outline, Progress } from '../../../learner/index.ts';
import type { ExerciseHtml } from '../exercise/exercise-text.ts';

/** Everything besides the record that's needed to render a verdict. */
export interface VerdictOptions {
  readonly exercise: Exercise;
  readonly text: ExerciseHtml;
  readonly outline: Outline;
  readonly progress: Progress;
  /** The step to work on, or undefined if all pass. */
  readonly step: Step | undefined;
  /** What goes wrong in the scene until that step is written. */
  readonly symptom?: string | undefined;
  /** Explains that the browser may delete the workspace, if it may. */
  readonly storageRisk: string | null;
}
