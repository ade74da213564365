import type { Key } from 'ink';
import { splitGraphemes } from '../../../text/index.ts';

const specialKeys: readonly [keyof Key, string][] = [
  ['upArrow', 'up'],
  ['downArrow', 'down'],
  ['leftArrow', 'left'],
  ['rightArrow', 'right'],
  ['pageUp', 'pageup'],
  ['pageDown', 'pagedown'],
  ['home', 'home'],
  ['end', 'end'],
  ['return', 'enter'],
  ['escape', 'esc'],
  ['backspace', 'backspace'],
  ['delete', 'backspace'],
];

const namesByCharacter: ReadonlyMap<string, string> = new Map([
  [' ', 'space'],
  ['\t', 'tab'],
  ['\r', 'enter'],
  ['\n', 'enter'],
  ['\r\n', 'enter'],
  ['\b', 'backspace'],
  ['\u007f', 'backspace'],
]);

/**
 * Converts one chunk of Ink input to the key names that keymaps use. Fast typing and pasting
 * deliver several keys in one chunk.
 */
export function keyNames(input: string, key: Key): string[] {
  if (key.tab) return [key.shift ? 'shift+tab' : 'tab'];
  const name = specialKeys.find(([flag]) => key[flag])?.[1];
  // Ink reports two Escapes in one chunk as a single Escape key whose text is the second one.
  if (name === 'esc' && input === '\u001B') return ['esc', 'esc'];
  if (name) return [name];
  if (key.ctrl) return /^[a-z]$/.test(input) ? [`ctrl+${input}`] : [];
  return splitGraphemes(input).flatMap((character) => characterName(character) ?? []);
}

/** Ink recognizes most control characters only when they arrive alone, so they're named here too. */
function characterName(character: string): string | undefined {
  const name = namesByCharacter.get(character);
  if (name || character >= ' ') return name ?? character;
  // Ctrl+A to Ctrl+Z are the codes 1 to 26.
  const letter = 'abcdefghijklmnopqrstuvwxyz'[character.charCodeAt(0) - 1];
  return letter && `ctrl+${letter}`;
}
