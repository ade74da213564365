import { joinItems, msg, plural, t } from '../../text/messages.ts';
import type { ResultRecord, TestResult } from '../verdict/record.ts';
import type { Step } from '../verdict/rules/steps.ts';
import type { TestsState } from '../verdict/rules/test-state.ts';
import { withIssuesUrl } from './bug-report.ts';
import { addLineNumbers } from './line-numbers.ts';
import { translateAwaitedStep, translateStepTitle } from './step-title.ts';

/**
 * The text that reports use to describe a verdict. Constants are English until they're passed to `t`.
 * Machine-readable reports share this text, so their commands never activate a language.
 */
export const wording = {
  status: {
    passed: msg('passed'),
    failed: msg('not passing yet'),
    'timed-out': msg('timed out'),
    error: msg("couldn't be graded: internal error"),
    'not-gradable': msg("couldn't be graded"),
  } satisfies Record<ResultRecord['status'], string>,
  inProgress: msg('in progress'),
  symbols: { passed: '✓', waiting: '○', wrong: '✗' } satisfies Record<TestsState, string>,
  notImplemented: (step: string) => `Not implemented yet: ${step}`,
  points: (earned: number | string, worth: number | string) =>
    t('{earned} of {worth} points', { earned, worth }),
  tests: (passed: number, total: number) => t('{passed} of {total} tests', { passed, total }),
  waiting: (count: number, next: string, at: string) =>
    plural(
      "{count} test needs code that you haven't written yet. Next: {step}{location}.",
      "{count} tests need code that you haven't written yet. Next: {step}{location}.",
      count,
      { step: translateAwaitedStep(next), location: at },
    ),
  mustBeMissing: msg('nothing (should be absent)'),
  isMissing: msg('nothing (missing)'),
  moreDifferences: (count: number) =>
    plural(' ({count} more difference not shown)', ' ({count} more differences not shown)', count),
  calledFrom: (lines: readonly number[]) =>
    plural(', called from line {lines}', ', called from lines {lines}', lines.length, {
      lines: joinItems(lines.map(String)),
    }),
  rule: (number: number, text: string) => t('Rule {number}: {text}', { number, text }),
  checksRules: (rules: string) => t('This test checks {rules} of the brief.', { rules }),
  moreCalls: (count: number) =>
    plural('... {count} more call ...', '... {count} more calls ...', count),
  blockingTest: ({ group, name }: TestResult) =>
    t('“{group}” earns no points until this test passes: {name}', {
      group: translateStepTitle(group),
      name,
    }),
  output: msg('Your code printed'),
  topLevelOutput: ({ output }: ResultRecord) =>
    output ? `${t('Top-level output')}\n${indentText(output.trimEnd())}` : '',
  seed: (seed: number) =>
    t('This test used random input. Reproduce it with --seed {seed}.', { seed }),
  moreFailuresHeading: (count: number) =>
    plural('{count} more test failed:', '{count} more tests failed:', count),
  notRun: (count: number) =>
    plural(
      '{count} test was skipped because your code crashed or ran out of time in earlier tests.',
      '{count} tests were skipped because your code crashed or ran out of time in earlier tests.',
      count,
    ),
  stagesNotRun: () => t('A stage only runs once the earlier ones pass.'),
  andMore: (count: number) => t('... and {count} more (use --unfold to see all)', { count }),
  typeErrors: (count: number) =>
    plural(
      'Found {count} type error. It costs no points, but may be a bug:',
      'Found {count} type errors. They cost no points, but may be bugs:',
      count,
    ),
  hintAndTrace: (exercise: string) =>
    [
      t('Get a hint: npx course hint {exercise}', { exercise }),
      t('See every call: npx course trace {exercise}', { exercise }),
    ].join('\n'),
  briefAndHint: (exercise: string) =>
    t('Read the brief: npx course brief {exercise}\nGet a hint: npx course hint {exercise}', {
      exercise,
    }),
  advice: (text: string) => t('Tip (no points lost): {text}', { text }),
  afterPass: (exercise: string) =>
    t(
      'Compare with the reference solution: npx course diff {exercise}\nOr read it on its own: npx course solution {exercise}',
      { exercise },
    ),
  stepPasses: ({ number, title }: Step, total: number) =>
    t('✓ Step {number} of {total} passes: {title}.', {
      number,
      total,
      title: translateStepTitle(title),
    }),
  stepsPass: (last: number) => {
    if (last === 1) return t('✓ Step 1 passes.');
    return last === 2 ? t('✓ Steps 1 and 2 pass.') : t('✓ Steps 1 to {last} pass.', { last });
  },
  stepFails: ({ number, title }: Step, total: number) =>
    t('Step {number} of {total}: {title}.', { number, total, title: translateStepTitle(title) }),
  stepRegressed: ({ number, title }: Step) =>
    t('✗ Step {number} used to pass but now fails: {title}.', {
      number,
      title: translateStepTitle(title),
    }),
  laterStepRegressed: (broken: Step, first: Step) =>
    t('Step {broken} used to pass but now fails too. Fix step {first} first.', {
      broken: broken.number,
      first: first.number,
    }),
  stepUsesThis: ({ number }: Step) =>
    t('Step {number} uses this code and fails too, so fix this first.', { number }),
  allStepsPass: (total: number) => t('✓ All {total} steps pass. Exercise complete.', { total }),
  nextStep: (step: string, location: string = '') =>
    t('Next: {step}{location}.', { step, location }),
  goodPlaceToStop: () => t('This is a good place to stop.'),
  moreFailures: (count: number) =>
    plural(
      '{count} more test failed. Use --unfold to see it.',
      '{count} more tests failed. Use --unfold to see them.',
      count,
    ),
  problem: (problem: NonNullable<ResultRecord['problem']>): string => {
    const { kind, message, at, code, output } = problem;
    const quoted = at && code ? `\n${indentText(indentText(addLineNumbers(code, at.line)))}` : '';
    const location = at
      ? `\n  ${t('failure::at')} ${at.file}:${at.line}:${at.column}${quoted}`
      : '';
    const printed = output
      ? `\n  ${t('Your code printed:')}\n${indentText(indentText(output.trimEnd()))}`
      : '';
    switch (kind) {
      case 'syntax':
        return `${t('Your code has a syntax error, so no tests ran.')}\n${indentText(message)}`;
      case 'missing':
        return `${message}.\n  ${t('Run "npx course reset" to restore the stub, with "--to graded" for your last graded version.')}`;
      case 'load':
        return `${t('Your file failed to load, so no tests ran.')}\n  ${message}${location}${printed}`;
      case 'timed-out':
        return `${t('Your file timed out while loading, so no tests ran.')}\n  ${message}${location}${printed}`;
      case 'engine':
        return `${withIssuesUrl(t('This is a bug in the course, not in your code. Please report it.'))}\n  ${message}`;
      default:
        return message;
    }
  },
} as const;

function indentText(text: string): string {
  return text.replace(/^/gm, '  ');
}
