import { isReceivedTold, joinAlike } from '../../../../../grader/index.ts';
import { type Line, span } from '../../../../text/line.ts';
import { wrapLine } from '../../../../text/wrap.ts';
import type { Difference, TestResult } from '../../../ports.ts';
import { words } from '../wording.ts';
import { compareLines, compareSpans } from './difference.ts';
import { labelLines, replaceTabs, wrapRecordText } from './label-lines.ts';

/** Rows that one remark takes for a value at most: what follows it is to be seen as well. */
const mostRows = 16;

/** Places that a remark tells at most. */
const mostPlaces = 3;

/** Where what came is not what was expected; both as a whole where that says it best. */
export function valueRows(test: TestResult, width: number): Line[] {
  const differences = joinAlike(test.differences ?? []);
  if (differences.length === 0) return wholeRows(test, width);
  const more = differences.length - mostPlaces;
  return [
    ...differences.slice(0, mostPlaces).flatMap((each) => placeRows(each, width)),
    ...(more > 0 ? labelLines('', [[span(words.morePlaces(more), 'muted')]]) : []),
  ];
}

function placeRows({ at, expected, received }: Difference, width: number): Line[] {
  const isPair = expected !== null && received !== null;
  const [wanted, came] = isPair
    ? compareSpans(replaceTabs(expected), replaceTabs(received))
    : [[span(expected ?? words.mustBeMissing)], [span(received ?? words.isMissing)]];
  return [
    ...(at ? labelLines('differs', wrapLine([span(at, 'strong')], width)) : []),
    ...labelLines('expected', wrapLine(wanted, width)),
    ...labelLines('received', wrapLine(came, width), 'fail'),
  ];
}

/** Do both values have more to say than where they differ? */
export function hasMoreValues({ expected, received, differences = [] }: TestResult): boolean {
  const [first] = differences;
  return first !== undefined && (first.expected !== expected || first.received !== received);
}

/** What was expected and what came. Where both are there, what differs between them is marked. */
export function wholeRows(test: TestResult, width: number): Line[] {
  const { expected } = test;
  const received = isReceivedTold(test) ? null : test.received;
  if (expected === null || received === null) return plainRows(expected, received, width);
  const long = [expected, received].map((value) => value.includes('\n'));
  if (long.every(Boolean)) return capRows(compareRows(expected, received, width));
  if (long.some(Boolean)) return plainRows(expected, received, width);
  const [wanted, came] = compareSpans(replaceTabs(expected), replaceTabs(received));
  return [
    ...labelLines('expected', capRows(wrapLine(wanted, width))),
    ...labelLines('received', capRows(wrapLine(came, width)), 'fail'),
  ];
}

function plainRows(expected: string | null, received: string | null, width: number): Line[] {
  return [
    ...labelLines('expected', expected === null ? [] : capRows(wrapRecordText(expected, width))),
    ...labelLines(
      'received',
      received === null ? [] : capRows(wrapRecordText(received, width)),
      'fail',
    ),
  ];
}

/** Both values over each other: the label tells whose line it is. */
function compareRows(expected: string, received: string, width: number): Line[] {
  return compareLines(replaceTabs(expected), replaceTabs(received)).flatMap(({ side, text }) => {
    if (side === 'left-out') return labelLines('', [[span(text, 'muted')]]);
    const lines = wrapLine([span(text)], width);
    if (side === 'both') return labelLines('', lines, 'muted');
    return labelLines(side, lines, side === 'received' ? 'fail' : 'strong');
  });
}

function capRows(lines: readonly Line[]): Line[] {
  if (lines.length <= mostRows) return [...lines];
  const more = lines.length - mostRows + 1;
  return [...lines.slice(0, mostRows - 1), [span(words.moreRows(more), 'muted')]];
}
