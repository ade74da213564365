import type { Exercise } from '../../../exercises/index.ts';
import type { BranchFile } from '../file-collector.ts';
import { type FoundWork, findWork } from './find-work.ts';

/** Exercises on which nobody has worked in the files that count, but on another branch: exercise -> the branch. */
export function findElsewhere(
  catalog: readonly Exercise[],
  { files, untouched }: FoundWork,
  elsewhere: readonly BranchFile[],
): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const branch of new Set(elsewhere.map((file) => file.branch))) {
    const own = elsewhere.filter((file) => file.branch === branch);
    const texts = new Map(own.map(({ path, text }) => [path, text]));
    const there = findWork(catalog, [...texts.keys()], (path) => texts.get(path)!);
    const worked = [...there.files.keys(), ...there.unclear.keys()].filter(
      (exercise) => !there.untouched.has(exercise),
    );
    for (const exercise of worked)
      if (!found.has(exercise) && (!files.has(exercise) || untouched.has(exercise)))
        found.set(exercise, branch.replace(/^refs\/(?:heads|remotes)\//, ''));
  }
  return found;
}
