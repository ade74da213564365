import { countNoun } from '../../text/words.ts';
import type { ResultRecord, TestResult } from '../verdict/record.ts';
import type { TestsState } from '../verdict/rules/judge-tests.ts';
import type { Step } from '../verdict/rules/steps.ts';
import { numberCode } from './number-code.ts';

/** Every sentence that a report says of a verdict. */
export const words = {
  status: {
    passed: 'passed',
    failed: 'not passing yet',
    'timed-out': 'timed out',
    error: "couldn't be graded: internal error",
    'not-gradable': "couldn't be graded",
  } satisfies Record<ResultRecord['status'], string>,
  notYet: 'in progress',
  sign: { passed: '✓', waiting: '○', wrong: '✗' } satisfies Record<TestsState, string>,
  notWritten: (step: string) => `Not implemented yet: ${step}`,
  waiting: (count: number, next: string, at: string) =>
    `${count} ${count === 1 ? 'test needs' : 'tests need'} code that you haven't written yet. Next: ${next}${at}.`,
  did: 'What the test did',
  differs: 'differs',
  expected: 'expected',
  received: 'received',
  mustBeMissing: 'nothing (should be absent)',
  isMissing: 'nothing (missing)',
  moreDiffers: (count: number) =>
    `${count === 1 ? '1 more difference' : `${count} more differences`}. Use --unfold to see both values in full.`,
  inFull: ', in full',
  at: 'at',
  calledFrom: (lines: readonly number[]) =>
    `, called from ${lines.length === 1 ? 'line' : 'lines'} ${lines.join(', ')}`,
  rule: (number: number, text: string) => `Rule ${number}: ${text}`,
  readRules: (rules: string) => `This test checks ${rules} of the brief.`,
  typeError: (error: string, others: number) =>
    `Type error on ${error}${others > 0 ? ` (${others} more with --unfold)` : ''}`,
  otherTypeErrors: (count: number) =>
    `Found ${countNoun(count, 'type error')}. Use --unfold to see ${count === 1 ? 'it' : 'them'}.`,
  callsLeft: (count: number) =>
    `... ${countNoun(count, 'more call')} (use --unfold to see all) ...`,
  firstTestCounts: ({ group, name }: TestResult) =>
    `“${group}” earns no points until this test passes: ${name}`,
  output: 'Your code printed',
  seed: (seed: number) => `This test used random input. Reproduce it with --seed ${seed}.`,
  folded: (count: number) => (count === 1 ? '1 more test failed:' : `${count} more tests failed:`),
  notRun: (count: number) =>
    `${count} ${count === 1 ? 'test was' : 'tests were'} skipped because your code crashed or timed out too often, or took too long.`,
  unnamed: (count: number) => `... and ${count} more (use --unfold to see all)`,
  typeErrors: (count: number, isPassed: boolean) =>
    `Found ${countNoun(count, 'type error')}${isPassed ? " (type errors don't affect the verdict)" : ', which may point to the cause'}:`,
  toRead: (exercise: string) =>
    `Read the brief: npx course brief ${exercise}. Get a hint: npx course hint ${exercise}`,
  advice: (text: string) => `Tip (no points lost): ${text}`,
  afterPass: (exercise: string) =>
    `Compare with the reference solution: npx course diff ${exercise} or npx course solution ${exercise}`,
  stepWorks: ({ number, title }: Step, all: number) =>
    `✓ Step ${number} of ${all} passes: ${title}.`,
  stepsWork: (last: number) =>
    last === 1 ? '✓ Step 1 passes.' : `✓ Steps 1 ${last === 2 ? 'and' : 'to'} ${last} pass.`,
  stepFails: ({ number, title }: Step, all: number) => `Step ${number} of ${all}: ${title}.`,
  stepBroke: ({ number, title }: Step) => `✗ Step ${number} used to pass but now fails: ${title}.`,
  allSteps: (all: number) => `✓ All ${all} steps pass. Exercise complete.`,
  nextStep: (number: number, title: string) => `Next: step ${number}, ${title}`,
  moreFail: (count: number) =>
    `${count === 1 ? '1 more test' : `${count} more tests`} failed. Use --unfold to see ${count === 1 ? 'it' : 'them'}.`,
  problem: (problem: NonNullable<ResultRecord['problem']>): string => {
    const { kind, message, at, code, output } = problem;
    const quoted = at && code ? `\n${indentText(indentText(numberCode(code, at.line)))}` : '';
    const place = at ? `\n  at ${at.file}:${at.line}:${at.column}${quoted}` : '';
    const printed = output
      ? `\n  Your code printed:\n${indentText(indentText(output.trimEnd()))}`
      : '';
    switch (kind) {
      case 'syntax':
        return `Your code has a syntax error, so no tests ran.\n${indentText(message)}`;
      case 'missing':
        return `${message}.\n  Run "npx course reset" to restore the stub.`;
      case 'load':
        return `Your file failed to load, so no tests ran.\n  ${message}${place}${printed}`;
      case 'timed-out':
        return `Your file timed out while loading, so no tests ran.\n  ${message}${place}${printed}`;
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
