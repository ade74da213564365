import { readHints } from '../../exercises/index.ts';
import { findAssignmentOf, markSolutionSeen } from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { describeSolutionLock, readReferenceSolution } from '../../presenter/index.ts';
import { t } from '../../text/messages.ts';
import { openSession } from '../session.ts';
import { readCurrentProgress, resolveExercise } from '../status.ts';

interface SolutionOptions {
  readonly unlock?: boolean;
  readonly workspace?: string;
}

/** Prints the reference solution once the learner has passed or run out of hints. */
export async function solution(
  id: string | undefined,
  { unlock, workspace }: SolutionOptions,
): Promise<void> {
  const session = await openSession(workspace);
  const exercise = await resolveExercise(session, id);
  const { outline, progress } = session;
  if (!unlock) await readCurrentProgress({ ...session, catalog: [exercise] });
  const text = { hints: readHints(exercise) };
  const lock = describeSolutionLock(exercise.id, text, { outline, progress: progress.read() });
  if (lock && !unlock)
    throw new UsageError(
      lock,
      findAssignmentOf(outline, exercise.id)
        ? t("If you're stuck, ask your teacher.")
        : t('If you\'re stuck, run "npx course hint {id}".', { id: exercise.id }),
    );
  progress.update((before) => markSolutionSeen(before, exercise.id));
  process.stdout.write(readReferenceSolution(exercise));
}
