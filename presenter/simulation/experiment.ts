// Guides the learner through a lesson's experiment. The whole script is played when the simulation
// opens, and the learner only moves from stop to stop along it. Nothing that they do reaches the
// simulator, so nothing can derail the run.

import { type Experiment, listExperimentInputs, type Task } from '../../content/index.ts';
import { t } from '../../text/messages.ts';
import { type SimulationOutcome, startRun } from './playback.ts';
import {
  firstRun,
  type Guide,
  getChosenLabel,
  type SavedRun,
  type SimulationState,
} from './simulation-state.ts';

/** A point at which an experiment waits for the learner. */
export interface Stop {
  /** Whether the learner makes a prediction, makes a move or reads the task's result. */
  readonly phase: 'predict' | 'move' | 'result';
  readonly task: Task;
  readonly taskIndex: number;
  /** The index of the moment on screen. */
  readonly position: number;
}

function listStops({ setup, tasks }: Experiment): Stop[] {
  const stops: Stop[] = [];
  let position = setup.length;
  for (const [taskIndex, task] of tasks.entries()) {
    if (task.prediction) stops.push({ phase: 'predict', task, taskIndex, position });
    for (const move of task.moves) {
      stops.push({ phase: 'move', task, taskIndex, position });
      position += move.length;
    }
    stops.push({ phase: 'result', task, taskIndex, position });
  }
  return stops;
}

/** Returns the run that starts an experiment. */
export function createExperimentRun(experiment: Experiment): SavedRun {
  return {
    ...firstRun,
    inputs: listExperimentInputs(experiment),
    position: experiment.setup.length,
    guide: { stop: 0, predictions: {} },
  };
}

/** Returns the current stop, or null in free play. */
export function getStop({ experiment, guide }: SimulationState, offset = 0): Stop | null {
  return (experiment && guide && listStops(experiment)[guide.stop + offset]) ?? null;
}

/** Starts the experiment over, also from free play. */
export function startExperiment(state: SimulationState): SimulationOutcome {
  const run = { ...createExperimentRun(state.experiment!), passed: state.passed };
  return startRun({ ...state, ...run, running: false }, run.seed, run.learnerParts);
}

/** Leaves the experiment. The run continues from the moment on screen, with the learner's files. */
export function startFreePlay(state: SimulationState): SimulationOutcome {
  const inputs = state.inputs.slice(0, state.position);
  return startRun({ ...state, guide: undefined, inputs }, state.seed, state.passed);
}

/** Records a prediction and moves on. Ignores anything but an option of the question on screen. */
export function predict(state: SimulationState, option: number): SimulationOutcome {
  const stop = getStop(state);
  if (stop?.phase !== 'predict' || !stop.task.prediction!.options[option]) return { state };
  return moveBy(state, 1, { ...state.guide!.predictions, [stop.taskIndex]: option });
}

/** Makes the next move, or goes on from a result. A prediction can't be skipped. */
export function continueExperiment(state: SimulationState): SimulationOutcome {
  if (getStop(state)?.phase === 'predict') return { state };
  return getStop(state, 1) ? moveBy(state, 1) : startFreePlay(state);
}

export function rewindExperiment(state: SimulationState): SimulationOutcome {
  return moveBy(state, -1);
}

function moveBy(
  state: SimulationState,
  offset: number,
  predictions?: Guide['predictions'],
): SimulationOutcome {
  const stop = getStop(state, offset);
  if (!stop || state.isStarting) return { state };
  const guide = {
    stop: state.guide!.stop + offset,
    predictions: predictions ?? state.guide!.predictions,
  };
  return { state: { ...state, guide, position: stop.position } };
}

/** Returns the label of the control that calls `continueExperiment`. */
export function describeNextMove(state: SimulationState): string {
  const next = getStop(state, 1);
  if (!next) return t('next::play freely');
  const count = next.position - state.position;
  if (count === 0) return t('next::go to the next task');
  if (count > 1) return t('next::take {count} steps', { count });
  return getChosenLabel(state, next.position) ?? t('next::take a step');
}

export function describeProgress(state: SimulationState): string {
  const number = getStop(state)!.taskIndex + 1;
  return t('Task {number} of {total}', { number, total: state.experiment!.tasks.length });
}

/** Says whether the prediction was right. Returns null unless its result is on screen. */
export function judgePrediction(state: SimulationState): { isRight: boolean; text: string } | null {
  const { phase, task, taskIndex } = getStop(state)!;
  if (phase !== 'result' || !task.prediction) return null;
  const isRight = state.guide!.predictions[taskIndex] === task.prediction.answer;
  const values = { answer: task.prediction.options[task.prediction.answer]! };
  const text = isRight
    ? t('You predicted it: {answer}', values)
    : t('Not quite. The answer: {answer}', values);
  return { isRight, text };
}
