import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { publicFiles, type SimulationOwner } from '../../exercises/index.ts';
import { bundleSource } from '../bundle/bundle-source.ts';
import { isBuiltFrom, isUpToDate } from '../bundle/up-to-date.ts';
import { courseRoot } from '../course-root.ts';
import { builtSimulation, type SimulationCode } from './built-simulation.ts';
import { loadSimulation } from './load-simulation.ts';

/** A simulation: as the build compiled it or, where its sources lie here and differ, compiled afresh. */
export async function simulationCode({ id, dir }: SimulationOwner): Promise<SimulationCode> {
  const source = join(dir, publicFiles.simulation);
  const built = builtSimulation(id);
  const isCurrent = built && isBuiltFrom(built, source) && (isInstalled() || isUpToDate(built));
  return isCurrent ? built : compileSimulation(source);
}

/** Compiles a simulation and everything of the course that it imports, but the kit, into one text. */
export async function compileSimulation(source: string): Promise<SimulationCode> {
  const { code, inputs } = await bundleSource(source, ['course/kit', '#exercise/*'], {
    minify: true,
  });
  const { title, about, uses = [], inOneBox = false } = loadSimulation(code);
  return { code, title, about, uses, inOneBox, inputs };
}

/** A package ships the contract's sources compiled only. */
function isInstalled(): boolean {
  return !existsSync(join(courseRoot, 'exercises', 'simulation', 'index.ts'));
}
