// What each of the player's buttons does, by its `name`.
import {
  applyChoice,
  continueExperiment,
  pauseRun,
  predict,
  resetRun,
  rewindExperiment,
  type SimulationOutcome,
  type SimulationState,
  selectChoiceById,
  selectedChoice,
  startExperiment,
  startFreePlay,
  startRun,
  stepBack,
  stepForward,
  toggleRunning,
  undoChoice,
} from '../../presenter/index.ts';

type Commands = Record<string, (state: SimulationState, value: string) => SimulationOutcome>;

const sharedCommands: Commands = {
  retry: (state) => startRun(state, state.seed, state.learnerParts),
  experiment: startExperiment,
};

const experimentCommands: Commands = {
  ...sharedCommands,
  predict: (state, option) => predict(state, Number(option)),
  next: continueExperiment,
  rewind: rewindExperiment,
  freePlay: startFreePlay,
};

const freePlayCommands: Commands = {
  ...sharedCommands,
  step: (state) => stepForward(pauseRun(state).state),
  back: stepBack,
  play: toggleRunning,
  pause: toggleRunning,
  reset: resetRun,
  undo: undoChoice,
  newRun: (state) => startRun(state, state.seed + 1, state.learnerParts),
  choose: (state, id) => {
    const selected = selectChoiceById(state, id);
    return selectedChoice(selected)?.id === id ? applyChoice(selected) : { state };
  },
};

/**
 * Runs a button's command. After a switch between an experiment and free play, the old buttons stay
 * on screen until the new run has started, and do nothing.
 */
export function runCommand(state: SimulationState, name: string, value: string): SimulationOutcome {
  const commands = state.guide ? experimentCommands : freePlayCommands;
  return commands[name]?.(state, value) ?? { state };
}
