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
  does: 'To the choice above',
  blocked: noChoices,
  press: (state, world) => select(state, world, -1),
};

export const simulationKeys: readonly SimulationKey[] = [
  {
    keys: ['space', 'right', 'l'],
    does: 'One step on',
    footer: { rank: 1, word: 'step' },
    blocked: isOver,
    press: (state, { still, spoken }) => stepByHand(hideChoices(state), still || spoken),
  },
  {
    keys: ['left', 'h'],
    does: 'Back by one moment',
    footer: { rank: 3, word: 'back' },
    blocked: isBeginning,
    press: (state) => pauseRun(hideChoices(state), { type: 'go-to', at: state.at - 1 }),
  },
  {
    keys: ['r'],
    does: 'Let it run, or pause it',
    footer: ({ running }) => ({ rank: 2, word: running ? 'pause' : 'run' }),
    blocked: cannotRun,
    press: (state) => runOrPause(hideChoices(state)),
  },
  { keys: ['+', '='], does: 'Faster', press: (state) => changePace(state, 1) },
  { keys: ['-'], does: 'Slower', press: (state) => changePace(state, -1) },
  {
    keys: ['down', 'j'],
    does: 'To the next choice',
    footer: ({ choosing, choices }) =>
      choosing && choices > 1 ? { rank: 3, word: 'choose' } : null,
    twin: chooseUpKey,
    blocked: noChoices,
    press: (state, world) => select(state, world, 1),
  },
  chooseUpKey,
  {
    keys: ['enter'],
    does: 'Do what is chosen',
    footer: ({ choosing }) =>
      choosing ? { rank: 1, word: 'do it' } : { rank: 2, word: 'choices' },
    blocked: noChoices,
    press: (state, world) =>
      areChoicesSeen(state, world) ? takeChoice(state) : showChoices(state),
  },
  {
    keys: ['g', 'home'],
    does: 'To the beginning',
    blocked: isBeginning,
    press: (state) => pauseRun(state, { type: 'go-to', at: 0 }),
  },
  {
    keys: ['G', 'end'],
    does: 'To the newest moment',
    blocked: notReady,
    press: (state) => ({
      state: updateSimulation(state, { type: 'go-to', at: state.moments.length - 1 }),
    }),
  },
  {
    keys: ['n'],
    does: 'Begin again with another seed, so other things happen',
    footer: ({ choices }) => (choices > 0 ? { rank: 4, word: 'new run' } : null),
    blocked: notReady,
    press: (state) => beginRun(state, state.seed + 1, state.own),
  },
  {
    keys: ['w'],
    does: 'With your own file, or with the reference',
    footer: { rank: 4, word: 'own or reference' },
    blocked: ({ ownParts }) =>
      !ownParts && 'Your own file can be used here after it has passed its exercise.',
    press: (state) => beginRun(state, state.seed, nextOwn(state)),
  },
  { ...backKey, press: goBack },
  ...appKeys,
];

function notReady({ ready }: SimulationFacts): Reason {
  return !ready && 'The simulation is not ready yet.';
}

function isOver({ steppable }: SimulationFacts): Reason {
  return !steppable && 'Nothing more happens; ← looks back, n begins again.';
}

function isBeginning(facts: SimulationFacts): Reason {
  return notReady(facts) || (!facts.rewindable && 'This is the beginning.');
}

function cannotRun(facts: SimulationFacts): Reason {
  return (
    isOver(facts) ||
    (facts.spoken && 'For a screen reader nothing runs by itself; Space steps on.') ||
    (facts.still && 'With REDUCED_MOTION nothing runs by itself; Space steps on.')
  );
}

function noChoices(facts: SimulationFacts): Reason {
  return notReady(facts) || (facts.choices === 0 && 'There is nothing to do at this moment.');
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
