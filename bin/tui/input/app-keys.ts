import type { SharedKey } from './key.ts';

export const backKey: SharedKey = {
  keys: ['esc'],
  does: 'Back',
  footer: { rank: 1, word: 'back' },
  press: (state) => ({ state, go: { to: 'back' } }),
};

export const helpKey: SharedKey = {
  keys: ['?'],
  does: 'Show all keys',
  footer: { rank: 0, word: 'keys' },
  press: (state) => ({ state, go: { to: 'help' } }),
};

export const languageKey: SharedKey = {
  keys: ['A'],
  does: 'Switch the content language',
  press: (state) => ({ state, effects: [{ effect: 'turn-language' }] }),
};

export const suspendKey: SharedKey = {
  keys: ['ctrl+z'],
  does: 'Suspend to the shell (fg to resume)',
  needsShell: true,
  press: (state) => ({ state, effects: [{ effect: 'suspend' }] }),
};

export const quitKey: SharedKey = {
  keys: ['q', 'ctrl+c'],
  does: 'Quit (your progress is saved)',
  footer: { rank: 0, word: 'quit' },
  press: (state) => ({ state, effects: [{ effect: 'quit' }] }),
};

/** Quits where `q` is a letter that is typed. */
export const typedQuitKey: SharedKey = {
  keys: ['ctrl+c'],
  does: quitKey.does,
  press: quitKey.press,
};

/** The keys at the end of nearly every table. */
export const appKeys: readonly SharedKey[] = [helpKey, suspendKey, quitKey];
