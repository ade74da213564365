import type { EvaluatedStep, Rule } from '../../../../../grader/index.ts';
import type { Showing } from '../../scene/watch-key.ts';
import type { SimulationPreview } from '../exercise-state.ts';

/** What the drawing of a verdict depends on beside the record. */
export interface VerdictSetting {
  readonly width: number;
  /** Rows that are seen at once. */
  readonly height: number;
  /** How the file can be seen at work after a pass. */
  readonly showing: Showing;
  /** Set where there is no shell, and so no cluster. */
  readonly noShell?: string;
  /** The editor beside the screens has the keyboard. */
  readonly isTyping?: boolean;
  /** Does a screen reader read? */
  readonly spoken: boolean;
  /** Points of each group, in the suite's order. */
  readonly points: Readonly<Record<string, number>>;
  /** An assignment has points of its own, so groups show none. */
  readonly isAssigned?: boolean;
  /** The rules of the brief. */
  readonly rules: readonly Rule[];
  readonly hasLesson: boolean;
  readonly hasGuide?: boolean;
  /** Announces the milestone that this exercise completes. */
  readonly milestone?: string | undefined;
  /** Groups that have hints. */
  readonly hinted: ReadonlySet<string>;
  /** How each step stands; empty where no test ran. */
  readonly steps: readonly EvaluatedStep[];
  /** What the learner's file does, where the exercise shows that. */
  readonly preview: SimulationPreview | null;
  /** Absolute path of a file of the workspace. */
  readonly pathOf: (file: string) => string;
}
