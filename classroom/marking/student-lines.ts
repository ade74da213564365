import { diffArrays } from 'diff';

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

/**
 * Trims a line, but keeps an indented closing bracket distinct from the one that closes the
 * function.
 */
function normalizeLine(line: string): string {
  return line.replace(/^\s+(?=[})\]])/, '\0').trim();
}
