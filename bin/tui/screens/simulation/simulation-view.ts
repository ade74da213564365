import { drawCluster } from '../../../../exercises/simulation/index.ts';
import {
  countPending,
  describeProgress,
  getCurrentMoment,
  lookUpExercise,
  markedCluster,
} from '../../../../presenter/index.ts';
import {
  fitBlock,
  indentLines,
  type Line,
  lineWidth,
  span,
  truncateLine,
  wrapLine,
} from '../../../../text/index.ts';
import { joinSentences, t } from '../../../../text/messages.ts';
import { renderPicture } from '../../../pictures/render-picture.ts';
import { bodyRows } from '../../components/layout.ts';
import { joinHorizontally, panel, panelBorder } from '../../components/panel.ts';
import type { SimulationMoment } from '../../ports.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import type { ScreenView } from '../screen.ts';
import { choicesPanel } from './choice-lines.ts';
import { experimentLines } from './experiment-lines.ts';
import { isLoadingExperiment } from './simulation-key-context.ts';
import { maxPictureColumns, type SimulationLayout, simulationLayout } from './simulation-layout.ts';
import { challengeLines, getTallestPictureRows, logLines } from './simulation-lines.ts';
import type { SimulationScreenState } from './simulation-screen-state.ts';
import { messages } from './wording.ts';

/**
 * Renders the simulation screen for the current moment, which is one snapshot of the run: its
 * picture, the log that narrates it, and the choices that it offers. `learnerParts` are the
 * exercises that run the learner's file instead of the reference solution.
 */
export const simulationView: ScreenView<SimulationScreenState> = {
  header: drawHeader,
  status: drawStatus,
  body: drawBody,
};

/** Renders the title, whose code is running, and the current moment. */
function drawHeader(state: SimulationScreenState, context: ScreenContext): readonly [Line, Line] {
  const title = state.info
    ? t(state.info.title)
    : (lookUpExercise(context.outline, state.id)?.title ?? state.id);
  if (state.guide) return [[span(title, 'title')], [span(describeProgress(state), 'muted')]];
  const partCount = state.parts.length;
  const whoseCode = messages.learnerCode(state.learnerParts, partCount > state.learnerParts.length);
  return [
    [span(title, 'title'), span(`  ${t('with {whoseCode}', { whoseCode })}`, 'muted')],
    [
      span(
        messages.moment(state.position, Math.max(state.position, state.moments.length - 1)),
        'muted',
      ),
      // The seed only matters once the learner has asked for a different run.
      span(state.seed === 1 ? '' : `  ${t('seed {seed}', { seed: state.seed })}`, 'muted'),
    ],
  ];
}

/** Shows whether the simulation is running, or waiting for the learner's code. */
function drawStatus(state: SimulationScreenState): Line {
  if (state.running) return [span(t('Running. Press r to pause.'), 'accent')];
  return countPending(state) > 0 && state.learnerParts.length > 0 && state.moments.length > 0
    ? [span(t('waiting for your code …'), 'muted')]
    : [];
}

function drawBody(state: SimulationScreenState, context: ScreenContext): Line[] {
  const moment = getCurrentMoment(state);
  if (state.error !== null || !moment || isLoadingExperiment(state))
    return drawPlaceholder(state, context);
  const pictureColumns = Math.min(maxPictureColumns, context.size.columns - 2);
  if (state.guide) {
    const picture = drawMoment(moment, state, pictureColumns, getTallestPictureRows(state));
    const { size } = context;
    return fitBlock(experimentLines(state, picture, context), size.columns, bodyRows(size));
  }
  const layout = simulationLayout(context, {
    tallestPicture: getTallestPictureRows(state),
    choices: moment.choices.length,
    choosing: state.choosing ?? false,
    challengeRows: challengeLines(state, context.size.columns - 2).length,
    isNarrationOnly: state.moments.every(({ choices }) => choices.length === 0),
  });
  const picture = drawMoment(moment, state, pictureColumns, layout.picture);
  if (layout.sideBySide) return drawSideBySide(state, picture, layout, context);
  const stacked = drawStacked(state, picture, layout, context);
  if (!state.choosing) return stacked;
  return [...stacked, ...choicesPanel(state, layout.choices, context.screenReader)];
}

/** Draws a moment's picture. A cluster is drawn to fit the available space. */
function drawMoment(
  moment: SimulationMoment,
  { learnerParts, callProgress }: SimulationScreenState,
  columns: number,
  rows: number,
): Line[] {
  const cluster = markedCluster(moment, learnerParts);
  if (!cluster) return renderPicture(moment);
  const animation = callProgress === undefined ? {} : { callProgress };
  return renderPicture({ picture: drawCluster(cluster, { columns, rows, ...animation }) });
}

function drawPlaceholder(
  { error, learnerParts }: SimulationScreenState,
  context: ScreenContext,
): Line[] {
  const { columns } = context.size;
  const text =
    error === null
      ? t('Loading …')
      : learnerParts.length > 0
        ? joinSentences([error, t('Or press w to run it without your files.')])
        : error;
  const lines = wrapLine([span(text, error === null ? 'muted' : 'warning')], columns - 4);
  return fitBlock([[], ...indentLines(lines, '  ')], columns, bodyRows(context.size));
}

function drawSideBySide(
  state: SimulationScreenState,
  picture: readonly Line[],
  layout: SimulationLayout,
  context: ScreenContext,
): Line[] {
  const width = layout.log.columns + panelBorder.columns;
  const { screenReader } = context;
  const picturePanel = panel({
    screenReader,
    title: [span(getCurrentMoment(state)?.chapter ?? t(state.info?.title ?? ''), 'strong')],
    lines: picture,
    width,
    height: layout.picture + panelBorder.rows,
  });
  const log = panel({
    screenReader,
    title: [span(t('What happened'), 'strong')],
    lines: logLines(state, layout.log.columns, layout.log.rows, false),
    width,
    height: layout.log.rows + panelBorder.rows,
  });
  const rows = bodyRows(context.size);
  if (layout.choices.columns === 0) return fitBlock([...picturePanel, ...log], width, rows);
  return joinHorizontally(
    fitBlock([...picturePanel, ...log], width, rows),
    choicesPanel(state, layout.choices, screenReader),
  );
}

/**
 * Stacks the picture above the log, without borders, because a small terminal has no columns to
 * spare.
 */
function drawStacked(
  state: SimulationScreenState,
  picture: readonly Line[],
  layout: SimulationLayout,
  context: ScreenContext,
): Line[] {
  const { columns } = context.size;
  if (context.screenReader) return logLines(state, layout.log.columns, layout.log.rows, true);
  const log = logLines(state, layout.log.columns, layout.log.rows, false);
  const available = columns - 2;
  const chapter = getCurrentMoment(state)?.chapter ?? '';
  const isCropped = picture.some((line) => lineWidth(line) > available);
  return [
    ...fitBlock(
      indentLines(
        picture.map((line) => truncateLine(line, available)),
        ' ',
      ),
      columns,
      layout.picture,
    ),
    ...(layout.picture > 0
      ? [ruleLine(columns, isCropped ? t('The diagram is cut off. It needs 80 columns.') : chapter)]
      : []),
    ...fitBlock(indentLines(log, ' '), columns, layout.log.rows),
  ];
}

/** Renders the rule between the picture and the log, with an optional caption. */
function ruleLine(columns: number, text: string): Line {
  const caption = text ? [span('─ ', 'border'), span(`${text} `, 'muted')] : [];
  return [...caption, span('─'.repeat(Math.max(0, columns - lineWidth(caption))), 'border')];
}
