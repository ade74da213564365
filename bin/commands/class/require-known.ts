import { ClassInputError } from '../../../classroom/index.ts';
import { courseRoot } from '../../../grader/index.ts';

/** Throws if the assignment at `path` names a goal that the course doesn't have. */
export async function requireKnownGoals(path: string, goals: readonly string[]): Promise<void> {
  if (goals.length === 0) return;
  // Grading needs nothing else from the cluster, which is slow to load.
  const { readGoals } = await import('../../../cluster/index.ts');
  const known = readGoals(courseRoot).map(({ name }) => name);
  requireKnown(path, 'goal', goals, known);
}

/**
 * Throws for an unknown id. A learner's workspace silently ignores one, so this is the teacher's
 * chance to notice it.
 */
export function requireKnown(
  path: string,
  kind: string,
  ids: readonly string[],
  known: readonly string[],
): void {
  const unknown = ids.find((id) => !known.includes(id));
  if (unknown === undefined) return;
  throw new ClassInputError(
    `${path}: there is no ${kind} "${unknown}".`,
    `Choose from: ${known.join(', ')}.`,
  );
}
