import { t } from '../../../text/messages.ts';
import type { ScreenState } from '../screens/screen-state.ts';
import { getScreen } from '../screens.ts';
import type { Outcome } from '../session/outcome.ts';
import type { ScreenContext } from '../session/screen-context.ts';
import type { Keymap } from './key-binding.ts';
import { getDisabledReason, keyLabel } from './key-help.ts';

/** Handles a key press on a screen. Check `getKeyDisabledReason` first. */
export function handleKeyPress<State extends ScreenState>(
  state: State,
  context: ScreenContext,
  name: string,
): Outcome<State> {
  const keymap = getActiveKeymap(state);
  const binding = findBinding(keymap, name);
  if (binding) return binding.press(state, context, name);
  const edit = keymap.onTextInput && textEditFor(name);
  return edit ? keymap.onTextInput!(state, context, edit) : { state };
}

/**
 * Returns a sentence that tells the learner why a key doesn't work on this screen, or null if it
 * does.
 */
export function getKeyDisabledReason<State extends ScreenState>(
  state: State,
  context: ScreenContext,
  name: string,
): string | null {
  const keymap = getActiveKeymap(state);
  const binding = findBinding(keymap, name);
  if (binding) return getDisabledReason(binding, getScreen(state).keyContext(state, context));
  return keymap.onTextInput || keymap.ignoresUnboundKeys
    ? null
    : t('{key} does nothing here. Press ? for help.', { key: keyLabel(name) });
}

/** Returns whether the key is bound in the active keymap. */
export function isKeyBound(state: ScreenState, name: string): boolean {
  return findBinding(getActiveKeymap(state), name) !== undefined;
}

export function getActiveKeymap<State extends ScreenState>(state: State): Keymap<State, object> {
  const screen = getScreen(state);
  return screen.modes[screen.mode(state)]!;
}

function findBinding<State>({ keys }: Keymap<State, object>, name: string) {
  return keys.find((binding) => binding.keys.includes(name));
}

const nonTextKeys = /^(up|down|left|right|home|end|tab|shift\+tab|page(up|down)|ctrl\+.*)$/;

function textEditFor(name: string): ((text: string) => string) | undefined {
  if (name === 'backspace') return (text) => [...text].slice(0, -1).join('');
  if (name === 'ctrl+w') return (text) => text.trimEnd().replace(/\S+$/, '');
  if (name === 'ctrl+u') return () => '';
  if (name === 'space') return (text) => `${text} `;
  return nonTextKeys.test(name) ? undefined : (text) => text + name;
}
