import type { Answers } from './answers.ts';
import type { Assignment } from './assignment.ts';
import { parseRoster } from './roster.ts';
import type { RosterLearner } from './roster-learner.ts';
import { findRosterSheet, type RosterFile } from './roster-sheet.ts';

/**
 * Reads a roster in an assignment's time zone, including who is excused from it in a Canvas
 * gradebook. Throws ClassInputError.
 */
export async function readRoster(
  file: RosterFile,
  {
    timeZone,
    title,
    clockZone,
    dueMs,
  }: Pick<Assignment, 'timeZone' | 'title' | 'clockZone' | 'dueMs'>,
  answers?: Answers,
): Promise<RosterLearner[]> {
  const { text, path, sheets, prose, annotations, saved } = await findRosterSheet(file);
  const options = { answers, dueMs, sheets, prose, annotations, saved };
  return parseRoster(text, path, timeZone, title, clockZone, options);
}
