import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { publicFiles } from '../../exercises/index.ts';
import { readBuilt } from '../bundle/built-file.ts';
import type { Bundle } from '../bundle/bundle-source.ts';
import { courseRoot } from '../course-root.ts';

/** A compiled simulation: a CommonJS bundle that only imports the kit. */
export interface SimulationCode extends Pick<Bundle, 'code' | 'inputs'> {
  readonly title: string;
  readonly about: string;
  /** The ids of the other exercises whose parts it needs. */
  readonly uses: readonly string[];
  /**
   * If true and any part is the learner's, the simulation and all its parts run in a single
   * sandbox.
   */
  readonly needsSingleSandbox: boolean;
}

/** Returns the path of an exercise's prebuilt simulation, relative to the course root. */
export function compiledSimulationPath(id: string): string {
  return join('dist', 'simulations', `${id}.json.gz`);
}

/** Reads an exercise's prebuilt simulation, or returns undefined if there is none. */
export function readBuiltSimulation(id: string): SimulationCode | undefined {
  return readBuilt(compiledSimulationPath(id));
}

/**
 * Returns the ids of the exercises whose parts a simulation uses, starting with its own. Empty if
 * it wasn't built.
 */
export function listSimulationParts(id: string): readonly string[] {
  const built = readBuiltSimulation(id);
  if (!built) return [];
  // If a simulation belongs to no exercise, `uses` lists all its parts.
  const isExercise = existsSync(join(courseRoot, 'exercises', id, publicFiles.metadata));
  return isExercise ? [id, ...built.uses] : built.uses;
}

/**
 * Returns the title of an exercise's simulation, or undefined if it wasn't built. Doesn't load
 * anything expensive.
 */
export function getSimulationTitle(id: string): string | undefined {
  return readBuiltSimulation(id)?.title;
}
