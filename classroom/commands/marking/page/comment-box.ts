import { autosaveDelayMs } from './api-client.ts';
import { createElement } from './dom.ts';

/** An input whose content may not be saved yet. */
export interface Draft {
  /** Whether the input is showing a save error. */
  readonly hasError: boolean;
  /** Saves immediately. Resolves to false on failure. */
  save(): Promise<boolean>;
}

/**
 * Saves a comment, or deletes it if `text` is null. `was` is the last saved text the marker saw,
 * and `sent` is an earlier save that's still in flight.
 * Resolves to undefined on success, the current text if someone else changed it first, or an Error.
 */
export type SaveComment = (
  text: string | null,
  was: string | null,
  sent?: string | null,
) => Promise<string | null | undefined | Error>;

/**
 * A comment field that autosaves as the teacher types. Each save includes the last saved text that
 * this field knows, so the server can detect that someone else changed it. After such a conflict,
 * autosave stops until the teacher overwrites the other text with Ctrl+Enter or accepts it with
 * Esc, which is the only way that typed text is discarded.
 */
export class CommentBox implements Draft {
  readonly field = createElement('textarea');
  readonly warning = createElement('p', { className: 'warn', aria: { live: 'polite' } });
  readonly #saveComment: SaveComment;
  readonly #onSaved: () => void;
  #savedText: string | null;
  #hasConflict = false;
  #inFlight: { readonly text: string | null; readonly done: Promise<boolean> } | undefined;
  #autosaveTimer: ReturnType<typeof setTimeout> | undefined;

  /** `onSaved` is called once `save` has stored the field's entire content. */
  constructor(
    label: string,
    savedText: string | null,
    saveComment: SaveComment,
    onSaved: () => void = () => {},
  ) {
    this.#saveComment = saveComment;
    this.#onSaved = onSaved;
    this.#savedText = savedText;
    this.field.value = savedText ?? '';
    this.field.ariaLabel = label;
    this.field.oninput = () => {
      clearTimeout(this.#autosaveTimer);
      // Don't autosave during a conflict: only the marker can decide to overwrite the other text.
      if (!this.#hasConflict)
        this.#autosaveTimer = setTimeout(() => void this.#flush(), autosaveDelayMs);
    };
    this.field.onkeydown = (event) => {
      if (event.key === 'Escape' && this.#hasConflict) this.field.value = this.#savedText ?? '';
      if (isLeaveFieldKey(event)) void this.#leave();
    };
  }

  get hasError(): boolean {
    return this.warning.textContent !== '';
  }

  /** Whether the field has unsaved changes. */
  get isDirty(): boolean {
    return this.#inFlight !== undefined || this.#read() !== this.#savedText;
  }

  async save(): Promise<boolean> {
    const text = this.field.value;
    if (!(await this.#flush())) return false;
    if (this.field.value !== text) return this.save();
    this.#clearError();
    this.#onSaved();
    return true;
  }

  /** Shows the latest saved text, unless the marker is editing this field. */
  update(text: string | null): void {
    if (this.isDirty || this.field === document.activeElement) return;
    this.#savedText = text;
    this.field.value = text ?? '';
  }

  /**
   * Saves as the focus leaves. If that fails, refocuses the field unless the marker is typing
   * somewhere else.
   */
  async #leave(): Promise<void> {
    if (!(await this.save()) && !document.activeElement?.matches('input, textarea'))
      this.field.focus();
  }

  #read(): string | null {
    return this.field.value.trim() || null;
  }

  /** Sends the current text if it has changed. Resolves to true once it's saved. */
  #flush(): Promise<boolean> {
    clearTimeout(this.#autosaveTimer);
    const text = this.#read();
    if (this.#inFlight?.text === text) return this.#inFlight.done;
    if (!this.isDirty) return Promise.resolve(true);
    const request = { text, done: this.#send(text, this.#inFlight?.text) };
    this.#inFlight = request;
    return request.done.finally(() => {
      if (this.#inFlight === request) this.#inFlight = undefined;
    });
  }

  async #send(text: string | null, sent?: string | null): Promise<boolean> {
    const result = await this.#saveComment(text, this.#savedText, sent);
    if (result instanceof Error)
      return this.#showError(`Your text hasn't been saved. ${result.message}`);
    // A conflict for an outdated save can be ignored, because a newer save is in flight.
    if (result !== undefined && this.#inFlight && this.#inFlight.text !== text) return true;
    this.#savedText = result === undefined ? text : result;
    if (result === undefined) return this.#clearError();
    this.#hasConflict = true;
    return this.#showError(
      `Someone else changed this in the meantime: “${result ?? '(deleted)'}”. Your text hasn't been saved. Press Ctrl+Enter to overwrite theirs, or Esc to keep theirs.`,
    );
  }

  #clearError(): true {
    this.#hasConflict = false;
    this.warning.replaceChildren();
    return true;
  }

  #showError(text: string): false {
    this.warning.textContent = text;
    return false;
  }
}

/** Checks for Esc or Ctrl+Enter, which finish editing a field. */
export function isLeaveFieldKey({ key, ctrlKey, metaKey }: KeyboardEvent): boolean {
  return key === 'Escape' || (key === 'Enter' && (ctrlKey || metaKey));
}
