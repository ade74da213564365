import { isUtf8 } from 'node:buffer';
import { lstatSync } from 'node:fs';
import { findRosterSheet } from '../assignment/roster-sheet.ts';
import { canOpenFolder, isOutputDir } from '../intake/entry.ts';
import { encodePath, readDirectory } from '../intake/file-name.ts';
import { isIrrelevantPath } from '../intake/side-file.ts';
import { decodeFile } from '../tables/encoding.ts';
import { isXlsx } from '../tables/file-format.ts';
import type { InputFile, RosterInput } from './input-files.ts';
import { listNearbyWeeks } from './other-weeks.ts';
import type { PreviousRun } from './previous-run.ts';
import type { RunRequest } from './run-request.ts';

/** Enough for `Submissions/Tutorial 1/Team 2/Ann Lee.zip`. */
const maxDepth = 4;

/**
 * Adds what helps to choose a roster's code page: the names of the submissions in `dir`, and those
 * of the last run. A new week takes the other weeks', so that a term spells each name the same way.
 */
export async function addEncodingHints(
  roster: RosterInput,
  dir: string,
  request: RunRequest,
  previous: PreviousRun | null,
): Promise<RosterInput> {
  const weeks = previous || isUtf8(roster.bytes) ? [] : await listNearbyWeeks(request.out, request);
  const names = previous?.inputs?.names ?? weeks.flatMap((week) => week.names);
  return { ...roster, hints: { listFileNames: () => listFileNames(dir, maxDepth), names } };
}

/** Returns a note for each of the teacher's files whose encoding had to be guessed. */
export async function listEncodingNotes(
  roster: RosterInput | undefined,
  assignment: InputFile | undefined,
): Promise<string[]> {
  const files = [
    // A workbook's encoding is never guessed, and unpacking it again is slow.
    roster && !isXlsx(roster.bytes) ? await findRosterSheet(roster) : undefined,
    assignment && decodeFile(assignment.bytes, assignment.path, assignment.hints),
  ];
  return files.flatMap((file) => file?.encodingNote ?? []);
}

/** Finding the students' entries takes a roster, so this lists everything near the top. */
function listFileNames(dir: string, depth: number): string[] {
  if (depth === 0 || !canOpenFolder(dir)) return [];
  const names = readDirectory(dir).flatMap(({ name, path }) => {
    const stat = lstatSync(encodePath(path));
    if (!stat.isDirectory()) return name;
    if (isIrrelevantPath(`${name}/.`) || isOutputDir(path, stat)) return [];
    return [name, ...listFileNames(path, depth - 1)];
  });
  return [...new Set(names)];
}
