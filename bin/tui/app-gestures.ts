import { type Click, type Span, spanAt } from '../../text/index.ts';
import { drawFrame } from './app-frame.ts';
import {
  type AppState,
  activeScreen,
  frontScreen,
  modeOf,
  pressKey,
  type Step,
  takeOutcome,
} from './app-state.ts';
import { type Cell, type Gesture, linesPerWheelNotch, textSelectionHint } from './input/gesture.ts';
import { getActiveKeymap, getKeyDisabledReason, isKeyBound } from './input/handle-key-press.ts';
import type { ScreenState } from './screens/screen-state.ts';
import { getScreen } from './screens.ts';
import type { Outcome } from './session/outcome.ts';
import { removeControlCharacters } from './text/paint.ts';

type Move = (state: AppState) => Step;

/** Keys that people click quickly on purpose, and that do no harm twice. */
const repeatable = new Set(['up', 'down', 'left', 'right', 'space']);

/** No search needs more, and a pasted file would fill the line. */
const longestPaste = 200;

/** The state after a click, a turn of the wheel, a drag or a paste. */
export function takeGesture(state: AppState, gesture: Gesture): Step {
  switch (gesture.type) {
    case 'click':
      return click(state, gesture);
    case 'wheel':
      return scroll(state, gesture.at, gesture.by);
    case 'drag':
      return say(textSelectionHint)(state);
    case 'paste':
      return paste(state, gesture.text);
  }
}

function findSpan(state: AppState, { column, row }: Cell): Span | undefined {
  const part = drawFrame(state).parts.findLast(({ top }) => top <= row);
  return spanAt(part?.lines[row - part.top] ?? [], column);
}

function click(state: AppState, gesture: Extract<Gesture, { type: 'click' }>): Step {
  const { click: meant = {}, pane } = findSpan(state, gesture.at) ?? {};
  const { key, pick } = meant;
  const isInFooter = gesture.at.row === state.world.size.rows - 2;
  if (gesture.isDoubleClick && !(isInFooter && key && repeatable.has(key))) return stay(state);
  const act = gesture.focusesWindow ? say('The window is now focused. Click again.') : press(key);
  if (isInFooter) return key ? act(state) : stay(state);
  if (!isReachable(state) || !(key || pick || pane)) return stay(state);
  const ready = modeOf(state) === 'search' ? press('enter')(state) : say(null)(state);
  // An empty search takes with it what only a search shows.
  if (findSpan(ready.state, gesture.at)?.click?.pick?.id !== pick?.id) return ready;
  return chain(state, [() => ready, focus(pane), choose(pick), key ? act : stay]);
}

/** Below the help or a question, a screen takes no clicks. */
function isReachable(state: AppState): boolean {
  return activeScreen(state) === frontScreen(state) && modeOf(state) !== 'confirm';
}

function scroll(state: AppState, at: Cell, by: 1 | -1): Step {
  const key = by > 0 ? 'down' : 'up';
  const move: Move = (now) =>
    getKeyDisabledReason(activeScreen(now), now.world, key) ? stay(now) : press(key)(now);
  const byKeys = Array.from({ length: linesPerWheelNotch }, () => move);
  if (!isReachable(state)) return chain(state, byKeys);
  const own = getScreen(frontScreen(state)).mouse?.scroll;
  const moves = own
    ? [inFront((front) => own(front, state.world, by * linesPerWheelNotch))]
    : byKeys;
  return chain(state, [say(null), focus(findSpan(state, at)?.pane), ...moves]);
}

function paste(state: AppState, text: string): Step {
  const { onTextInput } = getActiveKeymap(activeScreen(state));
  if (!onTextInput) return say("Paste ignored: there's no text field here.")(state);
  const words = removeControlCharacters(text.replace(/\s+/g, ' ')).trim();
  const kept = [...words].slice(0, longestPaste).join('');
  return chain(state, [
    say(kept === words ? null : `Only the first ${longestPaste} characters were pasted.`),
    inFront((front) => onTextInput(front, state.world, (before) => before + kept)),
  ]);
}

function stay(state: AppState): Step {
  return { state, effects: [] };
}

function say(says: string | null): Move {
  return (state) => stay({ ...state, says, refused: null });
}

/** Only a key of the table: any other would be typed into a field. */
function press(key: string | undefined): Move {
  return (state) =>
    key && isKeyBound(activeScreen(state), key) ? pressKey(state, key) : stay(state);
}

function focus(pane: string | undefined): Move {
  return inFront((front) => ({
    state: (pane && getScreen(front).mouse?.focus?.(front, pane)) || front,
  }));
}

function choose(pick: Click['pick']): Move {
  return inFront((front, { world }) => {
    const take = pick && getScreen(front).mouse?.onClick?.[pick.what];
    return take ? take(front, world, pick.id) : { state: front };
  });
}

function inFront(act: (front: ScreenState, state: AppState) => Outcome<ScreenState>): Move {
  return (state) => takeOutcome(state, act(frontScreen(state), state));
}

function chain(state: AppState, moves: readonly Move[]): Step {
  return moves.reduce((before, move) => {
    const after = move(before.state);
    return { state: after.state, effects: [...before.effects, ...after.effects] };
  }, stay(state));
}
