import { basename, join } from 'node:path';
import {
  type Assignment,
  ClassInputError,
  readAssignment,
  readAssignmentFile,
} from '../../classroom/index.ts';
import type { Exercise } from '../../exercises/index.ts';
import { tryList, tryRead } from '../disk/try-read.ts';

interface AssignmentFile {
  readonly name: string;
  readonly assignment: Assignment;
}

/** The assignment files at the top of a workspace. */
export interface FoundAssignments {
  readonly names: readonly string[];
  readonly valid: readonly AssignmentFile[];
  /** The one to follow, unless none is valid. */
  readonly chosen: AssignmentFile | undefined;
  readonly invalid: readonly { readonly name: string; readonly error: ClassInputError }[];
}

const defaultName = 'assignment.json';

/**
 * Finds a workspace's assignments and chooses one: assignment.json until it's due, then the one
 * that is due next, then one without a deadline, then the one that was due last. Only names and
 * contents count, because git doesn't preserve modification times.
 */
export async function findAssignments(
  dir: string,
  catalog: readonly Exercise[],
  nowMs: number,
): Promise<FoundAssignments> {
  const names = tryList(dir)
    .filter(looksLikeAssignment)
    .map((path) => basename(path))
    .sort(lastNameFirst);
  const valid: AssignmentFile[] = [];
  const invalid: FoundAssignments['invalid'][number][] = [];
  for (const name of names) {
    try {
      const assignment = await readAssignment(await readAssignmentFile(join(dir, name)), catalog);
      // A second download of the same assignment is a correction, such as an extended deadline.
      const isSuperseded = valid.some(
        (later) =>
          getOriginalName(later.name) === getOriginalName(name) &&
          later.assignment.title === assignment.title,
      );
      if (!isSuperseded) valid.push({ name, assignment });
    } catch (error) {
      if (!(error instanceof ClassInputError)) throw error;
      invalid.push({ name, error });
    }
  }
  return { names, valid, chosen: choose(valid, nowMs), invalid };
}

function choose(files: readonly AssignmentFile[], nowMs: number): AssignmentFile | undefined {
  const due = ({ assignment }: AssignmentFile): number => assignment.dueMs ?? Number.MAX_VALUE;
  const open = files.filter((file) => due(file) >= nowMs).sort((a, b) => due(a) - due(b));
  return (
    open.find(({ name }) => getOriginalName(name) === defaultName) ??
    open[0] ??
    [...files].sort((a, b) => due(b) - due(a))[0]
  );
}

/** Goes by the name too, so that a damaged download is reported. Browsers may append `.txt`. */
function looksLikeAssignment(path: string): boolean {
  const name = basename(path);
  if (!/^[^.].*\.json(\.txt)?$/i.test(name)) return false;
  if (/^(assignment|week-\d+)\.json/i.test(getOriginalName(name))) return true;
  // The second pattern rules out the course's own JSON output.
  const text = tryRead(path) ?? '';
  return /"(exercises|due)"\s*:/.test(text) && !/"(format|components)"\s*:/.test(text);
}

/** Removes the number that a browser adds to a repeated download. */
function getOriginalName(name: string): string {
  return name.replace(/ ?\(\d+\)(?=\.json)/i, '');
}

/** Puts `week-10` before `week-9`, and `assignment (1)` before `assignment`. */
function lastNameFirst(a: string, b: string): number {
  const toKey = (name: string): string =>
    name.replace(/\.json$/i, '').replace(/\d+/g, (digits) => digits.padStart(9, '0'));
  return toKey(a) < toKey(b) ? 1 : -1;
}
