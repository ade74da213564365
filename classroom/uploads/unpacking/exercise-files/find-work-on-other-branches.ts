import type { Exercise } from '../../../../exercises/index.ts';
import { isProjectCode } from '../../../../grader/index.ts';
import { listAssignable, projectExercise } from '../../../inputs/assignment/project.ts';
import type { Branch } from '../inventory.ts';
import { type ExerciseMatches, hasStarted, matchExerciseFiles } from './match-exercise-files.ts';

/**
 * Finds the exercises that were only worked on in another git branch, by exercise id. A branch that
 * can't be read may have any of them.
 */
export function findWorkOnOtherBranches(
  catalog: readonly Exercise[],
  matches: ExerciseMatches,
  branches: readonly Branch[],
): ReadonlyMap<string, Branch> {
  const branchByExercise = new Map<string, Branch>();
  for (const branch of branches) {
    for (const id of branch.exercises ?? listAssignable(catalog).map((exercise) => exercise.id)) {
      if (!branchByExercise.get(id)?.exercises && !hasStarted(matches, id))
        branchByExercise.set(id, branch);
    }
  }
  return branchByExercise;
}

/** Lists the exercises that have work in these files, which are keyed by path. */
export function listWork(
  catalog: readonly Exercise[],
  texts: ReadonlyMap<string, string>,
): string[] {
  const matches = matchExerciseFiles(catalog, [...texts.keys()], (path) => texts.get(path)!);
  const ids = [...matches.files.keys(), ...matches.ambiguous.keys()].filter(
    (id) => !matches.untouched.has(id),
  );
  // A project's `run` script isn't among these files if the graded branch has the same one.
  return texts.keys().some(isProjectCode) ? [...new Set([...ids, projectExercise.id])] : ids;
}
