import { storyId } from '../../cluster/index.ts';
import type { Exercise } from '../../exercises/index.ts';
import { courseVersion, listSimulationParts } from '../../grader/index.ts';
import { findWorkspace, hasPassed, openProgress, tryFindWorkspace } from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { findExercise } from '../find-exercise.ts';

/** How a learner says whose parts are to play. */
export interface OwnPartsOptions {
  readonly with?: readonly string[];
  readonly references?: boolean;
  readonly workspace?: string;
}

/** The exercises that are played with the learner's file below `root`. */
export interface OwnParts {
  readonly own: readonly string[];
  readonly root: string | null;
}

/** The live cluster has the same parts as the story. */
export const theCluster = { id: storyId, called: 'the cluster' };

/** The exercises that were named or, without any, those that have passed. Throws UsageError. */
export function chooseOwnParts(
  simulation: { readonly id: string; readonly called: string },
  catalog: readonly Exercise[],
  { with: named, references, workspace }: OwnPartsOptions,
): OwnParts {
  const parts = listSimulationParts(simulation.id);
  const search = { from: process.cwd(), flag: workspace, courseVersion };
  if (references && named)
    throw new UsageError("You can't combine --references with --with.", 'Use one or the other.');
  if (references) return { own: [], root: null };
  if (named) {
    const own = named.map((name) => findExercise(catalog, name).id);
    const stranger = own.find((id) => !parts.includes(id));
    if (stranger !== undefined)
      throw new UsageError(
        `${stranger} isn't used in ${simulation.called}.`,
        `Choose from: ${parts.join(', ')}.`,
      );
    return { own: [...new Set(own)], root: findWorkspace(search).dir };
  }
  const found = tryFindWorkspace(search);
  const progress = found && openProgress(found).read();
  const own = progress ? parts.filter((id) => hasPassed(progress, id)) : [];
  return { own, root: found?.dir ?? null };
}
