import { pluralize } from '../../text/words.ts';
import type { ResultRecord, TestResult } from '../verdict/record.ts';
import type { Step } from '../verdict/rules/steps.ts';
import type { TestsState } from '../verdict/rules/test-state.ts';
import { addLineNumbers } from './line-numbers.ts';

/** All the text that reports use to describe a verdict. */
export const wording = {
  status: {
    passed: 'passed',
    failed: 'not passing yet',
    'timed-out': 'timed out',
    error: "couldn't be graded: internal error",
    'not-gradable': "couldn't be graded",
  } satisfies Record<ResultRecord['status'], string>,
  inProgress: 'in progress',
  symbols: { passed: '✓', waiting: '○', wrong: '✗' } satisfies Record<TestsState, string>,
  notImplemented: (step: string) => `Not implemented yet: ${step}`,
  waiting: (count: number, next: string, at: string) =>
    `${count} ${count === 1 ? 'test needs' : 'tests need'} code that you haven't written yet. Next: ${next}${at}.`,
  callsHeading: 'What the test did',
  differs: 'differs',
  expected: 'expected',
  received: 'received',
  mustBeMissing: 'nothing (should be absent)',
  isMissing: 'nothing (missing)',
  moreDifferences: (count: number) =>
    `${count === 1 ? '1 more difference' : `${count} more differences`}. Use --unfold to see both values in full.`,
  inFull: ', in full',
  at: 'at',
  calledFrom: (lines: readonly number[]) =>
    `, called from ${lines.length === 1 ? 'line' : 'lines'} ${lines.join(', ')}`,
  rule: (number: number, text: string) => `Rule ${number}: ${text}`,
  checksRules: (rules: string) => `This test checks ${rules} of the brief.`,
  typeError: (error: string, others: number) =>
    `Type error on ${error}${others > 0 ? ` (${others} more with --unfold)` : ''}`,
  otherTypeErrors: (count: number) =>
    `Found ${pluralize(count, 'type error')}. Use --unfold to see ${count === 1 ? 'it' : 'them'}.`,
  moreCalls: (count: number) =>
    `... ${pluralize(count, 'more call')} (use --unfold to see all) ...`,
  blockingTest: ({ group, name }: TestResult) =>
    `“${group}” earns no points until this test passes: ${name}`,
  output: 'Your code printed',
  seed: (seed: number) => `This test used random input. Reproduce it with --seed ${seed}.`,
  moreFailuresHeading: (count: number) =>
    count === 1 ? '1 more test failed:' : `${count} more tests failed:`,
  notRun: (count: number) =>
    `${count} ${count === 1 ? 'test was' : 'tests were'} skipped because your code crashed or timed out too often, or took too long.`,
  andMore: (count: number) => `... and ${count} more (use --unfold to see all)`,
  typeErrors: (count: number, isPassed: boolean) =>
    `Found ${pluralize(count, 'type error')}${isPassed ? " (type errors don't affect the verdict)" : ', which may point to the cause'}:`,
  briefAndHint: (exercise: string) =>
    `Read the brief: npx course brief ${exercise}. Get a hint: npx course hint ${exercise}`,
  advice: (text: string) => `Tip (no points lost): ${text}`,
  afterPass: (exercise: string) =>
    `Compare with the reference solution: npx course diff ${exercise} or npx course solution ${exercise}`,
  stepPasses: ({ number, title }: Step, total: number) =>
    `✓ Step ${number} of ${total} passes: ${title}.`,
  stepsPass: (last: number) =>
    last === 1 ? '✓ Step 1 passes.' : `✓ Steps 1 ${last === 2 ? 'and' : 'to'} ${last} pass.`,
  stepFails: ({ number, title }: Step, total: number) => `Step ${number} of ${total}: ${title}.`,
  stepRegressed: ({ number, title }: Step) =>
    `✗ Step ${number} used to pass but now fails: ${title}.`,
  allStepsPass: (total: number) => `✓ All ${total} steps pass. Exercise complete.`,
  nextStep: (number: number, title: string) => `Next: step ${number}, ${title}`,
  moreFailures: (count: number) =>
    `${count === 1 ? '1 more test' : `${count} more tests`} failed. Use --unfold to see ${count === 1 ? 'it' : 'them'}.`,
  problem: (problem: NonNullable<ResultRecord['problem']>): string => {
    const { kind, message, at, code, output } = problem;
    const quoted = at && code ? `\n${indentText(indentText(addLineNumbers(code, at.line)))}` : '';
    const location = at ? `\n  at ${at.file}:${at.line}:${at.column}${quoted}` : '';
    const printed = output
      ? `\n  Your code printed:\n${indentText(indentText(output.trimEnd()))}`
      : '';
    switch (kind) {
      case 'syntax':
        return `Your code has a syntax error, so no tests ran.\n${indentText(message)}`;
      case 'missing':
        return `${message}.\n  Run "npx course reset" to restore the stub.`;
      case 'load':
        return `Your file failed to load, so no tests ran.\n  ${message}${location}${printed}`;
      case 'timed-out':
        return `Your file timed out while loading, so no tests ran.\n  ${message}${location}${printed}`;
      case 'engine':
        return `This is a bug in the course, not in your code. Please report it.\n  ${message}`;
      default:
        return message;
    }
  },
} as const;

function indentText(text: string): string {
  return text.replace(/^/gm, '  ');
}
