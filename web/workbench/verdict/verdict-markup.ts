import {
  describeOtherStep,
  estimateMinutes,
  getCurrentStep,
  getExerciseSteps,
  getTestsState,
  listAdvice,
  listFailures,
  listGroupPoints,
  type ResultRecord,
  type TestResult,
  translateStepTitle,
  wording,
} from '../../../grader/index.ts';
import { hasPassed } from '../../../learner/index.ts';
import { Markup, markup } from '../../../text/index.ts';
import { msg, t } from '../../../text/messages.ts';
import { installAddress } from '../../frame/addresses.ts';
import { formatDuration } from '../../frame/format-text.ts';
import { inlineCodeMarkup } from '../code-markup.ts';
import { actionButton } from '../dom.ts';
import type { ExerciseState } from '../exercise/exercise-state.ts';
import { milestoneReachedMarkup } from '../exercise/milestone-markup.ts';
import { failureMarkup, locationMarkup, problemMarkup } from './failure-markup.ts';
import type { VerdictOptions } from './verdict-options.ts';

/** Renders what to do next, which is usually to fix the first failure, and then all the results. */
export function verdictMarkup(state: ExerciseState, options: VerdictOptions): Markup {
  const { record, error } = state;
  if (error) return markup`<div class="failure"><p>${error}</p></div>`;
  if (record?.problem?.kind === 'no-box')
    return markup`<p>${t('You can write this exercise here, but its tests need Node, so only the installed course can grade it.')} <a href="${installAddress}">${t('Install the course')}</a></p>`;
  // An earlier failure is still worth reading, but an earlier pass would be misleading.
  if (state.isOutdated && record?.status === 'passed') return unlockedMarkup(options);
  const unlocked = hasPassed(options.progress, options.exercise.id) && unlockedMarkup(options);
  if (!record)
    return markup`${nextStepMarkup(options)}<p class="muted">${t('Your file is saved as you type, and a step is checked off as soon as it passes. To see what’s failing, click Run tests or press Ctrl+S.')}</p>${unlocked}`;
  const advice = listAdvice(record).map(
    (text) => markup`<p>${inlineCodeMarkup(t('Tip (no points lost): {text}', { text }))}</p>`,
  );
  const details = markup`${advice}${groupsMarkup(record, options)}${outputMarkup(record)}${typeErrorsMarkup(record, options)}`;
  const output =
    record.output !== undefined &&
    markup`<details open><summary>${t('Top-level output')}</summary><pre>${record.output}</pre></details>`;
  return record.status === 'passed'
    ? markup`${milestoneReachedMarkup(options)}${unlocked}${output}${details}`
    : markup`${output}${record.problem && problemMarkup(record.problem, options)}${failuresMarkup(record, state, options)}${details}${unlocked}`;
}

/** Names the step to do, below the one before it if that passes. */
function nextStepMarkup(
  { step, exercise, symptom }: VerdictOptions,
  steps: ExerciseState['steps'] = [],
): Markup | null {
  if (!step) return null;
  const { number } = step;
  const title = translateStepTitle(step.title);
  const total = getExerciseSteps(exercise).length;
  const time = t('about {time}', { time: formatDuration(estimateMinutes(exercise, step.groups)) });
  const previous = steps[number - 2];
  const finishLine =
    previous?.state === 'works' &&
    markup`<p><span class="pass">${wording.stepPasses(previous, total)}</span> ${wording.goodPlaceToStop()}</p>`;
  return markup`${finishLine}${symptom !== undefined && symptomMarkup(symptom, exercise.id)}<p class="next-step"><span><b>${t('Step {number} of {total}: {title}', { number, total, title })}</b> <small>${time}</small></span> ${actionButton('goToStep', msg('Go to the TODO'))}</p>`;
}

function symptomMarkup(symptom: string, id: string): Markup {
  return markup`<p class="symptom"><a href="#scene/${id}">${t('Now see what goes wrong without the next step:')}</a> <span class="fail">${symptom}</span></p>`;
}

/** Renders the first failure in full, unless its step is still to do, and the others collapsed. */
function failuresMarkup(
  record: ResultRecord,
  { steps }: ExerciseState,
  options: VerdictOptions,
): Markup | null {
  const [first, ...others] = listFailures(record.tests);
  if (!first) return record.problem ? null : nextStepMarkup(options, steps);
  const renderClosed = (test: TestResult): Markup => failureMarkup(test, record, options, false);
  if (record.unstartedStep)
    return markup`${nextStepMarkup(options, steps)}${collapse(msg('Tests to pass ({count})'), [first, ...others].map(renderClosed))}`;
  const current = getCurrentStep(steps, record.tests);
  const note =
    describeOtherStep(steps, record.tests) ||
    (current?.state === 'broken' &&
      t('Step {number} used to pass, but it fails now.', { number: current.number }));
  return markup`${note && markup`<p class="muted">${note}</p>`}
${failureMarkup(first, record, options, true)}
${collapse(msg('Other failures ({count})'), others.map(renderClosed))}`;
}

/** Renders the buttons that a pass unlocks. */
function unlockedMarkup({ text }: VerdictOptions): Markup {
  return markup`<p class="actions">${new Markup(text.demo)}
${actionButton('solution', msg('Solution'))}${actionButton('compare', msg('Compare'))}${text.guide ? actionButton('guide', msg('Guide to the real code')) : null}</p>`;
}

const symbols = { passed: '✓', wrong: '✗', waiting: '○' } as const;

function groupsMarkup(record: ResultRecord, { exercise }: VerdictOptions): Markup | null {
  if (record.tests.length === 0) return null;
  const rows = listGroupPoints(record, exercise.points).map(({ group }) => {
    const tests = record.tests.filter((test) => test.group === group);
    const testsState = getTestsState(tests);
    const state = testsState === 'wrong' && record.unstartedStep ? 'waiting' : testsState;
    const passed = tests.filter(({ status }) => status === 'passed').length;
    const result =
      state === 'waiting'
        ? t('to do')
        : t('{passed} of {total} tests', { passed, total: tests.length });
    return markup`<tr data-state="${state}"><th scope="row"><i aria-hidden="true">${symbols[state]}</i> ${translateStepTitle(group)}</th><td>${result}</td><td>${state !== 'passed' && formatDuration(estimateMinutes(exercise, [group]))}</td></tr>`;
  });
  return markup`<table class="groups"><tbody>${rows}</tbody></table>`;
}

function outputMarkup({ tests }: ResultRecord): Markup | false {
  const entries = tests
    .filter(({ output }) => output)
    .map(({ name, output }) => markup`<p class="muted">${name}</p><pre>${output}</pre>`);
  return collapse(msg('Console output ({count})'), entries);
}

function typeErrorsMarkup({ typeErrors }: ResultRecord, options: VerdictOptions): Markup | false {
  const entries = (typeErrors ?? []).map(
    ({ at, message }) => markup`<p>${locationMarkup(at, options)} ${message}</p>`,
  );
  return collapse(msg('All type errors ({count})'), entries);
}

function collapse(label: string, entries: readonly Markup[]): Markup | false {
  return (
    entries.length > 0 &&
    markup`<details><summary>${t(label, { count: entries.length })}</summary>${entries}</details>`
  );
}
