import { diagnoseParts } from '../../../cluster/index.ts';
import { findCulprit } from '../find-culprits.ts';
import type { Blame } from './blame-wording.ts';

/**
 * Finds the smallest set of the learner's files that makes the cluster fail a check. Returns
 * undefined if every check passes.
 */
export async function findBlame(root: string, own: readonly string[]): Promise<Blame | undefined> {
  const firstFailure = own.length > 0 ? await diagnoseParts({ root, own }) : undefined;
  if (!firstFailure) return undefined;
  let blame = { parts: own, report: firstFailure };
  const fails = async (parts: readonly string[]) => {
    const report = await diagnoseParts({ root, own: parts, last: firstFailure.check });
    if (report && parts.length <= blame.parts.length) blame = { parts, report };
    return report !== undefined;
  };
  const parts = await findCulprit(own, fails, firstFailure.suspect);
  return { ...blame, parts };
}
