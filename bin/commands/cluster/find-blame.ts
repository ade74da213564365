import { diagnoseParts } from '../../../cluster/index.ts';
import { findCulprit } from '../find-culprits.ts';
import type { Blame } from './blame-wording.ts';

/** The fewest files with which the cluster does something wrong, and what; undefined when it never does. */
export async function findBlame(root: string, own: readonly string[]): Promise<Blame | undefined> {
  const first = own.length > 0 ? await diagnoseParts({ root, own }) : undefined;
  if (!first) return undefined;
  let blame = { parts: own, report: first };
  const breaks = async (parts: readonly string[]) => {
    const report = await diagnoseParts({ root, own: parts, last: first.check });
    if (report && parts.length <= blame.parts.length) blame = { parts, report };
    return report !== undefined;
  };
  const parts = await findCulprit(own, breaks, first.suspect);
  return { ...blame, parts };
}
