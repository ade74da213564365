import {
  acceptCompletion,
  closeCompletion,
  currentCompletions,
  moveCompletionSelection,
  selectedCompletion,
} from '@codemirror/autocomplete';
import { indentWithTab } from '@codemirror/commands';
import { type Extension, Prec } from '@codemirror/state';
import { type Command, keymap } from '@codemirror/view';

/** Accepts the selected completion, or else the first one. */
const complete: Command = (view) => {
  if (!selectedCompletion(view.state)) moveCompletionSelection(true)(view);
  return acceptCompletion(view);
};

/**
 * Closes the completion list. One that's still loading isn't visible, so it doesn't consume the
 * Esc.
 */
const closeList: Command = (view) => {
  const isVisible = currentCompletions(view.state).length > 0;
  return closeCompletion(view) && isVisible;
};

/**
 * Binds Tab and Esc. Esc closes whatever is open, or else calls `leave`. These bindings must come
 * before the autocompletion extension.
 */
export function editorKeys(leave: () => void): Extension {
  const leaveEditor: Command = () => {
    leave();
    return true;
  };
  return [
    Prec.highest(
      keymap.of([
        { key: 'Tab', run: complete },
        { key: 'Escape', run: closeList },
      ]),
    ),
    Prec.low(keymap.of([indentWithTab, { key: 'Escape', run: leaveEditor }])),
  ];
}

/**
 * Hides Option and AltGr symbol keystrokes from the shortcuts in `host`. Many layouts type `[` or
 * `@` that way, and Windows reports AltGr as Ctrl+Alt.
 */
export function protectAltSymbols(host: HTMLElement): void {
  const hide = (event: KeyboardEvent) => {
    if (event.altKey && !event.metaKey && /^[^a-zA-Z]$/u.test(event.key)) event.stopPropagation();
  };
  host.addEventListener('keydown', hide, { capture: true });
}
