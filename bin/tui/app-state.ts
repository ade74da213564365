// The terminal UI's top-level reducers. They're pure: a key press goes to the active screen, which
// returns an outcome (its new state, plus an optional message, navigation and effects). That is
// merged into the app state here, and `Session` then runs the effects, such as grading or saving.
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
import type { Effect } from './session/effect.ts';
import { navigate, openFirstScreens } from './session/navigation.ts';
import type { Outcome } from './session/outcome.ts';
import type { ScreenContext } from './session/screen-context.ts';

/** All the state that determines what the terminal UI shows. */
export interface AppState {
  readonly context: ScreenContext;
  /** The stack of open screens. The last one is visible. */
  readonly screens: readonly ScreenState[];
  /** The help overlay's scroll position, or null if it's closed. */
  readonly help: Pick<HelpState, 'top'> | null;
  /** A one-line message, shown until the next key press. */
  readonly message: string | null;
  /** The last reset's message, which stays even if the restored files pass. */
  readonly resetMessage: string | null;
  /**
   * The last key pressed, if it's disabled. The reason is looked up again for each frame, so it's
   * never stale.
   */
  readonly disabledKey: string | null;
  /** Printed when the UI exits. */
  readonly lastVerdict: ResultRecord | null;
}

/** A new state and the side effects to run. */
export interface Transition {
  readonly state: AppState;
  readonly effects: readonly Effect[];
}

/**
 * Returns the initial state: the screens that the learner last had open, or the first-run screen.
 */
export function createInitialState(context: ScreenContext, hasWorkspace: boolean): Transition {
  const restored = hasWorkspace
    ? openFirstScreens(context)
    : { screens: [{ ...initialFirstRunState, ...context.earlierWork }], effects: [] };
  const state = {
    context,
    screens: restored.screens,
    help: null,
    message: null,
    resetMessage: null,
    disabledKey: null,
    lastVerdict: null,
  };
  return { state, effects: restored.effects };
}

/** Returns the top screen of the stack, which the help may be covering. */
export function frontScreen(state: AppState): ScreenState {
  return state.screens.at(-1)!;
}

/**
 * Returns the screen that receives keys: the "too small" notice, or else the help, or else the
 * front screen.
 */
export function activeScreen(state: AppState): ScreenState {
  if (isTooSmall(state.context.size)) return tooSmallState;
  return getHelpScreen(state) ?? frontScreen(state);
}

function getHelpScreen(state: AppState): HelpState | null {
  const { help, context } = state;
  return help && { kind: 'help', top: help.top, page: helpPage(frontScreen(state), context) };
}

/** Returns the name of the active keymap. */
export function getActiveMode(state: AppState): Mode {
  const screen = activeScreen(state);
  return getScreen(screen).mode(screen);
}

/** Returns the values that determine which of the active keymap's keys are enabled. */
export function getKeyContext(state: AppState): object {
  const screen = activeScreen(state);
  return getScreen(screen).keyContext(screen, state.context);
}

/** Applies a key press to the state. */
export function pressKey(state: AppState, key: string): Transition {
  const { context } = state;
  const cleared = { ...state, message: null, disabledKey: null };
  if (isTooSmall(context.size))
    return { state: cleared, effects: handleKeyPress(tooSmallState, context, key).effects ?? [] };
  if (getKeyDisabledReason(activeScreen(state), context, key))
    return { state: { ...cleared, disabledKey: key }, effects: [] };
  const help = getHelpScreen(state);
  if (help) return applyHelpOutcome(cleared, handleKeyPress(help, context, key));
  return applyOutcome(cleared, handleKeyPress(frontScreen(state), context, key));
}

/** Returns the current message, or else the reason why the last key is disabled. */
export function getStatusMessage(state: AppState): string | null {
  const { message, disabledKey, context } = state;
  return (
    message ??
    (disabledKey === null ? null : getKeyDisabledReason(activeScreen(state), context, disabledKey))
  );
}

/** Advances a running simulation by one tick. */
export function tickClock(state: AppState): Transition {
  const front = frontScreen(state);
  const outcome = getScreen(front).tick?.(front);
  if (!outcome) return { state, effects: [{ effect: 'run-simulation', everyMs: null }] };
  return applyOutcome(state, outcome);
}

/** Scrolls or closes the help, leaving the screen below it unchanged. */
function applyHelpOutcome(state: AppState, outcome: Outcome<HelpState>): Transition {
  const { state: help, navigation, message = null, effects = [] } = outcome;
  return {
    state: { ...state, message, help: navigation ? null : { top: help.top } },
    effects,
  };
}

/** Applies a screen's outcome to the app: its new state, message, effects and navigation. */
export function applyOutcome(state: AppState, outcome: Outcome<ScreenState>): Transition {
  const { navigation, message = state.message, effects = [] } = outcome;
  const context = outcome.context ? { ...state.context, ...outcome.context } : state.context;
  const screens = [...state.screens.slice(0, -1), outcome.state];
  const after = { ...state, context, screens, message };
  if (!navigation) return { state: after, effects };
  if (navigation.to === 'help') return { state: { ...after, help: { top: 0 } }, effects };
  const navigated = navigate(screens, navigation, context);
  return {
    state: { ...after, screens: navigated.screens },
    effects: [...effects, ...navigated.effects],
  };
}
