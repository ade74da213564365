import type { LearnerSet } from '../../inputs/assignment/roster-index.ts';

/**
 * The ways to identify a student, most reliable first. `inner-id` is an id inside a longer text,
 * and `said` is a signature in the submission or a row in an accompanying list.
 */
export const matchMethods = [
  'entry',
  'like-entry',
  'id',
  'like-id',
  'mailbox',
  'name',
  'inner-id',
  'part',
  'said',
  'group',
] as const;

export type MatchMethod = (typeof matchMethods)[number];

/** A piece of evidence that links a submitted file or folder to students on the roster. */
export interface Clue {
  readonly method: MatchMethod;
  readonly learners: LearnerSet;
  /** A human-readable description of what matched. */
  readonly reason: string;
  /** The name that appears next to the clue. If it's someone else's, the clue is a coincidence. */
  readonly adjacentName?: string;
  /** Why this clue isn't enough on its own. */
  readonly caveat?: string | undefined;
}
