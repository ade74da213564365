import type { WorkView } from '../marking-view.ts';
import { make, makeButton } from './dom.ts';
import { pauseMs } from './server.ts';

/** What the code needs of the page around it. */
export interface CodeActions {
  /** Keeps a comment; null takes it back. Gives what stands there if somebody else was quicker, why it failed, or undefined when it was kept. */
  comment(
    line: number,
    text: string | null,
    was: string | null,
    sent?: string | null,
  ): Promise<string | null | undefined | Error>;
  /** Comments that were used before. */
  phrases(): readonly string[];
}

/** Text that is being written. */
export interface Draft {
  /** Whether the marker was told why it is not kept. */
  readonly isRefused: boolean;
  /** Keeps it now; resolves with false when it is not kept. */
  save(): Promise<boolean>;
}

/** The learner's code, with a comment below each line that has one. A click or Enter opens a line to be commented. */
export class CodeView {
  readonly element = make('ol', { className: 'code', aria: { label: 'Code' } });
  #work: WorkView | undefined;
  readonly #actions: CodeActions;
  readonly #drafts = new Map<number, Draft>();
  #line = 1;

  constructor(actions: CodeActions) {
    this.#actions = actions;
  }

  /** The comments that are being written, or could not be kept. */
  get drafts(): Draft[] {
    return [...this.#drafts.values()];
  }

  show(work: WorkView): void {
    const isOther = work.learner !== this.#work?.learner || work.exercise !== this.#work.exercise;
    this.#work = work;
    if (isOther) this.#line = 1;
    this.#drafts.clear();
    this.element.replaceChildren(
      ...work.code.map((text, index) => this.#makeLine(index + 1, text, work.comments[index + 1])),
    );
  }

  /** The arrow keys walk through the lines; one of them can be reached with Tab. */
  focusLine(line = this.#line): void {
    const lines = this.element.querySelectorAll<HTMLElement>('.line');
    const next = Math.min(Math.max(line, 1), lines.length);
    lines[this.#line - 1]?.setAttribute('tabindex', '-1');
    this.#line = next;
    lines[next - 1]?.setAttribute('tabindex', '0');
    lines[next - 1]?.focus();
  }

  move(by: number): void {
    this.focusLine(this.#line + by);
  }

  /** Opens the line in which the focus is. */
  write(line = this.#line): void {
    if (!this.#work || this.#drafts.has(line) || line > this.#work.code.length) return;
    for (const draft of this.drafts) if (!draft.isRefused) void draft.save();
    this.#line = line;
    const row = this.element.children[line - 1]!;
    row.querySelector('.note')?.remove();
    row.append(this.#makeEditor(line, this.#work.comments[line] ?? null));
    row.querySelector('textarea')!.focus();
  }

  #makeLine(line: number, text: string, comment: string | undefined): HTMLLIElement {
    const button = make(
      'button',
      {
        type: 'button',
        className: 'line',
        tabIndex: line === this.#line ? 0 : -1,
        onclick: () => this.write(line),
        aria: { label: `Line ${line}${comment ? ', with a comment' : ''}: ${text.trim()}` },
      },
      make('span', { textContent: String(line) }),
      make('span', { textContent: text || ' ' }),
    );
    return make('li', {}, button, comment ? make('div', { className: 'note' }, comment) : null);
  }

  #makeEditor(line: number, before: string | null): HTMLElement {
    let was = before;
    let resting: ReturnType<typeof setTimeout> | undefined;
    const warning = make('p', { className: 'warn', aria: { live: 'polite' } });
    const box = make('textarea', {
      value: before ?? '',
      aria: { label: `Comment on line ${line}` },
    });
    const phrases = this.#actions.phrases();
    const used = make(
      'select',
      {
        aria: { label: 'A comment that was used before' },
        onchange: () => {
          box.value = [box.value.trim(), used.value].filter(Boolean).join('\n');
          box.focus();
          box.dispatchEvent(new Event('input'));
        },
      },
      make('option', { value: '', textContent: 'Used before …' }),
      ...phrases.map((text) => make('option', { value: text, textContent: text.slice(0, 80) })),
    );
    let sending: { readonly text: string | null; readonly done: Promise<boolean> } | undefined;
    /** Resolves with true when the text is kept. */
    const keep = (): Promise<boolean> => {
      clearTimeout(resting);
      const text = box.value.trim() || null;
      if (sending?.text === text) return sending.done;
      if (!sending && text === was) return Promise.resolve(true);
      const done = send(text, sending?.text);
      const own = { text, done };
      sending = own;
      void done.finally(() => {
        if (sending === own) sending = undefined;
      });
      return done;
    };
    /** `sent` is what went before and has no answer yet: the page can be closed at that moment. */
    const send = async (text: string | null, sent?: string | null): Promise<boolean> => {
      const now = await this.#actions.comment(line, text, was, sent);
      if (now instanceof Error) {
        warning.textContent = `Your text was not kept yet. ${now.message}`;
        return false;
      }
      // A later text was faster.
      if (now !== undefined && sending && sending.text !== text) return true;
      was = now === undefined ? text : now;
      if (now === undefined) return true;
      warning.textContent = `Somebody else has written here meanwhile: “${now ?? 'nothing any more'}”. Your text was not kept yet. Save again to replace theirs.`;
      return false;
    };
    const save = async (): Promise<boolean> => {
      const text = box.value;
      if (!(await keep())) return false;
      if (box.value !== text) return save();
      if (box.isConnected) this.#close(line);
      return true;
    };
    this.#drafts.set(line, {
      save,
      get isRefused() {
        return warning.textContent !== '';
      },
    });
    box.oninput = () => {
      clearTimeout(resting);
      // Who was told of another text decides alone whether to replace it.
      if (warning.textContent === '') resting = setTimeout(() => void keep(), pauseMs);
    };
    box.onkeydown = (event) => {
      if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) void save();
      if (event.key !== 'Escape') return;
      box.value = before ?? '';
      void save();
    };
    return make(
      'div',
      { className: 'note' },
      box,
      warning,
      makeButton('Save', () => void save(), 'Ctrl+Enter'),
      ' ',
      phrases.length > 0 && used,
    );
  }

  /** Shows the line as it is kept. */
  #close(line: number): void {
    const { code, comments } = this.#work!;
    const row = this.element.children[line - 1]!;
    // The marker can already type elsewhere.
    const hasFocus = row.contains(document.activeElement);
    this.#drafts.delete(line);
    row.replaceWith(this.#makeLine(line, code[line - 1]!, comments[line]));
    if (hasFocus) this.focusLine(line);
  }

  /** What is kept now, without touching a comment that is being written. */
  take(work: WorkView): void {
    const before = this.#work;
    this.#work = work;
    work.code.forEach((text, index) => {
      const line = index + 1;
      if (this.#drafts.has(line) || before?.comments[line] === work.comments[line]) return;
      this.element.children[index]?.replaceWith(this.#makeLine(line, text, work.comments[line]));
    });
  }
}
