import { basename } from 'node:path';
import type { LearnerSubmissions } from './discovery/class-submissions.ts';
import type { AdjustmentLog } from './store/adjustment-log.ts';

const archives = /\.(?:tar\.gz|tgz|tar|zip|bundle|git)$/i;

/**
 * Without a roster, a learner was once called by the whole name of their entry, and is now by the name that the download gives
 * them. With one from Brightspace, ids had a `#` before them. What a teacher had decided for a learner follows.
 */
export async function followNames(
  arrivals: readonly LearnerSubmissions[],
  byHand: AdjustmentLog,
): Promise<void> {
  const made = [
    ...(await byHand.overrides()),
    ...(await byHand.decisions()),
    ...(await byHand.extensions()),
  ];
  const decided = new Set(made.map(({ learner }) => learner));
  const present = new Set(arrivals.map(({ person }) => person.id));
  for (const { person, attempts } of arrivals) {
    const entries = attempts.map(({ path }) => basename(path).replace(archives, ''));
    for (const before of [...entries, `#${person.id}`])
      if (decided.has(before) && !present.has(before)) await byHand.rename(before, person.id);
  }
}
