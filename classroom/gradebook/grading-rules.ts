import type { ScoringMode } from '../../grader/index.ts';
import type { LateRule } from '../assignment/assignment.ts';
import type { AttemptRule } from './attempts.ts';

/** An exercise as a column. */
export interface GradebookColumn {
  readonly id: string;
  readonly title: string;
  readonly points: number;
}

/** The rules of a class as its store keeps them. What is optional is absent in classes of older versions. */
export interface GradingRules {
  readonly title: string;
  readonly exercises: readonly GradebookColumn[];
  readonly dueMs: number | null;
  readonly timeZone?: string | null;
  readonly clockZone?: string | null;
  readonly late: LateRule | null;
  readonly feedback: 'class' | 'practice';
  readonly attempts?: AttemptRule;
  readonly count?: ScoringMode;
  /** How much it counts in a term. */
  readonly weight?: number;
  /** Ids of learners whom the assignment excuses. */
  readonly excused?: readonly string[];
}
