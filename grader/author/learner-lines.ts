import { diffLines } from 'diff';

/**
 * Returns the 1-based numbers of the lines in a solution that aren't in the stub, which are the
 * lines that a learner has to write.
 */
export function findLearnerLines(stub: string, solution: string): ReadonlySet<number> {
  const learnerLines = new Set<number>();
  let line = 0;
  for (const { added, removed, count } of diffLines(stub, solution)) {
    if (removed) continue;
    for (let i = 1; i <= count; i++) {
      if (added) learnerLines.add(line + i);
    }
    line += count;
  }
  return learnerLines;
}
