import type { Account } from './account.ts';
import type { Extension } from './late.ts';

/** One learner as the roster knows them. */
export interface RosterLearner {
  readonly id: string;
  readonly name: string;
  readonly email: string;
  /** Learners with the same group hand in together; empty: alone. */
  readonly group: string;
  /** What says that the group is a team: the name of its column, or the teacher's answer about a column. */
  readonly team?: 'by-header' | 'by-answer';
  /** Later due time: so many hours more, or a moment of their own (ms). Null: none. */
  readonly extension: Extension | null;
  /** When they handed in, ms, where the school's own system knows better than the files; null: as the files say. */
  readonly submittedMs: number | null;
  /** Name of their entry in the class's folder; by default their id. */
  readonly entry: string;
  /** True when this assignment does not count for them. */
  readonly excused?: boolean;
  /** Where `submittedMs`, `extension` and `excused` come from, in words, if not from the roster's column of that name. */
  readonly sources?: Readonly<Partial<Record<'submittedMs' | 'extension' | 'excused', string>>>;
  /** The lab or course in which they are, where a school has several. */
  readonly section?: string;
  /** All names by which school systems know them, the id first: login, number, e-mail address, GitHub name. */
  readonly logins?: readonly string[];
  /** What platforms call them, where the roster says which one does. */
  readonly accounts?: readonly Account[];
  /** Their cells that were not used and are not known to be harmless, by column. */
  readonly unread?: Readonly<Record<string, string>>;
  readonly asides?: readonly Aside[];
}

/** Something about a learner in the roster's file that isn't the value of a cell. */
export interface Aside {
  readonly kind: 'text' | 'comment' | 'struck-row' | 'struck-through' | 'uncalculated';
  /** The header of the cell, where that says what the cell would mean. */
  readonly column?: string;
  readonly text: string;
  /** The text names other learners too. */
  readonly isShared?: boolean;
}

/** Applies `change` to a learner, and records `source` for each time, extension or excuse in it. */
export function withSource(
  learner: RosterLearner,
  source: string,
  change: Partial<RosterLearner>,
): RosterLearner {
  const keys = (['submittedMs', 'extension', 'excused'] as const).filter((key) => key in change);
  const sources = { ...learner.sources, ...Object.fromEntries(keys.map((key) => [key, source])) };
  return { ...learner, ...change, ...(keys.length > 0 && { sources }) };
}
