import { type Experiment, listExperimentInputs } from '../../../../content/index.ts';
import { canSimulate } from '../../../../learner/index.ts';
import {
  atChallenge,
  createExperimentRun,
  createSimulationState,
  exerciseWithChallenges,
} from '../../../../presenter/index.ts';
import type { Navigation } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { messages } from './wording.ts';

/**
 * Opens a lesson's experiment, or else a simulation that uses the learner's passing files, and says
 * which ones. Resumes the previous run unless more files have passed since.
 */
export function openSimulation(
  id: string,
  context: ScreenContext,
  experiment?: Experiment,
): { readonly navigation: Extract<Navigation, { to: 'screen' }>; readonly message?: string } {
  const parts = context.partsOf(id);
  const passed = parts.filter((part) => canSimulate(context.progress, part));
  const savedRun = context.savedRuns[getRunKey(id, experiment)];
  const canResume = savedRun?.passed.join() === passed.join();
  const newRun = experiment
    ? createExperimentRun(experiment)
    : { learnerParts: passed, seed: 1, inputs: [], position: 0 };
  const run = canResume ? savedRun : { ...newRun, passed };
  const screen = { ...createSimulationState(id, run, parts), experiment };
  return {
    navigation: { to: 'screen', screen },
    ...(!canResume &&
      run.learnerParts.length > 0 && { message: messages.usesLearnerFiles(passed) }),
  };
}

/** Opens the Raft simulation at the start of a challenge. */
export function openChallenge(
  id: string,
  context: ScreenContext,
): ReturnType<typeof openSimulation> {
  const opened = openSimulation(exerciseWithChallenges, { ...context, savedRuns: {} });
  const screen = { ...opened.navigation.screen, ...atChallenge(id) };
  return { ...opened, navigation: { to: 'screen', screen } };
}

/** Lessons can share a simulation, so a run is saved under its experiment's script too. */
export function getRunKey(id: string, experiment: Experiment | undefined): string {
  return JSON.stringify([id, experiment && listExperimentInputs(experiment)]);
}
