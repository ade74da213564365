// Input actions, which have the same format in WebDriver and WebDriver BiDi.
import type { Modifier } from './browser.ts';

/** WebDriver's code points for special keys. */
const keyValues: Readonly<Record<string, string>> = {
  Backspace: '\uE003',
  Tab: '\uE004',
  Enter: '\uE006',
  Shift: '\uE008',
  Control: '\uE009',
  Escape: '\uE00C',
  End: '\uE010',
  Home: '\uE011',
  ArrowLeft: '\uE012',
  ArrowUp: '\uE013',
  ArrowRight: '\uE014',
  ArrowDown: '\uE015',
  F2: '\uE032',
  F4: '\uE034',
};

/** Presses and releases a key. */
export function createKeyActions(key: string, modifier?: Modifier): object {
  const values = (modifier ? [modifier, key] : [key]).map((each) => keyValues[each] ?? each);
  const down = values.map((value) => ({ type: 'keyDown', value }));
  const up = values.toReversed().map((value) => ({ type: 'keyUp', value }));
  return { actions: [{ type: 'key', id: 'keyboard', actions: [...down, ...up] }] };
}

/** Moves the mouse, then applies the given actions to its left button. */
export function createMouseActions(
  x: number,
  y: number,
  ...buttonActions: ('pointerDown' | 'pointerUp')[]
): object {
  const move = { type: 'pointerMove', x: Math.round(x), y: Math.round(y) };
  const actions = [move, ...buttonActions.map((type) => ({ type, button: 0 }))];
  return { actions: [{ type: 'pointer', id: 'mouse', actions }] };
}
