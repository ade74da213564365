import type { People } from './roster-index.ts';

/** How a learner was recognised, the surest way first. */
export const ways = [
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

export type Way = (typeof ways)[number];

/** Something in the name of an entry that fits learners of the roster. */
export interface Clue {
  readonly way: Way;
  readonly people: People;
  /** What fits: a text for people. */
  readonly why: string;
  /** The name that stands beside it, or nothing. If it is another person's, the rest fits by accident. */
  readonly beside: string;
  /** Why it is not enough alone. */
  readonly but?: string | undefined;
}
