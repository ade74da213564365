import { courseRoot } from '../../../grader/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { printWrapped } from './print-wrapped.ts';

/** Warns about assigned goals that don't exist. Goals earn no points, so grading can go on. */
export async function printUnknownGoals(goals: readonly string[]): Promise<void> {
  if (goals.length === 0) return;
  // Grading needs nothing else from the cluster, which is slow to load.
  const { readGoals } = await import('../../../cluster/index.ts');
  const known = readGoals(courseRoot).map(({ name }) => name);
  for (const goal of goals.filter((name) => !known.includes(name)))
    printWrapped(
      `Warning: there is no goal "${escapeControlChars(goal)}", so nobody can report it. Correct the assignment with a name from \`npx course cluster goal\`.\n`,
    );
}
