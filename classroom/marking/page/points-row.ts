import type { GivenByHand } from '../marking-view.ts';
import { make, makeButton } from './dom.ts';
import { type Decide, pauseMs } from './server.ts';

/** The whole exercise, or a group of its tests, as the class has it. */
export interface RowView {
  readonly group: string | null;
  /** What the tests give, in words. */
  readonly computed: string;
  readonly most: number;
  /** Percent that lateness costs; 0 for a group. */
  readonly percentOff: number;
  readonly override: GivenByHand | null;
}

const decimal = /^(?:\d+[.,]?\d{0,2}|[.,]\d{1,2})$/;

/** Points by hand with their reason. The fields stay while the class changes, so that nothing that is being typed gets lost. */
export class PointsRow {
  readonly element: HTMLElement;
  readonly #points = make('input', { inputMode: 'decimal', placeholder: '–' });
  readonly #reason = make('input', {
    placeholder: 'Reason (shown to the student)',
    className: 'wide',
  });
  readonly #waived = make('input', { type: 'checkbox' });
  readonly #penalty = make('span');
  readonly #late = make('label', {}, this.#waived, this.#penalty);
  readonly #computed = make('td');
  readonly #warning = make('p', { className: 'warn', aria: { live: 'polite' } });
  readonly #decide: Decide;
  #view: RowView;
  /** More than full points that the marker has confirmed. */
  #bonus: number | null = null;
  #sending:
    | { readonly points: number | null; readonly fields: string; readonly done: Promise<boolean> }
    | undefined;
  #resting: ReturnType<typeof setTimeout> | undefined;

  constructor(view: RowView, decide: Decide) {
    this.#view = view;
    this.#decide = decide;
    const name = view.group ?? 'Whole exercise';
    this.#points.ariaLabel = `Manual points for ${name}`;
    this.#reason.ariaLabel = `Reason for manual points for ${name}`;
    this.#showPenalty(view);
    this.element = make(
      'tbody',
      {},
      make(
        'tr',
        {},
        make('td', { textContent: name }),
        this.#computed,
        make('td', {}, this.#points),
      ),
      make(
        'tr',
        { className: 'reason' },
        make('td', { colSpan: 3 }, this.#reason, this.#late, this.#warning),
      ),
    );
    for (const field of [this.#points, this.#reason, this.#waived])
      field.onchange = () => void this.save();
    // Points are not kept while they are typed: 6 is on the way to 60.
    this.#points.oninput = () => this.#warning.replaceChildren();
    this.#reason.oninput = () => {
      clearTimeout(this.#resting);
      if (!this.isRefused) this.#resting = setTimeout(() => void this.save(), pauseMs);
    };
    // A field that ends with the text it began with sends no `change`.
    this.#points.onblur = () => void (this.isRefused || this.save());
    this.element.onkeydown = ({ key }) => {
      if (key === 'Escape' && this.isRefused) this.#fill();
    };
    this.#fill();
  }

  /** Whether the fields hold something that the class does not. */
  get isChanged(): boolean {
    return this.#describeFields() !== describe(this.#view.override);
  }

  /** Whether the marker was told why the fields are not kept. */
  get isRefused(): boolean {
    return this.#warning.textContent !== '';
  }

  /** Shows what is kept now. A row that is being changed keeps what its marker saw, so that they replace nothing unseen. */
  take(view: RowView): void {
    this.#showPenalty(view);
    if (this.isChanged || this.#sending) return;
    this.#view = view;
    if (this.isChanged) this.#fill();
    this.#computed.textContent = view.computed;
  }

  /** Keeps the fields. Resolves with false when they are not kept: the row says why. */
  save(): Promise<boolean> {
    clearTimeout(this.#resting);
    const fields = this.#describeFields();
    if (this.#sending?.fields === fields) return this.#sending.done;
    const problem = this.#findProblem();
    this.#warning.replaceChildren(...(problem ?? []));
    if (problem) return Promise.resolve(false);
    if (!this.#sending && !this.isChanged) return Promise.resolve(true);
    const done = this.#send(fields, this.#sending?.points);
    this.#sending = { points: this.#readPoints(), fields, done };
    return done;
  }

  /** `sent` is what went before and has no answer yet. */
  async #send(fields: string, sent?: number | null): Promise<boolean> {
    const { group, override, most } = this.#view;
    const points = this.#readPoints();
    const answer = await this.#decide({
      do: 'points',
      group,
      points,
      reason: this.#reason.value.trim(),
      bonus: points !== null && points > most,
      latePenalty: group !== null || !this.#waived.checked,
      was: override?.points ?? null,
      ...(sent === undefined ? { wasReason: override?.reason ?? '' } : { sent }),
    });
    // Later fields are on their way.
    if (this.#sending?.fields !== fields) return this.#sending?.done ?? !this.isChanged;
    this.#sending = undefined;
    if (answer instanceof Error) return this.#refuse(`Not saved: ${answer.message}`);
    const now =
      (group === null ? answer.work : answer.work.groups.find((each) => each.group === group))
        ?.override ?? null;
    this.#view = { ...this.#view, override: now };
    // The reason goes with the points that are taken back.
    if (answer.kept && !now && this.#describeFields() === fields) this.#fill();
    if (answer.kept) return true;
    const theirs = now ? `${now.points} points, “${now.reason}”` : 'no manual points';
    return this.#refuse(
      `Not saved: someone else just changed this to ${theirs}. Press Esc to keep theirs.`,
    );
  }

  #refuse(text: string): false {
    this.#warning.replaceChildren(
      `${text} `,
      makeButton('Save again', () => void this.save()),
    );
    return false;
  }

  /** Why the fields cannot be kept; null when they can. */
  #findProblem(): (string | Node)[] | null {
    const { most, override } = this.#view;
    const points = this.#readPoints();
    if (points === null) {
      const reason = this.#reason.value.trim();
      if (reason === '' || reason === oneLine(override?.reason ?? '')) return null;
      return ['Not saved yet: a reason needs points. Enter them, or press Esc.'];
    }
    if (points === override?.points) return null;
    if (!decimal.test(this.#points.value.trim()))
      return [`Not saved: “${this.#points.value}” is not a number from 0 to ${most}, such as 0.5.`];
    if (points <= most || points === this.#bonus) return null;
    const confirm = () => {
      this.#bonus = points;
      void this.save();
    };
    return [
      `Not saved: ${points} points is more than the maximum of ${most}. `,
      makeButton(`Award ${points} as a bonus`, confirm),
    ];
  }

  #readPoints(): number | null {
    const text = this.#points.value.trim();
    return text === '' ? null : Number(text.replace(',', '.'));
  }

  #describeFields(): string {
    const points = this.#readPoints();
    const reason = this.#reason.value.trim();
    if (points === null) return reason === '' ? describe(null) : `no points: ${reason}`;
    return describe({ points, reason, isFinal: this.#waived.checked });
  }

  /** An extension or another attempt changes it. */
  #showPenalty({ percentOff }: RowView): void {
    this.#late.hidden = percentOff === 0;
    this.#penalty.textContent = ` Waive the ${percentOff}% late penalty`;
  }

  #fill(): void {
    const { override, computed } = this.#view;
    this.#points.value = String(override?.points ?? '');
    this.#reason.value = oneLine(override?.reason ?? '');
    this.#waived.checked = override?.isFinal ?? false;
    this.#computed.textContent = computed;
    this.#warning.replaceChildren();
  }
}

function describe(given: GivenByHand | null): string {
  return given ? `${given.points} ${given.isFinal} ${oneLine(given.reason)}` : '';
}

/** A reason from the command line can have several lines, and a field has one. */
function oneLine(text: string): string {
  return text.replace(/[\r\n]+/g, ' ').trim();
}
