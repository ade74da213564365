import type { Play } from './faults.ts';
import type { Judge, TrialFailure } from './judge.ts';

export interface Trial {
  /** Stored, so it never changes. */
  readonly id: string;
  /** Counts from 0. */
  readonly stage: number;
  readonly title: string;
  /** The principle that a failure probably comes down to, and the lesson that teaches it. */
  readonly hint?: string;
  /** These replace `hint` for one broken rule, or for a controller that stopped working. */
  readonly hints?: Readonly<Partial<Record<TrialFailure['kind'], string>>>;
  readonly lesson?: string;
  /** Resolves to `skipped` if it doesn't apply to this controller. A sweep begins with `first`. */
  run(judge: Judge, first?: Play): Promise<unknown>;
}
