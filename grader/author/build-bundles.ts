import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  listLessonSimulations,
  publicFiles,
  readCatalog,
  type SimulationOwner,
  secretFiles,
} from '../../exercises/index.ts';
import { readBuilt, writeBuilt } from '../bundle/built-file.ts';
import { courseRoot } from '../course-root.ts';
import { buildDeclaredTypes } from '../engine/declared/declared-types.ts';
import { compiledSuitePath, compileSuite } from '../engine/suite/suite-code.ts';
import type { SuiteCode } from '../engine/thread/protocol.ts';
import { compiledSimulationPath } from '../simulation/built-simulation.ts';
import { compileSimulation } from '../simulation/simulation-code.ts';
import { suiteHashesPath } from '../suite-hashes.ts';

/**
 * Compiles every exercise's declared types and suite, and the simulations, into dist/, for packages
 * that ship without sources.
 */
export async function buildBundles(): Promise<void> {
  const exercises = readCatalog(courseRoot);
  buildDeclaredTypes(exercises);
  await Promise.all(
    exercises.flatMap((exercise) => [
      buildBundle(
        join(exercise.answerKey, secretFiles.suite),
        compiledSuitePath(exercise.id),
        async (source) => {
          const { groups: _, sourceMap: __, ...suite } = await compileSuite(source, exercise.id);
          return suite;
        },
      ),
      buildSimulation(exercise),
    ]),
  );
  await Promise.all(listLessonSimulations(courseRoot).map(buildSimulation));
  const hashes = exercises.map(({ id }) => [id, readBuilt<SuiteCode>(compiledSuitePath(id))?.hash]);
  writeBuilt(suiteHashesPath, Object.fromEntries(hashes));
}

/** Compiles a simulation into dist/, if its source exists. */
export function buildSimulation({ id, dir }: SimulationOwner): Promise<void> {
  const source = join(dir, publicFiles.simulation);
  return buildBundle(source, compiledSimulationPath(id), compileSimulation);
}

/** Compiles `source` and writes the result to `path`. Does nothing if `source` doesn't exist. */
async function buildBundle(
  source: string,
  path: string,
  compile: (source: string) => Promise<object>,
): Promise<void> {
  if (existsSync(source)) writeBuilt(path, await compile(source));
}
