import type { EvaluatedStep, Rule } from '../../../../../grader/index.ts';
import type { WatchMode } from '../../scene/watch-key.ts';
import type { SimulationPreview } from '../exercise-state.ts';

/** Everything that rendering a verdict depends on, apart from the result record. */
export interface VerdictOptions {
  readonly width: number;
  /** The number of visible rows. */
  readonly height: number;
  /** How the learner can watch their code run after a pass. */
  readonly watchMode: WatchMode;
  /** Whether a screen reader is in use. */
  readonly screenReader: boolean;
  /** The points for each group, in suite order. */
  readonly points: Readonly<Record<string, number>>;
  /** How long the whole exercise takes. */
  readonly minutes: number;
  /** The brief's numbered rules. */
  readonly rules: readonly Rule[];
  readonly hasLesson: boolean;
  readonly hasGuide?: boolean;
  /** Follows a note about a language mistake. */
  readonly primerOffer?: string | undefined;
  /** Announces the milestone that this exercise completes. */
  readonly milestone?: string | undefined;
  /** The groups that have hints. */
  readonly groupsWithHints: ReadonlySet<string>;
  /** The status of each step. Empty if no tests ran. */
  readonly steps: readonly EvaluatedStep[];
  /** The preview of the learner's code running, for exercises that have one. */
  readonly preview: SimulationPreview | null;
  /** What goes wrong in the scene until the next step is written. */
  readonly symptom?: string | null;
  /** Resolves a workspace file to an absolute path. */
  readonly pathOf: (file: string) => string;
}
