import type { Account } from '../../assignment/account.ts';
import type { SubmissionEntry } from '../entry.ts';
import type { ZoneClues, ZoneDoubt } from './read-moment.ts';

/** Who handed something in, as the name of an entry tells it. */
export interface Owner {
  /** What their school calls them: a number, a login, an e-mail address. */
  readonly ids: readonly string[];
  /** Their own name or their group's, as far as the platform writes it; empty when it does not. */
  readonly name: string;
  /** What the platform calls them; several where the entry does not tell where that name begins, the longest first. */
  readonly accounts?: readonly Account[];
}

/** The same for two entries exactly when they tell the same person. */
export function keyOfOwner({ ids, accounts = [], name }: Owner): string {
  return JSON.stringify([ids, accounts, ids.length + accounts.length === 0 ? name : '']);
}

/** What a learner is called whom no roster knows. */
export function idOfOwner({ ids, accounts = [], name }: Owner): string {
  const [account] = accounts;
  if (ids[0] !== undefined || !account) return ids[0] ?? name;
  // As the grading worksheet has it.
  return account.platform === 'Moodle' ? `Participant ${account.name}` : account.name;
}

/** What the name of an entry tells in the way of the system that it was downloaded from. */
export interface Label {
  readonly entry: SubmissionEntry;
  /** Several where people handed in together. */
  readonly owners: readonly Owner[];
  /** The learner's own name for the file; empty for a folder as a whole, null for a note of the system's own. */
  readonly file: string | null;
  /** Entries of the same owners with the same mark were handed in together. */
  readonly mark: string;
  /** When it was handed in, ms. Null: the download does not tell. Undefined: as the files say. */
  readonly submittedMs?: number | null;
  readonly zone?: ZoneDoubt | undefined;
  /** Whether the system calls it late; undefined when it does not say. */
  readonly late?: boolean;
  /** The order in which the system received the files, where it counts them. */
  readonly serial?: number;
  /** Whether the entry belongs to the folder that it is in, such as a team's. */
  readonly isShared?: boolean;
  /** What a list in the download says of the entry. */
  readonly row?: string | undefined;
}

/** The folder that entries lie in, and the time zone of the class where it has one. */
export interface LabelPlace extends ZoneClues {
  readonly dir: string;
  /** Bare names of the course's exercises. */
  readonly exercises?: ReadonlySet<string>;
}

/** Reads the entries' names in one system's way; gives null for those that are not of this system. */
export type Labeller = (
  entries: readonly SubmissionEntry[],
  place: LabelPlace,
) => readonly (Label | null)[];
