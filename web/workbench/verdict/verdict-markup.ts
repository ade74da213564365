import {
  getExerciseSteps,
  getTestsState,
  isFailure,
  listAdvice,
  listGroupPoints,
  type ResultRecord,
  translateStepTitle,
} from '../../../grader/index.ts';
import { hasPassed } from '../../../learner/index.ts';
import { type Markup, markup } from '../../../text/index.ts';
import { installAddress } from '../../frame/addresses.ts';
import { translate } from '../../frame/translate.ts';
import { inlineCodeMarkup } from '../code-markup.ts';
import { actionButton } from '../dom.ts';
import type { ExerciseState } from '../exercise/exercise-state.ts';
import { milestoneReachedMarkup } from '../exercise/milestone-markup.ts';
import { failureMarkup, locationMarkup, problemMarkup } from './failure-markup.ts';
import type { VerdictOptions } from './verdict-options.ts';

/** Renders what to do next, which is usually to fix the first failure, and then all the results. */
export function verdictMarkup(state: ExerciseState, options: VerdictOptions): Markup {
  const { record, error } = state;
  if (error) return markup`<p>${error}</p>`;
  if (record?.problem?.kind === 'no-box')
    return markup`<p>${translate('verdict.needsInstall')} <a href="${installAddress}">${translate('verdict.install')}</a></p>`;
  // An earlier failure is still worth reading, but an earlier pass would be misleading.
  if (state.isOutdated && record?.status === 'passed') return unlockedMarkup(options);
  const unlocked = hasPassed(options.progress, options.exercise.id) && unlockedMarkup(options);
  if (!record)
    return markup`${nextStepMarkup(options)}<p class="muted">${translate('verdict.howToStart')}</p>${unlocked}`;
  const advice = listAdvice(record).map(
    (text) => markup`<p>${inlineCodeMarkup(translate('verdict.advice', { text }))}</p>`,
  );
  const details = markup`${advice}${groupsMarkup(record, options)}${outputMarkup(record)}${typeErrorsMarkup(record, options)}`;
  return record.status === 'passed'
    ? markup`${milestoneReachedMarkup(options)}${unlocked}${details}`
    : markup`${record.problem && problemMarkup(record.problem, options)}${failuresMarkup(record, state, options)}${details}${unlocked}`;
}

function nextStepMarkup({ step, exercise }: VerdictOptions): Markup | null {
  if (!step) return null;
  const { number } = step;
  const title = translateStepTitle(step.title);
  const total = getExerciseSteps(exercise).length;
  return markup`<p class="next-step"><b>${translate('verdict.step', { number, total, title })}</b> ${actionButton('goToStep', 'verdict.goToStep')}</p>`;
}

/** Renders the first failure in full, and the others collapsed. */
function failuresMarkup(
  record: ResultRecord,
  { steps, hasAdvanced }: ExerciseState,
  options: VerdictOptions,
): Markup | null {
  const [first, ...others] = record.tests.filter(isFailure);
  if (!first || hasAdvanced) return record.problem ? null : nextStepMarkup(options);
  const regressed = steps.find(({ state }) => state === 'broken');
  return markup`${regressed ? markup`<p class="muted">${translate('verdict.regressed', { number: regressed.number })}</p>` : null}
${failureMarkup(first, record, options, true)}
${collapse(
  'verdict.otherFailures',
  others.map((test) => failureMarkup(test, record, options, false)),
)}`;
}

/** Renders the buttons that a pass unlocks. */
function unlockedMarkup({ exercise, text }: VerdictOptions): Markup {
  return markup`<p class="actions">${exercise.hasScene && markup`<a class="button" href="#scene/${exercise.id}">${translate('verdict.watch')}</a>`}
${actionButton('solution', 'tools.solution')}${actionButton('compare', 'tools.compare')}${text.guide ? actionButton('guide', 'tools.guide') : null}</p>`;
}

const symbols = { passed: '✓', wrong: '✗', waiting: '○' } as const;

function groupsMarkup(record: ResultRecord, { exercise }: VerdictOptions): Markup | null {
  if (record.tests.length === 0) return null;
  const rows = listGroupPoints(record, exercise.points).map(({ group, earned, worth }) => {
    const tests = record.tests.filter((test) => test.group === group);
    const state = getTestsState(tests);
    const passed = tests.filter(({ status }) => status === 'passed').length;
    const result =
      state === 'waiting'
        ? translate('verdict.toDo')
        : translate('verdict.tests', { passed, total: tests.length });
    return markup`<tr data-state="${state}"><th scope="row"><i aria-hidden="true">${symbols[state]}</i> ${translateStepTitle(group)}</th><td>${result}</td><td>${translate('verdict.points', { earned, worth })}</td></tr>`;
  });
  return markup`<table class="groups"><tbody>${rows}</tbody></table>`;
}

function outputMarkup({ tests }: ResultRecord): Markup | false {
  const entries = tests
    .filter(({ output }) => output)
    .map(({ name, output }) => markup`<p class="muted">${name}</p><pre>${output}</pre>`);
  return collapse('verdict.output', entries);
}

function typeErrorsMarkup({ typeErrors }: ResultRecord, options: VerdictOptions): Markup | false {
  const entries = (typeErrors ?? []).map(
    ({ at, message }) => markup`<p>${locationMarkup(at, options)} ${message}</p>`,
  );
  return collapse('verdict.typeErrors', entries);
}

function collapse(label: string, entries: readonly Markup[]): Markup | false {
  return (
    entries.length > 0 &&
    markup`<details><summary>${translate(label, { count: entries.length })}</summary>${entries}</details>`
  );
}
