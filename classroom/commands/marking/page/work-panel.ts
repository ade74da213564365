import type { WorkView } from '../marking-view.ts';
import type { SaveDecision } from './api-client.ts';
import { CommentBox } from './comment-box.ts';
import { createButton, createElement } from './dom.ts';
import { ExtensionField } from './extension-field.ts';
import { PointsRow, type RowView } from './points-row.ts';

/** The panel next to the code, with points, the overall comment, the verdict and the history. */
export class WorkPanel {
  readonly element: HTMLElement;
  readonly overall: CommentBox;
  readonly #rows: readonly PointsRow[];
  readonly #extension: ExtensionField;
  readonly #head = createElement('div');
  readonly #withheld = createElement('div', { className: 'quiet' });
  readonly #notes = createElement('div');
  readonly #choices = createElement('div');
  readonly #saveDecision: SaveDecision;
  #renderedChoices = '';

  constructor(work: WorkView, saveDecision: SaveDecision) {
    this.#saveDecision = saveDecision;
    this.#rows = listRows(work).map((row) => new PointsRow(row, saveDecision));
    this.overall = new CommentBox('Overall comment', work.overall, async (text, was, sent) => {
      const result = await saveDecision({ do: 'overall', text, was, sent });
      if (result instanceof Error) return result;
      return result.saved ? undefined : result.work.overall;
    });
    this.#extension = new ExtensionField(
      renderHeading('Extension', 'for all exercises'),
      saveDecision,
    );
    this.element = createElement(
      'div',
      {},
      this.#head,
      createElement('table', {}, ...this.#rows.map(({ element }) => element)),
      this.#withheld,
      renderHeading('Overall comment', 'for all exercises; shown to the student'),
      this.overall.field,
      this.overall.warning,
      ...renderFailures(work),
      ...renderHelpers(work),
      this.#extension.element,
      this.#notes,
      this.#choices,
    );
    this.update(work);
  }

  /** All inputs that can hold unsaved changes. */
  get drafts(): (PointsRow | CommentBox | ExtensionField)[] {
    return [...this.#rows, this.overall, this.#extension];
  }

  /** Shows the latest saved state without disturbing edits in progress. */
  update(work: WorkView): void {
    this.#head.replaceChildren(
      createElement('h2', { textContent: formatPoints(work) }),
      createElement('p', {
        className: work.isDecided ? 'quiet' : 'warn',
        textContent: work.status,
      }),
      ...[...work.causes, ...work.questions].map((text) =>
        createElement('pre', { className: 'cause', textContent: text }),
      ),
    );
    for (const [index, row] of listRows(work).entries()) this.#rows[index]?.update(row);
    this.#withheld.replaceChildren(...work.withheld.map((text) => createElement('p', {}, text)));
    this.overall.update(work.overall);
    this.#extension.update(work);
    // Re-render only on a change, because replacing a button under the pointer swallows the click.
    const choices = `${work.chosen} ${work.excused}`;
    if (choices !== this.#renderedChoices)
      this.#choices.replaceChildren(
        renderAttemptPicker(work, this.#saveDecision),
        renderExcuseButton(work, this.#saveDecision),
      );
    this.#renderedChoices = choices;
    this.#notes.replaceChildren(...renderNotes(work), ...renderHistory(work));
  }
}

function renderHeading(title: string, hint = ''): HTMLElement {
  return createElement(
    'h3',
    {},
    `${title} `,
    createElement('small', { className: 'quiet', textContent: hint }),
  );
}

function renderFailures({ failures }: WorkView): HTMLElement[] {
  if (failures.length === 0) return [];
  const details = failures.map(({ title, text }, index) =>
    createElement(
      'details',
      { open: index === 0 },
      createElement('summary', {}, title),
      createElement('pre', {}, text),
    ),
  );
  return [
    renderHeading(`Failed tests: ${failures.length}`, 'with full details for you'),
    ...details,
  ];
}

function renderHelpers({ helpers }: WorkView): HTMLElement[] {
  if (helpers.length === 0) return [];
  const details = helpers.map(({ path, text }) =>
    createElement(
      'details',
      {},
      createElement('summary', {}, path),
      createElement('pre', {}, text),
    ),
  );
  return [renderHeading('Imported files'), ...details];
}

function renderNotes({ notes }: WorkView): HTMLElement[] {
  if (notes.length === 0) return [];
  return [
    renderHeading('Notes', 'as shown to the student'),
    ...notes.map((note) => createElement('p', { className: 'quiet' }, note)),
  ];
}

function renderHistory({ history }: WorkView): HTMLElement[] {
  if (history.length === 0) return [];
  const entries = history.map(({ when, author, text }) =>
    createElement(
      'li',
      {},
      createElement('small', { className: 'quiet' }, `${when}, ${author}`),
      text,
    ),
  );
  return [
    renderHeading('History', 'visible only to teachers'),
    createElement('ol', {}, ...entries.reverse()),
  ];
}

function formatPoints({ excused, isDecided, points, of }: WorkView): string {
  if (excused) return 'No grade: excused';
  return isDecided ? `${points} of ${of} points` : 'No grade yet';
}

/** Returns one row for the whole exercise and one for each test group. */
function listRows({ of, percentOff, override, groups }: WorkView): RowView[] {
  return [
    { group: null, computed: `of ${of}`, maxPoints: of, of, percentOff, override },
    ...groups.map(({ group, good, all, earned, worth, override: groupOverride }) => ({
      group,
      computed: `${good}/${all} tests, ${earned} of ${worth}`,
      maxPoints: worth,
      of,
      percentOff: 0,
      override: groupOverride,
    })),
  ];
}

function renderAttemptPicker(work: WorkView, saveDecision: SaveDecision): HTMLElement | string {
  if (work.attempts.length < 2) return '';
  const choice = createElement(
    'select',
    {
      onchange: () =>
        void saveDecision({
          do: 'attempt',
          attempt: choice.value === '' ? null : Number(choice.value),
          reason: '',
          was: work.chosen,
        }),
    },
    createElement('option', { value: '', textContent: "follow the assignment's rule" }),
    ...work.attempts.map((number) =>
      createElement('option', { value: String(number), textContent: `attempt ${number}` }),
    ),
  );
  choice.value = String(work.chosen ?? '');
  return createElement('p', {}, createElement('label', {}, 'Attempt that counts: ', choice));
}

function renderExcuseButton(work: WorkView, saveDecision: SaveDecision): HTMLElement {
  const label = work.excused ? 'Restore grade' : 'Excuse (no grade)';
  const onClick = () => {
    const reason = work.excused
      ? ''
      : prompt('Why is this student excused? Only you will see the reason.');
    if (reason !== null)
      void saveDecision({ do: 'excuse', excused: !work.excused, reason, was: work.excused });
  };
  return createElement('p', {}, createButton(label, onClick));
}
