import type { ClassView, MarkedCell } from '../marking-view.ts';
import { make } from './dom.ts';

type Learner = ClassView['learners'][number];

/** The learners with their points for one exercise, the filters above them, and how many of them are marked. */
export class LearnerList {
  readonly search = make('input', { type: 'search', placeholder: 'Find a student' });
  readonly element: HTMLElement;
  readonly #sections = make('select', { aria: { label: 'Section' } });
  readonly #bar = make('progress', { aria: { label: 'Marked' } });
  readonly #progress = make('span', { className: 'quiet' });
  readonly #list = make('ul');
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
    this.#sections.onchange = () => this.#openListed();
    this.search.ariaLabel = this.search.placeholder;
    this.search.oninput = () => this.#draw();
    this.search.onkeydown = ({ key }) => void (key === 'Enter' && this.#openListed());
    const head = make('div', {}, this.search, this.#sections, this.#bar, this.#progress);
    this.element = make('nav', { aria: { label: 'Students' } }, head, this.#list);
  }

  /** Those whom the filters let through. */
  get listed(): Learner[] {
    const wanted = this.search.value.trim().toLowerCase();
    const { selectedIndex, value } = this.#sections;
    return this.#learners
      .filter(({ section }) => selectedIndex === 0 || section === value)
      .filter(({ id, name }) => `${id} ${name}`.toLowerCase().includes(wanted));
  }

  /** Where the current learner stands among the listed ones, from 0; -1 if not among them. */
  get position(): number {
    return this.listed.findIndex(({ id }) => id === this.#current);
  }

  /** The next listed learner whose work is not marked; after the last one, the search goes on with the first. */
  findUnmarked(): string | undefined {
    const { listed, position } = this;
    return [...listed.slice(position + 1), ...listed.slice(0, Math.max(position, 0))].find(
      (learner) => this.#cellOf(learner)?.needsMarking && !this.#cellOf(learner)?.marked,
    )?.id;
  }

  select(learner: string, exercise: string): void {
    this.#current = learner;
    this.#exercise = exercise;
    this.#draw();
    this.#list.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  }

  take(learners: readonly Learner[]): void {
    this.#learners = learners;
    this.#draw();
  }

  #openListed(): void {
    this.#draw();
    const learner = this.listed[Math.max(this.position, 0)];
    if (learner) this.#open(learner.id);
  }

  #cellOf({ cells }: Learner): MarkedCell | undefined {
    return cells.find(({ exercise }) => exercise === this.#exercise);
  }

  #draw(): void {
    const { listed } = this;
    const due = listed.map((learner) => this.#cellOf(learner)).filter((one) => one?.needsMarking);
    const done = due.filter((cell) => cell?.marked).length;
    Object.assign(this.#bar, { max: due.length || 1, value: done });
    this.#progress.textContent = `${done} of ${due.length} marked`;
    this.#list.replaceChildren(...listed.map((learner) => this.#drawLearner(learner)));
  }

  #drawLearner(learner: Learner): HTMLElement | string {
    const { id, name, excused } = learner;
    const cell = this.#cellOf(learner);
    if (!cell) return '';
    const state = cell.marked ? 'marked' : cell.needsMarking ? 'unmarked' : '';
    const tone = cell.isDecided || excused ? 'quiet' : 'warn';
    const button = make(
      'button',
      { type: 'button', title: `${name} (${id})`, onclick: () => this.#open(id) },
      make('span', { className: `state ${state}`, role: 'img', aria: { label: state } }),
      make('span', { className: 'name', textContent: name }),
      make('span', { className: tone, textContent: excused ? 'excused' : tellGrade(cell) }),
      make('small', { className: 'quiet', textContent: tellDetails(cell) }),
    );
    if (id === this.#current) button.setAttribute('aria-current', 'true');
    return make('li', {}, button);
  }
}

function tellGrade({ isDecided, points, of }: MarkedCell): string {
  return isDecided ? `${points}/${of}` : 'no grade';
}

function tellDetails({ trouble, comments, byHand }: MarkedCell): string {
  const commented = comments > 0 && `${comments} comment${comments > 1 ? 's' : ''}`;
  return [trouble, commented, byHand && 'manual points'].filter(Boolean).join(', ');
}
