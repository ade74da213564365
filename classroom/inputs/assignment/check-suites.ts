import { join } from 'node:path';
import { type Exercise, secretFiles } from '../../../exercises/index.ts';
import { checkGroups, describeLoadError, loadSuiteCode } from '../../../grader/hosting.ts';
import { ClassInputError } from '../common/class-input-error.ts';
import type { Assignment } from './assignment.ts';
import { isProject } from './project.ts';

/** Preloads an assignment's suites. Throws ClassInputError if a custom suite fails to load. */
export async function checkSuites(
  { exercises }: Assignment,
  catalog: readonly Exercise[],
): Promise<void> {
  for (const { exercise } of exercises) {
    if (isProject(exercise)) continue;
    try {
      checkGroups(exercise, await loadSuiteCode(exercise.id, exercise.answerKey));
    } catch (error) {
      const builtInKey = catalog.find(({ id }) => id === exercise.id)?.answerKey;
      // A built-in suite that fails to load is our bug, not the teacher's.
      if (builtInKey === exercise.answerKey) throw error;
      if ((error as NodeJS.ErrnoException).syscall) throw error;
      throw new ClassInputError(
        `Your custom suite for ${exercise.id} failed to load: ${describeLoadError(error as Error)}`,
        `Fix ${join(exercise.answerKey, secretFiles.suite)}, then run the same command again. Nothing was graded.`,
      );
    }
  }
}
