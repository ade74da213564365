import { Answers } from '../../inputs/assignment/answers.ts';
import { type RosterRules, readRoster } from '../../inputs/assignment/roster.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { hashBytes } from '../../uploads/unpacking/hash-tree.ts';
import { addEncoding } from './file-encoding.ts';
import type { WeekInputs } from './graded-inputs.ts';
import { type InputFile, readSavedCopy, readSavedFile } from './input-files.ts';

type Week = Pick<WeekInputs, 'setup' | 'knownTexts'> & { readonly rules: RosterRules };

/** Identifies a cell that the class's copy of the roster leaves out. */
export function hashCell(id: string, column: string, text: string): string {
  return hashBytes(JSON.stringify([id, column, text])).slice(0, 12);
}

/**
 * Parses the roster that a week was graded with. Remarks that the class's copy leaves out are
 * restored from `versions`, or else from the teacher's file. Throws ClassInputError.
 */
export async function readSavedRoster(
  week: Week,
  answers?: Answers,
  versions?: readonly RosterLearner[],
): Promise<RosterLearner[]> {
  const saved = restoreCells(week.setup.roster!, versions ?? (await readCurrentRoster(week)));
  return parseForWeek(week, readSavedCopy(saved), answers);
}

/** Puts the omitted cells that `rows` have back into a class's copy, by default in all columns. */
export function restoreCells<File extends Pick<InputFile, 'trimmed'>>(
  file: File,
  rows: readonly RosterLearner[],
  columns?: ReadonlySet<string | undefined>,
): File {
  if (!file.trimmed) return file;
  const omitted = new Set(file.trimmed.omitted);
  const extras = [...file.trimmed.extras];
  for (const { id, unparsedCells = {} } of rows) {
    for (const [column, text] of Object.entries(unparsedCells)) {
      if ((!columns || columns.has(column)) && omitted.delete(hashCell(id, column, text)))
        extras.push({ id, cells: [[column, text]], notes: [] });
    }
  }
  return { ...file, trimmed: { ...file.trimmed, extras, omitted: [...omitted] } };
}

/** Parses a version of a week's roster as that week would. Throws ClassInputError. */
export async function parseForWeek(
  week: Week,
  file: InputFile,
  answers: Answers = new Answers(week.setup.answers),
): Promise<RosterLearner[]> {
  const decodable = file.encoding ? file : addEncoding(file, [week]);
  return readRoster({ ...decodable, sheet: week.setup.roster!.sheet }, week.rules, answers);
}

/** Reads the teacher's file, if the class's copy leaves anything out. Throws ClassInputError. */
export async function readCurrentRoster(week: Week): Promise<RosterLearner[]> {
  const saved = week.setup.roster;
  if (!saved?.trimmed?.omitted.length) return [];
  const file = readSavedFile({ ...saved, declined: undefined }, 'roster');
  return parseForWeek(week, file).catch((error: unknown) => {
    // A file that has moved on to another week doesn't have to be valid for this one.
    if (saved.declined && error instanceof ClassInputError) return [];
    throw error;
  });
}
