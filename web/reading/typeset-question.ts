import type { Choice, Question } from '../../content/index.ts';
import { inlineMarkdown } from '../../content/index.ts';
import { type Markup, markup } from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import { type RenderContext, typesetLine } from './typeset-line.ts';

/**
 * Renders a quiz question. Each choice is a `<details>`, so it works without JavaScript. Radio
 * buttons would select every choice that the arrow keys pass over, and only the first answer
 * counts.
 */
export function typesetQuestion(
  question: Question,
  caption: string,
  context: RenderContext,
): Markup {
  const label = `question_${question.id}`;
  return markup`<div class="question" role="group" aria-labelledby="${label}" data-question="${question.id}">
<p id="${label}"><small>${caption}</small> ${typesetLine(inlineMarkdown(question.question), context)}</p>
${question.bug !== undefined && markup`<pre tabindex="0" lang="en"><code>${question.bug.output.trimEnd()}</code></pre>`}${question.choices.map((choice) => typesetChoice(choice, context))}
<p class="visually-hidden" role="status"></p>
</div>`;
}

function typesetChoice({ text, correct, why }: Choice, context: RenderContext): Markup {
  const label = typesetLine(inlineMarkdown(text), { ...context, isControl: true });
  return markup`<details class="choice ${correct ? 'right' : 'wrong'}"><summary><span>${label}</span></summary><p><strong class="verdict">${correct ? t('Correct.') : t('Not quite.')}</strong> ${typesetLine(inlineMarkdown(why), context)}</p></details>`;
}
