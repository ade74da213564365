import type { Difference, ResultRecord, TestResult } from '../verdict/record.ts';
import { chooseCalls } from './choose-calls.ts';
import { joinAlike } from './join-alike.ts';
import { numberCode } from './number-code.ts';
import { type Paint, plainPaint, type Tone } from './paint.ts';
import { typeErrorsAt } from './type-remarks.ts';
import { words } from './wording.ts';

/** How a failure is told. */
export interface FailureOptions {
  readonly paint?: Paint;
  /** Tell only what differs and the last calls: there is a way to see the rest. */
  readonly fold?: boolean;
  readonly typeErrors?: ResultRecord['typeErrors'];
}

/** Differences that a folded failure tells. */
const mostPlaces = 3;

/** One failure: what differs or where it threw, what the test did, and unless it is folded both values in full. */
export function failureText(
  test: TestResult,
  { paint = plainPaint, fold = false, typeErrors = null }: FailureOptions = {},
): string {
  const differences = test.differences ?? [];
  const inFull = fold && differences.length > 0 ? [] : wholeValues(test);
  const blocks = [
    [
      paint('bad', `✗ ${test.group}: `) + paint('strong', test.name),
      ...(test.message ? indent(test.message) : []),
    ],
    differenceLines(fold ? joinAlike(differences) : differences, fold, paint),
    placeLines(test, typeErrors, paint),
    ...inFull.map(([label, value, tone]) => valueLines(label, value, tone, paint)),
    callLines(test.did, fold, paint),
    test.output ? [`  ${words.output}`, ...indent(paint('quiet', test.output.trimEnd()), 4)] : [],
    test.seed === null ? [] : [`  ${words.seed(test.seed)}`],
  ];
  return blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

function differenceLines(all: readonly Difference[], fold: boolean, paint: Paint): string[] {
  const told = fold ? all.slice(0, mostPlaces) : all;
  const left = all.length - told.length;
  return [
    ...told.flatMap(({ at, expected, received }) => [
      ...(at ? valueLines(words.differs, at, 'strong', paint) : []),
      ...valueLines(words.expected, expected ?? words.mustBeMissing, 'good', paint),
      ...valueLines(words.received, received ?? words.isMissing, 'bad', paint),
    ]),
    ...(left > 0 ? [`  ${words.moreDiffers(left)}`] : []),
  ];
}

/** The line of the learner's in which it was thrown, with what the type checker says of it. */
function placeLines(
  { at, code }: TestResult,
  typeErrors: ResultRecord['typeErrors'],
  paint: Paint,
): string[] {
  if (!at) return [];
  return [
    `  ${words.at.padEnd(labelWidth)}${paint('link', `${at.file}:${at.line}:${at.column}`)}`,
    ...(code ? indent(numberCode(code, at.line), 4) : []),
    ...typeErrorsAt({ at, code: code ?? '' }, typeErrors).map(
      (error) => `  ${words.typeRemark(error.at.line, error.message)}`,
    ),
  ];
}

type Labelled = readonly [label: string, value: string, tone: 'good' | 'bad'];

/** Does the message say already what came? */
export function isReceivedTold({ message, received }: TestResult): boolean {
  return [`threw ${received}`, `returned ${received},`].some((told) => message.includes(told));
}

/** Both values, unless what was told of them already says all. */
function wholeValues(test: TestResult): Labelled[] {
  const { expected, received, differences = [] } = test;
  const [first] = differences;
  if (first?.at === '' && first.expected === expected && first.received === received) return [];
  const inFull = (label: string) => (first ? `${label}${words.inFull}` : label);
  return [
    ...(expected === null ? [] : [[inFull(words.expected), expected, 'good'] as const]),
    ...(received === null || isReceivedTold(test)
      ? []
      : [[inFull(words.received), received, 'bad'] as const]),
  ];
}

function valueLines(label: string, value: string, tone: Tone, paint: Paint): string[] {
  if (value.includes('\n')) return [`  ${label}`, ...indent(paint(tone, value), 4)];
  return [`  ${label.padEnd(labelWidth - 1)} ${paint(tone, value)}`];
}

const labelWidth = 10;

function callLines(did: readonly string[], fold: boolean, paint: Paint): string[] {
  if (did.length === 0) return [];
  const told = fold ? chooseCalls(did) : did;
  const lines = told.map((call) => (typeof call === 'number' ? words.callsLeft(call) : call));
  return [`  ${words.did}`, ...lines.flatMap((call) => indent(paint('quiet', call), 4))];
}

function indent(text: string, by = 2): string[] {
  return text.split('\n').map((line) => ' '.repeat(by) + line);
}
