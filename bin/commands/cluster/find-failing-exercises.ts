import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot, type ResultRecord } from '../../../grader/index.ts';
import { withGrader } from '../../with-grader.ts';

/**
 * Regrades the learner's files for these exercises and returns the records of those that fail. Each
 * passed once, but the file or its tests may have changed since.
 */
export async function findFailingExercises(
  root: string,
  ids: readonly string[],
): Promise<ResultRecord[]> {
  const exercises = readCatalog(courseRoot).filter(({ id }) => ids.includes(id));
  const failed: ResultRecord[] = [];
  await withGrader(async (grader) => {
    for (const exercise of exercises) {
      const record = await grader.grade({ exercise, root, owner: root });
      if (record.status === 'failed' || record.status === 'timed-out') failed.push(record);
    }
  });
  return failed;
}
