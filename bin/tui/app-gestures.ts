import { type Click, type Span, spanAt } from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import { drawFrame } from './app-frame.ts';
import {
  type AppState,
  activeScreen,
  applyOutcome,
  frontScreen,
  getActiveMode,
  pressKey,
  type Transition,
} from './app-state.ts';
import { type Cell, type Gesture, linesPerWheelNotch, textSelectionHint } from './input/gesture.ts';
import { getActiveKeymap, getKeyDisabledReason, isKeyBound } from './input/handle-key-press.ts';
import type { ScreenState } from './screens/screen-state.ts';
import { getScreen } from './screens.ts';
import type { Outcome } from './session/outcome.ts';
import { removeControlCharacters } from './text/paint.ts';

type Reducer = (state: AppState) => Transition;

/** Keys that users deliberately click in quick succession, and that are harmless to repeat. */
const repeatableKeys = new Set(['up', 'down', 'left', 'right', 'space']);

/** Long enough for any search, and keeps a pasted file from flooding the line. */
const maxPasteLength = 200;

/**
 * Applies a click, scroll, drag or paste to the state. To find what's under the pointer, it renders
 * the frame again and reads the text span there. A span can name a `pane` to focus, an item to
 * select (`pick`) and a `key` to press, and a click does these in that order.
 */
export function handleGesture(state: AppState, gesture: Gesture): Transition {
  switch (gesture.type) {
    case 'click':
      return click(state, gesture);
    case 'wheel':
      return scroll(state, gesture.at, gesture.by);
    case 'drag':
      return showMessage(t(textSelectionHint))(state);
    case 'paste':
      return paste(state, gesture.text);
  }
}

function findSpan(state: AppState, { column, row }: Cell): Span | undefined {
  return spanAt(drawFrame(state)[row] ?? [], column);
}

function click(state: AppState, gesture: Extract<Gesture, { type: 'click' }>): Transition {
  const { click: target = {}, pane } = findSpan(state, gesture.at) ?? {};
  const { key, pick } = target;
  const isInFooter = gesture.at.row === state.context.size.rows - 2;
  if (gesture.isDoubleClick && !(isInFooter && key && repeatableKeys.has(key)))
    return unchanged(state);
  const activate = gesture.focusesWindow
    ? showMessage(t('The window is now focused. Click again.'))
    : press(key);
  if (isInFooter) return key ? activate(state) : unchanged(state);
  if (!acceptsClicks(state) || !(key || pick || pane)) return unchanged(state);
  const prepared =
    getActiveMode(state) === 'search' ? press('enter')(state) : showMessage(null)(state);
  // Closing an empty search removes whatever only the search displayed, so the click's target may
  // be gone.
  if (findSpan(prepared.state, gesture.at)?.click?.pick?.id !== pick?.id) return prepared;
  return chain(state, [() => prepared, focus(pane), selectItem(pick), key ? activate : unchanged]);
}

/** Returns false while the help or a confirmation covers the screen, which then ignores clicks. */
function acceptsClicks(state: AppState): boolean {
  return (
    activeScreen(state) === frontScreen(state) &&
    !['confirm', 'review'].includes(getActiveMode(state))
  );
}

function scroll(state: AppState, at: Cell, by: 1 | -1): Transition {
  const key = by > 0 ? 'down' : 'up';
  const reducer: Reducer = (current) =>
    getKeyDisabledReason(activeScreen(current), current.context, key)
      ? unchanged(current)
      : press(key)(current);
  const arrowPresses = Array.from({ length: linesPerWheelNotch }, () => reducer);
  if (!acceptsClicks(state)) return chain(state, arrowPresses);
  const screenScroll = getScreen(frontScreen(state)).mouse?.scroll;
  const reducers = screenScroll
    ? [updateFrontScreen((front) => screenScroll(front, state.context, by * linesPerWheelNotch))]
    : arrowPresses;
  return chain(state, [showMessage(null), focus(findSpan(state, at)?.pane), ...reducers]);
}

function paste(state: AppState, text: string): Transition {
  const { onTextInput } = getActiveKeymap(activeScreen(state));
  if (!onTextInput) return showMessage(t("Paste ignored: there's no text field here."))(state);
  const sanitized = removeControlCharacters(text.replace(/\s+/g, ' ')).trim();
  const truncated = [...sanitized].slice(0, maxPasteLength).join('');
  return chain(state, [
    showMessage(
      truncated === sanitized
        ? null
        : t('Only the first {count} characters were pasted.', { count: maxPasteLength }),
    ),
    updateFrontScreen((front) => onTextInput(front, state.context, (before) => before + truncated)),
  ]);
}

function unchanged(state: AppState): Transition {
  return { state, effects: [] };
}

function showMessage(message: string | null): Reducer {
  return (state) => unchanged({ ...state, message, disabledKey: null });
}

/** Presses a key only if it's bound. Any other key would be typed into a text field. */
function press(key: string | undefined): Reducer {
  return (state) =>
    key && isKeyBound(activeScreen(state), key) ? pressKey(state, key) : unchanged(state);
}

function focus(pane: string | undefined): Reducer {
  return updateFrontScreen((front) => ({
    state: (pane && getScreen(front).mouse?.focus?.(front, pane)) || front,
  }));
}

function selectItem(pick: Click['pick']): Reducer {
  return updateFrontScreen((front, { context }) => {
    const onClick = pick && getScreen(front).mouse?.onClick?.[pick.what];
    return onClick ? onClick(front, context, pick.id) : { state: front };
  });
}

function updateFrontScreen(
  update: (front: ScreenState, state: AppState) => Outcome<ScreenState>,
): Reducer {
  return (state) => applyOutcome(state, update(frontScreen(state), state));
}

function chain(state: AppState, reducers: readonly Reducer[]): Transition {
  return reducers.reduce((before, reducer) => {
    const after = reducer(before.state);
    return { state: after.state, effects: [...before.effects, ...after.effects] };
  }, unchanged(state));
}
