import type { Answers } from '../assignment/answers.ts';
import type { Attempt } from '../intake/attempt.ts';
import type { EntryKind } from '../intake/entry.ts';
import type { NameReading } from '../intake/file-name.ts';
import type { FoundWork } from '../intake/find-work/find-work.ts';
import type { HandInTime } from '../intake/hand-in-time.ts';
import type { SideFile } from '../intake/side-file.ts';
import type { TakenIn } from '../intake/take-in.ts';
import type { Seat } from '../matching/seat-learners.ts';
import type { UnreadValue } from '../unparsed/unread-value.ts';

/** One attempt, read: what it holds and which exercises were found in it. */
export interface ReadAttempt extends Attempt {
  /** The entry's name in the class's folder, and its kind. */
  readonly name: string;
  readonly kind: EntryKind;
  /** The way to the entry from the class's folder. */
  readonly place: string;
  /** The archive, folder or file in the entry, where that holds several uploads; else empty. */
  readonly upload: string;
  /** What tells whether it is newer than another attempt. Deadlines go by `time`. */
  readonly made: HandInTime | null;
  /** The name of a folder or file that calls it late. */
  readonly lateBy?: string;
  /** The column or file that the late mark comes from, after the teacher's answer. */
  readonly markedBy?: string;
  /** When it was handed in; null: nobody knows. */
  readonly time: HandInTime | null;
  readonly work: TakenIn;
  readonly found: FoundWork;
  /** Exercises that were worked on only where it does not count: exercise -> branch of the repository. */
  readonly elsewhere: ReadonlyMap<string, string>;
}

/** A learner with all that they handed in, oldest first. */
export interface Arrival extends Seat {
  readonly attempts: readonly ReadAttempt[];
  /** What came with them and is not graded. */
  readonly sides: readonly SideFile[];
}

export function hasWork({ attempts }: Arrival): boolean {
  return attempts.length > 0;
}

/** A learner without work whom a download names together with somebody who has handed in. */
export interface Partner {
  readonly subject: string;
  readonly learner: string;
  /** The id of the learner who has handed in. */
  readonly of: string;
  readonly text: string;
}

/** What the roster's groups are: `teams` share their work, members of `sections` do not. */
export type GroupMeaning = 'teams' | 'sections';

/** All that came of a class's folder. */
export interface Arrivals {
  readonly learners: readonly Arrival[];
  /** Files in the folder that are no learner's work. */
  readonly passedOver: readonly string[];
  /** The same with their texts, but for those that are known to be harmless. */
  readonly loose: readonly SideFile[];
  readonly unread: readonly UnreadValue[];
  readonly partners: readonly Partner[];
  /** Entries whose names are not UTF-8. */
  readonly recoded: readonly NameReading[];
  /** Without a roster, everybody in the folder is a learner of the class. */
  readonly hasRoster: boolean;
  /** Undefined: the teacher has not said it. */
  readonly groups: GroupMeaning | undefined;
  /** The course has concluded that the groups are sections. */
  readonly assumesSections: boolean;
  readonly answers: Answers;
}
