import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot, openGrader, type ResultRecord } from '../../../grader/index.ts';

/**
 * Grades the learner's files of these exercises. Gives the verdicts of those that do not pass. Each has passed once, but the file
 * can have changed since then, and so can the tests.
 */
export async function findFailed(root: string, ids: readonly string[]): Promise<ResultRecord[]> {
  const exercises = readCatalog(courseRoot).filter(({ id }) => ids.includes(id));
  const grader = await openGrader();
  const failed: ResultRecord[] = [];
  try {
    for (const exercise of exercises) {
      const record = await grader.grade({ exercise, root, owner: root });
      if (record.status === 'failed' || record.status === 'timed-out') failed.push(record);
    }
    return failed;
  } finally {
    await grader.close();
  }
}
