import type { Exercise } from '../../../exercises/index.ts';
import type { BranchFile } from '../file-collector.ts';
import { type ExerciseMatches, matchExerciseFiles } from './match-exercise-files.ts';

/**
 * Finds the exercises that were only worked on in another git branch. Returns a map from exercise
 * id to branch name.
 */
export function findWorkOnOtherBranches(
  catalog: readonly Exercise[],
  { files, untouched }: ExerciseMatches,
  branchFiles: readonly BranchFile[],
): ReadonlyMap<string, string> {
  const branchByExercise = new Map<string, string>();
  for (const branch of new Set(branchFiles.map((file) => file.branch))) {
    const filesOnBranch = branchFiles.filter((file) => file.branch === branch);
    const texts = new Map(filesOnBranch.map(({ path, text }) => [path, text]));
    const matches = matchExerciseFiles(catalog, [...texts.keys()], (path) => texts.get(path)!);
    const worked = [...matches.files.keys(), ...matches.ambiguous.keys()].filter(
      (exercise) => !matches.untouched.has(exercise),
    );
    for (const exercise of worked)
      if (!branchByExercise.has(exercise) && (!files.has(exercise) || untouched.has(exercise)))
        branchByExercise.set(exercise, branch.replace(/^refs\/(?:heads|remotes)\//, ''));
  }
  return branchByExercise;
}
