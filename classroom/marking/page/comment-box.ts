import { make } from './dom.ts';
import { pauseMs } from './server.ts';

/** Text that is being written. */
export interface Draft {
  /** Whether the marker was told why it is not kept. */
  readonly isRefused: boolean;
  /** Keeps it now; resolves with false when it is not kept. */
  save(): Promise<boolean>;
}

/**
 * Keeps a comment; null takes it back. `sent` went before and has no answer yet. Gives what stands there if somebody else was
 * quicker, why it failed, or undefined when it was kept.
 */
export type KeepComment = (
  text: string | null,
  was: string | null,
  sent?: string | null,
) => Promise<string | null | undefined | Error>;

/** A field whose text is kept while it is typed. It throws text away only when the marker was shown another person's text, and presses Esc. */
export class CommentBox implements Draft {
  readonly field = make('textarea');
  readonly warning = make('p', { className: 'warn', aria: { live: 'polite' } });
  readonly #keepComment: KeepComment;
  readonly #saved: () => void;
  #was: string | null;
  #isContested = false;
  #sending: { readonly text: string | null; readonly done: Promise<boolean> } | undefined;
  #resting: ReturnType<typeof setTimeout> | undefined;

  /** `saved` hears when `save` has kept all that the field holds. */
  constructor(label: string, was: string | null, keep: KeepComment, saved: () => void = () => {}) {
    this.#keepComment = keep;
    this.#saved = saved;
    this.#was = was;
    this.field.value = was ?? '';
    this.field.ariaLabel = label;
    this.field.oninput = () => {
      clearTimeout(this.#resting);
      // Who was told of another text decides alone whether to replace it.
      if (!this.#isContested) this.#resting = setTimeout(() => void this.#keep(), pauseMs);
    };
    this.field.onkeydown = (event) => {
      if (event.key === 'Escape' && this.#isContested) this.field.value = this.#was ?? '';
      if (leavesField(event)) void this.#leave();
    };
  }

  get isRefused(): boolean {
    return this.warning.textContent !== '';
  }

  /** Whether the field holds something that the class does not. */
  get isChanged(): boolean {
    return this.#sending !== undefined || this.#read() !== this.#was;
  }

  async save(): Promise<boolean> {
    const text = this.field.value;
    if (!(await this.#keep())) return false;
    if (this.field.value !== text) return this.save();
    this.#accept();
    this.#saved();
    return true;
  }

  /** Shows what is kept now, unless the marker is writing here. */
  take(text: string | null): void {
    if (this.isChanged || this.field === document.activeElement) return;
    this.#was = text;
    this.field.value = text ?? '';
  }

  /** The focus leaves at once, and comes back if the text is not kept and the marker writes nowhere else. */
  async #leave(): Promise<void> {
    if (!(await this.save()) && !document.activeElement?.matches('input, textarea'))
      this.field.focus();
  }

  #read(): string | null {
    return this.field.value.trim() || null;
  }

  /** Resolves with true when the text is kept. */
  #keep(): Promise<boolean> {
    clearTimeout(this.#resting);
    const text = this.#read();
    if (this.#sending?.text === text) return this.#sending.done;
    if (!this.isChanged) return Promise.resolve(true);
    const own = { text, done: this.#send(text, this.#sending?.text) };
    this.#sending = own;
    return own.done.finally(() => {
      if (this.#sending === own) this.#sending = undefined;
    });
  }

  async #send(text: string | null, sent?: string | null): Promise<boolean> {
    const now = await this.#keepComment(text, this.#was, sent);
    if (now instanceof Error) return this.#refuse(`Your text hasn't been saved. ${now.message}`);
    // A later text was faster.
    if (now !== undefined && this.#sending && this.#sending.text !== text) return true;
    this.#was = now === undefined ? text : now;
    if (now === undefined) return this.#accept();
    this.#isContested = true;
    return this.#refuse(
      `Someone else changed this in the meantime: “${now ?? '(deleted)'}”. Your text hasn't been saved. Press Ctrl+Enter to overwrite theirs, or Esc to keep theirs.`,
    );
  }

  #accept(): true {
    this.#isContested = false;
    this.warning.replaceChildren();
    return true;
  }

  #refuse(text: string): false {
    this.warning.textContent = text;
    return false;
  }
}

/** Esc and Ctrl+Enter end the writing in a field. */
export function leavesField({ key, ctrlKey, metaKey }: KeyboardEvent): boolean {
  return key === 'Escape' || (key === 'Enter' && (ctrlKey || metaKey));
}
