import { warmUpId } from '../../../content/index.ts';
import { storyId } from '../../../exercises/index.ts';
import { hasPassed, isItem, nextStep } from '../../../learner/index.ts';
import { type ItemRef, lookUpExercise } from '../../../presenter/index.ts';
import { msg, t } from '../../../text/messages.ts';
import { goToNextStep, navigateToStep } from '../screens/checkpoint/checkpoint-navigation.ts';
import { initialClusterState } from '../screens/cluster/cluster-state.ts';
import { initialFindState } from '../screens/find/find-state.ts';
import { openSimulation } from '../screens/simulation/open-simulation.ts';
import { askBeforeSkipping } from '../screens/skip/skip-state.ts';
import type { Navigation, Outcome } from '../session/outcome.ts';
import { getPreviousItem, type ScreenContext } from '../session/screen-context.ts';
import { ifFirstStep, ifNoSimulation } from './disabled-reasons.ts';
import type { KeyBinding, SharedKeyBinding } from './key-binding.ts';
import type { PlayKeyContext, StepKeyContext } from './key-context.ts';

// Key bindings that navigate between screens. A binding's `rank` is its priority in the footer:
// when space is short, the highest rank is dropped first.

/** Navigates away from a screen. A lesson uses this to save its reading position first. */
type LeaveHandler<State> = (
  state: State,
  navigation: Navigation,
  context: ScreenContext,
) => Outcome<State>;

function leaveImmediately<State>(state: State, navigation: Navigation): Outcome<State> {
  return { state, navigation };
}

/** Binds `f` to search the whole course. */
export function findKey<State>(
  rank: number,
  leave: LeaveHandler<State> = leaveImmediately,
): KeyBinding<State, object> {
  return {
    keys: ['f'],
    description: msg('Search all lessons, exercises and the glossary'),
    footer: { rank, label: msg('key::find') },
    press: (state, context) => leave(state, { to: 'screen', screen: initialFindState }, context),
  };
}

/** Binds `K` to show the live cluster. Lowercase `k` already means "move up". */
export function clusterKey<State>(
  rank: number,
  leave: LeaveHandler<State> = leaveImmediately,
): KeyBinding<State, object> {
  return {
    keys: ['K'],
    description: msg('Watch your live cluster'),
    footer: { rank, label: msg('key::cluster') },
    press: (state, context) => leave(state, { to: 'screen', screen: initialClusterState }, context),
  };
}

/** Binds `p` to play the story, a simulation of the whole cluster. */
export const storyKey: SharedKeyBinding = {
  keys: ['p'],
  description: msg('Play the story: see all the components work together'),
  footer: { rank: 9, label: msg('key::story') },
  press: (state, context) => ({ state, ...openSimulation(storyId, context) }),
};

/** Binds `p` to play the simulation of a lesson or exercise. */
export function playKey<State>(
  play: (state: State, context: ScreenContext) => Outcome<State>,
): KeyBinding<State, PlayKeyContext> {
  return {
    keys: ['p'],
    description: msg('Play the simulation (with your code, once it passes)'),
    footer: { rank: 5, label: msg('key::play') },
    disabledReason: ifNoSimulation,
    press: play,
  };
}

/** Binds `]` to go to the next step, and asks before it skips this screen. */
export function nextStepKey<State extends ItemRef>(): KeyBinding<State, StepKeyContext> {
  return {
    keys: [']'],
    description: msg('Go to the next step, or skip this one (asks first)'),
    footer: ({ done, isNext }) =>
      done
        ? { rank: 1, label: msg('key::next') }
        : { rank: 8, label: isNext ? msg('key::skip') : msg('key::move on') },
    press: (state, context) =>
      showMapAfterWarmUp(state, context) ??
      askBeforeSkipping(state, context, state) ??
      goToNextStep(state, context, state),
  };
}

/**
 * Shows the map after the warm-up. The first launch opens the warm-up directly, so a learner who
 * only presses `]` would otherwise never see it.
 */
function showMapAfterWarmUp<State extends ItemRef>(
  state: State,
  context: ScreenContext,
): Outcome<State> | null {
  const isWarmUp = lookUpExercise(context.outline, state.id)?.component === warmUpId;
  if (!isWarmUp || !hasPassed(context.progress, state.id)) return null;
  const item = nextStep(context.outline, context.progress);
  if (!item || !isItem(item)) return null;
  const message = t('This is the map of your cluster. Press ] to continue, or Esc to return here.');
  return { state, navigation: { to: 'map', item }, message };
}

/** Binds `[` to go to the previous lesson or exercise. */
export function previousStepKey<State extends ItemRef>(
  leave: LeaveHandler<State> = leaveImmediately,
): KeyBinding<State, StepKeyContext> {
  return {
    keys: ['['],
    description: msg('Previous lesson or exercise'),
    disabledReason: ifFirstStep,
    press: (state, context) =>
      leave(state, navigateToStep(getPreviousItem(context, state), context), context),
  };
}
