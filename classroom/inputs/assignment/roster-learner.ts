import * as v from 'valibot';
import type { Account } from './account.ts';
import type { Extension } from './late-policy.ts';

/** A student, as listed in the roster. */
export interface RosterLearner {
  readonly id: string;
  readonly name: string;
  readonly email: string;
  /** Students in the same group submit together. Empty for a student who works alone. */
  readonly group: string;
  /**
   * How we know that the group is a team: from its column header, or from the teacher's answer
   * about a column.
   */
  readonly team?: 'by-header' | 'by-answer';
  /** True if they were put in the team by name, such as by a partner, whatever their section is. */
  readonly isListedTeam?: boolean;
  /** Set if the roster leaves their team open. `teams` has the candidates, if any are known. */
  readonly unknownTeam?: { readonly reason: string; readonly teams: readonly string[] } | undefined;
  readonly extension: Extension | null;
  /**
   * The submission time according to the roster, which overrides the files' times. Null if the
   * roster has none.
   */
  readonly submittedMs: number | null;
  /** True if Moodle recorded that time, rather than a teacher typing it. */
  readonly hasWorksheetTime?: boolean;
  /** The name of the student's file or folder in the submissions directory. Defaults to the id. */
  readonly entry: string;
  /** True if the student gets no grade for this assignment. */
  readonly excused?: boolean;
  /**
   * Describes where `submittedMs`, `extension` and `excused` came from, if not from the roster
   * column of that name.
   */
  readonly sources?: Readonly<Partial<Record<'submittedMs' | 'extension' | 'excused', string>>>;
  /** The student's lab or course section, if there are several. */
  readonly section?: string;
  /**
   * Every identifier that the school's systems use for the student, id first: login, student
   * number, email address, GitHub username.
   */
  readonly logins?: readonly string[];
  /** The student's ids on specific platforms, where the roster identifies the platform. */
  readonly accounts?: readonly Account[];
  /** How the class's earlier rosters listed the student, latest first. */
  readonly former?: readonly Pick<RosterLearner, 'id' | 'name' | 'email' | 'logins' | 'accounts'>[];
  /** In a term, the student's names in all weeks. */
  readonly aliases?: readonly string[];
  /** The cells that no parser used and that might affect a grade, by column. */
  readonly unparsedCells?: Readonly<Record<string, string>>;
  /** The folder of another week that used the same cell, by field or unparsed column. */
  readonly repeatedCells?: Readonly<Record<string, string>>;
  readonly rosterNotes?: readonly RosterNote[];
}

export const RosterNoteSchema = v.object({
  kind: v.picklist(['text', 'comment', 'struck-row', 'struck-through', 'uncalculated']),
  /** The cell's column header, if that's needed to interpret the note. */
  column: v.optional(v.string()),
  text: v.string(),
  /** True if the text also names other students. */
  isShared: v.optional(v.boolean()),
});

/**
 * Information about a student that is in the roster file but isn't a cell value, such as a cell
 * comment.
 */
export type RosterNote = Readonly<v.InferOutput<typeof RosterNoteSchema>>;

/**
 * Applies `change` to a student, and records `source` for any submission time, extension or excuse
 * that it sets.
 */
export function withSource(
  learner: RosterLearner,
  source: string,
  change: Partial<RosterLearner>,
): RosterLearner {
  const keys = (['submittedMs', 'extension', 'excused'] as const).filter((key) => key in change);
  const sources = { ...learner.sources, ...Object.fromEntries(keys.map((key) => [key, source])) };
  return { ...learner, ...change, ...(keys.length > 0 && { sources }) };
}
