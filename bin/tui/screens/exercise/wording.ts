import { countNoun } from '../../../../exercises/words.ts';
import { isFailure, judgeTests, type Step, stepWaitedFor } from '../../../../grader/index.ts';
import type { ResultRecord } from '../../ports.ts';

/** All that the exercise screen says to a learner. */
export const words = {
  notBegun: 'Not begun yet',
  howToStart: (file: string, editor: string | null) =>
    editor
      ? `Press e to open ${file} in ${editor}. Each save is graded at once; the verdict appears here.`
      : `Open ${file} in your editor. Each save is graded at once; the verdict appears here.`,
  noPointsUntilNext: 'You get 0 points here until the test below passes.',
  noPointsUntil: (test: string) => `You get 0 points here until this test passes: ${test}`,
  passedSteps: (last: number) => `Steps 1 ${last === 2 ? 'and' : 'to'} ${last}`,
  passedParts: (count: number) => `${count} parts`,
  grading: 'grading …',
  running: 'Your code runs in a small cluster …',
  /** From the most to the least that can be said. */
  howToEdit: (file: string, editor: string | null) =>
    editor
      ? [
          `e opens ${file} in ${editor}, or use your own: each save is graded.`,
          `e opens ${file} in ${editor}. Each save is graded.`,
          `e opens it in ${editor}. Each save is graded.`,
        ]
      : [`Open ${file} in your editor: each save is graded.`, 'Each save of it is graded.'],
  failuresBelow: (count: number) => `, ${count} more ${count === 1 ? 'failure' : 'failures'}`,
  typeError: ({ at, message }: NonNullable<ResultRecord['typeErrors']>[number]) =>
    `line ${at.line}: ${message}`,
  typeErrors: (count: number) =>
    `${countNoun(count, 'type error')}; this does not change the verdict`,
  printed: (count: number) => `your code printed something in ${countNoun(count, 'test')}`,
  printedBefore: 'Before that, it printed:',
  seed: (seed: number) => `${seed}; npx course grade --seed ${seed} repeats this input`,
  mustBeMissing: 'nothing: it must be missing',
  isMissing: 'nothing: it is missing',
  morePlaces: (count: number) =>
    `… ${countNoun(count, 'more place')} ${count === 1 ? 'differs' : 'differ'}`,
  bothValues: 'both values in full',
  moreRows: (count: number) => `… ${count} more lines; npx course grade shows all`,
  callsLeft: (count: number) => `… ${countNoun(count, 'more call')}; t replays all`,
  earlierCalls: (count: number) => `… ${countNoun(count, 'earlier call')}; t replays all`,
  gradedMeanwhile: ({ points, maxPoints }: ResultRecord) =>
    `Graded: ${points} of ${maxPoints} points. Esc shows the verdict.`,
  failsNoMore: 'That test does not fail any more.',
  replayOf: (test: string) => `Your run of “${test}”`,
  cameOfIt: 'Result',
  waiting: (count: number, step: string) =>
    `${countNoun(count, 'test')} ${count === 1 ? 'waits' : 'wait'} for ${step}`,
  nextStep: ({ number, title }: Step) => `Next: step ${number}, ${title}. e opens it.`,
  nextPart: (step: string) => `Next to write: ${step}. e opens it.`,
  stepWorks: ({ number, title }: Step, all: number) => `Step ${number} of ${all} works: ${title}`,
  stepAtHand: ({ number, title }: Step, all: number) => `Step ${number} of ${all}: ${title}`,
  stepsWork: (count: number, all: number) => `${count} of ${all} steps work`,
  noTestRan: 'no test ran',
  stepBroke: ({ number, title }: Step) =>
    `Step ${number} worked before and does not work now: ${title}`,
  brokeToo: (broken: Step, first: Step) =>
    `Step ${broken.number} worked before and fails now, too. Begin with step ${first.number}.`,
  notRun: (count: number) => `${countNoun(count, 'test')} not run`,
  confirmReset: 'Put the stub back? Your file is saved; u brings it back.',
  wasReset: 'The stub is back. Your file was saved; u brings it back.',
  wasUndone: 'Your file is back.',
  nothingUndone: 'There was nothing to bring back.',
  noChanges: 'You have not changed the stub yet.',
  sameAsReference: 'Your file and the solution are exactly the same.',
  advice: (text: string) => `Advice, which costs no point: ${text}`,
  afterPass: (played: boolean) =>
    `This part of your cluster works. ${played ? 'p lets you watch it, s' : 's'} shows the solution, d compares it with yours.`,
  next: (title: string) => `Next: ${title}, with ]`,
} as const;

/** The verdict in a few words. */
export function headline(record: ResultRecord): string {
  switch (record.status) {
    case 'passed':
      return 'Passed';
    case 'failed':
      if (record.tests.length === 0) return 'Your code cannot run yet';
      if (judgeTests(record.tests) !== 'waiting') return 'Not there yet';
      return passedOf(record) > 0 ? 'Good so far' : 'Just begun';
    case 'timed-out':
      return 'Ran out of time';
    case 'error':
      return 'Could not be graded: our fault';
    case 'not-gradable':
      return 'Could not be graded';
  }
}

/** What the verdict counts; the attempt tells that this save was graded as well. */
export function counts(record: ResultRecord, attempts: number): string {
  const { points, maxPoints, tests } = record;
  const failed = tests.filter(isFailure).length;
  const waiting = tests.filter(stepWaitedFor).length;
  // A typing mistake must not look like lost points.
  const result =
    tests.length > 0
      ? [`${points} of ${maxPoints} points`, `${passedOf(record)} of ${tests.length} tests`]
      : [words.noTestRan];
  return [
    ...result,
    ...(failed > 0 && waiting > 0 ? [`${failed} ${failed === 1 ? 'fails' : 'fail'}`] : []),
    ...(waiting > 0 ? [`${waiting} ${waiting === 1 ? 'waits' : 'wait'}`] : []),
    ...(attempts > 0 ? [`attempt ${attempts}`] : []),
  ].join(', ');
}

function passedOf({ tests }: ResultRecord): number {
  return tests.filter((test) => test.status === 'passed').length;
}

/** What stopped the whole grading, and what to do about it. */
export function problemAdvice(kind: string): string {
  switch (kind) {
    case 'syntax':
      return 'This is not TypeScript yet, so no test ran.';
    case 'missing':
      return 'No test ran. R puts the stub back.';
    case 'load':
      return 'Your file fails while it loads, so no test ran.';
    case 'timed-out':
      return 'Your file does not finish loading, so no test ran.';
    case 'engine':
      return 'This is our mistake, not yours. Your points stay as they were. Please report it.';
    default:
      return 'No test ran.';
  }
}
