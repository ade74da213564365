// The build steps for the simulations on lesson pages.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { transform } from 'esbuild';
import type { Experiment, Lesson } from '../../content/index.ts';
import type { Exercise } from '../../exercises/index.ts';
import { loadReferenceCode, readBuiltSimulation } from '../../grader/browser.ts';
import { listSimulationParts } from '../../grader/index.ts';
import {
  createExperimentRun,
  createSimulationState,
  type SimulationState,
} from '../../presenter/index.ts';
import type { MessageCatalog } from '../../text/messages.ts';
import { type ReferenceSimulation, referenceSimulationAsset } from './reference-simulation.ts';
import { createReferenceRunner } from './worker/reference-runner.ts';

/** A lesson's simulation, and its state with just the first frame. */
export interface PreparedSimulation {
  readonly asset: ReferenceSimulation;
  readonly initialState: SimulationState;
}

/** Compiles the reference solutions of every lesson's simulation, and computes its first frame. */
export async function prepareSimulations(
  lessons: readonly Lesson[],
  catalog: readonly Exercise[],
): Promise<Map<string, PreparedSimulation>> {
  const simulations = new Map<string, PreparedSimulation>();
  for (const block of lessons.flatMap(({ blocks }) => blocks)) {
    if (block.type === 'simulation' && !simulations.has(block.name))
      simulations.set(block.name, await prepareSimulation(block.name, catalog));
  }
  return simulations;
}

/** Compiles one simulation's reference solutions, and computes its first frame. */
export async function prepareSimulation(
  id: string,
  catalog: readonly Exercise[],
): Promise<PreparedSimulation> {
  const built = readBuiltSimulation(id);
  if (!built) throw new Error(`The simulation ${id} hasn't been built. Run npm run build.`);
  const { title, about, code } = built;
  const parts = await Promise.all(
    listSimulationParts(id).map(async (part) => ({
      id: part,
      reference: await loadReferenceCode(catalog.find((exercise) => exercise.id === part)!),
    })),
  );
  return playFirstFrame(id, { title, about, code, parts });
}

/** Computes the first frames again in the catalog's language. */
export function translateSimulations(
  simulations: ReadonlyMap<string, PreparedSimulation>,
  messages: MessageCatalog | undefined,
): ReadonlyMap<string, PreparedSimulation> {
  if (!messages) return simulations;
  return new Map(
    [...simulations].map(([id, { asset }]) => [id, playFirstFrame(id, asset, messages)]),
  );
}

/** Plays a simulation up to the first frame that the reader sees. */
export function playFirstFrame(
  id: string,
  asset: ReferenceSimulation,
  messages?: MessageCatalog,
  experiment?: Experiment,
): PreparedSimulation {
  const { title, about, code, parts } = asset;
  const run = experiment && createExperimentRun(experiment);
  const state = { ...createSimulationState(id, run), experiment };
  const begin = { simulation: code, parts, seed: state.seed, messages };
  const result = createReferenceRunner().execute({ begin, inputs: state.inputs });
  if (result.type === 'error') throw new Error(`The simulation ${id} failed: ${result.message}`);
  return {
    asset,
    initialState: { ...state, info: { title, intro: about }, moments: result.frames },
  };
}

/** Writes the file that a lesson page fetches to play the simulation. */
export async function writeSimulation(
  { asset, initialState }: PreparedSimulation,
  assets: string,
): Promise<void> {
  const path = join(assets, referenceSimulationAsset(initialState.id));
  const { code } = await transform(asset.code, { minify: true, format: 'cjs', target: 'es2022' });
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, JSON.stringify({ ...asset, code }));
}
