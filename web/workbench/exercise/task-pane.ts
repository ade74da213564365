import { type EvaluatedStep, type Step, translateStepTitle } from '../../../grader/index.ts';
import { getGroupHints, type OpenHints, type StuckAdvice } from '../../../presenter/index.ts';
import { Markup, markup } from '../../../text/index.ts';
import { msg, t } from '../../../text/messages.ts';
import { element } from '../../frame/element.ts';
import { actionButton } from '../dom.ts';
import type { ExerciseHtml } from './exercise-text.ts';

const listSections = () => [
  ...element('brief').querySelectorAll<HTMLDetailsElement>('[data-step]'),
];

/** Shows an exercise's title and brief, with its steps collapsed. */
export function showTask({ header, brief, definitions }: ExerciseHtml): void {
  element('task-header').innerHTML = header;
  element('brief').innerHTML = brief + definitions;
  element('brief').scrollTop = 0;
}

/** Expands one step and collapses the others. The first is read along with the introduction. */
export function openStep(step: Step | undefined): void {
  for (const section of listSections()) {
    section.open = Number(section.dataset.step) === step?.number;
    section.querySelector('summary')!.ariaCurrent = section.open ? 'step' : 'false';
  }
  const opened = listSections().find(({ open }) => open);
  if (opened) element('brief').scrollTop = step!.number > 1 ? opened.offsetTop : 0;
}

/** Replaces the numbers of the passing steps with check marks. */
export function markPassingSteps(steps: readonly EvaluatedStep[]): void {
  for (const section of listSections()) {
    const number = Number(section.dataset.step);
    const passes = steps[number - 1]?.state === 'works';
    section.classList.toggle('passes', passes);
    section.querySelector('.step-number')!.textContent = passes ? '✓' : `${number}`;
  }
}

/** Renders the open hints, or else a button that opens those of the `suggested` test group. */
export function hintsMarkup(
  text: ExerciseHtml,
  open: OpenHints | null,
  advice: StuckAdvice | null,
  suggested = '',
): Markup | null {
  const levels = getGroupHints(text, open?.group ?? suggested);
  if (levels.length === 0) return null;
  if (!open)
    return markup`<div class="bar">${actionButton('hint', msg('Show a hint'), suggested)}</div>`;
  const { group, revealed } = open;
  const hints = levels
    .slice(0, revealed)
    .map((html) => markup`<li class="hint" tabindex="-1">${new Markup(html)}</li>`);
  return markup`<div class="text" tabindex="0"><h2>${t('Hints for “{group}”', { group: translateStepTitle(group) })}</h2><ol>${hints}</ol>${advice && markup`<p>${advice.text} ${advice.offersSolution && t('To move on, choose Next.')}</p>`}</div>
<div class="bar"><span>${t('Hint {revealed} of {total}', { revealed, total: levels.length })}</span>
<span>${revealed < levels.length && actionButton('nextHint', msg('Next hint'), group)}${advice?.offersSolution === true && actionButton('solution', msg('Solution'))} ${actionButton('closeHints', msg('Hide'))}</span></div>`;
}
