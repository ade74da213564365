import { diffArrays } from 'diff';

/** The time to compare grows with the square of the differences. A file with more has next to nothing of the stub. */
const mostDifferences = 3000;

/** For each line of a learner's file: true if they wrote or changed it, false if it came with the stub. Indentation does not count. */
export function markTypedLines(stub: readonly string[], code: readonly string[]): boolean[] {
  const parts = diffArrays(stub.map(foldLine), code.map(foldLine), {
    maxEditLength: mostDifferences,
  });
  if (!parts) return code.map(() => true);
  return parts.flatMap(({ added, removed, value }) => (removed ? [] : value.map(() => added)));
}

/** A bracket that closes a function is another line than one that closes a block in it. */
function foldLine(line: string): string {
  return line.replace(/^\s+(?=[})\]])/, '\0').trim();
}
