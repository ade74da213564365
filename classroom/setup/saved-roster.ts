import { Answers } from '../assignment/answers.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import { readRoster } from '../assignment/roster.ts';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import { hashBytes } from '../intake/hash-tree.ts';
import type { WeekInputs } from './graded-inputs.ts';
import { type InputFile, readSavedCopy, readSavedFile } from './input-files.ts';

/** Identifies a cell that the class's copy of the roster leaves out. */
export function hashCell(id: string, column: string, text: string): string {
  return hashBytes(JSON.stringify([id, column, text])).slice(0, 12);
}

/**
 * Parses the roster that a week was graded with. Remarks that the class's copy leaves out are
 * restored from the teacher's file, if it still has them. Throws ClassInputError.
 */
export async function readSavedRoster(
  week: WeekInputs,
  answers?: Answers,
): Promise<RosterLearner[]> {
  const saved = week.setup.roster!;
  const roster = await parseForWeek(week, readSavedCopy(saved), answers);
  const omitted = new Set(saved.trimmed?.omitted);
  if (omitted.size === 0) return roster;
  const current = new Map((await readCurrentRoster(week)).map((row) => [row.id, row]));
  return roster.map((row) => {
    const cells = Object.entries(current.get(row.id)?.unparsedCells ?? {}).filter(
      ([column, text]) => omitted.has(hashCell(row.id, column, text)),
    );
    return { ...row, unparsedCells: { ...row.unparsedCells, ...Object.fromEntries(cells) } };
  });
}

/** Parses a version of a week's roster as that week would. Throws ClassInputError. */
export function parseForWeek(
  { setup, rules }: WeekInputs,
  file: InputFile,
  answers: Answers = new Answers(setup.answers),
): Promise<RosterLearner[]> {
  return readRoster({ ...file, sheet: setup.roster!.sheet }, rules, answers);
}

async function readCurrentRoster(week: WeekInputs): Promise<RosterLearner[]> {
  try {
    const file = readSavedFile({ ...week.setup.roster!, declined: undefined }, 'roster');
    return await parseForWeek(week, file);
  } catch (error) {
    if (error instanceof ClassInputError) return [];
    throw error;
  }
}
