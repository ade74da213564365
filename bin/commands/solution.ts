import { hasPassed, markSolutionSeen } from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { findExercise, readReferenceSolution } from '../../presenter/index.ts';
import { t } from '../../text/messages.ts';
import { openSession } from '../session.ts';
import { readCurrentProgress } from '../status.ts';

interface SolutionOptions {
  readonly unlock?: boolean;
  readonly workspace?: string;
}

/** Prints the reference solution once the learner has passed. */
export async function solution(id: string, { unlock, workspace }: SolutionOptions): Promise<void> {
  const session = await openSession(workspace);
  const exercise = findExercise(session.catalog, id, session.workspace);
  const { progress } = session;
  if (!unlock) await readCurrentProgress({ ...session, catalog: [exercise] });
  if (!unlock && !hasPassed(progress.read(), exercise.id))
    throw new UsageError(
      t('The reference solution for {id} unlocks once you pass the exercise.', { id: exercise.id }),
      t('If you\'re stuck, run "npx course hint {id}".', { id: exercise.id }),
    );
  progress.update((before) => markSolutionSeen(before, exercise.id));
  process.stdout.write(readReferenceSolution(exercise));
}
