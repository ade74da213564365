import type { WorkView } from '../marking-view.ts';
import { CommentBox } from './comment-box.ts';
import { make, makeButton } from './dom.ts';
import { ExtensionField } from './extension-field.ts';
import { PointsRow, type RowView } from './points-row.ts';
import type { Decide } from './server.ts';

/** Points, the overall comment, the verdict and the history beside the code of one work. */
export class WorkPanel {
  readonly element: HTMLElement;
  readonly overall: CommentBox;
  readonly #rows: readonly PointsRow[];
  readonly #extension: ExtensionField;
  readonly #head = make('div');
  readonly #notes = make('div');
  readonly #choices = make('div');
  readonly #decide: Decide;
  #choicesShown = '';

  constructor(work: WorkView, decide: Decide) {
    this.#decide = decide;
    this.#rows = listRows(work).map((row) => new PointsRow(row, decide));
    this.overall = new CommentBox('Overall comment', work.overall, async (text, was, sent) => {
      const answer = await decide({ do: 'overall', text, was, sent });
      if (answer instanceof Error) return answer;
      return answer.kept ? undefined : answer.work.overall;
    });
    this.#extension = new ExtensionField(drawHeading('Extension', 'for all exercises'), decide);
    this.element = make(
      'div',
      {},
      this.#head,
      make('table', {}, ...this.#rows.map(({ element }) => element)),
      drawHeading('Overall comment', 'for all exercises; shown to the student'),
      this.overall.field,
      this.overall.warning,
      ...drawFailures(work),
      this.#extension.element,
      this.#notes,
      this.#choices,
    );
    this.take(work);
  }

  /** All fields that can hold something which is not kept yet. */
  get drafts(): (PointsRow | CommentBox | ExtensionField)[] {
    return [...this.#rows, this.overall, this.#extension];
  }

  /** Shows what is kept now, without touching what is being written. */
  take(work: WorkView): void {
    this.#head.replaceChildren(
      make('h2', { textContent: tellPoints(work) }),
      make('p', { className: work.isDecided ? 'quiet' : 'warn', textContent: work.status }),
      ...[...work.causes, ...work.questions].map((text) =>
        make('pre', { className: 'cause', textContent: text }),
      ),
    );
    for (const [index, row] of listRows(work).entries()) this.#rows[index]?.take(row);
    this.overall.take(work.overall);
    this.#extension.take(work);
    // Drawn again only when they change: a button that is replaced under the mouse loses its click.
    const choices = `${work.chosen} ${work.excused}`;
    if (choices !== this.#choicesShown)
      this.#choices.replaceChildren(
        drawAttempts(work, this.#decide),
        drawExcuse(work, this.#decide),
      );
    this.#choicesShown = choices;
    this.#notes.replaceChildren(...drawNotes(work), ...drawHistory(work));
  }
}

function drawHeading(title: string, hint = ''): HTMLElement {
  return make('h3', {}, `${title} `, make('small', { className: 'quiet', textContent: hint }));
}

function drawFailures({ failures }: WorkView): HTMLElement[] {
  if (failures.length === 0) return [];
  const details = failures.map(({ title, text }, index) =>
    make('details', { open: index === 0 }, make('summary', {}, title), make('pre', {}, text)),
  );
  return [drawHeading(`Failed tests: ${failures.length}`, 'with full details for you'), ...details];
}

function drawNotes({ notes }: WorkView): HTMLElement[] {
  if (notes.length === 0) return [];
  return [
    drawHeading('Notes', 'as shown to the student'),
    ...notes.map((note) => make('p', { className: 'quiet' }, note)),
  ];
}

function drawHistory({ history }: WorkView): HTMLElement[] {
  if (history.length === 0) return [];
  const entries = history.map(({ when, author, text }) =>
    make('li', {}, make('small', { className: 'quiet' }, `${when}, ${author}`), text),
  );
  return [drawHeading('History', 'visible only to teachers'), make('ol', {}, ...entries.reverse())];
}

function tellPoints({ excused, isDecided, points, of }: WorkView): string {
  if (excused) return 'No grade: excused';
  return isDecided ? `${points} of ${of} points` : 'No grade yet';
}

/** One row for the whole exercise, and one for each group of tests. */
function listRows({ of, percentOff, override, groups }: WorkView): RowView[] {
  return [
    { group: null, computed: `of ${of}`, most: of, percentOff, override },
    ...groups.map(({ group, good, all, earned, worth, override: own }) => ({
      group,
      computed: `${good}/${all} tests, ${earned} of ${worth}`,
      most: worth,
      percentOff: 0,
      override: own,
    })),
  ];
}

function drawAttempts(work: WorkView, decide: Decide): HTMLElement | string {
  if (work.attempts.length < 2) return '';
  const choice = make(
    'select',
    {
      onchange: () =>
        void decide({
          do: 'attempt',
          attempt: choice.value === '' ? null : Number(choice.value),
          reason: '',
          was: work.chosen,
        }),
    },
    make('option', { value: '', textContent: "follow the assignment's rule" }),
    ...work.attempts.map((number) =>
      make('option', { value: String(number), textContent: `attempt ${number}` }),
    ),
  );
  choice.value = String(work.chosen ?? '');
  return make('p', {}, make('label', {}, 'Attempt that counts: ', choice));
}

function drawExcuse(work: WorkView, decide: Decide): HTMLElement {
  const word = work.excused ? 'Restore grade' : 'Excuse (no grade)';
  const press = () => {
    const reason = work.excused
      ? ''
      : prompt('Why is this student excused? Only you will see the reason.');
    if (reason !== null)
      void decide({ do: 'excuse', excused: !work.excused, reason, was: work.excused });
  };
  return make('p', {}, makeButton(word, press));
}
