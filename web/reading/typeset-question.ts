import type { Choice, Question } from '../../content/index.ts';
import { inlineMarkdown } from '../../content/index.ts';
import { type Markup, markup } from '../../text/index.ts';
import { type Setting, typesetLine } from './typeset-line.ts';

/**
 * One of the lesson's questions. A choice is a `<details>`, which answers without a script. A radio button would take
 * each choice that the arrow keys pass, and the first answer counts.
 */
export function typesetQuestion(
  question: Question,
  all: readonly Question[],
  setting: Setting,
): Markup {
  const label = `question_${question.id}`;
  return markup`<div class="question" role="group" aria-labelledby="${label}" data-question="${question.id}">
<p id="${label}"><small>${setting.words.say('lesson.question', { number: all.indexOf(question) + 1, total: all.length })}</small> ${typesetLine(inlineMarkdown(question.question), setting)}</p>
${question.choices.map((choice) => typesetChoice(choice, setting))}
<p class="spoken" role="status"></p>
</div>`;
}

function typesetChoice({ text, correct, why }: Choice, setting: Setting): Markup {
  const label = typesetLine(inlineMarkdown(text), { ...setting, isControl: true });
  return markup`<details class="choice ${correct ? 'right' : 'wrong'}"><summary><span>${label}</span></summary><p><strong class="verdict">${setting.words.say(correct ? 'lesson.right' : 'lesson.wrong')}</strong> ${typesetLine(inlineMarkdown(why), setting)}</p></details>`;
}
