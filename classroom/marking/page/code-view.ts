import type { WorkView } from '../marking-view.ts';
import { colourCode, type Token } from './colour-code.ts';
import { CommentBox, type Draft, type KeepComment } from './comment-box.ts';
import { make, makeButton } from './dom.ts';

/** What the code needs of the page around it. */
export interface CodeActions {
  /** How the comment on a line of a work is kept. */
  comment(work: WorkView, line: number): KeepComment;
  /** Comments that were used before. */
  phrases(): readonly string[];
}

/** The learner's code, with a comment below each line that has one. A click or Enter opens a line to be commented. */
export class CodeView {
  readonly #list = make('ol', { className: 'code', aria: { label: 'Code' } });
  readonly #legend = make('p', { className: 'legend quiet' });
  readonly element = make('main', {}, this.#legend, this.#list);
  #work: WorkView | undefined;
  #tokens: readonly Token[][] = [];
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
    this.#tokens = colourCode(work.code);
    if (isOther) this.#line = 1;
    this.#drafts.clear();
    this.#legend.replaceChildren(...drawLegend(work));
    this.#list.replaceChildren(...work.code.map((_, index) => this.#makeLine(index + 1)));
  }

  /** What is kept now, without touching a comment that is being written. */
  take(work: WorkView): void {
    const before = this.#work;
    this.#work = work;
    for (let line = 1; line <= work.code.length; line++)
      if (!this.#drafts.has(line) && before?.comments[line] !== work.comments[line])
        this.#redraw(line);
  }

  /** The arrow keys walk through the lines; one of them can be reached with Tab. */
  focusLine(line = this.#line): void {
    const lines = this.#list.querySelectorAll<HTMLElement>('.line');
    const next = Math.max(Math.min(line, lines.length), 1);
    lines[this.#line - 1]?.setAttribute('tabindex', '-1');
    this.#line = next;
    lines[next - 1]?.setAttribute('tabindex', '0');
    if (lines.length === 0) (document.activeElement as HTMLElement | null)?.blur();
    lines[next - 1]?.focus();
  }

  move(by: number): void {
    this.focusLine(this.#line + by);
  }

  /** Goes to where the next (1) or the previous (-1) passage of the learner's own begins. */
  moveToOwn(by: number): void {
    const own = this.#work?.own ?? [];
    const starts = own.flatMap((isOwn, index) => (isOwn && !own[index - 1] ? [index + 1] : []));
    const ahead = starts.filter((line) => (line - this.#line) * by > 0);
    this.focusLine(ahead.at(by > 0 ? 0 : -1));
    this.#list.children[this.#line - 1]?.scrollIntoView({ block: 'center' });
  }

  /** Opens the line in which the focus is. False where there is no such line. */
  write(line = this.#line): boolean {
    const row = this.#list.children[line - 1];
    if (!row) return false;
    this.focusLine(line);
    if (!this.#drafts.has(line)) {
      for (const draft of this.drafts) if (!draft.isRefused) void draft.save();
      row.querySelector('.note')?.remove();
      row.append(this.#makeEditor(line));
    }
    row.querySelector('textarea')!.focus();
    return true;
  }

  #makeLine(line: number): HTMLLIElement {
    const { code, comments, own } = this.#work!;
    const comment = comments[line];
    const about = `${own[line - 1] ? '' : ', from the stub'}${comment ? ', with a comment' : ''}`;
    const tokens = (this.#tokens[line - 1] ?? []).map(([text, kind]) =>
      kind ? make('span', { className: kind, textContent: text }) : text,
    );
    const button = make(
      'button',
      {
        type: 'button',
        className: own[line - 1] ? 'line own' : 'line',
        tabIndex: line === this.#line ? 0 : -1,
        onclick: () => this.write(line),
        aria: { label: `Line ${line}${about}: ${code[line - 1]!.trim()}` },
      },
      make('span', { textContent: String(line) }),
      make('span', {}, ...tokens),
    );
    return make('li', {}, button, comment ? make('div', { className: 'note' }, comment) : null);
  }

  #makeEditor(line: number): HTMLElement {
    const work = this.#work!;
    const box: CommentBox = new CommentBox(
      `Comment on line ${line}`,
      work.comments[line] ?? null,
      this.#actions.comment(work, line),
      () => {
        // The marker can have come back to the field while it was being saved.
        if (!box.field.isConnected || box.field === document.activeElement) return;
        this.#drafts.delete(line);
        this.#redraw(line);
      },
    );
    this.#drafts.set(line, box);
    const save = () => {
      this.focusLine(line);
      void box.save();
    };
    return make(
      'div',
      { className: 'note' },
      box.field,
      box.warning,
      makeButton('Save', save, 'Ctrl+Enter'),
      ' ',
      offerPhrases(this.#actions.phrases(), box.field),
    );
  }

  /** Shows the line as it is kept. */
  #redraw(line: number): void {
    const row = this.#list.children[line - 1];
    // The marker can already type elsewhere.
    const hasFocus = row?.contains(document.activeElement);
    row?.replaceWith(this.#makeLine(line));
    if (hasFocus) this.focusLine(line);
  }
}

function drawLegend({ code, own }: WorkView): (Node | string)[] {
  if (code.length === 0) return ['There is no code to show.'];
  const count = own.filter(Boolean).length;
  return [
    make('span', { className: 'own', textContent: `Written by the student: ${count}` }),
    ` From the stub: ${code.length - count} lines`,
  ];
}

function offerPhrases(phrases: readonly string[], field: HTMLTextAreaElement): HTMLElement | null {
  if (phrases.length === 0) return null;
  const used = make(
    'select',
    { aria: { label: 'Reuse an earlier comment' } },
    new Option('Reuse a comment…', ''),
    ...phrases.map((text) => new Option(text.slice(0, 80), text)),
  );
  used.onchange = () => {
    field.value = [field.value.trim(), used.value].filter(Boolean).join('\n');
    field.focus();
    field.dispatchEvent(new Event('input'));
  };
  return used;
}
