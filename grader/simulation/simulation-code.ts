import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { publicFiles, type SimulationOwner } from '../../exercises/index.ts';
import { bundleSource } from '../bundle/bundle-source.ts';
import { isBuiltFrom, isUpToDate } from '../bundle/up-to-date.ts';
import { courseRoot } from '../course-root.ts';
import { readBuiltSimulation, type SimulationCode } from './built-simulation.ts';
import { loadSimulation } from './load-simulation.ts';

/**
 * Returns a compiled simulation: the prebuilt one, or a fresh build if the sources are present and
 * differ.
 */
export async function loadSimulationCode({ id, dir }: SimulationOwner): Promise<SimulationCode> {
  const source = join(dir, publicFiles.simulation);
  const built = readBuiltSimulation(id);
  const isCurrent = built && isBuiltFrom(built, source) && (isInstalled() || isUpToDate(built));
  return isCurrent ? built : compileSimulation(source);
}

/** Bundles a simulation with everything that it imports from the course, except the kit. */
export async function compileSimulation(source: string): Promise<SimulationCode> {
  const { code, inputs } = await bundleSource(source, ['course/kit', '#exercise/*'], {
    minify: true,
  });
  const { title, about, uses = [], needsSingleSandbox = false } = loadSimulation(code);
  return { code, title, about, uses, needsSingleSandbox, inputs };
}

/**
 * Returns whether this is an installed package, which ships the simulation API only in compiled
 * form.
 */
function isInstalled(): boolean {
  return !existsSync(join(courseRoot, 'exercises', 'simulation', 'index.ts'));
}
