import { basename } from 'node:path';
import type { LearnerSubmissions } from './discovery/class-submissions.ts';
import type { AdjustmentLog } from './store/adjustment-log.ts';

const archiveExtension = /\.(?:tar\.gz|tgz|tar|zip|bundle|git)$/i;

/**
 * Moves teachers' adjustments from learner ids that older versions used to the current ones.
 * Without a roster, the old id was the entry's full name instead of the name from the download.
 * With a Brightspace roster, it had a leading `#`.
 */
export async function migrateLearnerIds(
  learners: readonly LearnerSubmissions[],
  adjustments: AdjustmentLog,
): Promise<void> {
  const existing = [
    ...(await adjustments.overrides()),
    ...(await adjustments.decisions()),
    ...(await adjustments.extensions()),
  ];
  const adjustedIds = new Set(existing.map(({ learner }) => learner));
  const currentIds = new Set(learners.map(({ person }) => person.id));
  for (const { person, attempts } of learners) {
    const entries = attempts.map(({ path }) => basename(path).replace(archiveExtension, ''));
    for (const oldId of [...entries, `#${person.id}`])
      if (adjustedIds.has(oldId) && !currentIds.has(oldId))
        await adjustments.rename(oldId, person.id);
  }
}
