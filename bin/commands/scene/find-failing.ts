import type { Exercise } from '../../../exercises/index.ts';
import { openGrader } from '../../../grader/index.ts';

/** A file can have changed since it passed, so only a new grading tells. */
export async function findFailing(
  root: string,
  exercises: readonly Exercise[],
  signal: AbortSignal,
): Promise<Exercise | undefined> {
  const grader = await openGrader();
  try {
    for (const exercise of exercises) {
      const { status } = await grader.grade({
        exercise,
        root,
        untilFailed: [],
        owner: root,
        signal,
      });
      if (status !== 'passed') return exercise;
    }
    return undefined;
  } finally {
    await grader.close();
  }
}
