import { padToWidth } from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import type { Difference, TestResult } from '../verdict/record.ts';
import { formatRuleNumbers, type Rule } from './brief-rules.ts';
import { elideRepeatedError, translateCall } from './call-wording.ts';
import { chooseCalls } from './choose-calls.ts';
import { type FailureParts, splitFailure } from './failure-parts.ts';
import { addLineNumbers } from './line-numbers.ts';
import { type Paint, plainPaint, type Tone } from './paint.ts';
import { withReadablePath } from './readable-path.ts';
import {
  columns,
  countRows,
  indent,
  labelProse,
  labelWidth,
  truncate,
  truncateBlocks,
  wrapProse,
  wrapRow,
  wrapValue,
} from './rows.ts';
import { translateStepTitle } from './step-title.ts';
import { summarizeDifferences } from './summarize-differences.ts';
import { formatTrap } from './trap-lines.ts';
import { wording } from './wording.ts';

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
  /** The rows about the file's type errors. */
  readonly typeErrors?: readonly string[];
  /** All of the verdict's tests, which help to tell which rule was broken. */
  readonly tests?: readonly TestResult[];
  /** The rows that a folded failure may take, from its title on. */
  readonly rows?: number | undefined;
}

/** How much of a failure's summary to show. */
interface Detail {
  readonly rules: number;
  readonly differences: number;
  /** The most rows for one rule, value, quoted call or excerpt of the output. */
  readonly rowsEach: number;
  readonly hasBlankLines: boolean;
}

const fullDetail: Detail = {
  rules: Infinity,
  differences: Infinity,
  rowsEach: Infinity,
  hasBlankLines: true,
};

/** A folded failure uses the first of these that leaves room for the calls. */
const foldedDetails: readonly Detail[] = [
  { rules: 3, differences: 3, rowsEach: 12, hasBlankLines: true },
  { rules: 3, differences: 2, rowsEach: 8, hasBlankLines: false },
  { rules: 2, differences: 1, rowsEach: 8, hasBlankLines: false },
  { rules: 1, differences: 1, rowsEach: 8, hasBlankLines: false },
  { rules: 1, differences: 1, rowsEach: 5, hasBlankLines: false },
  { rules: 1, differences: 1, rowsEach: 3, hasBlankLines: false },
  { rules: 1, differences: 1, rowsEach: 2, hasBlankLines: false },
];

// The rows that the calls get at the expense of further rules, and of anything else.
const preferredCallRows = 7;
const minCallRows = 4;

/** What `grade` leaves for a failure in a terminal with 24 rows. */
const defaultRows = 19;

/** A folded failure includes this much output. Longer output precedes it in full. */
export const maxOutputLines = 5;

interface Style extends Detail {
  readonly paint: Paint;
  readonly fold: boolean;
}

/**
 * Formats a failed test: its cause or rule, what differs or where it threw, and what the test did.
 * Unless folded, it also shows both values in full.
 */
export function formatFailure(test: TestResult, options: FailureOptions = {}): string {
  const { paint = plainPaint, fold = false, rules = [], rows = defaultRows } = options;
  const parts = splitFailure(test, rules, options.tests);
  const printed = test.output ? test.output.trimEnd().split('\n') : [];
  const format = (detail: Detail, calls: readonly string[], paint: Paint): string =>
    joinBlocks(detail, [
      ...summaryBlocks(test, parts, options.typeErrors ?? [], { ...detail, paint, fold }),
      calls.length > 0
        ? [
            `  ${t('What the test did')}`,
            ...calls.flatMap((call) => indent(paint('quiet', call), 4)),
          ]
        : [],
      fold ? [] : outputLines(printed, paint),
      test.seed === null ? [] : [`  ${wording.seed(test.seed)}`],
    ]);
  if (!fold) return format(fullDetail, test.did.map(translateCall), paint);

  const allCalls = callRows(test, rows);
  const getRoom = (detail: Detail): number =>
    rows - countRows(format(detail, allCalls, plainPaint)) + allCalls.length;
  const fits = (detail: Detail): boolean =>
    getRoom(detail) >=
    Math.min(allCalls.length, detail.rules > 1 ? preferredCallRows : minCallRows);
  const detail = foldedDetails.find(fits) ?? foldedDetails.at(-1)!;
  const isOutputCut = printed.length > Math.min(maxOutputLines, detail.rowsEach);
  return joinBlocks(fullDetail, [
    isOutputCut ? outputLines(printed, paint) : [],
    [format(detail, callRows(test, Math.max(1, getRoom(detail))), paint)],
  ]);
}

function summaryBlocks(
  test: TestResult,
  parts: FailureParts,
  typeErrors: readonly string[],
  style: Style,
): string[][] {
  const { paint, fold, rowsEach } = style;
  const differences = fold
    ? summarizeDifferences(test)
    : (test.differences ?? []).map(withReadablePath);
  const prose = (text: string): string[] => (fold ? wrapProse(text) : indent(text));
  const printed = fold && test.output ? test.output.trimEnd().split('\n') : [];
  const fullValues = getFullValues(test, differences).flatMap(([label, value, tone]) =>
    valueLines(label, value, tone, style),
  );
  const heading = [
    ...titleLines(test, parts, style),
    ...(test.trap ? [formatTrap(test.trap)] : []),
    ...prose(parts.cause),
    ...typeErrors.flatMap((row) => indent(row)),
    ...outputLines(truncate(printed, Math.min(maxOutputLines, rowsEach)), paint),
    ...ruleLines(parts, style),
  ];
  // Without a blank line or a label, the note would read as part of the rule.
  const note = truncate(
    style.hasBlankLines ? prose(parts.note) : labelProse(t('failure::note'), parts.note),
    2 * rowsEach,
  );
  return [
    ...(parts.rules.length > 0 ? [heading, note] : [[...heading, ...note]]),
    [
      ...labelProse(t('failure::compared'), translateCall(test.compared ?? '')),
      ...(differences.length > 0 ? differenceLines(differences, style) : fullValues),
    ],
    locationLines(test, style),
    fold || differences.length === 0 ? [] : fullValues,
    truncate(prose(parts.input), rowsEach),
  ];
}

function titleLines(
  { group }: TestResult,
  { name }: FailureParts,
  { paint, fold }: Style,
): string[] {
  const prefix = `✗ ${translateStepTitle(group)}: `;
  const [first = '', ...rest] = fold ? wrapProse(prefix + name) : [prefix + name];
  return [
    paint('bad', prefix) + paint('strong', first.trim().slice(prefix.length)),
    ...rest.map((row) => paint('strong', row)),
  ];
}

function joinBlocks({ hasBlankLines }: Detail, blocks: readonly (readonly string[])[]): string {
  return blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join(hasBlankLines ? '\n\n' : '\n');
}

function outputLines(lines: readonly string[], paint: Paint): string[] {
  if (lines.length === 0) return [];
  return [`  ${t(wording.output)}`, ...indent(paint('quiet', lines.join('\n')), 4)];
}

function ruleLines({ rules, mostRelevant }: FailureParts, style: Style): string[] {
  const quoted = mostRelevant.slice(0, style.rules);
  return [
    ...quoted.flatMap(({ number, text, translation }) =>
      truncate(wrapProse(wording.rule(number, translation ?? text)), style.rowsEach),
    ),
    ...(quoted.length < rules.length ? indent(wording.checksRules(formatRuleNumbers(rules))) : []),
  ];
}

function differenceLines(all: readonly Difference[], style: Style): string[] {
  const shown = all.slice(0, style.differences);
  const omitted = all.length - shown.length;
  return shown.flatMap(({ at, expected, received }, i) => {
    const more = omitted > 0 && i === shown.length - 1 ? wording.moreDifferences(omitted) : '';
    return [
      ...(at || more ? valueLines(t('failure::differs'), at + more, 'strong', style) : []),
      ...valueLines(t('failure::expected'), expected ?? t(wording.mustBeMissing), 'good', style),
      ...valueLines(t('failure::received'), received ?? t(wording.isMissing), 'bad', style),
    ];
  });
}

/** Formats the location in the learner's code where the error was thrown. */
function locationLines({ at, code, calledFrom }: TestResult, { paint, rowsEach }: Style): string[] {
  if (!at) return [];
  return [
    `  ${padToWidth(t('failure::at'), labelWidth)}${paint('link', `${at.file}:${at.line}:${at.column}`)}${formatCallers(calledFrom)}`,
    ...(code ? truncate(indent(addLineNumbers(code, at.line), 4), rowsEach) : []),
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
function getFullValues(test: TestResult, [first]: readonly Difference[]): LabeledValue[] {
  const { expected, received } = test;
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

function valueLines(label: string, value: string, tone: Tone, style: Style): string[] {
  const { paint, fold, rowsEach } = style;
  if (!fold && value.includes('\n')) return [`  ${label}`, ...indent(paint(tone, value), 4)];
  const rows = fold ? truncate(wrapValue(value, columns - labelWidth - 4), rowsEach) : [value];
  return rows.map(
    (row, i) => `  ${padToWidth(i > 0 ? '' : label, labelWidth - 1)} ${paint(tone, row)}`,
  );
}

function callRows(test: TestResult, maxRows: number): string[] {
  const width = columns - 4;
  const did = test.did.map((call) => elideRepeatedError(call, test.message));
  const blocks = chooseCalls({ ...test, did }, { maxRows, width }).flatMap((call) =>
    typeof call === 'number'
      ? [[wording.moreCalls(call)]]
      : splitIntoBlocks(translateCall(call), width),
  );
  return truncateBlocks(blocks, maxRows);
}

/**
 * Splits a call into its arguments, or a suite's description into its sections. Each is shortened
 * on its own, so that a long one doesn't push the next off the screen.
 */
function splitIntoBlocks(call: string, width: number): string[][] {
  const sections = call.split(/\n(?=\w)/);
  return sections.length > 1
    ? sections.map((section) => section.split('\n').flatMap((row) => wrapRow(row, width)))
    : call.split(/\n(?= {2}\w+: )/).map((argument) => wrapValue(argument, width));
}
