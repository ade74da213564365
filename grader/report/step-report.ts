import { listAdvice } from '../verdict/advice.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { findBlockingTests } from '../verdict/rules/group-points.ts';
import { stepWaitedFor } from '../verdict/rules/judge-tests.ts';
import {
  findFailures,
  type JudgedStep,
  judgeSteps,
  type Step,
  stepInFront,
} from '../verdict/rules/steps.ts';
import { formatFailure } from './format-failure.ts';
import { type Paint, plainPaint } from './paint.ts';
import { type TextOptions, typeErrorText } from './text.ts';
import { words } from './wording.ts';

/** What a report by steps needs besides the record. */
export interface StepReportOptions extends TextOptions {
  readonly steps: readonly Step[];
  /** Titles of the steps that have worked before. */
  readonly worked?: readonly string[];
}

const signs = { works: '✓', broken: '✗', now: '▸', later: '·' } as const;

/**
 * A record for the one who writes the exercise step by step: what works, what kept tests from running or else the first
 * failure of the step at hand, what is next.
 */
export function stepReport(
  record: ResultRecord,
  { steps, worked, paint = plainPaint, unfold = false, rules = [] }: StepReportOptions,
): string {
  const judged = judgeSteps(steps, record.tests, worked);
  const front = stepInFront(judged);
  const failures = findFailures(judged, record.tests);
  const told = unfold ? failures : failures.slice(0, 1);
  const blocks = [
    `${paint('strong', record.exercise)}  ${record.points} of ${record.maxPoints} points`,
    told.length > 0 && !unfold ? workingText(judged, paint) : stepTable(judged, record, paint),
    record.problem
      ? paint('bad', words.problem(record.problem))
      : headline(judged, front, failures.length > 0, paint),
    ...told.map((test) => formatFailure(test, { paint, fold: !unfold, rules })),
    failures.length > told.length ? words.moreFail(failures.length - told.length) : '',
    ...listAdvice(record).map(words.advice),
    told.length > 0 ? words.toRead(record.exercise) : nextText(record, front),
    typeErrorText(record, { paint, unfold }, told[0]),
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

/** Above a failure, the steps before it share one row. */
function workingText(steps: readonly JudgedStep[], paint: Paint): string {
  const count = steps.findIndex(({ standing }) => standing !== 'works');
  return count > 0 ? paint('good', words.stepsWork(count)) : '';
}

function stepTable(steps: readonly JudgedStep[], record: ResultRecord, paint: Paint): string {
  // A stub can pass some tests of a later step. Before the first point, that needs no explanation.
  const isAhead = (group: string) =>
    record.points === 0 &&
    steps.some(({ standing, groups }) => standing === 'later' && groups.includes(group));
  const notes = findBlockingTests(record.tests.filter(({ group }) => !isAhead(group)))
    .slice(0, 1)
    .map(words.firstTestCounts);
  return [
    ...steps.map((step) => stepRow(step, record, paint)),
    ...notes.map((note) => `  ${paint('quiet', note)}`),
  ].join('\n');
}

function stepRow(
  { number, title, groups, standing }: JudgedStep,
  record: ResultRecord,
  paint: Paint,
) {
  const tests = record.tests.filter(({ group }) => groups.includes(group));
  const passed = tests.filter(({ status }) => status === 'passed').length;
  const told = standing === 'later' ? '' : `${passed} of ${tests.length} tests`;
  const counts = `  ${told.padEnd(14)}${pointsText(groups, record)}`.trimEnd();
  const row = `  ${signs[standing]} ${String(number).padStart(2)}  ${title.padEnd(30)}`;
  if (standing === 'later') return paint('quiet', (row + counts).trimEnd());
  const tone = { works: 'good', broken: 'bad', now: 'strong' } as const;
  return paint(tone[standing], row) + paint('quiet', counts);
}

/** What a step's groups earned, so that a reader can add up the points. Older records do not say it. */
function pointsText(groups: readonly string[], record: ResultRecord): string {
  const own = (record.groups ?? []).filter(({ group }) => groups.includes(group));
  const sum = (of: 'earned' | 'worth') => own.reduce((all, each) => all + each[of], 0);
  if (own.length === 0) return '';
  return `  ${String(sum('earned')).padStart(3)} of ${String(sum('worth')).padStart(2)} points`;
}

/** What works is said first, unless something that worked is broken. */
function headline(
  steps: readonly JudgedStep[],
  front: JudgedStep | undefined,
  fails: boolean,
  paint: Paint,
): string {
  if (!front) return paint('good', words.allSteps(steps.length));
  if (front.standing === 'broken') return paint('bad', words.stepBroke(front));
  const last = steps[front.number - 2];
  const works = last ? paint('good', words.stepWorks(last, steps.length)) : '';
  return fails ? paint('strong', words.stepFails(front, steps.length)) : works;
}

function nextText(record: ResultRecord, front: JudgedStep | undefined): string {
  if (!front) return words.afterPass(record.exercise);
  const { number, title, groups } = front;
  const waiting = record.tests.find(
    (test) => groups.includes(test.group) && stepWaitedFor(test) !== null,
  );
  const at = waiting?.at ? ` (${waiting.at.file}:${waiting.at.line})` : '';
  return `${words.nextStep(number, title)}${at}.\n${words.toRead(record.exercise)}`;
}
