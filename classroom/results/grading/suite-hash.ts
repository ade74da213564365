import type { Exercise } from '../../../exercises/index.ts';
import { loadSuiteCode } from '../../../grader/hosting.ts';
import { getProjectHash } from '../../../grader/index.ts';
import { isProject } from '../../inputs/assignment/project.ts';

/** Identifies an exercise's tests. */
export async function loadSuiteHash(exercise: Exercise): Promise<string> {
  if (isProject(exercise)) return getProjectHash();
  return (await loadSuiteCode(exercise.id, exercise.answerKey)).hash;
}
