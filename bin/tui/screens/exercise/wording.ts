import type { Step } from '../../../../grader/index.ts';
import { pluralize } from '../../../../text/words.ts';
import type { ResultRecord } from '../../ports.ts';
import { classifyVerdict, type VerdictKind } from './verdict/classify-verdict.ts';

/** User-facing text for the exercise screen. */
export const messages = {
  notStarted: 'Not started',
  howToStart: (file: string, editor: string | null) =>
    editor
      ? `Press e to open ${file} in ${editor}. Every save runs the tests, and the verdict appears here.`
      : `Open ${file} in your editor. Every save runs the tests, and the verdict appears here.`,
  passedSteps: (last: number) =>
    last === 1 ? 'Step 1 passes' : `Steps 1 ${last === 2 ? 'and' : 'to'} ${last} pass`,
  passedGroups: (count: number) => (count === 1 ? '1 group passes' : `${count} groups pass`),
  groupOfStep: (group: string, { number }: Step, total: number) =>
    `Step ${number} of ${total}: ${group}`,
  passedBefore: '(passed before)',
  attempt: (count: number) => `attempt ${count}`,
  rulesOfBrief: (rules: string) => `${rules} in the brief (Tab)`,
  helpSources: (hasLesson: boolean, hasHint: boolean) =>
    ['the brief (Tab)', hasLesson && 'the lesson (L)', hasHint && 'a hint (h)']
      .filter(Boolean)
      .join(', '),
  grading: 'grading …',
  running: 'Running your code in a small cluster …',
  /** Alternatives, from longest to shortest. */
  howToEdit: (file: string, editor: string | null) =>
    editor
      ? [
          `Press e to open ${file} in ${editor}, or use any editor. Save to run the tests.`,
          `Press e to open ${file} in ${editor}. Save to run the tests.`,
          `Press e to open ${file} in ${editor}. Save to test.`,
          `Press e to edit in ${editor}. Save to run the tests.`,
        ]
      : [`Open ${file} in your editor. Save to run the tests.`, 'Save your file to run the tests.'],
  failuresBelow: (count: number) => `, ${pluralize(count, 'more failure')}`,
  typeError: (error: string, others: number) =>
    `Type error on ${error}${others > 0 ? ` (${others} more: G, Enter)` : ''}`,
  typeErrors: (count: number) => `${pluralize(count, 'type error')} (no effect on the verdict)`,
  printed: (count: number) => `your code printed output in ${pluralize(count, 'test')}`,
  printedBefore: 'Output before the error:',
  seed: (seed: number) => `${seed}; reproduce with npx course grade --seed ${seed}`,
  mustBeMissing: 'nothing (should be absent)',
  isMissing: 'nothing (missing)',
  moreDifferences: (count: number) => `, and ${pluralize(count, 'more place')}`,
  bothValues: 'both values in full',
  moreCalls: (count: number) => `… ${pluralize(count, 'more call')}; press t to see all`,
  earlierItems: (count: number) => `… ${pluralize(count, 'earlier item')},`,
  errorNotedAbove: 'the error noted above',
  earlierCalls: (count: number) => `… ${pluralize(count, 'earlier call')}; press t to see all`,
  gradedInBackground: (points: string) => `Graded: ${points}. Press Esc to see the verdict.`,
  noLongerFails: 'That test no longer fails.',
  replayOf: (test: string) => `Replay of “${test}”`,
  resultHeading: 'Result',
  waiting: (count: number, step: string) => `${pluralize(count, 'test')} waiting for ${step}`,
  nextStep: ({ number, title }: Step) => `Next: step ${number}, ${title}. Press e to edit.`,
  implementNext: (step: string) => `Next, implement ${step}. Press e to edit.`,
  stepPasses: ({ number, title }: Step, total: number) =>
    `Step ${number} of ${total} passes: ${title}`,
  stepsPass: (count: number, total: number) => `${count} of ${total} steps pass`,
  noTestRan: 'no tests ran',
  stepRegressed: (broken: Step, first: Step) =>
    `Step ${broken.number} used to pass but now fails too. Fix step ${first.number} first.`,
  notRun: (count: number) => `${pluralize(count, 'test')} not run`,
  confirmReset: 'Reset to the stub? Your file is backed up; u restores it.',
  wasReset: 'Reset to the stub. Your file was backed up; press u to restore it.',
  wasUndone: 'Your file has been restored.',
  nothingToUndo: 'There was nothing to restore.',
  noChanges: "You haven't changed the stub yet.",
  sameAsReference: 'Your file is identical to the solution.',
  advice: (text: string) => `Tip (no points lost): ${text}`,
  guidePrompt: 'Press o to see the real code for what you just wrote.',
  answerPrompt: 'Press a to see the answer.',
  guideUrlHint: (id: string) =>
    `If a link doesn't open, run npx course guide ${id} to print its URL.`,
  afterPass: 'Press s to see the solution, or d to compare it with yours.',
  next: (title: string) => `Next: ${title} (press ])`,
} as const;

const headlines: Readonly<Record<VerdictKind, string>> = {
  passed: 'Passed',
  partial: 'Passing so far',
  starting: 'Just getting started',
  failed: 'Not passing yet',
  'cannot-run': "Your code can't run yet",
  'timed-out': 'Timed out',
  error: "Couldn't be graded: internal error",
  'not-gradable': "Couldn't be graded",
};

/** Summarizes a verdict in a few words. */
export function verdictHeadline(record: ResultRecord): string {
  return headlines[classifyVerdict(record)];
}

/** Explains a problem that stopped the whole grading, and what to do about it. */
export function problemAdvice(kind: string): string {
  switch (kind) {
    case 'syntax':
      return 'Your file has a syntax error, so no tests ran.';
    case 'missing':
      return 'No tests ran. Press R to restore the stub.';
    case 'load':
      return 'Your file failed to load, so no tests ran.';
    case 'timed-out':
      return 'Your file timed out while loading, so no tests ran.';
    case 'engine':
      return 'This is a bug in the course, not in your code. Your points are unchanged. Please report it.';
    default:
      return 'No tests ran.';
  }
}
