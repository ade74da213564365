import { type Markup, markup } from '../../text/index.ts';
import type { Question } from '../gradebook/questions.ts';

/** An indented line of a remedy: what to type, two spaces, and what that means. */
const choice = /^\s+(\S.*)\s{2}(\S.*)$/;

/** A question with its remedy, as an item of a list. Each line stays a line. */
export function questionItem({ text, remedy }: Pick<Question, 'text' | 'remedy'>): Markup {
  const lines = remedy.split('\n').map((line) => {
    const [, typed, effect = ''] = choice.exec(line) ?? [];
    return typed
      ? markup`<p class="choice"><code>${typed}</code> <span class="quiet">${withCode(effect)}</span></p>`
      : markup`<p class="quiet">${withCode(line)}</p>`;
  });
  return markup`<li>${text.split('\n').map((line) => markup`<p>${withCode(line)}</p>`)}${lines}</li>`;
}

/** What stands between backticks is a command. */
export function withCode(text: string): Markup[] {
  return text
    .split(/`([^`]+)`/)
    .map((part, index) => (index % 2 === 0 ? markup`${part}` : markup`<code>${part}</code>`));
}
