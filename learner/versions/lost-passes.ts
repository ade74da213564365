import { t } from '../../text/messages.ts';
import { exerciseProgress, hasPassed } from '../progress/exercise-progress.ts';
import type { Progress } from '../progress/progress-state.ts';
import { isStarted } from '../saved-stub.ts';
import type { Workspace } from '../workspace.ts';
import { type ExerciseRef, findVersion, listOncePassed } from './versions.ts';

/** Returns whether an exercise has passed, but fails now. Going back to the stub isn't failing. */
export function hasLostPass(progress: Progress, exercise: string): boolean {
  const { status } = exerciseProgress(progress, exercise);
  return hasPassed(progress, exercise) && (status === 'failed' || status === 'timed-out');
}

/** Warns that these exercises no longer pass, and says what to do. Returns null if there are none. */
export function describeLostPasses(
  workspace: Workspace,
  exercises: readonly ExerciseRef[],
): string | null {
  if (exercises.length === 0) return null;
  const lines = exercises.flatMap((exercise) => {
    const { id } = exercise;
    const notes = [
      listOncePassed(workspace, exercise)[0]?.score?.passed === false &&
        t('The code that last passed fails with this version of the course.'),
      isStarted(workspace, exercise) && t('To see why: npx course grade {id}', { id }),
      findVersion(workspace, exercise, 'passing') &&
        t('To get your last passing version back: npx course reset {id} --to passing', { id }),
    ];
    return [`  ${id}`, ...notes.flatMap((note) => (note ? `    ${note}` : []))];
  });
  return [t("Warning: these exercises passed before, but don't now:"), ...lines].join('\n');
}
