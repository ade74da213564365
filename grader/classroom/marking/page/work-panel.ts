import type { WorkView } from '../marking-view.ts';
import { make, makeButton } from './dom.ts';
import { PointsRow, type RowView } from './points-row.ts';
import type { Decide } from './server.ts';

/** Points, verdict and attempts beside the code of one work. */
export class WorkPanel {
  readonly element: HTMLElement;
  readonly rows: readonly PointsRow[];
  readonly #head = make('div');
  readonly #notes = make('div');
  readonly #choices = make('div');
  readonly #decide: Decide;
  #choicesShown = '';

  constructor(work: WorkView, decide: Decide) {
    this.#decide = decide;
    this.rows = listRows(work).map((row) => new PointsRow(row, decide));
    const table = make('table', {}, ...this.rows.map(({ element }) => element));
    const failures = work.failures.map(({ title, text }, index) =>
      make(
        'details',
        { open: index === 0 },
        make('summary', { textContent: title }),
        make('pre', { textContent: text }),
      ),
    );
    this.element = make('div', {}, this.#head, table, this.#choices, this.#notes, ...failures);
    this.take(work);
  }

  /** Shows what is kept now, without touching what is being written. */
  take(work: WorkView): void {
    this.#head.replaceChildren(
      make('h2', { textContent: tellPoints(work) }),
      make('p', { textContent: work.status }),
      ...work.questions.map((text) => make('p', { className: 'warn', textContent: text })),
    );
    for (const [index, row] of listRows(work).entries()) this.rows[index]?.take(row);
    // Drawn again only when they change: a button that is replaced under the mouse loses its click.
    const choices = `${work.chosen} ${work.excused}`;
    if (choices !== this.#choicesShown)
      this.#choices.replaceChildren(
        drawAttempts(work, this.#decide),
        drawExcuse(work, this.#decide),
      );
    this.#choicesShown = choices;
    this.#notes.replaceChildren(
      ...work.notes.map((note) => make('p', { className: 'quiet', textContent: note })),
    );
  }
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
    make('option', { value: '', textContent: 'as the assignment says' }),
    ...work.attempts.map((number) =>
      make('option', { value: String(number), textContent: `number ${number}` }),
    ),
  );
  choice.value = String(work.chosen ?? '');
  return make('p', {}, make('label', {}, 'The attempt that counts: ', choice));
}

function drawExcuse(work: WorkView, decide: Decide): HTMLElement {
  const word = work.excused ? 'Give a grade after all' : 'Excuse: no grade';
  const press = () => {
    const reason = work.excused
      ? ''
      : prompt('Why is this learner excused? Only you will read it.');
    if (reason !== null)
      void decide({ do: 'excuse', excused: !work.excused, reason, was: work.excused });
  };
  return make('p', {}, makeButton(word, press));
}
