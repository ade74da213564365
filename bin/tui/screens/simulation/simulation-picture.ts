import { drawCluster, markCall } from '../../../../exercises/simulation/index.ts';
import {
  cutLine,
  fillBlock,
  indentLines,
  type Line,
  lineWidth,
  span,
  wrapLine,
} from '../../../../text/index.ts';
import { pictureLines } from '../../../pictures/picture-lines.ts';
import { bodyRows } from '../../components/layout.ts';
import { joinHorizontally, panel, panelBorder } from '../../components/panel.ts';
import type { SimulationMoment } from '../../ports.ts';
import { lookUpExercise, type ScreenContext } from '../../session/world.ts';
import type { ScreenView } from '../screen.ts';
import { pictureColumns, type SimulationLayout, simulationLayout } from './simulation-layout.ts';
import { choiceLines, logLines, tallestPicture } from './simulation-lines.ts';
import {
  countPending,
  momentNow,
  type SimulationState,
  selectedChoice,
} from './simulation-state.ts';
import { words } from './wording.ts';

/** How a simulation looks: its picture, what happened, what can be done. */
export const simulationPicture: ScreenView<SimulationState> = {
  header: drawHeader,
  status: drawStatus,
  body: drawBody,
};

/** Which simulation, with which parts, and which moment of it. */
function drawHeader(state: SimulationState, context: ScreenContext): readonly [Line, Line] {
  const title = state.about?.title ?? lookUpExercise(context.outline, state.id)?.title ?? state.id;
  const played = state.parts.length;
  const parts =
    state.own.length === 0 ? words.reference : words.own(state.own, played > state.own.length);
  return [
    [span(title, 'title'), span(`  with ${parts}`, 'muted')],
    [
      span(words.moment(state.at, Math.max(state.at, state.moments.length - 1)), 'muted'),
      // Only who has asked for another run needs to tell runs apart.
      span(state.seed === 1 ? '' : `  ${words.seed(state.seed)}`, 'muted'),
    ],
  ];
}

/** Whether it runs by itself. */
function drawStatus(state: SimulationState): Line {
  if (state.running) return [span(words.running, 'accent')];
  return countPending(state) > 0 && state.own.length > 0 && state.moments.length > 0
    ? [span(words.waiting, 'muted')]
    : [];
}

function drawBody(state: SimulationState, context: ScreenContext): Line[] {
  const now = momentNow(state);
  if (state.trouble !== null || !now) return notReady(state, context);
  const layout = simulationLayout(context, {
    tallest: tallestPicture(state),
    choices: now.choices.length,
    choosing: state.choosing,
    told: state.moments.every(({ choices }) => choices.length === 0),
  });
  const picture = drawMoment(
    now,
    state,
    Math.min(pictureColumns, context.size.columns - 2),
    layout,
  );
  if (layout.beside) return drawSideBySide(state, picture, layout, context);
  const below = drawStacked(state, picture, layout, context);
  return state.choosing ? [...below, ...choicesPanel(state, layout, context)] : below;
}

/** The cluster of a moment, with a mark on what the learner's file did. */
export function markedCluster(moment: SimulationMoment | null, own: readonly string[]) {
  const { cluster, part = '' } = moment ?? {};
  return cluster && own.includes(part) ? markCall(cluster) : cluster;
}

/** The cluster is drawn for the room that there is. */
function drawMoment(
  moment: SimulationMoment,
  { own, travel }: SimulationState,
  columns: number,
  { picture: rows }: SimulationLayout,
): Line[] {
  const shown = markedCluster(moment, own);
  if (!shown) return pictureLines(moment);
  const dot = travel === undefined ? {} : { callProgress: travel };
  return pictureLines({ picture: drawCluster(shown, { columns, rows, ...dot }) });
}

function notReady({ trouble, own }: SimulationState, context: ScreenContext): Line[] {
  const { columns } = context.size;
  const text =
    trouble === null ? words.loading : own.length > 0 ? `${trouble} ${words.wayOut}` : trouble;
  const lines = wrapLine([span(text, trouble === null ? 'muted' : 'warning')], columns - 4);
  return fillBlock([[], ...indentLines(lines, '  ')], columns, bodyRows(context.size));
}

function drawSideBySide(
  state: SimulationState,
  picture: readonly Line[],
  layout: SimulationLayout,
  context: ScreenContext,
): Line[] {
  const width = layout.log.columns + panelBorder.columns;
  const { spoken } = context;
  const drawn = panel({
    spoken,
    title: [span(momentNow(state)?.chapter ?? state.about?.title ?? '', 'strong')],
    lines: picture,
    width,
    height: layout.picture + panelBorder.rows,
  });
  const log = panel({
    spoken,
    title: [span(words.whatHappened, 'strong')],
    lines: logLines(state, layout.log.columns, layout.log.rows, false),
    width,
    height: layout.log.rows + panelBorder.rows,
  });
  const rows = bodyRows(context.size);
  if (layout.choices.columns === 0) return fillBlock([...drawn, ...log], width, rows);
  return joinHorizontally(
    fillBlock([...drawn, ...log], width, rows),
    fillBlock([], 1, rows),
    choicesPanel(state, layout, context),
  );
}

/** Without borders: a small terminal has no column to lose. */
function drawStacked(
  state: SimulationState,
  picture: readonly Line[],
  layout: SimulationLayout,
  context: ScreenContext,
): Line[] {
  const { columns } = context.size;
  if (context.spoken) return logLines(state, layout.log.columns, layout.log.rows, true);
  const log = logLines(state, layout.log.columns, layout.log.rows, false);
  const room = columns - 2;
  const chapter = momentNow(state)?.chapter ?? '';
  const narrow = picture.some((line) => lineWidth(line) > room);
  return [
    ...fillBlock(
      indentLines(
        picture.map((line) => cutLine(line, room)),
        ' ',
      ),
      columns,
      layout.picture,
    ),
    ...(layout.picture > 0 ? [ruleLine(columns, narrow ? words.tooNarrow : chapter)] : []),
    ...fillBlock(indentLines(log, ' '), columns, layout.log.rows),
  ];
}

/** Between the picture and what happened; says what is to be said of the picture. */
function ruleLine(columns: number, text: string): Line {
  const said = text ? [span('─ ', 'border'), span(`${text} `, 'muted')] : [];
  return [...said, span('─'.repeat(columns - lineWidth(said)), 'border')];
}

/** What Enter does, and which of how many is chosen where some are out of sight. */
function choicesNote(state: SimulationState, rows: number): string {
  const all = momentNow(state)?.choices ?? [];
  if (all.length <= rows) return words.choicesHint;
  const at = all.findIndex(({ id }) => id === selectedChoice(state)?.id);
  return `${at + 1} of ${all.length}, ${words.choicesHint}`;
}

function choicesPanel(
  state: SimulationState,
  { choices, beside }: SimulationLayout,
  context: ScreenContext,
): Line[] {
  const inner = choices.columns - panelBorder.columns;
  return panel({
    spoken: context.spoken,
    title: [span(words.choices, 'strong')],
    note: [span(choicesNote(state, choices.rows - panelBorder.rows), 'muted')],
    lines: choiceLines(state, inner, choices.rows - panelBorder.rows, true),
    width: choices.columns,
    height: choices.rows,
    focused: beside || state.choosing,
  });
}
