import { diffArrays } from 'diff';
import { alignLines } from './align-lines.ts';
import { splitLines } from './line-changes.ts';

/**
 * Diffing is quadratic in the number of edits. A file with more edits than this has almost nothing
 * left of the stub.
 */
const maxEdits = 3000;

/**
 * Returns one flag per line of a student's file: true if they wrote or changed it, false if it's
 * from the stub. Ignores indentation.
 */
export function findStudentLines(stub: readonly string[], code: readonly string[]): boolean[] {
  const parts = diffArrays(stub.map(normalizeLine), code.map(normalizeLine), {
    maxEditLength: maxEdits,
  });
  if (!parts) return code.map(() => true);
  return parts.flatMap(({ added, removed, value }) => (removed ? [] : value.map(() => added)));
}

/** Counts the non-blank lines that a student wrote or changed. Reformatted lines are the stub's. */
export function countStudentLines(stub: string, code: string): number {
  const before = splitLines(stub);
  const after = splitLines(code);
  const isOwn = findStudentLines(before, after);
  for (const { newStart, newEnd, isSame } of alignLines(before, after)) {
    if (isSame) isOwn.fill(false, newStart, newEnd);
  }
  return after.filter((line, index) => isOwn[index] && line.trim() !== '').length;
}

/**
 * Trims a line, but keeps an indented closing bracket distinct from the one that closes the
 * function.
 */
function normalizeLine(line: string): string {
  return line.replace(/^\s+(?=[})\]])/, '\0').trim();
}
