import { isLeaveFieldKey } from './comment-box.ts';

/** A keyboard shortcut of the marking page. */
export interface Binding {
  /** Values of `KeyboardEvent.key`. */
  readonly keys: readonly string[];
  readonly help: string;
  /** Receives the index in `keys` of the key that was pressed. */
  run(index: number): void;
}

const fieldSelector = 'input, textarea, select';

/**
 * Handles the page's shortcuts. Keys pressed while the next submission loads are buffered, so
 * they're neither lost nor applied to the previous one.
 */
export class Keyboard {
  readonly #bindings: readonly Binding[];
  readonly #leaveField: () => void;
  #pendingTasks = 0;
  #buffered: KeyboardEvent[] = [];

  constructor(bindings: readonly Binding[], leaveField: () => void) {
    this.#bindings = bindings;
    this.#leaveField = leaveField;
    document.addEventListener('keydown', (event) => this.#handleKey(event));
  }

  /** Buffers keys until `task` finishes, then replays them. */
  async bufferDuring(task: () => Promise<void>): Promise<void> {
    this.#pendingTasks += 1;
    try {
      await task();
    } finally {
      this.#pendingTasks -= 1;
      if (this.#pendingTasks === 0) {
        for (const event of this.#buffered.splice(0)) replayKey(event);
      }
    }
  }

  #handleKey(event: KeyboardEvent): void {
    if ((event.target as Element).matches(fieldSelector)) {
      if (!isLeaveFieldKey(event)) return;
      event.preventDefault();
      this.#leaveField();
      return;
    }
    if (hasModifier(event) && !isLeaveFieldKey(event)) return;
    const binding = this.#bindings.find(({ keys }) => keys.includes(event.key));
    if (binding || this.#pendingTasks > 0) event.preventDefault();
    if (this.#pendingTasks > 0) this.#buffered.push(event);
    else binding?.run(binding.keys.indexOf(event.key));
  }
}

/**
 * Checks for Ctrl, Meta or Alt, but not AltGr. Many layouts need AltGr for brackets, and some
 * systems report it as Ctrl+Alt.
 */
function hasModifier(event: KeyboardEvent): boolean {
  return (event.ctrlKey || event.metaKey || event.altKey) && !event.getModifierState('AltGraph');
}

/**
 * Replays a key press on the focused element. Browsers ignore the default action of synthetic
 * events, so this emulates it.
 */
function replayKey(event: KeyboardEvent): void {
  const { key } = event;
  const target = document.activeElement ?? document.body;
  if (!target.dispatchEvent(new KeyboardEvent('keydown', event))) return;
  if (!target.matches(fieldSelector)) {
    if (key === 'Enter' && !hasModifier(event)) (target as HTMLElement).click();
  } else if (key === 'Tab') {
    const visibleFields = [...document.querySelectorAll<HTMLElement>(fieldSelector)].filter(
      (one) => one.offsetParent,
    );
    visibleFields[
      visibleFields.indexOf(target as HTMLElement) + (event.shiftKey ? -1 : 1)
    ]?.focus();
  } else if (key === 'Backspace') document.execCommand('delete');
  else if (key === 'Enter') document.execCommand('insertLineBreak');
  else if ([...key].length === 1) document.execCommand('insertText', false, key);
}
