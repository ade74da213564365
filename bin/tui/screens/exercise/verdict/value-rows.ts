import { isReceivedInMessage, summarizeDifferences, wording } from '../../../../../grader/index.ts';
import { compareLines, compareSpans, maxDifferences } from '../../../../../presenter/index.ts';
import { type Line, plainText, span, wrapLine } from '../../../../../text/index.ts';
import { t } from '../../../../../text/messages.ts';
import type { Difference, TestResult } from '../../../ports.ts';
import {
  labelLines,
  replaceTabs,
  sliceLine,
  truncateRows,
  wrapValue,
  wrapValueText,
} from './label-lines.ts';

/** One row for the expected value and one for the received value. */
export const minValueRows = 2;

/**
 * Renders the values in about `maxRows` rows, with at most `maxShown` differences. The values are
 * only diffed and wrapped once, however often this is called.
 */
type ValueRenderer = (maxRows: number, maxShown?: number) => Line[];

/**
 * Prepares to render a failed test's expected and received values. If the test lists the paths at
 * which they differ, it shows as many of those as fit, and otherwise both values in full. The
 * result is a function, because the caller tries several heights to find one that fits.
 */
export function createValueRenderer(test: TestResult, width: number): ValueRenderer {
  const differences = summarizeDifferences(test);
  if (differences.length === 0) return createFullValueRenderer(test, width);
  const renderers = differences
    .slice(0, maxDifferences)
    .map((each) => createDifferenceRenderer(each, width));
  return (maxRows, maxShown = maxDifferences) => {
    const render = (count: number) =>
      renderers
        .slice(0, count)
        .flatMap((renderDifference, i) =>
          renderDifference(maxRows, i === count - 1 ? differences.length - count : 0),
        );
    let count = Math.min(renderers.length, maxShown);
    while (count > 1 && render(count).length > maxRows) count--;
    return render(count);
  };
}

/**
 * Prepares to render one difference. `more` is the number of further differences that aren't shown.
 */
function createDifferenceRenderer({ at, expected, received }: Difference, width: number) {
  const rows = wrapBoth(
    expected ?? t('nothing (should be absent)'),
    received ?? t('nothing (missing)'),
    width,
    {
      highlight: expected !== null && received !== null,
    },
  );
  return (maxRows: number, more: number): Line[] => {
    const path = [span(at, 'strong'), span(more > 0 ? wording.moreDifferences(more) : '', 'muted')];
    return [
      ...labelLines(t('failure::differs'), at || more > 0 ? wrapLine(path, width) : []),
      ...pairRows(rows, width, maxRows),
    ];
  };
}

/** Renders both values in full, unless the failure already shows them completely. */
export function fullValueRows(test: TestResult, width: number): Line[] {
  const [first] = summarizeDifferences(test);
  const isPartial = first && (first.expected !== test.expected || first.received !== test.received);
  const rows = createFullValueRenderer(test, width)(Infinity);
  return isPartial || rows.length > minValueRows ? rows : [];
}

/**
 * Prepares to render the expected and received values, highlighting the differences if both exist.
 */
function createFullValueRenderer(test: TestResult, width: number): ValueRenderer {
  const { expected } = test;
  const received = isReceivedInMessage(test) ? null : test.received;
  const rows = wrapBoth(expected, received, width, { highlight: true });
  const isMultiline = expected?.includes('\n') && received?.includes('\n');
  const compared = isMultiline ? diffRows(expected!, received!, width) : null;
  return (maxRows) =>
    compared && compared.length <= maxRows ? compared : pairRows(rows, width, maxRows);
}

type Pair = readonly [expected: readonly Line[], received: readonly Line[]];

function wrapBoth(
  expected: string | null,
  received: string | null,
  width: number,
  { highlight }: { highlight: boolean },
): Pair {
  const wrap = (value: string | null) => (value === null ? [] : wrapValueText(value, width));
  if (
    !highlight ||
    expected === null ||
    received === null ||
    `${expected}${received}`.includes('\n')
  )
    return [wrap(expected), wrap(received)];
  const [expectedLine, receivedLine] = compareSpans(replaceTabs(expected), replaceTabs(received));
  return [wrapValue(expectedLine, width), wrapValue(receivedLine, width)];
}

/**
 * Splits `maxRows` between the two values. If they don't fit, both start at their first difference.
 */
function pairRows([expected, received]: Pair, width: number, maxRows: number): Line[] {
  const isTruncated = expected.length + received.length > maxRows;
  const from = isTruncated ? countEqualRows(expected, received) : 0;
  const truncate = (rows: readonly Line[], other: readonly Line[]) => {
    const share = Math.max(Math.floor(maxRows / 2), maxRows - Math.max(0, other.length - from));
    return sliceWithEllipsis(rows, from, share, width);
  };
  return [
    ...labelLines(t('failure::expected'), truncate(expected, received)),
    ...labelLines(t('failure::received'), truncate(received, expected), 'fail'),
  ];
}

/**
 * Counts the identical leading rows. The last row never counts, so that something remains of each
 * value.
 */
function countEqualRows(a: readonly Line[], b: readonly Line[]): number {
  const last = Math.min(a.length, b.length) - 1;
  const differs = (row: Line, i: number) => i >= last || plainText(row) !== plainText(b[i]!);
  return Math.max(0, a.findIndex(differs));
}

function sliceWithEllipsis(
  rows: readonly Line[],
  from: number,
  count: number,
  width: number,
): Line[] {
  const visible = truncateRows(rows.slice(from), count, width);
  if (from === 0) return visible;
  // Continuation rows are indented, so the ellipsis can replace two spaces.
  const indent = /^ {0,2}/.exec(plainText(visible[0]!))![0].length;
  return visible.with(0, [span('… ', 'muted'), ...sliceLine(visible[0]!, indent, Infinity)]);
}

/** Renders a line diff, labeling each changed line as expected or received. */
function diffRows(expected: string, received: string, width: number): Line[] {
  return compareLines(replaceTabs(expected), replaceTabs(received)).flatMap(({ side, text }) => {
    if (side === 'left-out') return labelLines('', [[span(text, 'muted')]]);
    const lines = wrapValueText(text, width);
    if (side === 'both') return labelLines('', lines, 'muted');
    return side === 'received'
      ? labelLines(t('failure::received'), lines, 'fail')
      : labelLines(t('failure::expected'), lines, 'strong');
  });
}
