import { isWide } from '../../components/layout.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { DisabledReason, KeyBinding } from '../../input/key-binding.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/world.ts';
import { nextLearnerPartSet } from './learner-part-sets.ts';
import {
  applyChoice,
  changePace,
  pauseRun,
  startRun,
  stepManually,
  toggleRunning,
} from './playback.ts';
import { areChoicesSeen, type SimulationFacts } from './simulation-facts.ts';
import { type SimulationState, selectedChoice, updateSimulation } from './simulation-state.ts';

type SimulationKey = KeyBinding<SimulationState, SimulationFacts>;

const chooseUpKey: SimulationKey = {
  keys: ['up', 'k'],
  description: 'Previous choice',
  disabledReason: noChoices,
  press: (state, context) => select(state, context, -1),
};

export const simulationKeys: readonly SimulationKey[] = [
  {
    keys: ['space', 'right', 'l'],
    description: 'Step forward',
    footer: { rank: 1, label: 'step' },
    disabledReason: isOver,
    press: (state, { still, spoken }) => stepManually(hideChoices(state), still || spoken),
  },
  {
    keys: ['left', 'h'],
    description: 'Step back',
    footer: { rank: 3, label: 'back' },
    disabledReason: isBeginning,
    press: (state) => pauseRun(hideChoices(state), { type: 'go-to', at: state.at - 1 }),
  },
  {
    keys: ['r'],
    description: 'Run or pause',
    footer: ({ running }) => ({ rank: 2, label: running ? 'pause' : 'run' }),
    disabledReason: cannotRun,
    press: (state) => toggleRunning(hideChoices(state)),
  },
  { keys: ['+', '='], description: 'Faster', press: (state) => changePace(state, 1) },
  { keys: ['-'], description: 'Slower', press: (state) => changePace(state, -1) },
  {
    keys: ['down', 'j'],
    description: 'Next choice',
    footer: ({ choosing, choices }) =>
      choosing && choices > 1 ? { rank: 3, label: 'choose' } : null,
    pairedWith: chooseUpKey,
    disabledReason: noChoices,
    press: (state, context) => select(state, context, 1),
  },
  chooseUpKey,
  {
    keys: ['enter'],
    description: 'Apply the selected choice',
    footer: ({ choosing }) =>
      choosing ? { rank: 1, label: 'apply' } : { rank: 2, label: 'choices' },
    disabledReason: noChoices,
    press: (state, context) =>
      areChoicesSeen(state, context) ? takeChoice(state) : showChoices(state),
  },
  {
    keys: ['g', 'home'],
    description: 'Jump to the start',
    disabledReason: isBeginning,
    press: (state) => pauseRun(state, { type: 'go-to', at: 0 }),
  },
  {
    keys: ['G', 'end'],
    description: 'Jump to the latest moment',
    disabledReason: notReady,
    press: (state) => ({
      state: updateSimulation(state, { type: 'go-to', at: state.moments.length - 1 }),
    }),
  },
  {
    keys: ['n'],
    description: 'Restart with a new seed for a different run',
    footer: ({ choices }) => (choices > 0 ? { rank: 4, label: 'new run' } : null),
    disabledReason: notReady,
    press: (state) => startRun(state, state.seed + 1, state.own),
  },
  {
    keys: ['w'],
    description: 'Switch between your code and the reference solution',
    footer: { rank: 4, label: 'switch code' },
    disabledReason: ({ ownParts }) =>
      !ownParts && 'You can use your own code here once it passes its exercise.',
    press: (state) => startRun(state, state.seed, nextLearnerPartSet(state)),
  },
  { ...backKey, press: goBack },
  ...appKeys,
];

function notReady({ ready }: SimulationFacts): DisabledReason {
  return !ready && "The simulation isn't ready yet.";
}

function isOver({ steppable }: SimulationFacts): DisabledReason {
  return !steppable && 'This run is over. Press ← to rewind, or n for a new run.';
}

function isBeginning(facts: SimulationFacts): DisabledReason {
  return notReady(facts) || (!facts.rewindable && "You're already at the start.");
}

function cannotRun(facts: SimulationFacts): DisabledReason {
  return (
    isOver(facts) ||
    (facts.spoken && 'Autoplay is off for screen readers. Press Space to step.') ||
    (facts.still && 'Autoplay is off because REDUCED_MOTION is set. Press Space to step.')
  );
}

function noChoices(facts: SimulationFacts): DisabledReason {
  return notReady(facts) || (facts.choices === 0 && 'There are no choices right now.');
}

function select(
  state: SimulationState,
  context: ScreenContext,
  by: 1 | -1,
): Outcome<SimulationState> {
  if (!areChoicesSeen(state, context)) return showChoices(state);
  return { state: updateSimulation(state, { type: 'select', by }) };
}

function showChoices(state: SimulationState): Outcome<SimulationState> {
  return { state: { ...state, choosing: true } };
}

/** After a choice that is not possible now, the others stay in sight. */
function takeChoice(state: SimulationState): Outcome<SimulationState> {
  return applyChoice(selectedChoice(state)?.why ? state : hideChoices(state));
}

/** The choices take the room of what happened, so they give way whenever there is something new to read. */
function hideChoices(state: SimulationState): SimulationState {
  return { ...state, choosing: false };
}

/** Hides the choices that lie over the picture, else leaves the run so that it can go on later. */
function goBack(state: SimulationState, { size, runs }: ScreenContext): Outcome<SimulationState> {
  if (state.choosing && !isWide(size)) return { state: hideChoices(state) };
  const { id, own, passed, seed, inputs, at } = state;
  return {
    ...pauseRun(state),
    navigation: { to: 'back' },
    context: { runs: { ...runs, [id]: { own, passed, seed, inputs, at } } },
  };
}
