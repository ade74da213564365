import {
  isReceivedInMessage,
  mergeDifferences,
  withReadablePath,
} from '../../../../../grader/index.ts';
import { type Line, plainText, span, wrapLine } from '../../../../../text/index.ts';
import type { Difference, TestResult } from '../../../ports.ts';
import { messages } from '../wording.ts';
import { compareLines, compareSpans } from './difference.ts';
import {
  cutRows,
  labelLines,
  replaceTabs,
  sliceLine,
  wrapValue,
  wrapValueText,
} from './label-lines.ts';

/** Places that a remark tells at most. */
const mostPlaces = 3;

/** A row for each value. */
export const leastValueRows = 2;

/** Gives values in about `most` rows, with `mostTold` places at most. They are compared and wrapped once, however often this is asked. */
type Fit = (most: number, mostTold?: number) => Line[];

/** Where what came is not what was expected; both as a whole where that says it best. */
export function fitValues(test: TestResult, width: number): Fit {
  const differences = mergeDifferences((test.differences ?? []).map(withReadablePath));
  if (differences.length === 0) return fitWhole(test, width);
  const places = differences.slice(0, mostPlaces).map((each) => fitPlace(each, width));
  return (most, mostTold = mostPlaces) => {
    const tell = (count: number) =>
      places
        .slice(0, count)
        .flatMap((place, i) => place(most, i === count - 1 ? differences.length - count : 0));
    let count = Math.min(places.length, mostTold);
    while (count > 1 && tell(count).length > most) count--;
    return tell(count);
  };
}

/** One place, and how many `more` there are that are not told. */
function fitPlace({ at, expected, received }: Difference, width: number) {
  const rows = wrapBoth(expected ?? messages.mustBeMissing, received ?? messages.isMissing, width, {
    marks: expected !== null && received !== null,
  });
  return (most: number, more: number): Line[] => {
    const place = [
      span(at, 'strong'),
      span(more > 0 ? messages.moreDifferences(more) : '', 'muted'),
    ];
    return [
      ...labelLines('differs', at || more > 0 ? wrapLine(place, width) : []),
      ...pairRows(rows, width, most),
    ];
  };
}

/** Both values as a whole, if they can say more than the failure: where it tells places, or has to cut them. */
export function moreValueRows(test: TestResult, width: number): Line[] {
  const [first] = test.differences ?? [];
  const isPart = first && (first.expected !== test.expected || first.received !== test.received);
  const rows = fitWhole(test, width)(Infinity);
  return isPart || rows.length > leastValueRows ? rows : [];
}

/** What was expected and what came. Where both are there, what differs between them is marked. */
function fitWhole(test: TestResult, width: number): Fit {
  const { expected } = test;
  const received = isReceivedInMessage(test) ? null : test.received;
  const rows = wrapBoth(expected, received, width, { marks: true });
  const hasLines = expected?.includes('\n') && received?.includes('\n');
  const compared = hasLines ? compareRows(expected!, received!, width) : null;
  return (most) => (compared && compared.length <= most ? compared : pairRows(rows, width, most));
}

type Pair = readonly [expected: readonly Line[], received: readonly Line[]];

function wrapBoth(
  expected: string | null,
  received: string | null,
  width: number,
  { marks }: { marks: boolean },
): Pair {
  const wrap = (value: string | null) => (value === null ? [] : wrapValueText(value, width));
  if (!marks || expected === null || received === null || `${expected}${received}`.includes('\n'))
    return [wrap(expected), wrap(received)];
  const [wanted, came] = compareSpans(replaceTabs(expected), replaceTabs(received));
  return [wrapValue(wanted, width), wrapValue(came, width)];
}

/** Both values share `most` rows. If those are too few, the values begin where they first differ. */
function pairRows([expected, received]: Pair, width: number, most: number): Line[] {
  const isCut = expected.length + received.length > most;
  const from = isCut ? countEqualRows(expected, received) : 0;
  const cut = (own: readonly Line[], other: readonly Line[]) => {
    const share = Math.max(Math.floor(most / 2), most - Math.max(0, other.length - from));
    return markCuts(own, from, share, width);
  };
  return [
    ...labelLines('expected', cut(expected, received)),
    ...labelLines('received', cut(received, expected), 'fail'),
  ];
}

/** The last row of each value is never counted, so that something is left of both. */
function countEqualRows(one: readonly Line[], other: readonly Line[]): number {
  const last = Math.min(one.length, other.length) - 1;
  const differs = (row: Line, i: number) => i >= last || plainText(row) !== plainText(other[i]!);
  return Math.max(0, one.findIndex(differs));
}

function markCuts(rows: readonly Line[], from: number, count: number, width: number): Line[] {
  const kept = cutRows(rows.slice(from), count, width);
  if (from === 0) return kept;
  // A row that goes on is indented, so the ellipsis takes the place of two blanks.
  const indent = /^ {0,2}/.exec(plainText(kept[0]!))![0].length;
  return kept.with(0, [span('… ', 'muted'), ...sliceLine(kept[0]!, indent, Infinity)]);
}

/** Both values over each other: the label tells whose line it is. */
function compareRows(expected: string, received: string, width: number): Line[] {
  return compareLines(replaceTabs(expected), replaceTabs(received)).flatMap(({ side, text }) => {
    if (side === 'left-out') return labelLines('', [[span(text, 'muted')]]);
    const lines = wrapValueText(text, width);
    if (side === 'both') return labelLines('', lines, 'muted');
    return labelLines(side, lines, side === 'received' ? 'fail' : 'strong');
  });
}
