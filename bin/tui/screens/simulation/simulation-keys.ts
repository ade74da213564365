import { isWide } from '../../components/layout.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { Key, Reason } from '../../input/key.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { World } from '../../session/world.ts';
import { nextOwn } from './own-sets.ts';
import { beginRun, changePace, doChoice, pauseRun, runOrPause, stepByHand } from './play-on.ts';
import { areChoicesSeen, type SimulationFacts } from './simulation-facts.ts';
import { type SimulationState, selectedChoice, updateSimulation } from './simulation-state.ts';

type SimulationKey = Key<SimulationState, SimulationFacts>;

const chooseUpKey: SimulationKey = {
  keys: ['up', 'k'],
  does: 'Previous choice',
  blocked: noChoices,
  press: (state, world) => select(state, world, -1),
};

export const simulationKeys: readonly SimulationKey[] = [
  {
    keys: ['space', 'right', 'l'],
    does: 'Step forward',
    footer: { rank: 1, word: 'step' },
    blocked: isOver,
    press: (state, { still, spoken }) => stepByHand(hideChoices(state), still || spoken),
  },
  {
    keys: ['left', 'h'],
    does: 'Step back',
    footer: { rank: 3, word: 'back' },
    blocked: isBeginning,
    press: (state) => pauseRun(hideChoices(state), { type: 'go-to', at: state.at - 1 }),
  },
  {
    keys: ['r'],
    does: 'Run or pause',
    footer: ({ running }) => ({ rank: 2, word: running ? 'pause' : 'run' }),
    blocked: cannotRun,
    press: (state) => runOrPause(hideChoices(state)),
  },
  { keys: ['+', '='], does: 'Faster', press: (state) => changePace(state, 1) },
  { keys: ['-'], does: 'Slower', press: (state) => changePace(state, -1) },
  {
    keys: ['down', 'j'],
    does: 'Next choice',
    footer: ({ choosing, choices }) =>
      choosing && choices > 1 ? { rank: 3, word: 'choose' } : null,
    twin: chooseUpKey,
    blocked: noChoices,
    press: (state, world) => select(state, world, 1),
  },
  chooseUpKey,
  {
    keys: ['enter'],
    does: 'Apply the selected choice',
    footer: ({ choosing }) =>
      choosing ? { rank: 1, word: 'apply' } : { rank: 2, word: 'choices' },
    blocked: noChoices,
    press: (state, world) =>
      areChoicesSeen(state, world) ? takeChoice(state) : showChoices(state),
  },
  {
    keys: ['g', 'home'],
    does: 'Jump to the start',
    blocked: isBeginning,
    press: (state) => pauseRun(state, { type: 'go-to', at: 0 }),
  },
  {
    keys: ['G', 'end'],
    does: 'Jump to the latest moment',
    blocked: notReady,
    press: (state) => ({
      state: updateSimulation(state, { type: 'go-to', at: state.moments.length - 1 }),
    }),
  },
  {
    keys: ['n'],
    does: 'Restart with a new seed for a different run',
    footer: ({ choices }) => (choices > 0 ? { rank: 4, word: 'new run' } : null),
    blocked: notReady,
    press: (state) => beginRun(state, state.seed + 1, state.own),
  },
  {
    keys: ['w'],
    does: 'Switch between your code and the reference solution',
    footer: { rank: 4, word: 'switch code' },
    blocked: ({ ownParts }) =>
      !ownParts && 'You can use your own code here once it passes its exercise.',
    press: (state) => beginRun(state, state.seed, nextOwn(state)),
  },
  { ...backKey, press: goBack },
  ...appKeys,
];

function notReady({ ready }: SimulationFacts): Reason {
  return !ready && "The simulation isn't ready yet.";
}

function isOver({ steppable }: SimulationFacts): Reason {
  return !steppable && 'This run is over. Press ← to rewind, or n for a new run.';
}

function isBeginning(facts: SimulationFacts): Reason {
  return notReady(facts) || (!facts.rewindable && "You're already at the start.");
}

function cannotRun(facts: SimulationFacts): Reason {
  return (
    isOver(facts) ||
    (facts.spoken && 'Autoplay is off for screen readers. Press Space to step.') ||
    (facts.still && 'Autoplay is off because REDUCED_MOTION is set. Press Space to step.')
  );
}

function noChoices(facts: SimulationFacts): Reason {
  return notReady(facts) || (facts.choices === 0 && 'There are no choices right now.');
}

function select(state: SimulationState, world: World, by: 1 | -1): Outcome<SimulationState> {
  if (!areChoicesSeen(state, world)) return showChoices(state);
  return { state: updateSimulation(state, { type: 'select', by }) };
}

function showChoices(state: SimulationState): Outcome<SimulationState> {
  return { state: { ...state, choosing: true } };
}

/** After a choice that is not possible now, the others stay in sight. */
function takeChoice(state: SimulationState): Outcome<SimulationState> {
  return doChoice(selectedChoice(state)?.why ? state : hideChoices(state));
}

/** The choices take the room of what happened, so they give way whenever there is something new to read. */
function hideChoices(state: SimulationState): SimulationState {
  return { ...state, choosing: false };
}

/** Hides the choices that lie over the picture, else leaves the run so that it can go on later. */
function goBack(state: SimulationState, { size, runs }: World): Outcome<SimulationState> {
  if (state.choosing && !isWide(size)) return { state: hideChoices(state) };
  const { id, own, passed, seed, inputs, at } = state;
  return {
    ...pauseRun(state),
    go: { to: 'back' },
    world: { runs: { ...runs, [id]: { own, passed, seed, inputs, at } } },
  };
}
