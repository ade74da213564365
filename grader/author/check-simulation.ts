import { existsSync } from 'node:fs';
import { join } from 'node:path';
import stringWidth from 'string-width';
import {
  AuthorError,
  type Exercise,
  publicFiles,
  type SimulationOwner,
} from '../../exercises/index.ts';
import { type Choice, type Frame, pictureSize } from '../../exercises/simulation/index.ts';
import { type AnySimulation, loadSimulation, loadTrusted } from '../simulation/load-simulation.ts';
import { referenceCode } from '../simulation/reference-code.ts';
import { simulationCode } from '../simulation/simulation-code.ts';

const seeds = [1, 2, 3];
const steps = 200;
/** How often something is chosen instead of stepping on. */
const every = 7;

/** What is wrong with the simulation of an exercise, or with what its exercise.json says of one. */
export async function simulationFindings(
  exercise: Exercise,
  catalog: readonly Exercise[],
): Promise<AuthorError[]> {
  if (existsSync(join(exercise.dir, publicFiles.simulation)))
    return playFindings(exercise, catalog);
  return exercise.simulation === null ? [] : partFindings(exercise, catalog);
}

/** Plays a simulation with the references: it goes on, fits, tells what it does, and is the same again. */
export async function playFindings(
  home: SimulationOwner,
  catalog: readonly Exercise[],
): Promise<AuthorError[]> {
  const path = join(home.dir, publicFiles.simulation);
  const at = (problem: string, fix: string) => new AuthorError(path, '', problem, fix);
  try {
    const { code, uses } = await simulationCode(home);
    const ids = [...catalog.filter(({ id }) => id === home.id).map(({ id }) => id), ...uses];
    const references = await Promise.all(
      ids.map(async (id) => [id, await referenceOf(id, catalog)] as const),
    );
    const simulation = loadSimulation(code);
    const beginRun = (seed: number) =>
      simulation.begin(references[0]![1], seed, Object.fromEntries(references));
    return seeds.flatMap((seed) => runFindings(beginRun, seed, at)).slice(0, mostFindings);
  } catch (error) {
    return [at(`throws: ${(error as Error).stack}`, 'correct the error')];
  }
}

const mostFindings = 3;
/** As many as a list of choices beside the picture has room for. */
const labelColumns = 33;

async function referenceOf(id: string, catalog: readonly Exercise[]): Promise<object> {
  const exercise = catalog.find((each) => each.id === id);
  if (!exercise) throw new Error(`it uses ${id}, which isn't an exercise`);
  return loadTrusted(await referenceCode(exercise), `${id}.js`);
}

type Run = ReturnType<AnySimulation['begin']>;
type At = (problem: string, fix: string) => AuthorError;

function runFindings(fresh: (seed: number) => Run, seed: number, at: At): AuthorError[] {
  const run = fresh(seed);
  const inputs: (string | null)[] = [];
  const frames = [run.frame()];
  const findings = momentFindings(run, frames[0]!, at, `the start with seed ${seed}`);
  while (inputs.length < steps && frames.at(-1)!.over === undefined && findings.length === 0) {
    const input = nextInput(run.choices(), inputs.length, seed);
    inputs.push(input);
    frames.push(frameAfter(run, input));
    const where = `${input === null ? 'a step' : `"${input}"`}, input ${inputs.length} with seed ${seed}`;
    findings.push(...momentFindings(run, frames.at(-1)!, at, where));
  }
  const again = fresh(seed);
  const replayed = [again.frame(), ...inputs.map((input) => frameAfter(again, input))];
  if (JSON.stringify(replayed) !== JSON.stringify(frames))
    findings.push(
      at(
        `behaves differently when replayed with seed ${seed}`,
        'derive all randomness from the seed and keep all state inside the run',
      ),
    );
  return findings;
}

/** Mostly steps, `null`; now and then a possible choice, another one each time. */
function nextInput(choices: readonly Choice[], index: number, seed: number): string | null {
  const possible = choices.filter(({ why }) => why === undefined);
  if (index % every !== every - 1 || possible.length === 0) return null;
  return possible[(index * 5 + seed) % possible.length]!.id;
}

function frameAfter(run: Run, input: string | null): Frame {
  if (input === null) run.step();
  else run.choose(input);
  return run.frame();
}

/** Pictures repeat their pieces, and to measure one that is not ASCII takes as long as a step. */
const widths = new Map<string, number>();

function measure(text: string): number {
  if (!widths.has(text)) widths.set(text, stringWidth(text));
  return widths.get(text)!;
}

function momentFindings(run: Run, { sentences, picture, over }: Frame, at: At, where: string) {
  const columns = picture.map((line) => line.reduce((sum, { text }) => sum + measure(text), 0));
  const widest = Math.max(0, ...columns);
  const fragment = sentences.find((sentence) => !/^\S.*[.!?]["”)]?$/.test(sentence));
  const ids = run.choices().map(({ id }) => id);
  const long = run.choices().find(({ label }) => measure(label) > labelColumns)?.label;
  const wrongId = ids.find((id, index) => !/^[a-z0-9-]+$/.test(id) || ids.indexOf(id) !== index);
  const found: AuthorError[] = [];
  if (sentences.length === 0 && over === undefined)
    found.push(at(`has no narration after ${where}`, 'say what happened, or why nothing did'));
  if (fragment !== undefined)
    found.push(at(`says "${fragment}" after ${where}`, 'make it a full sentence'));
  if (widest > pictureSize.columns || picture.length > pictureSize.rows)
    found.push(
      at(
        `draws ${picture.length} rows of up to ${widest} columns after ${where}`,
        `keep the picture within ${pictureSize.columns} columns and ${pictureSize.rows} rows`,
      ),
    );
  if (long !== undefined)
    found.push(
      at(
        `offers "${long}" after ${where}`,
        `shorten it to ${labelColumns} columns so that it's never truncated`,
      ),
    );
  if (wrongId !== undefined)
    found.push(
      at(
        `offers a choice "${wrongId}" after ${where}`,
        'give each choice a unique id in kebab-case',
      ),
    );
  return found;
}

/** An exercise that names another one's simulation must be a part of it. */
async function partFindings(
  exercise: Exercise,
  catalog: readonly Exercise[],
): Promise<AuthorError[]> {
  const path = join(exercise.dir, publicFiles.metadata);
  const at = (problem: string, fix: string) => [new AuthorError(path, 'simulation', problem, fix)];
  const host = catalog.find(({ id }) => id === exercise.simulation);
  if (!host || host.simulation !== host.id)
    return at(
      `names ${exercise.simulation}, which has no simulation`,
      'name an exercise that has one',
    );
  const { uses } = await simulationCode(host);
  return uses.includes(exercise.id)
    ? []
    : at(
        `names ${host.id}, whose simulation doesn't use it`,
        `add ${exercise.id} to that simulation's uses`,
      );
}
