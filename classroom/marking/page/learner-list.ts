import type { CellSummary, ClassView } from '../marking-view.ts';
import { createElement } from './dom.ts';

type Learner = ClassView['learners'][number];

/**
 * The sidebar that lists students and their points for one exercise, with filters and a marking
 * progress bar.
 */
export class LearnerList {
  readonly search = createElement('input', { type: 'search', placeholder: 'Find a student' });
  readonly element: HTMLElement;
  readonly #sections = createElement('select', { aria: { label: 'Section' } });
  readonly #bar = createElement('progress', { aria: { label: 'Marked' } });
  readonly #progress = createElement('span', { className: 'quiet' });
  readonly #list = createElement('ul');
  readonly #open: (learner: string) => void;
  #learners: readonly Learner[];
  #current = '';
  #exercise = '';

  constructor(learners: readonly Learner[], open: (learner: string) => void) {
    this.#learners = learners;
    this.#open = open;
    const sections = [...new Set(learners.map(({ section }) => section))];
    sections.sort(new Intl.Collator('en', { numeric: true }).compare);
    this.#sections.append(
      new Option('All sections'),
      ...sections.map((section) => new Option(section || 'No section', section)),
    );
    this.#sections.hidden = sections.length < 2;
    this.#sections.onchange = () => this.#openVisible();
    this.search.ariaLabel = this.search.placeholder;
    this.search.oninput = () => this.#render();
    this.search.onkeydown = ({ key }) => void (key === 'Enter' && this.#openVisible());
    const head = createElement('div', {}, this.search, this.#sections, this.#bar, this.#progress);
    this.element = createElement('nav', { aria: { label: 'Students' } }, head, this.#list);
  }

  /** The students that match the filters. */
  get visible(): Learner[] {
    const query = this.search.value.trim().toLowerCase();
    const { selectedIndex, value } = this.#sections;
    return this.#learners
      .filter(({ section }) => selectedIndex === 0 || section === value)
      .filter(({ id, name, team }) => `${id} ${name} ${team}`.toLowerCase().includes(query));
  }

  /** The current student's index in `visible`, or -1. */
  get position(): number {
    return this.visible.findIndex(({ id }) => id === this.#current);
  }

  /**
   * Returns the id of the next visible student who still needs marking, wrapping around at the end.
   */
  findUnmarked(): string | undefined {
    const { visible, position } = this;
    return [...visible.slice(position + 1), ...visible.slice(0, Math.max(position, 0))].find(
      (learner) => this.#cellOf(learner)?.needsMarking && !this.#cellOf(learner)?.marked,
    )?.id;
  }

  select(learner: string, exercise: string): void {
    this.#current = learner;
    this.#exercise = exercise;
    this.#render();
    this.#list.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  }

  update(learners: readonly Learner[]): void {
    this.#learners = learners;
    this.#render();
  }

  #openVisible(): void {
    this.#render();
    const learner = this.visible[Math.max(this.position, 0)];
    if (learner) this.#open(learner.id);
  }

  #cellOf({ cells }: Learner): CellSummary | undefined {
    return cells.find(({ exercise }) => exercise === this.#exercise);
  }

  #render(): void {
    const { visible } = this;
    const due = visible.map((learner) => this.#cellOf(learner)).filter((one) => one?.needsMarking);
    const done = due.filter((cell) => cell?.marked).length;
    Object.assign(this.#bar, { max: due.length || 1, value: done });
    this.#progress.textContent = `${done} of ${due.length} marked`;
    this.#list.replaceChildren(...visible.map((learner) => this.#renderLearner(learner)));
  }

  #renderLearner(learner: Learner): HTMLElement | string {
    const { id, name, excused } = learner;
    const cell = this.#cellOf(learner);
    if (!cell) return '';
    const state = cell.marked ? 'marked' : cell.needsMarking ? 'unmarked' : '';
    const tone = cell.isDecided || excused ? 'quiet' : 'warn';
    const button = createElement(
      'button',
      { type: 'button', title: `${name} (${id})`, onclick: () => this.#open(id) },
      createElement('span', { className: `state ${state}`, role: 'img', aria: { label: state } }),
      createElement('span', { className: 'name', textContent: name }),
      createElement('span', {
        className: tone,
        textContent: excused ? 'excused' : formatGrade(cell),
      }),
      createElement('small', { className: 'quiet', textContent: formatDetails(learner, cell) }),
    );
    if (id === this.#current) button.setAttribute('aria-current', 'true');
    return createElement('li', {}, button);
  }
}

function formatGrade({ isDecided, points, of }: CellSummary): string {
  return isDecided ? `${points}/${of}` : 'no grade';
}

function formatDetails(
  { id, hasNamesake, team }: Learner,
  { trouble, comments, byHand }: CellSummary,
): string {
  const commented = comments > 0 && `${comments} comment${comments > 1 ? 's' : ''}`;
  return [hasNamesake && id, team, trouble, commented, byHand && 'manual points']
    .filter(Boolean)
    .join(', ');
}
