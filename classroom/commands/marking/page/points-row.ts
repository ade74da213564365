import type { ManualPoints } from '../marking-view.ts';
import { autosaveDelayMs, type SaveDecision } from './api-client.ts';
import { createButton, createElement } from './dom.ts';

/** The saved state of one row in the points table: the whole exercise or one test group. */
export interface RowView {
  readonly group: string | null;
  /** The test results, formatted. */
  readonly computed: string;
  readonly maxPoints: number;
  /** What the whole exercise is worth. */
  readonly of: number;
  /** The late penalty in percent. Always 0 for a group. */
  readonly percentOff: number;
  readonly override: ManualPoints | null;
}

const decimalPattern = /^(?:\d+[.,]?\d{0,2}|[.,]\d{1,2})$/;

/**
 * A row on the marking page for entering manual points and their reason. It saves when a field
 * changes, and sends along the values that the teacher last saw, so that the server can reject an
 * overwrite of someone else's change. The fields are serialized to one string to detect unsaved
 * changes and outdated responses. The elements are reused across updates, so typed text isn't lost.
 */
export class PointsRow {
  readonly element: HTMLElement;
  readonly #points = createElement('input', { inputMode: 'decimal', placeholder: '–' });
  readonly #reason = createElement('input', {
    placeholder: 'Reason (shown to the student)',
    className: 'wide',
  });
  readonly #waived = createElement('input', { type: 'checkbox' });
  readonly #penalty = createElement('span');
  readonly #late = createElement('label', {}, this.#waived, this.#penalty);
  readonly #computed = createElement('td');
  readonly #warning = createElement('p', { className: 'warn', aria: { live: 'polite' } });
  readonly #saveDecision: SaveDecision;
  #view: RowView;
  /** A value above the maximum that the marker has confirmed. */
  #confirmedBonus: number | null = null;
  #inFlight:
    | { readonly points: number | null; readonly fields: string; readonly done: Promise<boolean> }
    | undefined;
  #autosaveTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(view: RowView, saveDecision: SaveDecision) {
    this.#view = view;
    this.#saveDecision = saveDecision;
    const name = view.group ?? 'Whole exercise';
    this.#points.ariaLabel = `Manual points for ${name}`;
    this.#reason.ariaLabel = `Reason for manual points for ${name}`;
    this.#showPenalty(view);
    this.element = createElement(
      'tbody',
      {},
      createElement(
        'tr',
        {},
        createElement('td', { textContent: name }),
        this.#computed,
        createElement('td', {}, this.#points),
      ),
      createElement(
        'tr',
        { className: 'reason' },
        createElement('td', { colSpan: 3 }, this.#reason, this.#late, this.#warning),
      ),
    );
    for (const field of [this.#points, this.#reason, this.#waived])
      field.onchange = () => void this.save();
    // Don't autosave points: "6" may be the start of "60".
    this.#points.oninput = () => this.#warning.replaceChildren();
    this.#reason.oninput = () => {
      clearTimeout(this.#autosaveTimer);
      if (!this.hasError) this.#autosaveTimer = setTimeout(() => void this.save(), autosaveDelayMs);
    };
    // No `change` event fires if the field ends up with its original text.
    this.#points.onblur = () => void (this.hasError || this.save());
    this.element.onkeydown = ({ key }) => {
      if (key === 'Escape' && this.hasError) this.#resetFields();
    };
    this.#resetFields();
  }

  /** Whether the fields have unsaved changes. */
  get isDirty(): boolean {
    return this.#serializeFields() !== serializeOverride(this.#view.override);
  }

  /** Whether the row is showing a save error. */
  get hasError(): boolean {
    return this.#warning.textContent !== '';
  }

  /**
   * Shows the latest saved state. A row that's being edited keeps the state the marker saw, so they
   * can't overwrite a change unknowingly.
   */
  update(view: RowView): void {
    this.#showPenalty(view);
    if (this.isDirty || this.#inFlight) return;
    this.#view = view;
    if (this.isDirty) this.#resetFields();
    this.#computed.textContent = view.computed;
  }

  /** Saves the fields. On failure, shows the error in the row and resolves to false. */
  save(): Promise<boolean> {
    clearTimeout(this.#autosaveTimer);
    const fields = this.#serializeFields();
    if (this.#inFlight?.fields === fields) return this.#inFlight.done;
    const problem = this.#validate();
    this.#warning.replaceChildren(...(problem ?? []));
    if (problem) return Promise.resolve(false);
    if (!this.#inFlight && !this.isDirty) return Promise.resolve(true);
    const done = this.#send(fields, this.#inFlight?.points);
    this.#inFlight = { points: this.#readPoints(), fields, done };
    return done;
  }

  /** `sent` is the value of an earlier save that's still in flight. */
  async #send(fields: string, sent?: number | null): Promise<boolean> {
    const { group, override, maxPoints, of } = this.#view;
    const points = this.#readPoints();
    const result = await this.#saveDecision({
      do: 'points',
      group,
      points,
      of,
      reason: this.#reason.value.trim(),
      bonus: points !== null && points > maxPoints,
      latePenalty: group !== null || !this.#waived.checked,
      was: override?.points ?? null,
      ...(sent === undefined ? { wasReason: override?.reason ?? '' } : { sent }),
    });
    // A later save has superseded this one.
    if (this.#inFlight?.fields !== fields) return this.#inFlight?.done ?? !this.isDirty;
    this.#inFlight = undefined;
    if (result instanceof Error) return this.#showError(`Not saved: ${result.message}`);
    const current =
      (group === null ? result.work : result.work.groups.find((each) => each.group === group))
        ?.override ?? null;
    this.#view = { ...this.#view, override: current };
    // Removing the points also clears the reason.
    if (result.saved && !current && this.#serializeFields() === fields) this.#resetFields();
    if (result.saved) return true;
    const theirs = current ? `${current.points} points, “${current.reason}”` : 'no manual points';
    return this.#showError(
      `Not saved: someone else just changed this to ${theirs}. Press Esc to keep theirs.`,
    );
  }

  #showError(text: string): false {
    this.#warning.replaceChildren(
      `${text} `,
      createButton('Save again', () => void this.save()),
    );
    return false;
  }

  /** Returns the validation error to show, or null if the fields are valid. */
  #validate(): (string | Node)[] | null {
    const { maxPoints, override } = this.#view;
    const points = this.#readPoints();
    if (points === null) {
      const reason = this.#reason.value.trim();
      if (reason === '' || reason === toSingleLine(override?.reason ?? '')) return null;
      return ['Not saved yet: a reason needs points. Enter them, or press Esc.'];
    }
    if (points === override?.points) return null;
    if (!decimalPattern.test(this.#points.value.trim()))
      return [
        `Not saved: “${this.#points.value}” is not a number from 0 to ${maxPoints}, such as 0.5.`,
      ];
    if (points <= maxPoints || points === this.#confirmedBonus) return null;
    const confirm = () => {
      this.#confirmedBonus = points;
      void this.save();
    };
    return [
      `Not saved: ${points} points is more than the maximum of ${maxPoints}. `,
      createButton(`Award ${points} as a bonus`, confirm),
    ];
  }

  #readPoints(): number | null {
    const text = this.#points.value.trim();
    return text === '' ? null : Number(text.replace(',', '.'));
  }

  #serializeFields(): string {
    const points = this.#readPoints();
    const reason = this.#reason.value.trim();
    if (points === null) return reason === '' ? serializeOverride(null) : `no points: ${reason}`;
    return serializeOverride({ points, reason, isFinal: this.#waived.checked });
  }

  /** An extension or a different attempt can change the penalty. */
  #showPenalty({ percentOff }: RowView): void {
    this.#late.hidden = percentOff === 0;
    this.#penalty.textContent = ` Waive the ${percentOff}% late penalty`;
  }

  #resetFields(): void {
    const { override, computed } = this.#view;
    this.#points.value = String(override?.points ?? '');
    this.#reason.value = toSingleLine(override?.reason ?? '');
    this.#waived.checked = override?.isFinal ?? false;
    this.#computed.textContent = computed;
    this.#warning.replaceChildren();
  }
}

function serializeOverride(override: ManualPoints | null): string {
  return override ? `${override.points} ${override.isFinal} ${toSingleLine(override.reason)}` : '';
}

/**
 * Collapses line breaks. A reason entered on the command line may have several lines, but the input
 * has only one.
 */
function toSingleLine(text: string): string {
  return text.replace(/[\r\n]+/g, ' ').trim();
}
