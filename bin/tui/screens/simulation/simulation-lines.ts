// Renders the simulation screen's log. A moment is one snapshot of the run, with a picture and
// sentences that narrate it. `moments[0]` is the start, and `inputs[i]` (a step or a choice) leads
// from `moments[i]` to `moments[i + 1]`.
import { narrateCluster } from '../../../../exercises/simulation/index.ts';
import {
  findStart,
  getChosenLabel,
  getCurrentMoment,
  isAtEnd,
  type SimulationState,
} from '../../../../presenter/index.ts';
import { indentLines, type Line, span, wrapLine } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import { messages } from './wording.ts';

/**
 * Returns the height of the tallest picture so far. A cluster picture has a row per component and
 * node, plus fixed rows, such as those for pending Pods and the legend.
 */
export function getTallestPictureRows({ moments }: SimulationState): number {
  const rows = moments.map(({ picture, cluster }) =>
    cluster
      ? cluster.parts.length + cluster.nodes.length + (cluster.isBrief ? 1 : 3)
      : picture.length,
  );
  return Math.max(0, ...rows);
}

/** Renders a challenge's task, or what its win has shown. Outside a challenge, it's empty. */
export function challengeLines(state: SimulationState, columns: number): Line[] {
  const challenge = getCurrentMoment(state)?.challenge;
  if (!challenge) return [];
  return wrapLine([span(challenge.text, challenge.isWon ? 'pass' : 'accent', 'strong')], columns);
}

/** Renders the log, below the challenge if there is one. */
export function logLines(
  state: SimulationState,
  columns: number,
  rows: number,
  forScreenReader: boolean,
): Line[] {
  const challenge = challengeLines(state, columns);
  const rowsLeft = Math.max(0, rows - challenge.length);
  return [...challenge, ...narrationLines(state, columns, rowsLeft, forScreenReader)];
}

/**
 * The current moment comes last, with earlier moments muted above it. If it doesn't fit, its end is
 * kept, because that has the outcome.
 */
function narrationLines(
  state: SimulationState,
  columns: number,
  rows: number,
  forScreenReader: boolean,
): Line[] {
  const current = currentMomentLines(state, columns, forScreenReader);
  // Don't make a screen reader repeat earlier moments.
  if (forScreenReader) return current;
  // The picture shows the start too, so leave its description out rather than cut it off.
  if (state.moments.length === 1 && current.length > rows)
    return introLines(state, columns).slice(0, rows);
  const older: Line[] = [];
  const start = findStart(state);
  for (
    let index = state.position - 1;
    index >= start && current.length + older.length < rows;
    index--
  ) {
    if (!isRepeated(state, index))
      older.unshift(
        ...momentLines(state, index, columns, forScreenReader).map((line) => muteLine(line)),
      );
  }
  const lines = [...older, ...current];
  return state.position === 0
    ? lines.slice(0, rows)
    : lines.slice(Math.max(0, lines.length - rows));
}

/**
 * Returns whether a moment only differs from the next one in its numbers. The log only shows the
 * last of such a series. A moment just before or after a learner's choice is always shown.
 */
function isRepeated({ moments, inputs }: SimulationState, index: number): boolean {
  const moment = moments[index];
  const next = moments[index + 1];
  if (inputs[index]?.do !== 'step' || inputs[index - 1]?.do === 'choose') return false;
  if (moment?.sentences.length !== 1 || next?.sentences.length !== 1) return false;
  return withoutNumbers(moment.sentences[0]!) === withoutNumbers(next.sentences[0]!);
}

/** Masks numbers, and the plural that depends on them, so "1 message " equals "2 messages ". */
function withoutNumbers(text: string): string {
  return text.replace(/\d+/g, '#').replace('message ', 'messages ');
}

function introLines({ position, info }: SimulationState, columns: number): Line[] {
  return position === 0 && info ? [...wrapLine([span(t(info.intro))], columns), []] : [];
}

function currentMomentLines(
  state: SimulationState,
  columns: number,
  forScreenReader: boolean,
): Line[] {
  const { over, challenge } = getCurrentMoment(state) ?? {};
  const ending = challenge?.isWon
    ? t('Press Enter to pick another challenge.')
    : t(messages.runIsOver);
  return [
    ...introLines(state, columns),
    ...momentLines(state, state.position, columns, forScreenReader),
    ...(forScreenReader
      ? narrateNodes(state).flatMap((text) => wrapLine([span(text)], columns))
      : []),
    ...(over != null ? wrapLine([span(ending, 'warning')], columns) : []),
    ...(isAtEnd(state)
      ? []
      : wrapLine(
          [
            span(
              t('Rewound. Press Space to step forward. Acting now changes what happens next.'),
              'note',
            ),
          ],
          columns,
        )),
  ];
}

/**
 * Describes where the Pods are now. The moment's sentences already cover the rest of the picture.
 */
export function narrateNodes(state: SimulationState): string[] {
  const cluster = getCurrentMoment(state)?.cluster;
  if (!cluster || cluster.isBrief) return [];
  return narrateCluster({ parts: [], nodes: cluster.nodes, waiting: cluster.waiting });
}

/**
 * Renders a moment's sentences next to its number. For screen readers, each sentence is numbered
 * instead.
 */
function momentLines(
  state: SimulationState,
  index: number,
  columns: number,
  forScreenReader: boolean,
): Line[] {
  const moment = state.moments[index];
  if (!moment) return [];
  const choiceLabel = getChosenLabel(state, index);
  const title =
    choiceLabel !== null
      ? t('You: {choice}', { choice: choiceLabel })
      : index === 0
        ? t('At the start')
        : t('Step {number}', { number: index });
  if (forScreenReader)
    return [
      [span(title)],
      ...moment.sentences.flatMap((sentence, index) =>
        wrapLine([span(`${index + 1}. ${sentence}`)], columns),
      ),
    ];
  const gutter = 4;
  const lines = moment.sentences.flatMap((sentence) =>
    wrapLine([span(sentence)], columns - gutter),
  );
  const number = index === 0 ? '' : String(index);
  return indentLines(lines, [
    span(number.padEnd(gutter), ...(choiceLabel === null ? [] : ['accent' as const])),
  ]);
}

function muteLine(line: Line): Line {
  return line.map(({ text }) => span(text, 'muted'));
}
