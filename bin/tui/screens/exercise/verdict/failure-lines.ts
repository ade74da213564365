import { addLineNumbers, type FailureParts, formatCallers } from '../../../../../grader/index.ts';
import {
  indentLines,
  type Line,
  markCode,
  meaning,
  type Span,
  wrapLine,
} from '../../../../../text/index.ts';
import type { FilePlace, TestResult } from '../../../ports.ts';
import { fileAddress } from '../file-address.ts';
import { words } from '../wording.ts';
import { callRows, countFailedRows } from './call-rows.ts';
import { cutRows, labelLines, labelWidth, wrapRecordText, wrapValueText } from './label-lines.ts';
import { ruleRows } from './rule-rows.ts';
import { fitValues, leastValueRows, moreValueRows } from './value-rows.ts';
import type { VerdictSetting } from './verdict-setting.ts';

const margin = '    ';

/** Rows that the parts of a failure take at most. */
interface Shares {
  readonly rules: number;
  /** A longer remark stands below the values. */
  readonly remark: number;
  readonly values: number;
  readonly code: number;
}

/** From the most to the least that can be said. */
const allShares: readonly Shares[] = [
  { rules: 12, remark: 6, values: 16, code: 6 },
  { rules: 9, remark: 4, values: 9, code: 3 },
  { rules: 9, remark: 3, values: 5, code: 2 },
  { rules: 6, remark: 3, values: 5, code: 2 },
  { rules: 5, remark: 3, values: 4, code: 2 },
  { rules: 4, remark: 3, values: 4, code: 2 },
  { rules: 3, remark: 2, values: 4, code: 1 },
  { rules: 2, remark: 2, values: 4, code: 1 },
  { rules: 2, remark: 0, values: 4, code: 1 },
  { rules: 0, remark: 0, values: leastValueRows, code: 1 },
];

/**
 * A failure unfolded: its cause or its rule, the remark, what differs or where it threw, then what the test did. `room` rows of
 * it are seen, and the parts get shorter until the call that failed is among them.
 */
export function failureLines(
  test: TestResult,
  parts: FailureParts,
  setting: VerdictSetting,
  room: number,
): Line[] {
  const width = setting.width - margin.length - labelWidth;
  const { all, needed } = countFailedRows(test.did, width);
  const values = fitValues(test, width);
  const fits = (...rows: Line[][]) => rows.flat().length + needed <= room;
  const choose = (mostPlaces: number) => {
    const layouts = allShares.map((shares) =>
      layOutGist(test, parts, values(shares.values, mostPlaces), setting, shares),
    );
    return (
      layouts.slice(0, -1).find(({ gist, remark }) => fits(gist, remark)) ??
      layouts.find(({ gist }) => fits(gist)) ??
      layouts.at(-1)!
    );
  };
  const roomy = choose(Infinity);
  // The input of the call says more than a second difference does.
  const hidesInput = all > needed && roomy.gist.length + all > room;
  const { gist, remark } = hidesInput ? choose(1) : roomy;
  const inputs = [
    remark,
    labelLines('input', parts.input ? wrapValueText(parts.input, width) : []),
  ];
  const seen = inputs.filter((_, i) => fits(gist, ...inputs.slice(0, i + 1))).length;
  const above = [...gist, ...inputs.slice(0, seen).flat()];
  const help = words.whatHelps(setting.hasLesson, setting.hinted.has(test.group));
  const seed = test.seed === null ? '' : words.seed(test.seed, !setting.noShell);
  const lines = [
    ...above,
    ...labelLines('calls', callRows(test, width, room - above.length)),
    ...inputs.slice(seen).flat(),
    ...labelLines('your log', wrapRecordText(test.output, width)),
    ...labelLines('seed', wrapRecordText(seed, width)),
    ...labelLines('help', wrapRecordText(help, width), 'muted'),
  ];
  return indentLines(lines, margin);
}

/** What stands before the calls in any case, and the remark if it is too long for that. */
function layOutGist(
  test: TestResult,
  parts: FailureParts,
  values: readonly Line[],
  setting: VerdictSetting,
  shares: Shares,
): { gist: Line[]; remark: Line[] } {
  const width = setting.width - margin.length - labelWidth;
  const remark = labelLines('note', wrapRecordText(parts.note, width));
  // Without values, the remark is all that says what went wrong.
  const isAbove = values.length === 0 || remark.length <= shares.remark;
  const gist = [
    ...(parts.cause ? wrapLine(meaning(markCode(parts.cause), 'strong'), width + labelWidth) : []),
    ...ruleRows(parts, width, shares.rules),
    ...(isAbove ? remark : []),
    ...values,
    ...labelLines('at', placeRows(test, setting, width, shares.code)),
  ];
  return { gist, remark: isAbove ? [] : remark };
}

/** Both values of a failure as a whole; no rows where the failure has told them. */
export function wholeValueLines(test: TestResult, setting: VerdictSetting): Line[] {
  const width = setting.width - margin.length - labelWidth;
  return indentLines(moreValueRows(test, width), margin);
}

/** The place, and the learner's own line there. */
function placeRows(
  { at, code, calledFrom }: TestResult,
  setting: VerdictSetting,
  width: number,
  most: number,
): Line[] {
  if (!at) return [];
  const quoted = wrapRecordText(code ? addLineNumbers(code, at.line) : '', width);
  const place = [placeSpan(at, setting), { text: formatCallers(calledFrom) }];
  return [
    ...(calledFrom ? wrapLine(place, width) : [place.slice(0, 1)]),
    ...cutRows(quoted, most, width),
  ];
}

/** A place in the learner's file, as a link that terminals open. */
export function placeSpan(at: FilePlace, setting: Pick<VerdictSetting, 'pathOf'>): Span {
  return {
    text: `${at.file}:${at.line}:${at.column}`,
    as: ['link'],
    href: fileAddress(setting.pathOf(at.file)),
  };
}
