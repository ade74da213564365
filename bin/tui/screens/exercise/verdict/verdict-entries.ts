import {
  addLineNumbers,
  type EvaluatedStep,
  findNextStep,
  formatOpenStep,
  getCurrentStep,
  listAdvice,
  trapLines,
  wording,
} from '../../../../../grader/index.ts';
import {
  firstFailure,
  getFocusedStep,
  getVerdictState,
  verdictSymbol,
} from '../../../../../presenter/index.ts';
import {
  clickable,
  indentLines,
  type Line,
  line,
  lineWidth,
  span,
  wrapLine,
} from '../../../../../text/index.ts';
import { t } from '../../../../../text/messages.ts';
import type { ResultRecord } from '../../../ports.ts';
import { watchPromptLines } from '../../scene/watch-key.ts';
import { messages as sceneMessages } from '../../scene/wording.ts';
import { warmUpLines } from '../warm-up-lines.ts';
import { messages, problemAdvice, verdictHeadline } from '../wording.ts';
import { locationLink } from './failure-lines.ts';
import type { FoldState } from './fold-page.ts';
import {
  countRows,
  type Fold,
  foldMarker,
  outputId,
  topLevelOutputId,
  typeErrorsId,
} from './fold-page.ts';
import { groupEntries } from './group-entries.ts';
import { offersScene } from './group-summaries.ts';
import { wrapRecordText } from './label-lines.ts';
import type { VerdictOptions } from './verdict-options.ts';

/**
 * Builds the entries of the verdict pane, which shows an exercise's test results. From top to
 * bottom: a preview of the code running (if any), the headline and advice, top-level output, any
 * problem that stopped the tests, the test groups, their output, and type errors, which go last
 * because they arrive late. Entries with an `id` can be selected and expanded.
 */
export function verdictEntries(
  record: ResultRecord,
  folds: FoldState,
  options: VerdictOptions,
): Fold[] {
  const { preview, width, height } = options;
  const fails = firstFailure(record) !== undefined;
  const above = [
    ...(preview ? [{ id: null, lines: warmUpLines(preview, width, fails) }] : []),
    { id: null, lines: headerLines(record, options) },
    ...(fails ? [] : [blankEntry]),
    ...topLevelOutputEntries(record, folds, options),
    ...problemEntries(record, options),
  ];
  return [
    ...above,
    ...groupEntries(record, folds, options, height - countRows(above)),
    ...withBlankAbove([
      ...outputEntries(record, folds, options),
      ...typeErrorEntries(record, folds, options),
    ]),
  ];
}

const blankEntry: Fold = { id: null, lines: [[]] };

function headerLines(record: ResultRecord, options: VerdictOptions): Line[] {
  const { width, watchMode } = options;
  const passed = record.status === 'passed';
  const next = getVerdictState(record) === 'waiting' ? nextText(record, options) : null;
  const texts = [
    ...(passed ? [span(t(sceneMessages.byWatchMode[watchMode].passMessage))] : []),
    ...(passed && options.milestone ? [span(options.milestone, 'pass', 'strong')] : []),
    ...listAdvice(record).map((text) => span(messages.advice(text), 'strong')),
  ];
  const body = [
    ...texts.flatMap((text) => wrapLine([text], width - 2)),
    ...(next ? nextStepLines(next, record, options) : []),
  ];
  return [
    ...titleLines(record, options.steps).flatMap((title) => wrapAfterSymbol(title, width)),
    ...indentLines(body, '  '),
    ...(passed ? afterPassLines(options) : []),
  ];
}

/** Names the next step, after what goes wrong without it if that's known. */
function nextStepLines(next: string, record: ResultRecord, options: VerdictOptions): Line[] {
  const { symptom } = options;
  const width = options.width - 2;
  const nextLines = wrapLine(line(next), width);
  if (symptom)
    return [
      ...wrapLine(line(t(sceneMessages.watchSymptom), 'accent'), width),
      ...wrapAfterSymbol(line(`✗ ${symptom}`, 'fail'), width),
      ...nextLines,
    ];
  if (!suggestsWatchingEarly(record, options)) return nextLines;
  return [...nextLines, ...wrapLine(line(t(sceneMessages.watchSoFar), 'accent'), width)];
}

/** Wraps a line that starts with a symbol, so that its text lines up. */
function wrapAfterSymbol(text: Line, width: number): Line[] {
  if (lineWidth(text) <= width) return [text];
  const [first, ...rest] = wrapLine(text, width - 2);
  return [first!, ...indentLines(rest, '  ')];
}

/**
 * Returns whether to suggest watching a demo of the learner's code before the exercise passes,
 * which it does from the second step on.
 */
function suggestsWatchingEarly(record: ResultRecord, options: VerdictOptions): boolean {
  const step = getFocusedStep({ record, steps: options.steps });
  return offersScene(options) && (step?.number ?? 0) > 1;
}

function afterPassLines(options: VerdictOptions): Line[] {
  const { width, watchMode, screenReader, preview } = options;
  const watchPrompt = watchPromptLines(watchMode, width, screenReader);
  const keys = line(t('Press s to see the solution, or d to compare it with yours.'), 'muted');
  const solution = indentLines(wrapLine(keys, width - 2), '  ');
  const offer = clickable(line(t('Press o for a guide to the real code behind this exercise.')), {
    key: 'o',
  });
  const guide = options.hasGuide ? indentLines(wrapLine(offer, width - 2), '  ') : [];
  // There is no space for a blank line below a preview.
  return [
    ...(preview || watchPrompt.length === 0 ? [] : [[]]),
    ...watchPrompt,
    ...guide,
    ...solution,
  ];
}

function nextText({ tests }: ResultRecord, options: VerdictOptions): string | null {
  const step = getCurrentStep(options.steps, tests);
  if (step) return messages.nextStep(formatOpenStep(step, options));
  const next = findNextStep(tests);
  return next && messages.implementNext(next);
}

/**
 * Renders the headline. An exercise is solved in steps, and the focused step is the one with the
 * first failure, or else the next to implement. The headline names a step that regressed, or else
 * the step that just started passing. A failure in the focused step needs none, because the step's
 * own row serves as one.
 */
function titleLines(record: ResultRecord, steps: readonly EvaluatedStep[]): Line[] {
  const overallTitle = (): Line => {
    const [symbol, style] = verdictSymbol(record);
    return [span(`${symbol} `, style), span(verdictHeadline(record), style, 'strong')];
  };
  const step = getFocusedStep({ record, steps });
  if (!step || record.status !== 'failed') return [overallTitle()];
  if (step.state === 'broken') return [];
  const regressed = steps.find(({ state, number }) => state === 'broken' && number > step.number);
  if (regressed) return [line(`✗ ${wording.laterStepRegressed(regressed, step)}`, 'fail')];
  if (getVerdictState(record) !== 'waiting') return [];
  const previousStep = steps[step.number - 2];
  return [
    previousStep
      ? [
          span(wording.stepPasses(previousStep, steps.length), 'pass', 'strong'),
          span(t('sentences:: ') + wording.goodPlaceToStop()),
        ]
      : overallTitle(),
  ];
}

/** Longer top-level output is folded, to leave room for the first failure. */
const maxTopLevelRows = 4;

function topLevelOutputEntries(
  { output }: ResultRecord,
  folds: FoldState,
  { width }: VerdictOptions,
): Fold[] {
  if (!output) return [];
  const title = span(t('Top-level output'), 'muted');
  const rows = indentLines(wrapRecordText(output, width - 4), '    ');
  if (rows.length <= maxTopLevelRows) return [{ id: null, lines: [[span('  '), title], ...rows] }];
  const isExpanded = folds.expanded.includes(topLevelOutputId);
  const shown = isExpanded ? rows : [...rows.slice(0, maxTopLevelRows - 1), line('    …', 'muted')];
  return [{ id: topLevelOutputId, lines: [[foldMarker(isExpanded), title], ...shown] }];
}

function problemEntries({ problem }: ResultRecord, options: VerdictOptions): Fold[] {
  if (!problem) return [];
  const { code } = problem;
  const quoted = code && problem.at ? addLineNumbers(code, problem.at.line).split('\n') : [];
  const at = problem.at
    ? [[span(`${t('failure::at')}  `, 'muted'), locationLink(problem.at, options)]]
    : [];
  const lines = [
    ...wrapLine([span(problemAdvice(problem.kind), 'strong')], options.width - 2),
    ...trapLines(problem.trap, options.width - 2, options.primerOffer),
    ...wrapLine([span(problem.message)], options.width - 2),
    ...at,
    ...quoted.flatMap((row) => wrapRecordText(row, options.width - 2)),
    ...(problem.output ? printedLines(problem.output, options.width - 4) : []),
  ];
  return [{ id: null, lines: [...indentLines(lines, '  '), []] }];
}

/** Renders the last lines that the code printed, since they're the closest to the error. */
function printedLines(output: string, width: number): Line[] {
  const rows = output.trimEnd().split('\n').slice(-10);
  return [
    [span(t('Output before the error:'), 'muted')],
    ...indentLines(
      rows.flatMap((row) => wrapLine([span(row)], width)),
      '  ',
    ),
  ];
}

function typeErrorEntries(
  { typeErrors }: ResultRecord,
  folds: FoldState,
  options: VerdictOptions,
): Fold[] {
  if (!typeErrors?.length) return [];
  const isExpanded = folds.expanded.includes(typeErrorsId);
  const head = [foldMarker(isExpanded), span(messages.typeErrors(typeErrors.length))];
  const lines = typeErrors.flatMap(({ at, message }) => [
    [span('    '), locationLink(at, options)],
    ...indentLines(wrapLine([span(message)], options.width - 6), '      '),
  ]);
  return [{ id: typeErrorsId, lines: isExpanded ? [head, ...lines] : [head] }];
}

function outputEntries({ tests }: ResultRecord, folds: FoldState, options: VerdictOptions): Fold[] {
  const testsWithOutput = tests.filter((test) => test.output);
  if (testsWithOutput.length === 0) return [];
  const isExpanded = folds.expanded.includes(outputId);
  const head = [foldMarker(isExpanded), span(messages.printed(testsWithOutput.length))];
  const lines = testsWithOutput.flatMap((test) => [
    ...indentLines(wrapLine([span(test.name, 'muted')], options.width - 4), '    '),
    ...indentLines(wrapRecordText(test.output, options.width - 6), '      '),
  ]);
  return [{ id: outputId, lines: isExpanded ? [head, ...lines] : [head] }];
}

/** Puts a blank line above the entries, if there are any. */
function withBlankAbove(entries: readonly Fold[]): Fold[] {
  return entries.length > 0 ? [blankEntry, ...entries] : [];
}
