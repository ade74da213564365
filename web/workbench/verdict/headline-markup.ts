import type { ResultRecord } from '../../../grader/index.ts';
import { exerciseProgress } from '../../../learner/index.ts';
import { classifyVerdict, firstFailure, verdictSymbol } from '../../../presenter/index.ts';
import { type Markup, markup } from '../../../text/index.ts';
import { msg, t } from '../../../text/messages.ts';
import type { ExerciseState } from '../exercise/exercise-state.ts';
import type { VerdictOptions } from './verdict-options.ts';

const headlines = {
  passed: msg('Passed'),
  partial: msg('Passing so far'),
  starting: msg('Just getting started'),
  failed: msg('Not passing yet'),
  'cannot-run': msg('Your code can’t run yet'),
  'timed-out': msg('Timed out'),
  error: msg('Internal error'),
  'not-gradable': msg('Not graded'),
};

/** Renders a verdict's one-line summary, which screen readers announce whenever it changes. */
export function headlineMarkup(state: ExerciseState, { progress }: VerdictOptions): Markup {
  const { record, steps, isOutdated, error } = state;
  if (error) return lineMarkup(['✗', 'fail'], t('Not graded'), [], error);
  if (record?.problem?.kind === 'no-box') return markup`<b>${t('Not graded')}</b>`;
  if (isOutdated)
    return markup`<b>${t('Work in progress')}</b> <span>${t('Run the tests when you’re ready.')}</span>`;
  if (!record) return markup`<b>${t('Not started')}</b>`;
  const symbol = verdictSymbol(record);
  const passed = steps.filter((step) => step.state === 'works').length;
  const stepsDone =
    passed > 0 &&
    passed < steps.length &&
    t('{passed} of {total} steps done', { passed, total: steps.length });
  const title = (symbol[1] === 'partial' && stepsDone) || t(headlines[classifyVerdict(record)]);
  const { attempts } = exerciseProgress(progress, record.exercise);
  const facts = [
    title !== stepsDone && stepsDone,
    record.tests.length > 0 &&
      t('{earned} of {worth} points', { earned: record.points, worth: record.maxPoints }),
    attempts > 0 && t('attempt {attempts}', { attempts }),
  ];
  return lineMarkup(symbol, title, facts, describeFirstFailure(record));
}

/** `spoken` is only for screen readers. */
function lineMarkup(
  [symbol, tone]: readonly [string, string],
  title: string,
  facts: readonly (string | false)[],
  spoken: string,
): Markup {
  return markup`<b class="${tone}"><span aria-hidden="true">${symbol}</span> ${title}</b> <span>${facts.filter(Boolean).join(' · ')}</span> <span class="visually-hidden">${spoken}</span>`;
}

function describeFirstFailure(record: ResultRecord): string {
  const failure = record.problem ?? firstFailure(record);
  if (!failure) return '';
  const name = 'name' in failure ? failure.name : failure.message;
  const where = failure.at ? t('Line {line}', { line: failure.at.line }) : '';
  return `${t('First failure: {name}.', { name })} ${where}`;
}
