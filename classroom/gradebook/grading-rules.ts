import type { ScoringMode } from '../../grader/index.ts';
import type { LateRule } from '../assignment/assignment.ts';
import type { AttemptRule } from './attempts.ts';

/** An exercise's column in the gradebook. */
export interface GradebookColumn {
  readonly id: string;
  readonly title: string;
  readonly points: number;
}

/**
 * A class's grading rules, as stored in its database. The optional fields are missing in classes
 * saved by older versions.
 */
export interface GradingRules {
  readonly title: string;
  readonly exercises: readonly GradebookColumn[];
  /** The names of the assigned goals, which earn no points. */
  readonly goals?: readonly string[];
  readonly dueMs: number | null;
  readonly timeZone?: string | null;
  readonly clockZone?: string | null;
  readonly late: LateRule | null;
  readonly feedback: 'class' | 'practice';
  readonly attempts?: AttemptRule;
  readonly count?: ScoringMode;
  /** The assignment's weight in the term total. */
  readonly weight?: number;
  /** The ids of the students that the assignment excuses. */
  readonly excused?: readonly string[];
}
