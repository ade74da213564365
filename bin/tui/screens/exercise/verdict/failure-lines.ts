import {
  addLineNumbers,
  type FailureParts,
  formatCallers,
  translateCall,
} from '../../../../../grader/index.ts';
import {
  indentLines,
  type Line,
  markCode,
  type Span,
  withStyle,
  wrapLine,
} from '../../../../../text/index.ts';
import { t } from '../../../../../text/messages.ts';
import type { SourceLocation, TestResult } from '../../../ports.ts';
import { toFileUrl } from '../file-url.ts';
import { messages } from '../wording.ts';
import { callRows } from './call-rows.ts';
import {
  labelLines,
  labelWidth,
  truncateRows,
  wrapRecordText,
  wrapValueText,
} from './label-lines.ts';
import { ruleRows } from './rule-rows.ts';
import { createValueRenderer, fullValueRows, minValueRows } from './value-rows.ts';
import type { VerdictOptions } from './verdict-options.ts';

const margin = '    ';

// The rows that the calls get at the expense of further rules, and of anything else.
const preferredCallRows = 7;
const minCallRows = 4;

/** The maximum number of rows for each section of a failure. */
interface RowBudget {
  readonly rules: number;
  /** A note that exceeds this is moved below the values. */
  readonly note: number;
  readonly values: number;
  readonly code: number;
  /** The learner asked for this output, so the summary always includes some of it. */
  readonly log: number;
}

/** From the most detailed to the most compact. */
const rowBudgets: readonly RowBudget[] = [
  { rules: 12, note: 6, values: 16, code: 6, log: 10 },
  { rules: 9, note: 4, values: 9, code: 3, log: 6 },
  { rules: 9, note: 3, values: 5, code: 2, log: 5 },
  { rules: 6, note: 3, values: 5, code: 2, log: 4 },
  { rules: 5, note: 3, values: 4, code: 2, log: 4 },
  { rules: 4, note: 3, values: 4, code: 2, log: 4 },
  { rules: 3, note: 2, values: 4, code: 1, log: 4 },
  { rules: 2, note: 2, values: 4, code: 1, log: 3 },
  { rules: 2, note: 0, values: 4, code: 1, log: 3 },
  { rules: 0, note: 0, values: minValueRows, code: 1, log: 2 },
];

/**
 * Renders an expanded test failure. A summary comes first: the likely cause, the rules from the
 * brief that the test checks, the test's note, the differing values and where it threw. The test's
 * calls follow. To keep the failing call within the first `visibleRows` rows, it tries `rowBudgets`
 * in order and uses the first that fits. A note or input that doesn't fit moves below the calls.
 */
export function failureLines(
  test: TestResult,
  parts: FailureParts,
  options: VerdictOptions,
  visibleRows: number,
): Line[] {
  const width = options.width - margin.length - labelWidth;
  const needed = Math.min(minCallRows, callRows(test, width, minCallRows).length);
  const values = createValueRenderer(test, width);
  const getRoom = (...rows: Line[][]): number => visibleRows - rows.flat().length;
  // A note often has the deciding fact, so it may take one of the calls' rows.
  const fits = (...rows: Line[][]): boolean =>
    getRoom(...rows) >= Math.min(needed, minCallRows - 1);
  const chooseLayout = (maxEach: number) => {
    const shown = { ...parts, mostRelevant: parts.mostRelevant.slice(0, maxEach) };
    const layouts = rowBudgets.map((budget) =>
      layOutSummary(test, shown, values(budget.values, maxEach), options, budget),
    );
    return (
      layouts.slice(0, -1).find(({ summary, note }) => getRoom(summary, note) >= needed) ??
      layouts.slice(0, -1).find(({ summary, note }) => fits(summary, note)) ??
      layouts.find(({ summary }) => getRoom(summary) >= needed) ??
      layouts.at(-1)!
    );
  };
  const fullLayout = chooseLayout(Infinity);
  // The calls are more useful than a second rule or difference.
  const cutsOffCall =
    fullLayout.summary.length + callRows(test, width, preferredCallRows).length > visibleRows;
  const { summary, note, fullLog } = cutsOffCall ? chooseLayout(1) : fullLayout;
  const optionalSections = [
    note,
    labelLines(t('failure::input'), parts.input ? wrapValueText(parts.input, width) : []),
  ];
  const fittingSectionCount = optionalSections.filter((_, i) =>
    fits(summary, ...optionalSections.slice(0, i + 1)),
  ).length;
  const above = [...summary, ...optionalSections.slice(0, fittingSectionCount).flat()];
  const help = messages.helpSources(options.hasLesson, options.groupsWithHints.has(test.group));
  const seed = test.seed === null ? '' : messages.seed(test.seed);
  const lines = [
    ...above,
    ...labelLines(t('failure::calls'), callRows(test, width, visibleRows - above.length)),
    ...optionalSections.slice(fittingSectionCount).flat(),
    ...labelLines(t('failure::your log'), fullLog),
    ...labelLines(t('failure::seed'), wrapRecordText(seed, width)),
    ...labelLines(t('failure::help'), wrapRecordText(help, width), 'muted'),
  ];
  return indentLines(lines, margin);
}

/**
 * Lays out the summary that always precedes the calls. The note is returned separately if it's too
 * long to be part of it, and so is the full log.
 */
function layOutSummary(
  test: TestResult,
  parts: FailureParts,
  values: readonly Line[],
  options: VerdictOptions,
  budget: RowBudget,
): { summary: Line[]; note: Line[]; fullLog: Line[] } {
  const width = options.width - margin.length - labelWidth;
  const note = labelLines(t('failure::note'), wrapRecordText(parts.note, width));
  const log = wrapRecordText(test.output, width);
  const logFits = log.length <= budget.log;
  // Without values, the note is the only explanation of the failure.
  const isNoteInSummary = values.length === 0 || note.length <= budget.note;
  const summary = [
    ...(parts.cause
      ? wrapLine(withStyle(markCode(parts.cause), 'strong'), width + labelWidth)
      : []),
    ...ruleRows(parts, width, budget.rules),
    ...(isNoteInSummary ? note : []),
    ...labelLines(
      t('failure::compared'),
      wrapRecordText(translateCall(test.compared ?? ''), width),
    ),
    ...values,
    ...labelLines(t('failure::at'), locationRows(test, options, width, budget.code)),
    ...labelLines(t('failure::your log'), logFits ? log : logTailRows(test, width, budget.log)),
  ];
  return { summary, note: isNoteInSummary ? [] : note, fullLog: logFits ? [] : log };
}

/** Renders the last lines that the code printed, since they're the closest to the failure. */
function logTailRows({ output }: TestResult, width: number, maxRows: number): Line[] {
  const textRows = maxRows - 1;
  // A printed object takes several lines, and the last one is only its closing bracket.
  const joined = output.trimEnd().replace(/\n(?: +|(?=[\]}]))/g, ' ');
  const lines = joined.split('\n').slice(-textRows);
  const rowsPerLine = Math.floor(textRows / lines.length);
  return [
    ...lines.flatMap((text) => truncateRows(wrapRecordText(text, width), rowsPerLine, width)),
    [{ text: t(messages.logContinues), as: ['muted'] }],
  ];
}

/**
 * Renders the expected and received values in full. Returns no rows if the failure already shows
 * them.
 */
export function fullValueLines(test: TestResult, options: VerdictOptions): Line[] {
  const width = options.width - margin.length - labelWidth;
  return indentLines(fullValueRows(test, width), margin);
}

/** Renders the failure's location and quotes the learner's code there. */
function locationRows(
  { at, code, calledFrom }: TestResult,
  options: VerdictOptions,
  width: number,
  maxRows: number,
): Line[] {
  if (!at) return [];
  const quoted = wrapRecordText(code ? addLineNumbers(code, at.line) : '', width);
  const location = [locationLink(at, options), { text: formatCallers(calledFrom) }];
  return [
    ...(calledFrom ? wrapLine(location, width) : [location.slice(0, 1)]),
    ...truncateRows(quoted, maxRows, width),
  ];
}

/** Renders a location in the learner's file as a terminal hyperlink. */
export function locationLink(at: SourceLocation, options: Pick<VerdictOptions, 'pathOf'>): Span {
  return {
    text: `${at.file}:${at.line}:${at.column}`,
    as: ['link'],
    href: toFileUrl(options.pathOf(at.file)),
  };
}
