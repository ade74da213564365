import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  AuthorError,
  type Exercise,
  publicFiles,
  type SimulationOwner,
} from '../../exercises/index.ts';
import { type Choice, type Frame, pictureSize } from '../../exercises/simulation/index.ts';
import { sum } from '../../platform/index.ts';
import { widthOf } from '../../text/index.ts';
import { type AnySimulation, loadSimulation, loadTrusted } from '../simulation/load-simulation.ts';
import { loadReferenceCode } from '../simulation/reference-code.ts';
import { loadSimulationCode } from '../simulation/simulation-code.ts';

const seeds = [1, 2, 3];
const maxSteps = 200;
/** Every nth input picks a choice instead of advancing a step. */
const choiceInterval = 7;

/**
 * Checks an exercise's simulation, an interactive text animation that advances in steps. If the
 * exercise has none of its own, checks the one that its exercise.json refers to.
 */
export async function checkSimulation(
  exercise: Exercise,
  catalog: readonly Exercise[],
): Promise<AuthorError[]> {
  if (existsSync(join(exercise.dir, publicFiles.simulation)))
    return checkSimulationPlayback(exercise, catalog);
  return exercise.simulation === null ? [] : checkSharedSimulation(exercise, catalog);
}

/**
 * Plays a simulation with the reference solutions. It must not throw, must fit the screen, must
 * narrate every step, and must replay identically from the same seed.
 */
export async function checkSimulationPlayback(
  owner: SimulationOwner,
  catalog: readonly Exercise[],
): Promise<AuthorError[]> {
  const path = join(owner.dir, publicFiles.simulation);
  const createFinding = (problem: string, fix: string) => new AuthorError(path, '', problem, fix);
  try {
    const { code, uses } = await loadSimulationCode(owner);
    const ids = [...catalog.filter(({ id }) => id === owner.id).map(({ id }) => id), ...uses];
    const references = await Promise.all(
      ids.map(async (id) => [id, await loadReference(id, catalog)] as const),
    );
    const simulation = loadSimulation(code);
    const startRun = (seed: number) =>
      simulation.begin(references[0]![1], seed, Object.fromEntries(references));
    return seeds.flatMap((seed) => checkRun(startRun, seed, createFinding)).slice(0, maxFindings);
  } catch (error) {
    return [createFinding(`throws: ${(error as Error).stack}`, 'correct the error')];
  }
}

const maxFindings = 3;
/** The widest label that fits in the list of choices next to the picture. */
const maxLabelColumns = 33;

async function loadReference(id: string, catalog: readonly Exercise[]): Promise<object> {
  const exercise = catalog.find((each) => each.id === id);
  if (!exercise) throw new Error(`it uses ${id}, which isn't an exercise`);
  return loadTrusted(await loadReferenceCode(exercise), `${id}.js`);
}

type Run = ReturnType<AnySimulation['begin']>;
type CreateFinding = (problem: string, fix: string) => AuthorError;

function checkRun(
  startRun: (seed: number) => Run,
  seed: number,
  createFinding: CreateFinding,
): AuthorError[] {
  const run = startRun(seed);
  const inputs: (string | null)[] = [];
  const frames = [run.frame()];
  const findings = checkFrame(run, frames[0]!, createFinding, `the start with seed ${seed}`);
  while (inputs.length < maxSteps && frames.at(-1)!.over === undefined && findings.length === 0) {
    const input = nextInput(run.choices(), inputs.length, seed);
    inputs.push(input);
    frames.push(applyInput(run, input));
    const where = `${input === null ? 'a step' : `"${input}"`}, input ${inputs.length} with seed ${seed}`;
    findings.push(...checkFrame(run, frames.at(-1)!, createFinding, where));
  }
  const replay = startRun(seed);
  const replayed = [replay.frame(), ...inputs.map((input) => applyInput(replay, input))];
  if (JSON.stringify(replayed) !== JSON.stringify(frames))
    findings.push(
      createFinding(
        `behaves differently when replayed with seed ${seed}`,
        'derive all randomness from the seed and keep all state inside the run',
      ),
    );
  return findings;
}

/**
 * Usually returns `null`, which advances a step. Now and then it returns an enabled choice, a
 * different one each time.
 */
function nextInput(choices: readonly Choice[], index: number, seed: number): string | null {
  const enabled = choices.filter(({ why }) => why === undefined);
  if (index % choiceInterval !== choiceInterval - 1 || enabled.length === 0) return null;
  return enabled[(index * 5 + seed) % enabled.length]!.id;
}

function applyInput(run: Run, input: string | null): Frame {
  if (input === null) run.step();
  else run.choose(input);
  return run.frame();
}

function checkFrame(
  run: Run,
  { sentences, picture, over }: Frame,
  createFinding: CreateFinding,
  where: string,
) {
  const columns = picture.map((line) => sum(line.map(({ text }) => widthOf(text))));
  const widest = Math.max(0, ...columns);
  const fragment = sentences.find((sentence) => !/^\S.*[.!?]["”)]?$/.test(sentence));
  const ids = run.choices().map(({ id }) => id);
  const longLabel = run.choices().find(({ label }) => widthOf(label) > maxLabelColumns)?.label;
  const invalidId = ids.find((id, index) => !/^[a-z0-9-]+$/.test(id) || ids.indexOf(id) !== index);
  const findings: AuthorError[] = [];
  if (sentences.length === 0 && over === undefined)
    findings.push(
      createFinding(`has no narration after ${where}`, 'say what happened, or why nothing did'),
    );
  if (fragment !== undefined)
    findings.push(createFinding(`says "${fragment}" after ${where}`, 'make it a full sentence'));
  if (widest > pictureSize.columns || picture.length > pictureSize.rows)
    findings.push(
      createFinding(
        `draws ${picture.length} rows of up to ${widest} columns after ${where}`,
        `keep the picture within ${pictureSize.columns} columns and ${pictureSize.rows} rows`,
      ),
    );
  if (longLabel !== undefined)
    findings.push(
      createFinding(
        `offers "${longLabel}" after ${where}`,
        `shorten it to ${maxLabelColumns} columns so that it's never truncated`,
      ),
    );
  if (invalidId !== undefined)
    findings.push(
      createFinding(
        `offers a choice "${invalidId}" after ${where}`,
        'give each choice a unique id in kebab-case',
      ),
    );
  return findings;
}

/**
 * Checks that the simulation of another exercise, which this exercise refers to, really uses this
 * one.
 */
async function checkSharedSimulation(
  exercise: Exercise,
  catalog: readonly Exercise[],
): Promise<AuthorError[]> {
  const path = join(exercise.dir, publicFiles.metadata);
  const createFinding = (problem: string, fix: string) => [
    new AuthorError(path, 'simulation', problem, fix),
  ];
  const host = catalog.find(({ id }) => id === exercise.simulation);
  if (!host || host.simulation !== host.id)
    return createFinding(
      `names ${exercise.simulation}, which has no simulation`,
      'name an exercise that has one',
    );
  const { uses } = await loadSimulationCode(host);
  return uses.includes(exercise.id)
    ? []
    : createFinding(
        `names ${host.id}, whose simulation doesn't use it`,
        `add ${exercise.id} to that simulation's uses`,
      );
}
