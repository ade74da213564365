import type { WorkView } from '../marking-view.ts';
import { CommentBox, type Draft, type SaveComment } from './comment-box.ts';
import { createButton, createElement } from './dom.ts';
import { highlightCode, type Token } from './highlight-code.ts';

/** Callbacks that the page provides to the code view. */
export interface CodeActions {
  /** Returns a function that saves the comment on the given line. */
  createCommentSaver(work: WorkView, line: number): SaveComment;
  /** Returns earlier comments that can be reused. */
  phrases(): readonly string[];
}

/**
 * Shows a student's code with inline comments. Clicking a line or pressing Enter opens a comment
 * editor.
 */
export class CodeView {
  readonly #list = createElement('ol', { className: 'code', aria: { label: 'Code' } });
  readonly #legend = createElement('p', { className: 'legend quiet' });
  readonly element = createElement('main', {}, this.#legend, this.#list);
  #work: WorkView | undefined;
  #tokens: readonly Token[][] = [];
  readonly #actions: CodeActions;
  readonly #drafts = new Map<number, Draft>();
  #line = 1;

  constructor(actions: CodeActions) {
    this.#actions = actions;
  }

  /** Comments that are being edited or failed to save. */
  get drafts(): Draft[] {
    return [...this.#drafts.values()];
  }

  show(work: WorkView): void {
    const isDifferentWork =
      work.learner !== this.#work?.learner || work.exercise !== this.#work.exercise;
    this.#work = work;
    this.#tokens = highlightCode(work.code);
    if (isDifferentWork) this.#line = 1;
    this.#drafts.clear();
    this.#legend.replaceChildren(...renderLegend(work));
    this.#list.replaceChildren(...work.code.map((_, index) => this.#renderLine(index + 1)));
  }

  /** Shows the latest saved comments, except on lines that are being edited. */
  update(work: WorkView): void {
    const before = this.#work;
    this.#work = work;
    for (let line = 1; line <= work.code.length; line++) {
      if (!this.#drafts.has(line) && before?.comments[line] !== work.comments[line])
        this.#rerenderLine(line);
    }
  }

  /** Focuses a line. Only that line is in the tab order; the arrow keys reach the others. */
  focusLine(line = this.#line): void {
    const lines = this.#list.querySelectorAll<HTMLElement>('.line');
    const next = Math.max(Math.min(line, lines.length), 1);
    lines[this.#line - 1]?.setAttribute('tabindex', '-1');
    this.#line = next;
    lines[next - 1]?.setAttribute('tabindex', '0');
    if (lines.length === 0) (document.activeElement as HTMLElement | null)?.blur();
    lines[next - 1]?.focus();
  }

  move(offset: number): void {
    this.focusLine(this.#line + offset);
  }

  /** Jumps to the next (1) or previous (-1) block of lines that the student wrote. */
  moveToStudentBlock(offset: number): void {
    const own = this.#work?.own ?? [];
    const starts = own.flatMap((isOwn, index) => (isOwn && !own[index - 1] ? [index + 1] : []));
    const ahead = starts.filter((line) => (line - this.#line) * offset > 0);
    this.focusLine(ahead.at(offset > 0 ? 0 : -1));
    this.#list.children[this.#line - 1]?.scrollIntoView({ block: 'center' });
  }

  /**
   * Opens the comment editor on a line, by default the focused one. Returns false if the line
   * doesn't exist.
   */
  editComment(line = this.#line): boolean {
    const row = this.#list.children[line - 1];
    if (!row) return false;
    this.focusLine(line);
    if (!this.#drafts.has(line)) {
      for (const draft of this.drafts) {
        if (!draft.hasError) void draft.save();
      }
      row.querySelector('.note')?.remove();
      row.append(this.#renderEditor(line));
    }
    row.querySelector('textarea')!.focus();
    return true;
  }

  #renderLine(line: number): HTMLLIElement {
    const { code, comments, own } = this.#work!;
    const comment = comments[line];
    const labelSuffix = `${own[line - 1] ? '' : ', from the stub'}${comment ? ', with a comment' : ''}`;
    const tokens = (this.#tokens[line - 1] ?? []).map(([text, kind]) =>
      kind ? createElement('span', { className: kind, textContent: text }) : text,
    );
    const button = createElement(
      'button',
      {
        type: 'button',
        className: own[line - 1] ? 'line own' : 'line',
        tabIndex: line === this.#line ? 0 : -1,
        onclick: () => this.editComment(line),
        aria: { label: `Line ${line}${labelSuffix}: ${code[line - 1]!.trim()}` },
      },
      createElement('span', { textContent: String(line) }),
      createElement('span', {}, ...tokens),
    );
    return createElement(
      'li',
      {},
      button,
      comment ? createElement('div', { className: 'note' }, comment) : null,
    );
  }

  #renderEditor(line: number): HTMLElement {
    const work = this.#work!;
    const editor: CommentBox = new CommentBox(
      `Comment on line ${line}`,
      work.comments[line] ?? null,
      this.#actions.createCommentSaver(work, line),
      () => {
        // The marker may have returned to the field during the save.
        if (!editor.field.isConnected || editor.field === document.activeElement) return;
        this.#drafts.delete(line);
        this.#rerenderLine(line);
      },
    );
    this.#drafts.set(line, editor);
    const save = () => {
      this.focusLine(line);
      void editor.save();
    };
    return createElement(
      'div',
      { className: 'note' },
      editor.field,
      editor.warning,
      createButton('Save', save, 'Ctrl+Enter'),
      ' ',
      renderPhrasePicker(this.#actions.phrases(), editor.field),
    );
  }

  /** Re-renders a line with its saved comment. */
  #rerenderLine(line: number): void {
    const row = this.#list.children[line - 1];
    // The marker may already be typing somewhere else.
    const hasFocus = row?.contains(document.activeElement);
    row?.replaceWith(this.#renderLine(line));
    if (hasFocus) this.focusLine(line);
  }
}

function renderLegend({ code, own }: WorkView): (Node | string)[] {
  if (code.length === 0) return ['There is no code to show.'];
  const count = own.filter(Boolean).length;
  return [
    createElement('span', { className: 'own', textContent: `Written by the student: ${count}` }),
    ` From the stub: ${code.length - count} lines`,
  ];
}

function renderPhrasePicker(
  phrases: readonly string[],
  field: HTMLTextAreaElement,
): HTMLElement | null {
  if (phrases.length === 0) return null;
  const picker = createElement(
    'select',
    { aria: { label: 'Reuse an earlier comment' } },
    new Option('Reuse a comment…', ''),
    ...phrases.map((text) => new Option(text.slice(0, 80), text)),
  );
  picker.onchange = () => {
    field.value = [field.value.trim(), picker.value].filter(Boolean).join('\n');
    field.focus();
    field.dispatchEvent(new Event('input'));
  };
  return picker;
}
