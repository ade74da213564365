import { likelyTypeError, numberCode, typeErrorsAt } from '../../../../../grader/index.ts';
import { indentLines, type Line, type Span, span } from '../../../../text/line.ts';
import { wrapLine } from '../../../../text/wrap.ts';
import type { FilePlace, ResultRecord, TestResult } from '../../../ports.ts';
import { words } from '../wording.ts';
import { rulesText } from './brief-rules.ts';
import { callRows } from './call-rows.ts';
import { labelLines, labelWidth, wrapRecordText } from './label-lines.ts';
import { valueRows, wholeRows } from './value-rows.ts';
import type { VerdictSetting } from './verdict-parts.ts';

const margin = '      ';

/** A failure unfolded: what differs, or where it threw, then what the test did and what to read. `room` rows of it are seen. */
export function failureLines(
  test: TestResult,
  typeErrors: ResultRecord['typeErrors'],
  setting: VerdictSetting,
  room: number,
): Line[] {
  const whole = setting.width - margin.length;
  const width = whole - labelWidth;
  const cause = [
    ...(test.message.trim() ? wrapRecordText(test.message.trim(), whole) : []),
    ...valueRows(test, width),
    ...labelLines('at', placeRows(test, typeErrors, setting, width)),
    ...labelLines('types', typeRows(test, typeErrors, width)),
  ];
  const lines = [
    ...cause,
    ...labelLines('did', callRows(test.did, width, room - cause.length)),
    ...labelLines('your log', test.output ? wrapRecordText(test.output, width) : []),
    ...labelLines('seed', test.seed === null ? [] : wrapRecordText(words.seed(test.seed), width)),
    ...labelLines('read', whatToRead(test, setting, width)),
  ];
  return indentLines(lines, margin);
}

/** Both values of a failure as a whole. */
export function wholeValueLines(test: TestResult, { width }: VerdictSetting): Line[] {
  return indentLines(wholeRows(test, width - margin.length - labelWidth), margin);
}

/** The learner's own line, with what the type checker says of it. */
function placeRows(
  { at, code }: TestResult,
  typeErrors: ResultRecord['typeErrors'],
  setting: VerdictSetting,
  width: number,
): Line[] {
  if (!at) return [];
  const quoted = code ? numberCode(code, at.line).split('\n') : [];
  const remarks = typeErrorsAt({ at, code: code ?? '' }, typeErrors);
  return [
    [placeSpan(at, setting)],
    ...quoted.flatMap((row) => wrapRecordText(row, width)),
    ...remarks.flatMap(({ message }) => wrapLine([span(message, 'warning')], width)),
  ];
}

function typeRows(test: TestResult, typeErrors: ResultRecord['typeErrors'], width: number): Line[] {
  const error = likelyTypeError(test, typeErrors);
  return error ? wrapLine([span(words.typeError(error), 'warning')], width) : [];
}

function whatToRead(test: TestResult, setting: VerdictSetting, width: number): Line[] {
  const lesson = setting.lesson ? [span(`, the lesson “${setting.lesson}” (L)`)] : [];
  const rules = rulesText(test.group, setting.rules);
  const brief = rules ? `${rules} of the brief (Tab)` : `the brief on “${test.group}” (Tab)`;
  const hint = setting.hinted.has(test.group) ? [span(', or take a hint (h)')] : [];
  return wrapLine([span(brief), ...lesson, ...hint], width);
}

/** A place in the learner's file, as a link that terminals open. */
export function placeSpan(at: FilePlace, setting: Pick<VerdictSetting, 'pathOf'>): Span {
  return {
    text: `${at.file}:${at.line}:${at.column}`,
    as: ['link'],
    href: `file://${encodeURI(setting.pathOf(at.file))}`,
  };
}
