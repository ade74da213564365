import { padToWidth, widthOf } from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import { listAdvice } from '../verdict/advice.ts';
import type { ResultRecord, TestResult } from '../verdict/record.ts';
import { findBlockingTests } from '../verdict/rules/group-points.ts';
import {
  type EvaluatedStep,
  type ExerciseEffort,
  evaluateSteps,
  findFailures,
  getCurrentStep,
  type Step,
} from '../verdict/rules/steps.ts';
import { getAwaitedStep } from '../verdict/rules/test-state.ts';
import { type Paint, plainPaint } from './paint.ts';
import { describeSkippedTests } from './pending-tests.ts';
import { fitRows } from './rows.ts';
import { formatOpenStep, translateStepTitle } from './step-title.ts';
import {
  formatOtherOutput,
  formatProblem,
  formatRecordFailure,
  formatTypeErrors,
  type TextOptions,
} from './text.ts';
import { wording } from './wording.ts';

export interface StepReportOptions extends TextOptions {
  readonly steps: readonly Step[];
  /** Gives the next step its minutes. */
  readonly exercise: ExerciseEffort;
  /** The titles of the steps that have passed before. */
  readonly passedBefore?: readonly string[];
  /** Closing lines, such as an assignment's status. They go above a folded failure. */
  readonly summary?: string;
}

/**
 * The marker for each state of a step: it passes (`works`), it used to pass (`broken`), it's the
 * current one (`now`), or it's still ahead (`later`).
 */
const symbols = { works: '✓', broken: '✗', now: '▸', later: '·' } as const;

/**
 * Formats a grading result for an exercise that is split into steps, each with its own test groups.
 * It shows which steps pass, what prevented the tests from running or else the current step's first
 * failure, and what to do next.
 */
export function formatStepReport(
  record: ResultRecord,
  { steps, exercise, passedBefore, summary = '', ...options }: StepReportOptions,
): string {
  const { paint = plainPaint, unfold = false } = options;
  const evaluated = evaluateSteps(steps, record.tests, passedBefore);
  const current = getCurrentStep(evaluated, record.tests);
  const failures = record.unstartedStep && !unfold ? [] : findFailures(evaluated, record.tests);
  const headline = record.problem
    ? formatProblem(record, paint)
    : fitRows(formatHeadline(evaluated, current, failures.length > 0, paint));
  const advice = listAdvice(record).map(wording.advice).map(fitRows);
  const body =
    failures.length > 0 && !unfold
      ? [
          // A terminal shows the end of the output, so everything else goes above the failure.
          fitRows(summary),
          ...advice,
          joinLines([
            formatPassedSteps(evaluated, paint),
            headline,
            describeOtherStep(evaluated, record.tests),
          ]),
          formatLeadingFailure(failures, record, options),
        ]
      : [
          formatOtherOutput(record, options),
          formatStepTable(evaluated, record, paint),
          headline,
          ...failures.map((test) => formatRecordFailure(test, record, options)),
          record.problem ? '' : fitRows(describeSkippedTests(record)),
          ...advice,
          failures.length > 0
            ? wording.briefAndHint(record.exercise)
            : fitRows(formatNextAction(record, current, exercise)),
          formatTypeErrors(record, options),
          fitRows(summary),
        ];
  const title = `${paint('strong', record.exercise)}  ${wording.points(record.points, record.maxPoints)}`;
  return `${[title, wording.topLevelOutput(record), ...body].filter(Boolean).join('\n\n')}\n`;
}

/** Formats the first failure and where to find more, in at most `rows` rows. */
function formatLeadingFailure(
  [first, ...others]: readonly TestResult[],
  record: ResultRecord,
  { rows = defaultRows, ...options }: TextOptions,
): string {
  const footer = joinLines([
    others.length > 0 ? wording.moreFailures(others.length) : '',
    wording.hintAndTrace(record.exercise),
  ]);
  const rowsLeft = rows - footer.split('\n').length - 1;
  return `${formatRecordFailure(first!, record, { ...options, rows: rowsLeft })}\n\n${footer}`;
}

/** A standard terminal, minus the shell's prompt. */
const defaultRows = 23;

function joinLines(lines: readonly string[]): string {
  return lines.filter(Boolean).join('\n');
}

/** Explains why the verdict isn't about another step that fails too. Returns '' if there's none. */
export function describeOtherStep(
  steps: readonly EvaluatedStep[],
  tests: readonly TestResult[],
): string {
  const current = getCurrentStep(steps, tests);
  if (!current) return '';
  const failures = findFailures(steps, tests);
  const other = steps.find(
    (step) => step !== current && failures.some(({ group }) => step.groups.includes(group)),
  );
  if (other && other.number < current.number) return wording.stepUsesThis(other);
  return other?.state === 'broken' && current.state !== 'broken'
    ? wording.laterStepRegressed(other, current)
    : '';
}

/** Summarizes the leading passed steps in one line, to be shown above a failure. */
function formatPassedSteps(steps: readonly EvaluatedStep[], paint: Paint): string {
  const count = steps.findIndex(({ state }) => state !== 'works');
  return count > 0 ? paint('good', wording.stepsPass(count)) : '';
}

function formatStepTable(
  steps: readonly EvaluatedStep[],
  record: ResultRecord,
  paint: Paint,
): string {
  // A stub may pass some tests of a later step. That needs no explanation until the learner has
  // earned a point, or while the current step hasn't been started.
  const isAhead = (group: string) =>
    record.unstartedStep !== undefined ||
    (record.points === 0 &&
      steps.some(({ state, groups }) => state === 'later' && groups.includes(group)));
  const notes = findBlockingTests(record.tests.filter(({ group }) => !isAhead(group)))
    .slice(0, 1)
    .map(wording.blockingTest);
  const titleWidth = Math.max(...steps.map(({ title }) => widthOf(translateStepTitle(title))));
  const countsWidth = Math.max(...steps.map((step) => widthOf(formatStepTests(step, record))));
  return [
    ...steps.map((step) => formatStepRow(step, record, { titleWidth, countsWidth }, paint)),
    ...notes.map((note) => paint('quiet', fitRows(`  ${note}`))),
  ].join('\n');
}

function formatStepTests({ groups, state }: EvaluatedStep, record: ResultRecord): string {
  const tests = record.tests.filter(({ group }) => groups.includes(group));
  const passed = tests.filter(({ status }) => status === 'passed').length;
  return state === 'later' ? '' : wording.tests(passed, tests.length);
}

function formatStepRow(
  step: EvaluatedStep,
  record: ResultRecord,
  { titleWidth, countsWidth }: { titleWidth: number; countsWidth: number },
  paint: Paint,
): string {
  const { number, title, groups, state } = step;
  const testCounts = padToWidth(formatStepTests(step, record), countsWidth);
  const counts = `  ${testCounts}${formatStepPoints(groups, record)}`.trimEnd();
  const row = `  ${symbols[state]} ${String(number).padStart(2)}  ${padToWidth(translateStepTitle(title), titleWidth)}`;
  if (state === 'later') return paint('quiet', (row + counts).trimEnd());
  const tone = { works: 'good', broken: 'bad', now: 'strong' } as const;
  return paint(tone[state], row) + paint('quiet', counts);
}

/**
 * Formats the points that a step's groups earned, so that the reader can add them up. Older records
 * don't include them.
 */
function formatStepPoints(groups: readonly string[], record: ResultRecord): string {
  const stepGroups = (record.groups ?? []).filter(({ group }) => groups.includes(group));
  const sum = (field: 'earned' | 'worth') =>
    stepGroups.reduce((total, each) => total + each[field], 0);
  if (stepGroups.length === 0) return '';
  return ` ${wording.points(String(sum('earned')).padStart(3), String(sum('worth')).padStart(2))}`;
}

/** Leads with what passes, unless a step that used to pass now fails. */
function formatHeadline(
  steps: readonly EvaluatedStep[],
  current: EvaluatedStep | undefined,
  hasFailures: boolean,
  paint: Paint,
): string {
  if (!current) return paint('good', wording.allStepsPass(steps.length));
  if (current.state === 'broken') return paint('bad', wording.stepRegressed(current));
  const previous = steps[current.number - 2];
  const previousPassed = previous ? paint('good', wording.stepPasses(previous, steps.length)) : '';
  return hasFailures ? paint('strong', wording.stepFails(current, steps.length)) : previousPassed;
}

function formatNextAction(
  record: ResultRecord,
  current: EvaluatedStep | undefined,
  exercise: ExerciseEffort,
): string {
  if (!current) return wording.afterPass(record.exercise);
  const waiting = record.tests.find(
    (test) => current.groups.includes(test.group) && getAwaitedStep(test) !== null,
  );
  const at = waiting?.at ? ` (${waiting.at.file}:${waiting.at.line})` : '';
  return joinLines([
    current.number > 1 && !record.problem ? wording.goodPlaceToStop() : '',
    wording.nextStep(formatOpenStep(current, exercise), at),
    record.unstartedStep ? t('To see what its tests expect, use --unfold.') : '',
    wording.briefAndHint(record.exercise),
  ]);
}
