import {
  addLineNumbers,
  type EvaluatedStep,
  findNextStep,
  getCurrentStep,
  getTestsState,
  listAdvice,
} from '../../../../../grader/index.ts';
import {
  clickable,
  indentLines,
  type Line,
  line,
  span,
  wrapLine,
} from '../../../../../text/index.ts';
import type { ResultRecord } from '../../../ports.ts';
import { invitationLines } from '../../scene/watch-key.ts';
import { words as sceneWords } from '../../scene/wording.ts';
import { getFocusedStep } from '../focused-step.ts';
import { warmUpLines } from '../warm-up-lines.ts';
import { messages, problemAdvice, verdictHeadline } from '../wording.ts';
import { locationLink } from './failure-lines.ts';
import type { FoldState } from './fold-page.ts';
import {
  countRows,
  type Fold,
  firstFailure,
  foldMarker,
  outputId,
  typeErrorsId,
} from './fold-page.ts';
import { offersScene } from './group-notes.ts';
import { groupParts } from './group-parts.ts';
import { wrapRecordText } from './label-lines.ts';
import { signOfRecord } from './record-sign.ts';
import { typeNoteRows } from './type-note.ts';
import type { VerdictSetting } from './verdict-setting.ts';

/** The whole verdict, part by part, top down. Type errors come late, so they are last. */
export function verdictParts(
  record: ResultRecord,
  folds: FoldState,
  setting: VerdictSetting,
): Fold[] {
  const { preview, width, height } = setting;
  const fails = firstFailure(record) !== undefined;
  const above = [
    ...(preview ? [{ id: null, lines: warmUpLines(preview, width, fails) }] : []),
    { id: null, lines: headLines(record, setting) },
    ...(fails ? [] : [air]),
    ...problemPart(record, setting),
  ];
  return [
    ...above,
    ...groupParts(record, folds, setting, height - typeNoteRows - countRows(above)),
    ...addAirAbove([
      ...outputPart(record, folds, setting),
      ...typeErrorPart(record, folds, setting),
    ]),
  ];
}

const air: Fold = { id: null, lines: [[]] };

function headLines(record: ResultRecord, setting: VerdictSetting): Line[] {
  const { width, showing, isTyping } = setting;
  const passed = record.status === 'passed';
  const next = getTestsState(record.tests) === 'waiting' ? nextText(record, setting.steps) : null;
  const texts = [
    ...(passed ? [span(sceneWords.passes[showing].works)] : []),
    ...(passed && setting.milestone ? [span(setting.milestone, 'pass', 'strong')] : []),
    ...listAdvice(record).map((text) => span(messages.advice(text), 'strong')),
    ...(next ? [span(messages.keyPrompt(next, isTyping))] : []),
    ...(next && invitesEarly(record, setting)
      ? [span(messages.keyPrompt(sceneWords.early, isTyping), 'accent')]
      : []),
  ];
  return [
    ...titleLines(record, setting.steps).flatMap((title) => wrapLine(title, width)),
    ...texts.flatMap((text) => indentLines(wrapLine([text], width - 2), '  ')),
    ...(passed ? afterPassLines(setting) : []),
  ];
}

/** A step has just begun to work. */
function invitesEarly(record: ResultRecord, setting: VerdictSetting): boolean {
  const front = getFocusedStep({ record, steps: setting.steps });
  return offersScene(setting) && (front?.number ?? 0) > 1;
}

function afterPassLines(setting: VerdictSetting): Line[] {
  const { width, showing, spoken, preview, noShell, isTyping } = setting;
  const title = messages.keyPrompt(sceneWords.invitation, isTyping);
  const invitation = invitationLines(title, showing, width, spoken, noShell);
  const keys = line(messages.keyPrompt(messages.afterPass, isTyping), 'muted');
  const solution = indentLines(wrapLine(keys, width - 2), '  ');
  const offer = clickable(line(messages.keyPrompt(messages.guidePrompt, isTyping)), { key: 'o' });
  const guide = setting.hasGuide ? indentLines(wrapLine(offer, width - 2), '  ') : [];
  // Below a picture, there is no room for air.
  return [
    ...(preview || invitation.length === 0 ? [] : [[]]),
    ...invitation,
    ...guide,
    ...solution,
  ];
}

function nextText({ tests }: ResultRecord, steps: readonly EvaluatedStep[]): string | null {
  const front = getCurrentStep(steps);
  if (front) return messages.nextStep(front);
  const next = findNextStep(tests);
  return next && messages.implementNext(next);
}

/** What has just begun to work, or what broke further on. A failure in the step at hand needs no title: the row of its step is one. */
function titleLines(record: ResultRecord, steps: readonly EvaluatedStep[]): Line[] {
  const whole = (): Line => {
    const [sign, look] = signOfRecord(record);
    return [span(`${sign} `, look), span(verdictHeadline(record), look, 'strong')];
  };
  const front = getFocusedStep({ record, steps });
  if (!front || record.status !== 'failed') return [whole()];
  if (front.state === 'broken') return [];
  const later = steps.find(({ state }) => state === 'broken');
  if (later) return [line(`✗ ${messages.stepRegressed(later, front)}`, 'fail')];
  if (getTestsState(record.tests) !== 'waiting') return [];
  const last = steps[front.number - 2];
  return [last ? line(`✓ ${messages.stepPasses(last, steps.length)}`, 'pass', 'strong') : whole()];
}

function problemPart({ problem }: ResultRecord, setting: VerdictSetting): Fold[] {
  if (!problem) return [];
  const { code } = problem;
  const quoted = code && problem.at ? addLineNumbers(code, problem.at.line).split('\n') : [];
  const at = problem.at ? [[span('at  ', 'muted'), locationLink(problem.at, setting)]] : [];
  const lines = [
    ...wrapLine([span(problemAdvice(problem.kind), 'strong')], setting.width - 2),
    ...wrapLine([span(problem.message)], setting.width - 2),
    ...at,
    ...quoted.flatMap((row) => wrapRecordText(row, setting.width - 2)),
    ...(problem.output ? printedLines(problem.output, setting.width - 4) : []),
  ];
  return [{ id: null, lines: [...indentLines(lines, '  '), []] }];
}

/** The last lines that the code printed before it ended: they are nearest to the mistake. */
function printedLines(output: string, width: number): Line[] {
  const rows = output.trimEnd().split('\n').slice(-10);
  return [
    [span(messages.printedBefore, 'muted')],
    ...indentLines(
      rows.flatMap((row) => wrapLine([span(row)], width)),
      '  ',
    ),
  ];
}

function typeErrorPart(
  { typeErrors }: ResultRecord,
  folds: FoldState,
  setting: VerdictSetting,
): Fold[] {
  if (!typeErrors?.length) return [];
  const open = folds.expanded.includes(typeErrorsId);
  const head = [foldMarker(open), span(messages.typeErrors(typeErrors.length))];
  const lines = typeErrors.flatMap(({ at, message }) => [
    [span('    '), locationLink(at, setting)],
    ...indentLines(wrapLine([span(message)], setting.width - 6), '      '),
  ]);
  return [{ id: typeErrorsId, lines: open ? [head, ...lines] : [head] }];
}

function outputPart({ tests }: ResultRecord, folds: FoldState, setting: VerdictSetting): Fold[] {
  const printing = tests.filter((test) => test.output);
  if (printing.length === 0) return [];
  const open = folds.expanded.includes(outputId);
  const head = [foldMarker(open), span(messages.printed(printing.length))];
  const lines = printing.flatMap((test) => [
    ...indentLines(wrapLine([span(test.name, 'muted')], setting.width - 4), '    '),
    ...indentLines(wrapRecordText(test.output, setting.width - 6), '      '),
  ]);
  return [{ id: outputId, lines: open ? [head, ...lines] : [head] }];
}

/** What stands beside the verdict, with air above it. */
function addAirAbove(parts: readonly Fold[]): Fold[] {
  return parts.length > 0 ? [air, ...parts] : [];
}
