import {
  type Exercise,
  listLessonSimulations,
  readCatalog,
  type SimulationOwner,
} from '../../exercises/index.ts';
import {
  courseRoot,
  openSimulation,
  type SimulationFrame,
  type SimulationInput,
  type Simulator,
} from '../../grader/index.ts';
import { UsageError } from '../../platform/index.ts';
import { findExercise } from '../../presenter/index.ts';
import { joinItems, msg, t } from '../../text/messages.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import type { RecordedFrame } from './format-simulation.ts';
import { chooseOwnParts, type OwnParts, type OwnPartsOptions } from './own-parts.ts';
import { printSimulation, reportMissingPart } from './print-simulation.ts';

interface SimulateOptions extends OwnPartsOptions {
  readonly seed: number;
  readonly steps: number;
  readonly do?: readonly ScheduledChoice[];
  readonly pictures?: boolean;
  readonly json?: boolean;
}

/** A choice to make after the given step, from `--do`. */
export interface ScheduledChoice {
  readonly step: number;
  readonly choice: string;
}

/**
 * Runs a simulation and prints its events as numbered sentences. A simulation is a series of
 * frames: each step produces new ones, and so does each choice, which is a user action that the
 * current frame offers, such as deleting a Pod. The exit code is 1 if the learner's code made it
 * fail.
 */
export async function simulate(id: string, options: SimulateOptions): Promise<ExitCode> {
  const catalog = readCatalog(courseRoot);
  const owner = findOwner(catalog, id);
  const parts = await chooseOwnParts(
    { id: owner.id, label: msg('target::this simulation') },
    catalog,
    options,
  );
  const simulator = await openSimulator(owner, catalog, parts);
  if (!simulator) return exitCode.notPassed;
  try {
    const frames = await runSimulation(simulator, options);
    const info = { simulation: owner.id, own: parts.own, seed: options.seed };
    const { title, about } = simulator;
    printSimulation({ ...info, title, about }, frames, options);
    return frames.at(-1)?.frame.failed ? exitCode.notPassed : exitCode.success;
  } finally {
    await simulator.close();
  }
}

/**
 * Returns the lesson or exercise that defines the simulation for `id`, since several exercises can
 * share one. Throws UsageError if there is none.
 */
function findOwner(catalog: readonly Exercise[], id: string): SimulationOwner {
  const lesson = listLessonSimulations(courseRoot).find(
    (each) => each.id === id || each.id.endsWith(`/${id}`),
  );
  if (lesson) return lesson;
  const { simulation, id: exerciseId } = findExercise(catalog, id);
  if (simulation !== null) return findExercise(catalog, simulation);
  const simulatedIds = catalog.filter((each) => each.simulation === each.id).map((each) => each.id);
  throw new UsageError(
    t('{id} has no simulation.', { id: exerciseId }),
    t('Exercises with a simulation: {ids}.', { ids: joinItems(simulatedIds) }),
  );
}

async function openSimulator(
  owner: SimulationOwner,
  catalog: readonly Exercise[],
  { own, root }: OwnParts,
): Promise<Simulator | null> {
  try {
    return await openSimulation({
      owner,
      catalog,
      ...(root !== null && own.length > 0 && { own: { root, exercises: own } }),
    });
  } catch (error) {
    reportMissingPart(error);
    return null;
  }
}

async function runSimulation(
  simulator: Simulator,
  options: SimulateOptions,
): Promise<RecordedFrame[]> {
  const [first] = await simulator.begin(options.seed);
  const frames: RecordedFrame[] = [{ step: 0, did: null, frame: first! }];
  for (let step = 0; ; step++) {
    for (const { choice } of (options.do ?? []).filter((each) => each.step === step))
      await advance(frames, simulator, step, choice);
    if (step >= options.steps || isOver(frames)) return frames;
    await advance(frames, simulator, step + 1, null);
  }
}

/**
 * Applies a choice, or one step if `choice` is null, and appends the resulting frames. Does nothing
 * once the simulation has ended.
 */
async function advance(
  frames: RecordedFrame[],
  simulator: Simulator,
  step: number,
  choice: string | null,
): Promise<void> {
  if (isOver(frames)) return;
  const before = frames.at(-1)!.frame;
  if (choice !== null) requireChoice(before, choice, step);
  const input: SimulationInput = choice === null ? { do: 'step' } : { do: 'choose', id: choice };
  const choiceLabel = before.choices.find(({ id }) => id === choice)?.label ?? null;
  for (const frame of await simulator.applyInputs([input]))
    frames.push({ step, did: choiceLabel, frame });
}

function isOver(frames: readonly RecordedFrame[]): boolean {
  return frames.at(-1)!.frame.over !== null;
}

/**
 * Throws UsageError unless the frame offers this choice. A choice's `why` is the reason that it's
 * disabled.
 */
function requireChoice({ choices }: SimulationFrame, id: string, step: number): void {
  const choice = choices.find((each) => each.id === id);
  if (choice && choice.why === undefined) return;
  const available = choices.filter(({ why }) => why === undefined).map((each) => each.id);
  throw new UsageError(
    choice
      ? t("You can't choose {id} after step {step}: {reason}", {
          id,
          step,
          reason: String(choice.why),
        })
      : t('There\'s no choice "{id}" after step {step}.', { id, step }),
    t('Choices at that point: {choices}.', { choices: joinItems(available) || t('choice::none') }),
  );
}
