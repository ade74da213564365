import { formatList } from '../../../../text/words.ts';
import type { SaveResult } from '../apply-mark-request.ts';
import type { WorkView } from '../marking-view.ts';
import { createElement } from './dom.ts';

/** The checkbox that sends a marker's changes to the student's whole team. */
export class TeamChoice {
  readonly element: HTMLElement;
  readonly #box = createElement('input', { type: 'checkbox' });
  readonly #details = createElement('small', { className: 'quiet' });
  /** The marker's choice lasts until they move on to another student. */
  #choice: { readonly learner: string; readonly checked: boolean } | undefined;

  constructor(private readonly onChange: () => void) {
    const parts = [this.#box, ' Mark the whole team', this.#details];
    this.element = createElement('label', { className: 'team' }, ...parts);
  }

  get checked(): boolean {
    return this.#box.checked;
  }

  show({ learner, team: { teammates, caution } }: WorkView): void {
    if (this.#choice?.learner !== learner) this.#choice = undefined;
    this.element.hidden = teammates.length === 0;
    this.#details.textContent = `With ${formatList(teammates.map(({ name }) => name))}. ${caution}`;
    this.#box.checked = this.#choice?.checked ?? (teammates.length > 0 && caution === '');
    this.#box.onchange = () => {
      this.#choice = { learner, checked: this.checked };
      this.onChange();
    };
  }
}

/** Says who got a change to the student called `name`, and which teammates didn't. */
export function describeRecipients(
  name: string,
  { learner, team, savedFor = [learner] }: SaveResult['work'],
): string {
  if (!savedFor.includes(learner))
    return `${name}'s own, longer extension stays. To change it, uncheck "Mark the whole team".`;
  const listNames = (isReached: boolean): string[] =>
    team.teammates.filter(({ id }) => savedFor.includes(id) === isReached).map((one) => one.name);
  const others = formatList(listNames(false));
  return `Saved for ${formatList([name, ...listNames(true)])}.${others && ` To change it for ${others} too, open their work.`}`;
}
