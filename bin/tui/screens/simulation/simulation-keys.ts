import {
  applyChoice,
  changePace,
  goToMoment,
  moveChoiceSelection,
  pauseRun,
  saveRun,
  selectedChoice,
  startExperiment,
  startRun,
  stepBack,
  stepManually,
  toggleRunning,
} from '../../../../presenter/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { isWide } from '../../components/layout.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { DisabledReason, KeyBinding } from '../../input/key-binding.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { nextLearnerPartSet } from './learner-part-sets.ts';
import { getRunKey } from './open-simulation.ts';
import { areChoicesVisible, type SimulationKeyContext } from './simulation-key-context.ts';
import type { SimulationScreenState } from './simulation-screen-state.ts';

export type SimulationKey = KeyBinding<SimulationScreenState, SimulationKeyContext>;

const chooseUpKey: SimulationKey = {
  keys: ['up', 'k'],
  description: msg('Previous choice'),
  disabledReason: ifNoChoices,
  press: (state, context) => select(state, context, -1),
};

/**
 * The simulation screen's bindings. A run is a series of moments (snapshots) that the learner can
 * step through and rewind. A moment may offer choices, such as deleting a Pod, and a choice's `why`
 * is the reason that it's unavailable. When the footer is short of space, the highest `rank` is
 * dropped first.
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
    footer: { rank: 3, label: msg('rewind::back') },
    disabledReason: ifAtStart,
    press: (state) => stepBack(hideChoices(state)),
  },
  {
    keys: ['r'],
    description: msg('Run or pause'),
    footer: ({ running }) => ({
      rank: 2,
      label: running ? msg('key::pause') : msg('simulation::run'),
    }),
    disabledReason: ifCannotRun,
    press: (state) => toggleRunning(hideChoices(state)),
  },
  { keys: ['+', '='], description: msg('Faster'), press: (state) => changePace(state, 1) },
  { keys: ['-'], description: msg('Slower'), press: (state) => changePace(state, -1) },
  {
    keys: ['down', 'j'],
    description: msg('Next choice'),
    footer: ({ choicesVisible, choiceCount }) =>
      choicesVisible && choiceCount > 1 ? { rank: 3, label: msg('key::choose') } : null,
    pairedWith: chooseUpKey,
    disabledReason: ifNoChoices,
    press: (state, context) => select(state, context, 1),
  },
  chooseUpKey,
  {
    keys: ['enter'],
    description: msg('Apply the selected choice'),
    footer: ({ choicesVisible }) =>
      choicesVisible
        ? { rank: 1, label: msg('simulation::apply') }
        : { rank: 2, label: msg('key::choices') },
    disabledReason: ifNoChoices,
    press: (state, context) =>
      areChoicesVisible(state, context) ? confirmChoice(state) : showChoices(state),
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
    footer: ({ choiceCount }) => (choiceCount > 0 ? { rank: 4, label: msg('key::new run') } : null),
    disabledReason: ifNotReady,
    press: (state) => startRun(state, state.seed + 1, state.learnerParts),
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

export function ifNotReady({ ready }: SimulationKeyContext): DisabledReason {
  return !ready && t("The simulation isn't ready yet.");
}

function ifOver({ canStep }: SimulationKeyContext): DisabledReason {
  return !canStep && t('This run is over. Press ← to rewind, or n for a new run.');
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

function ifNoChoices(keyContext: SimulationKeyContext): DisabledReason {
  return (
    ifNotReady(keyContext) || (keyContext.choiceCount === 0 && t('There are no choices right now.'))
  );
}

function select(
  state: SimulationScreenState,
  context: ScreenContext,
  by: 1 | -1,
): Outcome<SimulationScreenState> {
  if (!areChoicesVisible(state, context)) return showChoices(state);
  return { state: moveChoiceSelection(state, by) };
}

function showChoices(state: SimulationScreenState): Outcome<SimulationScreenState> {
  return { state: { ...state, choosing: true } };
}

/** Applies the selected choice. If it's unavailable, the list stays open. */
function confirmChoice(state: SimulationScreenState): Outcome<SimulationScreenState> {
  return applyChoice(selectedChoice(state)?.why ? state : hideChoices(state));
}

/** The choices cover the log, so they close whenever there is something new to read. */
function hideChoices(state: SimulationScreenState): SimulationScreenState {
  return { ...state, choosing: false };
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
