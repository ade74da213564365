import type { WorkView } from '../marking-view.ts';
import { type Draft, leavesField } from './comment-box.ts';
import { make } from './dom.ts';
import type { Decide } from './server.ts';

/** A learner's extension by hand. It is kept when the marker leaves the field, because half of a date means something else. */
export class ExtensionField implements Draft {
  readonly element: HTMLElement;
  readonly #field = make('input', {
    placeholder: '48h, 2d or a date',
    aria: { label: 'Extension' },
  });
  readonly #deadline = make('span', { className: 'quiet' });
  readonly #warning = make('p', { className: 'warn', aria: { live: 'polite' } });
  readonly #decide: Decide;
  #was: string | null = null;
  #sending: Promise<boolean> | undefined;

  constructor(heading: HTMLElement, decide: Decide) {
    this.#decide = decide;
    const line = make('div', { className: 'extension' }, this.#field, this.#deadline);
    this.element = make('div', {}, heading, line, this.#warning);
    this.#field.onchange = () => void this.save();
    this.#field.onkeydown = (event) => {
      if (event.key === 'Escape' && this.isRefused) this.#field.value = this.#was ?? '';
      if (leavesField(event) || event.key === 'Enter') void this.save();
    };
  }

  get isRefused(): boolean {
    return this.#warning.textContent !== '';
  }

  get isChanged(): boolean {
    return this.#read() !== this.#was;
  }

  async save(): Promise<boolean> {
    while (this.#sending) await this.#sending;
    this.#warning.replaceChildren();
    if (!this.isChanged) return true;
    this.#sending = this.#send().finally(() => {
      this.#sending = undefined;
    });
    return this.#sending;
  }

  /** Shows what is kept now, unless the marker is writing here. */
  take({ deadline, extended }: WorkView): void {
    this.element.hidden = deadline === null;
    this.#deadline.textContent = `Due ${deadline}`;
    if (this.isChanged) return;
    this.#was = extended;
    this.#field.value = extended ?? '';
  }

  #read(): string | null {
    const text = this.#field.value.trim();
    return text === '' || text === 'none' ? null : text;
  }

  async #send(): Promise<boolean> {
    const answer = await this.#decide({ do: 'extend', text: this.#read(), was: this.#was });
    if (answer instanceof Error) {
      this.#warning.textContent = answer.message;
      return false;
    }
    this.#was = answer.work.extended;
    if (!answer.kept)
      this.#warning.textContent = `Someone else set this to “${this.#was ?? 'none'}” in the meantime. Press Enter to overwrite it, or Esc to keep it.`;
    return answer.kept;
  }
}
