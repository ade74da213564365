import { join } from 'node:path';
import { type Exercise, secretFiles } from '../../exercises/index.ts';
import { loadSuiteCode } from '../../grader/hosting.ts';
import type { Assignment } from './assignment.ts';
import { ClassInputError } from './class-input-error.ts';

/** Makes the suites of an assignment ready. Throws ClassInputError for one of the school's own that does not even load. */
export async function checkSuites(
  { exercises }: Assignment,
  catalog: readonly Exercise[],
): Promise<void> {
  for (const { exercise } of exercises)
    try {
      await loadSuiteCode(exercise.id, exercise.answerKey);
    } catch (error) {
      const ownKey = catalog.find(({ id }) => id === exercise.id)?.answerKey;
      // A suite of the course that does not load is our bug.
      if (ownKey === exercise.answerKey) throw error;
      throw new ClassInputError(
        `Your custom suite for ${exercise.id} failed to load: ${reasonOf(error as Error)}`,
        `Fix ${join(exercise.answerKey, secretFiles.suite)}, then run the same command again. Nothing was graded.`,
      );
    }
}

/** esbuild gives a place for each mistake, the engine a sentence. */
function reasonOf(error: Error & { errors?: readonly BuildMistake[] }): string {
  const [mistake] = error.errors ?? [];
  if (!mistake)
    return error.message
      .split('\n')[0]!
      .replace(/^(?:Error: )?(?:the suite failed to load: )?/, '');
  const { text, location } = mistake;
  return location ? `line ${location.line}: ${text}` : text;
}

interface BuildMistake {
  readonly text: string;
  readonly location: { readonly line: number } | null;
}
