import { padToWidth } from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import type { Difference, TestResult } from '../verdict/record.ts';
import { formatRuleNumbers, type Rule } from './brief-rules.ts';
import { chooseCalls } from './choose-calls.ts';
import { type FailureParts, splitFailure } from './failure-parts.ts';
import { addLineNumbers } from './line-numbers.ts';
import { mergeDifferences } from './merge-differences.ts';
import { type Paint, plainPaint, type Tone } from './paint.ts';
import { withReadablePath } from './readable-path.ts';
import { translateStepTitle } from './step-title.ts';
import { formatTrap } from './trap-lines.ts';
import { wording } from './wording.ts';
import { wrapValueLines } from './wrap-value.ts';

export interface FailureOptions {
  readonly paint?: Paint;
  /**
   * Show the short, "folded" form: only the differences and the last calls. Use it when the reader
   * has a way to see the rest.
   */
  readonly fold?: boolean;
  /**
   * The numbered rules from the exercise's instructions, so that the relevant ones can be quoted.
   */
  readonly rules?: readonly Rule[];
  /** The likely type error, already formatted. */
  readonly typeError?: string;
}

/** The most differences that a folded failure shows. */
const maxFoldedDifferences = 3;

/** A folded failure starts with this much output. Longer output follows in full at the end. */
const maxLeadingOutputLines = 5;

/** The width that a folded failure is laid out for. */
const columns = 80;

/** In a folded failure, a longer note is printed after the values instead of before them. */
const maxLeadingNoteChars = 4 * columns;

/**
 * Formats a failed test: its cause or rule, what differs or where it threw, and what the test did.
 * Unless folded, it also shows both values in full.
 */
export function formatFailure(
  test: TestResult,
  { paint = plainPaint, fold = false, rules = [], typeError = '' }: FailureOptions = {},
): string {
  const differences = (test.differences ?? []).map(withReadablePath);
  const fullValues = fold && differences.length > 0 ? [] : getFullValues(test);
  const parts = splitFailure(test, rules);
  const isLong = fold && parts.note.length > maxLeadingNoteChars;
  const note = isLong ? [] : indent(parts.note);
  const style = { paint, fold };
  const printed = test.output ? test.output.trimEnd().split('\n') : [];
  const leadingCount = fold ? maxLeadingOutputLines : 0;
  const blocks = [
    [
      paint('bad', `✗ ${translateStepTitle(test.group)}: `) + paint('strong', parts.name),
      ...(test.trap ? [formatTrap(test.trap), ''] : []),
      ...indent(parts.cause),
      ...indent(typeError),
      ...outputLines(printed.slice(0, leadingCount), printed.length > leadingCount, paint),
      ...ruleLines(parts),
      ...(parts.rules.length > 0 && note.length > 0 ? [''] : []),
      ...note,
    ],
    [
      ...(test.compared ? [`  compared  ${test.compared}`] : []),
      ...differenceLines(fold ? mergeDifferences(differences) : differences, style),
    ],
    locationLines(test, paint),
    ...fullValues.map(([label, value, tone]) => valueLines(label, value, tone, style)),
    [...(isLong ? indent(parts.note) : []), ...indent(parts.input)],
    callLines(test, style),
    printed.length > leadingCount ? outputLines(printed, false, paint) : [],
    test.seed === null ? [] : [`  ${wording.seed(test.seed)}`],
  ];
  return blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

type Style = Required<Pick<FailureOptions, 'paint' | 'fold'>>;

function outputLines(lines: readonly string[], isTruncated: boolean, paint: Paint): string[] {
  if (lines.length === 0) return [];
  const text = lines.join('\n') + (isTruncated ? ' …' : '');
  return [`  ${t(wording.output)}`, ...indent(paint('quiet', text), 4)];
}

function ruleLines({ rules, mostRelevant }: FailureParts): string[] {
  const quoted = rules.filter((rule) => mostRelevant.includes(rule));
  return [
    ...(quoted.length < rules.length ? indent(wording.checksRules(formatRuleNumbers(rules))) : []),
    ...quoted.flatMap(({ number, text, translation }) =>
      indent(wrapProse(wording.rule(number, translation ?? text))),
    ),
  ];
}

function wrapProse(text: string): string {
  return text.replace(new RegExp(`(?=.{${columns - 3}})(.{1,${columns - 4}}) `, 'g'), '$1\n');
}

function differenceLines(all: readonly Difference[], style: Style): string[] {
  const shown = style.fold ? all.slice(0, maxFoldedDifferences) : all;
  const omitted = all.length - shown.length;
  return [
    ...shown.flatMap(({ at, expected, received }) => [
      ...(at ? valueLines(t('failure::differs'), at, 'strong', style) : []),
      ...valueLines(t('failure::expected'), expected ?? t(wording.mustBeMissing), 'good', style),
      ...valueLines(t('failure::received'), received ?? t(wording.isMissing), 'bad', style),
    ]),
    ...(omitted > 0 ? [`  ${wording.moreDifferences(omitted)}`] : []),
  ];
}

/** Formats the location in the learner's code where the error was thrown. */
function locationLines({ at, code, calledFrom }: TestResult, paint: Paint): string[] {
  if (!at) return [];
  return [
    `  ${padToWidth(t('failure::at'), labelWidth)}${paint('link', `${at.file}:${at.line}:${at.column}`)}${formatCallers(calledFrom)}`,
    ...(code ? indent(addLineNumbers(code, at.line), 4) : []),
  ];
}

/** Formats the suffix of a location: `, called from lines 90, 102`. */
export function formatCallers(lines: readonly number[] = []): string {
  return lines.length > 0 ? wording.calledFrom(lines) : '';
}

type LabeledValue = readonly [label: string, value: string, tone: 'good' | 'bad'];

/** Returns whether the message already includes the received value. */
export function isReceivedInMessage({ message, received }: TestResult): boolean {
  return [`threw ${received}`, `returned ${received},`].some((phrase) => message.includes(phrase));
}

/**
 * Returns the full expected and received values, unless the differences or the message already show
 * them.
 */
function getFullValues(test: TestResult): LabeledValue[] {
  const { expected, received, differences = [] } = test;
  const [first] = differences;
  if (first?.at === '' && first.expected === expected && first.received === received) return [];
  const [expectedLabel, receivedLabel] = first
    ? [t('expected, in full'), t('received, in full')]
    : [t('failure::expected'), t('failure::received')];
  return [
    ...(expected === null ? [] : [[expectedLabel, expected, 'good'] as const]),
    ...(received === null || isReceivedInMessage(test)
      ? []
      : [[receivedLabel, received, 'bad'] as const]),
  ];
}

function valueLines(label: string, value: string, tone: Tone, { paint, fold }: Style): string[] {
  const rows = fold ? wrapValueLines(value, columns - labelWidth - 2) : value.split('\n');
  if (rows.length > 1) return [`  ${label}`, ...indent(paint(tone, rows.join('\n')), 4)];
  return [`  ${padToWidth(label, labelWidth - 1)} ${paint(tone, value)}`];
}

const labelWidth = 10;

function callLines(test: TestResult, { paint, fold }: Style): string[] {
  if (test.did.length === 0) return [];
  const lines = (fold ? chooseCalls(test) : test.did).flatMap((call) => {
    if (typeof call === 'number') return wording.moreCalls(call);
    return fold ? wrapValueLines(call, columns - 4) : call;
  });
  return [
    `  ${t('What the test did')}`,
    ...lines.flatMap((call) => indent(paint('quiet', call), 4)),
  ];
}

function indent(text: string, by = 2): string[] {
  return text ? text.split('\n').map((line) => ' '.repeat(by) + line) : [];
}
