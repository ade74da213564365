import type { ScreenState } from '../screens/screen-state.ts';
import { screenOf } from '../screens.ts';
import type { Outcome } from '../session/outcome.ts';
import type { World } from '../session/world.ts';
import type { KeyTable } from './key.ts';
import { blockReason, keyLabel } from './key-help.ts';

/** What a key does on a screen, where `refusalOf` has nothing against it. */
export function pressKeyOn<State extends ScreenState>(
  state: State,
  world: World,
  name: string,
): Outcome<State> {
  const table = tableOf(state);
  const key = findKey(table, name);
  if (key) return key.press(state, world, name);
  const change = table.type && changeBy(name);
  return change ? table.type!(state, world, change) : { state };
}

/** Why a key cannot work on a screen, as one sentence to the learner; null when it can. */
export function refusalOf<State extends ScreenState>(
  state: State,
  world: World,
  name: string,
): string | null {
  const table = tableOf(state);
  const key = findKey(table, name);
  if (key) return blockReason(key, screenOf(state).facts(state, world), world.noShell);
  return table.type || table.isSilent
    ? null
    : `${keyLabel(name)} does nothing here. Press ? for help.`;
}

/** Is the key in the table that is in use? */
export function hasKey(state: ScreenState, name: string): boolean {
  return findKey(tableOf(state), name) !== undefined;
}

/** The table of keys that is in use. */
export function tableOf<State extends ScreenState>(state: State): KeyTable<State, object> {
  const screen = screenOf(state);
  return screen.modes[screen.mode(state)]!;
}

function findKey<State>({ keys }: KeyTable<State, object>, name: string) {
  return keys.find((key) => key.keys.includes(name));
}

const wordKeys = /^(up|down|left|right|home|end|tab|shift\+tab|page(up|down)|ctrl\+.*)$/;

function changeBy(name: string): ((words: string) => string) | undefined {
  if (name === 'backspace') return (words) => [...words].slice(0, -1).join('');
  if (name === 'space') return (words) => `${words} `;
  return wordKeys.test(name) ? undefined : (words) => words + name;
}
