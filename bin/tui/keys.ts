import type { Keymap } from './input/key-binding.ts';
import type { Mode } from './input/key-context.ts';
import type { ScreenState } from './screens/screen-state.ts';
import { screens } from './screens.ts';

/** Every table of keys by its mode, in the order of the help. */
export const keyTables: ReadonlyMap<Mode, Keymap<ScreenState, object>> = collectTables();

/** The search, which several screens have, comes once, after the last of them. */
function collectTables() {
  const tables = new Map<Mode, Keymap<ScreenState, object>>();
  for (const [mode, table] of screens.flatMap(({ modes }) => Object.entries(modes))) {
    tables.delete(mode);
    tables.set(mode, table);
  }
  return tables;
}
