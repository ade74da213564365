import type { Keymap } from './input/key-binding.ts';
import type { Mode } from './input/key-context.ts';
import type { ScreenState } from './screens/screen-state.ts';
import { screens } from './screens.ts';

/** Every keymap by mode, in the order that the help lists them. */
export const keymaps: ReadonlyMap<Mode, Keymap<ScreenState, object>> = collectKeymaps();

/** Several screens share the search keymap. It's listed once, after the last of them. */
function collectKeymaps() {
  const byMode = new Map<Mode, Keymap<ScreenState, object>>();
  for (const [mode, keymap] of screens.flatMap(({ modes }) => Object.entries(modes))) {
    byMode.delete(mode);
    byMode.set(mode, keymap);
  }
  return byMode;
}
