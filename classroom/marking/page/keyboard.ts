import { leavesField } from './comment-box.ts';

/** A key of the page. */
export interface Binding {
  /** As `KeyboardEvent.key` names them. */
  readonly keys: readonly string[];
  readonly help: string;
  /** Gets the place in `keys` of the one that was pressed. */
  act(index: number): void;
}

const fields = 'input, textarea, select';

/** The keys of the page. What is typed while the next work is on its way waits for it: it is neither lost nor given to the last one. */
export class Keyboard {
  readonly #bindings: readonly Binding[];
  readonly #leaveField: () => void;
  #holders = 0;
  #held: KeyboardEvent[] = [];

  constructor(bindings: readonly Binding[], leaveField: () => void) {
    this.#bindings = bindings;
    this.#leaveField = leaveField;
    document.addEventListener('keydown', (event) => this.#press(event));
  }

  /** Keys wait until `work` is done. */
  async holdDuring(work: () => Promise<void>): Promise<void> {
    this.#holders += 1;
    try {
      await work();
    } finally {
      this.#holders -= 1;
      if (this.#holders === 0) for (const event of this.#held.splice(0)) repeat(event);
    }
  }

  #press(event: KeyboardEvent): void {
    if ((event.target as Element).matches(fields)) {
      if (!leavesField(event)) return;
      event.preventDefault();
      this.#leaveField();
      return;
    }
    if (isShortcut(event) && !leavesField(event)) return;
    const binding = this.#bindings.find(({ keys }) => keys.includes(event.key));
    if (binding || this.#holders > 0) event.preventDefault();
    if (this.#holders > 0) this.#held.push(event);
    else binding?.act(binding.keys.indexOf(event.key));
  }
}

/** Many keyboards need AltGr for a bracket, which some systems report as Ctrl and Alt. */
function isShortcut(event: KeyboardEvent): boolean {
  return (event.ctrlKey || event.metaKey || event.altKey) && !event.getModifierState('AltGraph');
}

/** Presses a key again, where the focus is now. A browser types nothing for a key that a script sends. */
function repeat(event: KeyboardEvent): void {
  const { key } = event;
  const target = document.activeElement ?? document.body;
  if (!target.dispatchEvent(new KeyboardEvent('keydown', event))) return;
  if (!target.matches(fields)) {
    if (key === 'Enter' && !isShortcut(event)) (target as HTMLElement).click();
  } else if (key === 'Tab') {
    const all = [...document.querySelectorAll<HTMLElement>(fields)].filter(
      (one) => one.offsetParent,
    );
    all[all.indexOf(target as HTMLElement) + (event.shiftKey ? -1 : 1)]?.focus();
  } else if (key === 'Backspace') document.execCommand('delete');
  else if (key === 'Enter') document.execCommand('insertLineBreak');
  else if ([...key].length === 1) document.execCommand('insertText', false, key);
}
