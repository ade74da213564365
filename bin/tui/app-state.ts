import { isTooSmall } from './components/layout.ts';
import { getKeyDisabledReason, handleKeyPress } from './input/handle-key-press.ts';
import type { Mode } from './input/key-context.ts';
import type { ResultRecord } from './ports.ts';
import { initialFirstRunState } from './screens/first-run/first-run-state.ts';
import { helpPage } from './screens/help/help-page.ts';
import type { HelpState } from './screens/help/help-state.ts';
import type { ScreenState } from './screens/screen-state.ts';
import { tooSmallState } from './screens/too-small/too-small-screen.ts';
import { getScreen } from './screens.ts';
import { type Destination, findDestination } from './session/addresses.ts';
import type { Effect } from './session/effect.ts';
import { navigate, restoreScreens } from './session/navigation.ts';
import type { Outcome } from './session/outcome.ts';
import type { ScreenContext } from './session/screen-context.ts';

/** Everything that decides what the terminal shows. */
export interface AppState {
  readonly world: ScreenContext;
  /** What is open, the outermost first; the last one is seen. */
  readonly screens: readonly ScreenState[];
  /** The first visible line of the help, while it lies over the screens. */
  readonly help: Pick<HelpState, 'top'> | null;
  /** One line to the learner, until the next key. */
  readonly says: string | null;
  /** The last key, if it cannot work. The reason is looked up anew for each picture, so it is never old news. */
  readonly refused: string | null;
  /** Printed when the course is left. */
  readonly lastVerdict: ResultRecord | null;
}

/** A new state, and what is to be done outside. */
export interface Step {
  readonly state: AppState;
  readonly effects: readonly Effect[];
}

/** The first state: where the learner left, or the first start. */
export function firstState(world: ScreenContext, hasWorkspace: boolean): Step {
  const way = hasWorkspace
    ? restoreScreens(world)
    : { screens: [initialFirstRunState], effects: [] };
  const state = {
    world,
    screens: way.screens,
    help: null,
    says: null,
    refused: null,
    lastVerdict: null,
  };
  return { state, effects: way.effects };
}

/** The state with this screen in front. */
export function openDestination(state: AppState, destination: Destination): Step {
  const quiet = { ...state, help: null, says: null, refused: null };
  return takeOutcome(quiet, { state: frontScreen(state), ...destination.open(state.world) });
}

/** The first state where an address asks for a screen. What was open last is not run, unless it is that screen. */
export function firstStateAt(world: ScreenContext, destination: Destination): Step {
  const resumed = firstState(world, true);
  const { screens } = resumed.state;
  if (findDestination(screens, world).address === destination.address) return resumed;
  return openDestination({ ...resumed.state, screens: screens.slice(0, 1) }, destination);
}

/** The screen in front; the help can lie over it. */
export function frontScreen(state: AppState): ScreenState {
  return state.screens.at(-1)!;
}

/** The screen that has the keys: a message in a terminal that is too small, else the help, else the one in front. */
export function activeScreen(state: AppState): ScreenState {
  if (isTooSmall(state.world.size)) return tooSmallState;
  return openHelp(state) ?? frontScreen(state);
}

function openHelp(state: AppState): HelpState | null {
  const { help, world } = state;
  return help && { kind: 'help', top: help.top, page: helpPage(frontScreen(state), world) };
}

/** The name of the table of keys that is in use. */
export function modeOf(state: AppState): Mode {
  const screen = activeScreen(state);
  return getScreen(screen).mode(screen);
}

/** What decides which of these keys work now. */
export function factsOf(state: AppState): object {
  const screen = activeScreen(state);
  return getScreen(screen).keyContext(screen, state.world);
}

/** The state after a key. */
export function pressKey(state: AppState, key: string): Step {
  const { world } = state;
  const quiet = { ...state, says: null, refused: null };
  if (isTooSmall(world.size))
    return { state: quiet, effects: handleKeyPress(tooSmallState, world, key).effects ?? [] };
  if (getKeyDisabledReason(activeScreen(state), world, key))
    return { state: { ...quiet, refused: key }, effects: [] };
  const help = openHelp(state);
  if (help) return takeHelp(quiet, handleKeyPress(help, world, key));
  return takeOutcome(quiet, handleKeyPress(frontScreen(state), world, key));
}

/** What was just said to the learner, or why the last key cannot work. */
export function messageOf(state: AppState): string | null {
  const { says, refused, world } = state;
  return (
    says ?? (refused === null ? null : getKeyDisabledReason(activeScreen(state), world, refused))
  );
}

/** The state after the clock of a running simulation has ticked. */
export function tickClock(state: AppState): Step {
  const front = frontScreen(state);
  const outcome = getScreen(front).tick?.(front);
  if (!outcome) return { state, effects: [{ effect: 'run-simulation', everyMs: null }] };
  return takeOutcome(state, outcome);
}

/** The help scrolls or is closed; the screen below stays as it is. */
function takeHelp(state: AppState, outcome: Outcome<HelpState>): Step {
  const { state: help, navigation, message = null, effects = [] } = outcome;
  return {
    state: { ...state, says: message, help: navigation ? null : { top: help.top } },
    effects,
  };
}

/** Takes over what a key led to: the screen's new state, its words, its effects, its way. */
export function takeOutcome(state: AppState, outcome: Outcome<ScreenState>): Step {
  const { navigation, message = state.says, effects = [] } = outcome;
  const world = outcome.context ? { ...state.world, ...outcome.context } : state.world;
  const screens = [...state.screens.slice(0, -1), outcome.state];
  const after = { ...state, world, screens, says: message };
  if (!navigation) return { state: after, effects };
  if (navigation.to === 'help') return { state: { ...after, help: { top: 0 } }, effects };
  const way = navigate(screens, navigation, world);
  return { state: { ...after, screens: way.screens }, effects: [...effects, ...way.effects] };
}
