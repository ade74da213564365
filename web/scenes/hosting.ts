// Stands for grader/hosting.ts: what of it needs no processes.
import type { Exercise } from '../../exercises/index.ts';
import { loadReferenceCode as compileReference } from '../../grader/browser.ts';

export {
  declaredTypes,
  Submission,
  SubmissionProblem,
  transformLearnerFile,
} from '../../grader/browser.ts';

const references = new Map<string, string>();

/** A cluster needs dozens. So each is compiled once, and the page takes keys in between. */
export async function loadReferenceCode(exercise: Exercise): Promise<string> {
  if (!references.has(exercise.id)) {
    references.set(exercise.id, await compileReference(exercise));
    await new Promise((resolve) => setTimeout(resolve));
  }
  return references.get(exercise.id)!;
}
