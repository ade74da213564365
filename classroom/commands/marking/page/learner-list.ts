import type { CellSummary, ClassView } from '../marking-view.ts';
import { createElement } from './dom.ts';

type Learner = ClassView['learners'][number];

/** A student, or the members of a team who share their work on an exercise. */
type Entry = readonly Learner[];

/**
 * The sidebar that lists students or teams and their points for one exercise, with filters and a
 * marking progress bar.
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

  /** The students that match the filters, with each team as one entry. */
  get visible(): Entry[] {
    const query = this.search.value.trim().toLowerCase();
    const { selectedIndex, value } = this.#sections;
    const matches = this.#learners
      .filter(({ section }) => selectedIndex === 0 || section === value)
      .filter(({ id, name, team }) => `${id} ${name} ${team}`.toLowerCase().includes(query));
    const getKey = (one: Learner) => (one.team ? `${one.team}\n${this.#cellOf(one)?.job}` : one);
    return [...Map.groupBy(matches, getKey).values()];
  }

  /** The current student's index in `visible`, or -1. */
  get position(): number {
    return this.visible.findIndex((entry) => entry.some(({ id }) => id === this.#current));
  }

  /**
   * Returns the id of the next visible student who still needs marking, wrapping around at the end.
   */
  findUnmarked(): string | undefined {
    const { visible, position } = this;
    return [...visible.slice(position + 1), ...visible.slice(0, position + 1)]
      .flat()
      .find((learner) => learner.id !== this.#current && this.#isUnmarked(learner))?.id;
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
    const learners = this.visible.flat();
    const learner = learners.find(({ id }) => id === this.#current) ?? learners[0];
    if (learner) this.#open(learner.id);
  }

  #cellOf({ cells }: Learner): CellSummary | undefined {
    return cells.find(({ exercise }) => exercise === this.#exercise);
  }

  #isUnmarked(learner: Learner): boolean {
    const cell = this.#cellOf(learner);
    return Boolean(cell?.needsMarking && !cell.marked);
  }

  #render(): void {
    const { visible } = this;
    const due = visible.filter((entry) => entry.some((one) => this.#cellOf(one)?.needsMarking));
    const done = due.filter((entry) => !entry.some((one) => this.#isUnmarked(one))).length;
    Object.assign(this.#bar, { max: due.length || 1, value: done });
    this.#progress.textContent = `${done} of ${due.length} marked`;
    this.#list.replaceChildren(...visible.map((entry) => this.#renderEntry(entry)));
  }

  /** The open team also lists its members. */
  #renderEntry(entry: Entry): HTMLElement | string {
    if (!this.#cellOf(entry[0]!)) return '';
    const item = createElement('li', {}, this.#renderButton(entry));
    if (entry.length > 1 && entry.some(({ id }) => id === this.#current)) {
      const members = entry.map((one) => this.#renderEntry([{ ...one, team: '' }]));
      item.append(createElement('ul', {}, ...members));
    }
    return item;
  }

  #renderButton(entry: Entry): HTMLElement {
    const { id, name, team, hasNamesake } = entry[0]!;
    const isTeam = entry.length > 1;
    const cells = entry.map((one) => this.#cellOf(one)!);
    const isUnmarked = entry.some((one) => this.#isUnmarked(one));
    const state = isUnmarked ? 'unmarked' : cells.some(({ marked }) => marked) ? 'marked' : '';
    const isDecided = entry.every((one, index) => one.excused || cells[index]!.isDecided);
    const grades = new Set(entry.map((one, index) => formatGrade(one, cells[index]!)));
    const details = new Set(cells.flatMap(listDetails));
    const title = entry.map((one) => `${one.name} (${one.id})`).join(', ');
    const subtitle = [
      ...(isTeam ? [`${entry.length} students`] : [hasNamesake && id, team]),
      ...details,
    ].filter(Boolean);
    const button = createElement(
      'button',
      { type: 'button', title, onclick: () => this.#open(id) },
      createElement('span', { className: `state ${state}`, role: 'img', aria: { label: state } }),
      createElement('span', { className: 'name', textContent: isTeam ? team : name }),
      createElement('span', {
        className: isDecided ? 'quiet' : 'warn',
        textContent: grades.size > 1 ? 'varies' : [...grades].join(),
      }),
      createElement('small', { className: 'quiet', textContent: subtitle.join(', ') }),
    );
    if (!isTeam && id === this.#current) button.setAttribute('aria-current', 'true');
    return button;
  }
}

function formatGrade({ excused }: Learner, { isDecided, points, of }: CellSummary): string {
  if (excused) return 'excused';
  return isDecided ? `${points}/${of}` : 'no grade';
}

function listDetails({ trouble, comments, byHand }: CellSummary): (string | false)[] {
  const commented = comments > 0 && `${comments} comment${comments > 1 ? 's' : ''}`;
  return [trouble, commented, byHand && 'manual points'];
}
