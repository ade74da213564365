import { padToWidth, plainText, widthOf } from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import { listAdvice } from '../verdict/advice.ts';
import type { ResultRecord, TestResult } from '../verdict/record.ts';
import { findBlockingTests } from '../verdict/rules/group-points.ts';
import { getAwaitedStep, isFailure, listFailures } from '../verdict/rules/test-state.ts';
import type { Rule } from './brief-rules.ts';
import { formatFailure, maxOutputLines } from './format-failure.ts';
import { getGroupRows, isInProgress, type ReportedExercise } from './graded-exercise.ts';
import { type Paint, plainPaint } from './paint.ts';
import { describeSkippedTests, describeWaitingTests } from './pending-tests.ts';
import { columns, fitRows, indent, truncate } from './rows.ts';
import { translateStepTitle } from './step-title.ts';
import { formatTrap } from './trap-lines.ts';
import { typeErrorLines } from './type-errors.ts';
import { getVerdictLabel, getVerdictSymbol } from './verdict-label.ts';
import { wording } from './wording.ts';

export interface TextOptions {
  readonly paint?: Paint;
  /** Show every failure in full, not just the first. */
  readonly unfold?: boolean;
  /**
   * The numbered rules from the exercise's instructions, so that the relevant ones can be quoted.
   */
  readonly rules?: readonly Rule[];
  /** The rows that the terminal can show, from the first failure's title on. */
  readonly rows?: number | undefined;
}

/** How many failures are listed by name after the first. The group table counts all of them. */
const maxNamedFailures = 8;
const maxListedTypeErrors = 5;

/**
 * Formats a grading result for the terminal: the verdict, the points per test group, the first
 * failure in detail, and the rest by name. A "waiting" test needs a step that the learner hasn't
 * implemented yet.
 */
export function formatTextReport(
  record: ResultRecord,
  exercise: ReportedExercise,
  { paint = plainPaint, unfold = false, rules = [] }: TextOptions = {},
): string {
  const failed = listFailures(record.tests);
  const unfolded = unfold ? failed : failed.slice(0, 1);
  const blocks = [
    formatHeadline(record, paint),
    wording.topLevelOutput(record),
    record.tests.length > 0 ? formatGroupTable(record, exercise, paint) : '',
    record.problem ? formatProblem(record, paint) : '',
    ...unfolded.map((test) => formatRecordFailure(test, record, { paint, unfold, rules })),
    formatFailureNames(failed.slice(unfolded.length), paint),
    failed[0] && !unfold ? '' : formatOtherOutput(record, { unfold }),
    fitRows(describeWaitingTests(record.tests)),
    record.problem ? '' : fitRows(describeSkippedTests(record)),
    ...listAdvice(record).map(wording.advice).map(fitRows),
    formatNextAction(record, failed[0] ?? record.tests.find(getAwaitedStep), paint),
    failed[0] && !unfold ? '' : formatTypeErrors(record, { paint, unfold }),
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

function formatHeadline(record: ResultRecord, paint: Paint): string {
  const passed = record.tests.filter(({ status }) => status === 'passed').length;
  const counts =
    record.tests.length > 0 ? wording.tests(passed, record.tests.length) : t('no tests ran');
  const verdict = formatVerdict(record, paint);
  const title = `${paint('strong', record.exercise)}  ${verdict}  ${wording.points(record.points, record.maxPoints)}`;
  const details = paint('quiet', `${counts}, ${record.durationMs} ms`);
  return [title, details].join(widthOf(`${title}  ${details}`) > columns ? '\n' : '  ');
}

function formatVerdict(record: ResultRecord, paint: Paint): string {
  const text = `${getVerdictSymbol(record)} ${getVerdictLabel(record)}`;
  if (isInProgress(record)) return text;
  return paint(record.status === 'passed' ? 'good' : 'bad', text);
}

function formatGroupTable(record: ResultRecord, exercise: ReportedExercise, paint: Paint): string {
  const width = Math.max(
    ...Object.keys(exercise.points).map((group) => widthOf(translateStepTitle(group))),
  );
  const rows = getGroupRows({ exercise, record }).map(
    ({ group, state, passedCount, testCount, earned, worth }) => {
      const symbol = wording.symbols[state];
      const painted = {
        passed: paint('good', symbol),
        waiting: symbol,
        wrong: paint('bad', symbol),
      };
      const title = padToWidth(translateStepTitle(group), width);
      const points = t('points::{earned} of {worth}', {
        earned: String(earned).padStart(3),
        worth: String(worth).padStart(3),
      });
      return `  ${painted[state]} ${title}  ${points}  ${paint('quiet', wording.tests(passedCount, testCount))}`;
    },
  );
  const notes = findBlockingTests(record.tests).slice(0, 1).map(wording.blockingTest);
  return [...rows, ...notes.map((note) => paint('quiet', fitRows(`  ${note}`)))].join('\n');
}

/** Formats one of a record's failures. If it's folded, it includes the type errors. */
export function formatRecordFailure(
  test: TestResult,
  record: ResultRecord,
  { unfold, ...options }: TextOptions,
): string {
  const typeErrors = unfold
    ? []
    : typeErrorLines(record, test, columns - 2, t('Use --unfold to see all.')).map(plainText);
  return formatFailure(test, { ...options, fold: !unfold, typeErrors, tests: record.tests });
}

/** Formats what the tests printed that didn't fail. Unless unfolded, it only quotes the first. */
export function formatOtherOutput({ tests }: ResultRecord, { unfold }: TextOptions): string {
  const printing = tests.filter((test) => test.output && !isFailure(test));
  const blocks = (unfold ? printing : printing.slice(0, 1)).map(({ name, output }) => {
    const rows = truncate(indent(output.trimEnd()), unfold ? Infinity : maxOutputLines);
    return [fitRows(t('Your code printed this in the test “{name}”:', { name })), ...rows].join(
      '\n',
    );
  });
  const hasMore = !unfold && printing.length > 1;
  return [...blocks, ...(hasMore ? [t('Use --unfold to see all.')] : [])].join('\n');
}

/** Formats what stopped the tests, and the trap behind it. */
export function formatProblem({ problem }: ResultRecord, paint: Paint): string {
  const text = wording.problem(problem!);
  // A syntax error's caret must stay under its column.
  return [
    paint('bad', problem!.kind === 'syntax' ? text : fitRows(text)),
    formatTrap(problem!.trap),
  ]
    .filter(Boolean)
    .join('\n\n');
}

function formatFailureNames(failed: readonly TestResult[], paint: Paint): string {
  if (failed.length === 0) return '';
  const named = failed
    .slice(0, maxNamedFailures)
    .map(({ group, name }) => `  ${paint('bad', '✗')} ${translateStepTitle(group)}: ${name}`);
  const rest = failed.length - named.length;
  return [
    wording.moreFailuresHeading(failed.length),
    ...named.map(fitRows),
    ...(rest > 0 ? [`  ${wording.andMore(rest)}`] : []),
  ].join('\n');
}

/** Lists the type errors apart from any failure. */
export function formatTypeErrors(
  { typeErrors }: ResultRecord,
  { paint = plainPaint, unfold = false }: TextOptions = {},
): string {
  if (!typeErrors?.length) return '';
  const lines = (unfold ? typeErrors : typeErrors.slice(0, maxListedTypeErrors)).map(
    ({ at, message }) => `  ${paint('link', `${at.file}:${at.line}:${at.column}`)} ${message}`,
  );
  return [wording.typeErrors(typeErrors.length), ...lines.map(fitRows)].join('\n');
}

function formatNextAction(
  record: ResultRecord,
  first: TestResult | undefined,
  paint: Paint,
): string {
  if (record.status === 'passed') return fitRows(wording.afterPass(record.exercise));
  return first ? paint('quiet', wording.briefAndHint(record.exercise)) : '';
}
