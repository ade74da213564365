import type { Exercise } from '../../exercises/index.ts';
import { loadSuiteCode } from '../../grader/hosting.ts';
import { isProject } from '../assignment/project.ts';

/** Identifies an exercise's tests. The project's are part of the grader, whose version covers them. */
export async function loadSuiteHash(exercise: Exercise): Promise<string> {
  if (isProject(exercise)) return 'trials';
  return (await loadSuiteCode(exercise.id, exercise.answerKey)).hash;
}
