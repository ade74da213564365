import type { WorkView } from '../marking-view.ts';
import type { SaveDecision } from './api-client.ts';
import { type Draft, isLeaveFieldKey } from './comment-box.ts';
import { createElement } from './dom.ts';

/**
 * The input for a student's deadline extension. It isn't autosaved during typing, because a
 * half-typed date means something else.
 */
export class ExtensionField implements Draft {
  readonly element: HTMLElement;
  readonly #field = createElement('input', {
    placeholder: '48h, 2d or a date',
    aria: { label: 'Extension' },
  });
  readonly #deadline = createElement('span', { className: 'quiet' });
  readonly #warning = createElement('p', { className: 'warn', aria: { live: 'polite' } });
  readonly #saveDecision: SaveDecision;
  #savedText: string | null = null;
  #inFlight: Promise<boolean> | undefined;

  constructor(heading: HTMLElement, saveDecision: SaveDecision) {
    this.#saveDecision = saveDecision;
    const line = createElement('div', { className: 'extension' }, this.#field, this.#deadline);
    this.element = createElement('div', {}, heading, line, this.#warning);
    this.#field.onchange = () => void this.save();
    this.#field.onkeydown = (event) => {
      if (event.key === 'Escape' && this.hasError) this.#field.value = this.#savedText ?? '';
      if (isLeaveFieldKey(event) || event.key === 'Enter') void this.save();
    };
  }

  get hasError(): boolean {
    return this.#warning.textContent !== '';
  }

  get isDirty(): boolean {
    return this.#read() !== this.#savedText;
  }

  async save(): Promise<boolean> {
    while (this.#inFlight) await this.#inFlight;
    this.#warning.replaceChildren();
    if (!this.isDirty) return true;
    this.#inFlight = this.#send().finally(() => {
      this.#inFlight = undefined;
    });
    return this.#inFlight;
  }

  /** Shows the latest saved extension, unless the marker is editing it. */
  update({ deadline, extended }: WorkView): void {
    this.element.hidden = deadline === null;
    this.#deadline.textContent = `Due ${deadline}`;
    if (this.isDirty) return;
    this.#savedText = extended;
    this.#field.value = extended ?? '';
  }

  #read(): string | null {
    const text = this.#field.value.trim();
    return text === '' || text === 'none' ? null : text;
  }

  async #send(): Promise<boolean> {
    const text = this.#read();
    const result = await this.#saveDecision({ do: 'extend', text, was: this.#savedText });
    if (result instanceof Error) {
      this.#warning.textContent = result.message;
      return false;
    }
    this.#savedText = result.work.extended;
    // Shortening a team's extension can bring back the student's own.
    if (result.saved && this.#read() === text) this.#field.value = this.#savedText ?? '';
    if (!result.saved)
      this.#warning.textContent = `Someone else set this to “${this.#savedText ?? 'none'}” in the meantime. Press Enter to overwrite it, or Esc to keep it.`;
    return result.saved;
  }
}
