import {
  changePace,
  goToMoment,
  pauseRun,
  saveRun,
  startExperiment,
  startOver,
  startRun,
  stepBack,
  stepManually,
  toggleRunning,
  undoChoice,
} from '../../../../presenter/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { isWide } from '../../components/layout.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { DisabledReason } from '../../input/key-binding.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { choiceKeys, hideChoices } from './choice-keys.ts';
import { nextLearnerPartSet } from './learner-part-sets.ts';
import { getRunKey } from './open-simulation.ts';
import {
  ifNotReady,
  type SimulationKey,
  type SimulationKeyContext,
} from './simulation-key-context.ts';
import type { SimulationScreenState } from './simulation-screen-state.ts';
import { messages } from './wording.ts';

/**
 * The simulation screen's bindings. A run is a series of moments (snapshots) that the learner can
 * step through and rewind. When the footer is short of space, the highest `rank` is dropped first.
 */
export const simulationKeys: readonly SimulationKey[] = [
  {
    keys: ['space', 'right', 'l'],
    description: msg('Step forward'),
    footer: { rank: 1, label: msg('simulation::step') },
    disabledReason: ifOver,
    press: (state, { reducedMotion }) => stepManually(hideChoices(state), reducedMotion),
  },
  {
    keys: ['left', 'h'],
    description: msg('Step back'),
    footer: ({ canUndo }) => (canUndo ? null : { rank: 3, label: msg('rewind::back') }),
    disabledReason: ifAtStart,
    press: (state) => stepBack(hideChoices(state)),
  },
  {
    keys: ['r'],
    description: msg('Run or pause'),
    footer: ({ running }) => ({
      rank: running ? 1 : 3,
      label: running ? msg('key::pause') : msg('simulation::run'),
    }),
    disabledReason: ifCannotRun,
    press: (state) => toggleRunning(hideChoices(state)),
  },
  { keys: ['+', '='], description: msg('Faster'), press: (state) => changePace(state, 1) },
  { keys: ['-'], description: msg('Slower'), press: (state) => changePace(state, -1) },
  ...choiceKeys,
  {
    keys: ['u'],
    description: msg('Undo your last choice and the steps after it'),
    footer: { rank: 2, label: msg('key::undo') },
    disabledReason: ({ canUndo }) => !canUndo && t("You haven't made a choice yet."),
    press: (state) => undoChoice(hideChoices(state)),
  },
  {
    keys: ['s'],
    description: msg('Start this run or challenge over'),
    footer: ({ canUndo }) => (canUndo ? { rank: 2, label: msg('key::start over') } : null),
    disabledReason: ifAtStart,
    press: (state) => startOver(hideChoices(state)),
  },
  {
    keys: ['g', 'home'],
    description: msg('Jump to the start'),
    disabledReason: ifAtStart,
    press: (state) => pauseRun(goToMoment(state, 0)),
  },
  {
    keys: ['G', 'end'],
    description: msg('Jump to the latest moment'),
    disabledReason: ifNotReady,
    press: (state) => ({ state: goToMoment(state, state.moments.length - 1) }),
  },
  {
    keys: ['n'],
    description: msg('Restart with a new seed for a different run'),
    footer: ({ choiceCount, isChallenge }) =>
      choiceCount > 0 && !isChallenge ? { rank: 4, label: msg('key::new run') } : null,
    disabledReason: (context) =>
      context.isChallenge
        ? t('A challenge has only one run. Press s to start it over.')
        : ifNotReady(context),
    press: (state) => startRun(hideChoices(state), state.seed + 1, state.learnerParts),
  },
  {
    keys: ['w'],
    description: msg('Switch between your code and the reference solution'),
    footer: { rank: 4, label: msg('key::switch code') },
    disabledReason: ({ hasLearnerParts }) =>
      !hasLearnerParts && t('You can use your own code here once it passes its exercise.'),
    press: (state) => startRun(state, state.seed, nextLearnerPartSet(state)),
  },
  {
    keys: ['e'],
    description: msg("Restart the lesson's experiment"),
    footer: { rank: 5, label: msg('key::experiment') },
    disabledReason: ({ hasExperiment }) => !hasExperiment && t('There is no experiment here.'),
    press: (state) => startExperiment(hideChoices(state)),
  },
  { ...backKey, press: goBack },
  ...appKeys,
];

function ifOver({ canStep }: SimulationKeyContext): DisabledReason {
  return !canStep && t(messages.runIsOver);
}

export function ifAtStart(keyContext: SimulationKeyContext): DisabledReason {
  return ifNotReady(keyContext) || (!keyContext.canRewind && t("You're already at the start."));
}

function ifCannotRun(keyContext: SimulationKeyContext): DisabledReason {
  return (
    ifOver(keyContext) ||
    (keyContext.screenReader && t('Autoplay is off for screen readers. Press Space to step.')) ||
    (keyContext.reducedMotion &&
      t('Autoplay is off because REDUCED_MOTION is set. Press Space to step.'))
  );
}

/**
 * Closes the choices if they cover the log. Otherwise saves the run, so that it can be resumed, and
 * goes back.
 */
export function goBack(
  state: SimulationScreenState,
  { size, savedRuns }: ScreenContext,
): Outcome<SimulationScreenState> {
  if (state.choosing && !isWide(size)) return { state: hideChoices(state) };
  return {
    ...pauseRun(state),
    navigation: { to: 'back' },
    context: {
      savedRuns: { ...savedRuns, [getRunKey(state.id, state.experiment)]: saveRun(state) },
    },
  };
}
