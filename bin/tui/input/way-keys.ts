import { storyId } from '../../../cluster/index.ts';
import { warmUp } from '../../../content/index.ts';
import type { ItemName } from '../ports.ts';
import { openedCluster } from '../screens/cluster/cluster-state.ts';
import { openedFind } from '../screens/find/find-state.ts';
import { showCompleted } from '../screens/part/completed.ts';
import { openSimulation } from '../screens/simulation/open-simulation.ts';
import type { Go, Outcome } from '../session/outcome.ts';
import { hasPassed, lookUpExercise, neighborOf, type World } from '../session/world.ts';
import { isFirst, isLast, noSimulation } from './block-reasons.ts';
import type { Key, SharedKey } from './key.ts';
import type { PlayFacts, StepFacts } from './key-facts.ts';

// Keys that lead from one screen to another.

/** How a screen is left; a lesson keeps its place first. */
type Leave<State> = (state: State, go: Go, world: World) => Outcome<State>;

function leaveAtOnce<State>(state: State, go: Go): Outcome<State> {
  return { state, go };
}

/** `f` searches everything that the course has. */
export function findKey<State>(
  rank: number,
  leave: Leave<State> = leaveAtOnce,
): Key<State, object> {
  return {
    keys: ['f'],
    does: 'Search all lessons, exercises and the glossary',
    footer: { rank, word: 'find' },
    press: (state, world) => leave(state, { to: 'screen', screen: openedFind }, world),
  };
}

/** `K` shows the running cluster; `k` moves up. */
export function clusterKey<State>(
  rank: number,
  leave: Leave<State> = leaveAtOnce,
): Key<State, object> {
  return {
    keys: ['K'],
    does: 'Watch your live cluster',
    needsShell: true,
    footer: { rank, word: 'cluster' },
    press: (state, world) => leave(state, { to: 'screen', screen: openedCluster }, world),
  };
}

/** `p` plays the story of the whole cluster. */
export const storyKey: SharedKey = {
  keys: ['p'],
  does: 'Play the story: see all the components work together',
  footer: { rank: 9, word: 'story' },
  press: (state, world) => ({ state, ...openSimulation(storyId, world) }),
};

/** `p` plays the simulation of a lesson or an exercise. */
export function playKey<State>(
  play: (state: State, world: World) => Outcome<State>,
): Key<State, PlayFacts> {
  return {
    keys: ['p'],
    does: 'Play the simulation (with your code, once it passes)',
    footer: { rank: 5, word: 'play' },
    blocked: noSimulation,
    press: play,
  };
}

/** `]` leads to the next lesson or exercise, on the core path first. Before that, it shows what a pass completed, and after the warm-up the map. */
export function nextStepKey<State extends ItemName>(
  leave: Leave<State> = leaveAtOnce,
): Key<State, StepFacts> {
  return {
    keys: [']'],
    does: 'Next lesson or exercise',
    footer: ({ done }) => ({ rank: done ? 1 : 8, word: 'next' }),
    blocked: isLast,
    press: (state, world) =>
      showCompleted(state, world) ??
      showMap(state, world) ??
      leave(state, goBeside(state, world, 1), world),
  };
}

/** The first launch opens the warm-up at once, so who only ever presses `]` would never see the map. */
function showMap<State extends ItemName>(state: State, world: World): Outcome<State> | null {
  const isWarmUp = lookUpExercise(world.outline, state.id)?.component === warmUp;
  if (!isWarmUp || !hasPassed(world.progress, state.id)) return null;
  const says = 'This is the map of your cluster. Press ] to continue, or Esc to return here.';
  return { state, go: { to: 'map', item: neighborOf(world, state, 1)! }, says };
}

/** `[` leads to the lesson or exercise before. */
export function previousStepKey<State extends ItemName>(
  leave: Leave<State> = leaveAtOnce,
): Key<State, StepFacts> {
  return {
    keys: ['['],
    does: 'Previous lesson or exercise',
    blocked: isFirst,
    press: (state, world) => leave(state, goBeside(state, world, -1), world),
  };
}

function goBeside(here: ItemName, world: World, by: 1 | -1): Go {
  return { to: 'item', item: neighborOf(world, here, by)!, closes: 'all' };
}

/** Tells whether `[` and `]` lead somewhere. */
export function stepsBeside(here: ItemName, world: World): Pick<StepFacts, 'before' | 'after'> {
  return {
    before: neighborOf(world, here, -1) !== undefined,
    after: world.completed !== null || neighborOf(world, here, 1) !== undefined,
  };
}
