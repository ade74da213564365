import { type Markup, markup } from '../../../text/index.ts';
import type { Question } from '../../store/questions.ts';

/**
 * Matches an indented line in a question's instructions: what to type, two spaces, then its effect.
 */
const choicePattern = /^\s+(\S.*)\s{2}(\S.*)$/;

/**
 * Renders a question and the instructions for answering it as a list item, preserving line breaks.
 */
export function renderQuestionItem({ text, remedy }: Pick<Question, 'text' | 'remedy'>): Markup {
  const lines = remedy.split('\n').map((line) => {
    const [, typed, effect = ''] = choicePattern.exec(line) ?? [];
    return typed
      ? markup`<p class="choice"><code>${typed}</code> <span class="quiet">${renderInlineCode(effect)}</span></p>`
      : markup`<p class="quiet">${renderInlineCode(line)}</p>`;
  });
  return markup`<li>${text.split('\n').map((line) => markup`<p>${renderInlineCode(line)}</p>`)}${lines}</li>`;
}

/** A backtick inside a word doesn't count, because some people type their apostrophe that way. */
const codeSpanPattern = /(?<![\p{L}\p{N}])`([^`]+)`(?![\p{L}\p{N}])/u;

/** Renders text between backticks as `<code>`. */
export function renderInlineCode(text: string): Markup[] {
  return text
    .split(codeSpanPattern)
    .map((part, index) => (index % 2 === 0 ? markup`${part}` : markup`<code>${part}</code>`));
}
