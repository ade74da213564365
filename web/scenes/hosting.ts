// The browser's replacement for grader/hosting.ts, the API for loading learner code. The site's
// scenes (narrated demos of that code) use it. It has only the exports that need no child
// processes.
import type { Exercise } from '../../exercises/index.ts';
import { loadReferenceCode as compileReference } from '../../grader/browser.ts';

export {
  createWorkMeter,
  declaredTypes,
  listFrames,
  Submission,
  SubmissionProblem,
  transformLearnerFile,
} from '../../grader/browser.ts';

const references = new Map<string, string>();

/**
 * Compiles a reference solution. A cluster needs dozens, so this caches each one and yields to the
 * event loop to keep the page responsive.
 */
export async function loadReferenceCode(exercise: Exercise): Promise<string> {
  if (!references.has(exercise.id)) {
    references.set(exercise.id, await compileReference(exercise));
    await new Promise((resolve) => setTimeout(resolve));
  }
  return references.get(exercise.id)!;
}
