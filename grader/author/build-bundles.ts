import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  publicFiles,
  readCatalog,
  type SimulationHome,
  secretFiles,
} from '../../exercises/catalog.ts';
import { writeBuilt } from '../bundle/built-file.ts';
import { courseRoot } from '../course-root.ts';
import { compiledSuitePath, compileSuite } from '../engine/suite/suite-code.ts';
import { compiledSimulationPath } from '../simulation/built-simulation.ts';
import { compileSimulation } from '../simulation/simulation-code.ts';

/** Gives code that does the same. A suite keeps its hash, and so its seed. */
export type Rewrite = (code: string) => string;

/** Compiles every suite and every simulation of an exercise into dist/, for packages that ship without their sources. */
export async function buildBundles(rewrite: Rewrite): Promise<void> {
  await Promise.all(
    readCatalog(courseRoot).flatMap((exercise) => [
      buildBundle(
        join(exercise.answerKey, secretFiles.suite),
        compiledSuitePath(exercise.id),
        (source) => compileSuite(source, exercise.id),
        rewrite,
      ),
      buildSimulation(exercise, rewrite),
    ]),
  );
}

/** Compiles one simulation into dist/, if there is one. */
export function buildSimulation({ id, dir }: SimulationHome, rewrite: Rewrite): Promise<void> {
  const source = join(dir, publicFiles.simulation);
  return buildBundle(source, compiledSimulationPath(id), compileSimulation, rewrite);
}

/** Compiles a source into a file of dist/, if the source is there. */
export async function buildBundle(
  source: string,
  path: string,
  compile: (source: string) => Promise<{ readonly code: string }>,
  rewrite: Rewrite,
): Promise<void> {
  if (!existsSync(source)) return;
  const built = await compile(source);
  writeBuilt(path, { ...built, code: rewrite(built.code) });
}
