import { msg } from '../../../text/messages.ts';
import type { SharedKeyBinding } from './key-binding.ts';

export const backKey: SharedKeyBinding = {
  keys: ['esc'],
  description: msg('Back'),
  footer: { rank: 1, label: msg('key::back') },
  press: (state) => ({ state, navigation: { to: 'back' } }),
};

export const helpKey: SharedKeyBinding = {
  keys: ['?'],
  description: msg('Show all keys'),
  footer: { rank: 0, label: msg('key::keys') },
  press: (state) => ({ state, navigation: { to: 'help' } }),
};

export const languageKey: SharedKeyBinding = {
  keys: ['A'],
  description: msg('Switch the content language'),
  press: (state) => ({ state, effects: [{ effect: 'switch-language' }] }),
};

export const suspendKey: SharedKeyBinding = {
  keys: ['ctrl+z'],
  description: msg('Suspend to the shell (fg to resume)'),
  press: (state) => ({ state, effects: [{ effect: 'suspend' }] }),
};

export const quitKey: SharedKeyBinding = {
  keys: ['q', 'ctrl+c'],
  description: msg('Quit (your progress is saved)'),
  footer: { rank: 0, label: msg('key::quit') },
  press: (state) => ({ state, effects: [{ effect: 'quit' }] }),
};

/** The quit key for text input, where `q` is an ordinary character. */
export const textInputQuitKey: SharedKeyBinding = {
  keys: ['ctrl+c'],
  description: quitKey.description,
  press: quitKey.press,
};

/** The bindings at the end of almost every keymap. */
export const appKeys: readonly SharedKeyBinding[] = [helpKey, suspendKey, quitKey];
