import { indentLines, type Line, line, span } from '../../../text/line.ts';
import { sceneLines } from '../../../text/scene-lines.ts';
import { wrapLine } from '../../../text/wrap.ts';
import { bodyRows } from '../../components/layout.ts';
import { panel, panelBorder } from '../../components/panel.ts';
import type { SceneEvent } from '../../ports.ts';
import { lookUpExercise, type World } from '../../session/world.ts';
import { clampTop, type Page } from '../../text/page.ts';
import { endOf, type SceneState } from './scene-state.ts';
import { words } from './wording.ts';

type Call = Extract<SceneEvent, { kind: 'call' }>;

const measure = 96;

/** Width of the text. */
export function sceneWidth({ size }: Pick<World, 'size'>): number {
  return Math.min(measure, size.columns - 4);
}

/** What the scene has told; `starts` has the first line of each event that is shown. */
export function scenePage(state: SceneState, world: World): Page {
  const lines: Line[] = [];
  const starts = shownEvents(state).map((event) => {
    const start = lines.length;
    lines.push(...eventLines(event, world));
    return start;
  });
  return { lines, starts, height: bodyRows(world.size) };
}

/** The first visible line. The screen follows what is new, but a scene that went well ends with its last call in sight. */
export function sceneTop(state: SceneState, page: Page): number {
  if (state.top !== null) return clampTop(state.top, page);
  const isWell = endOf(state)?.ok;
  if (state.still && isWell) return 0;
  const call = page.starts[shownEvents(state).findLastIndex(({ kind }) => kind === 'call')];
  const tail = clampTop(page.lines.length, page);
  const whole = page.starts.find((start) => start >= tail) ?? tail;
  return Math.min(whole, isWell ? (call ?? whole) : whole);
}

/** What prepares the scene is only told until the scene begins. */
function shownEvents(state: SceneState): readonly SceneEvent[] {
  if (state.still && !endOf(state)) return [];
  const played = state.events.filter(({ kind }) => kind !== 'preparing');
  return played.length > 0 ? played : state.events;
}

function eventLines(event: SceneEvent, world: World): Line[] {
  const width = sceneWidth(world);
  if (event.kind !== 'call') return sceneLines(event, width);
  return indentLines(callLines(event, width - 2, world), '  ');
}

/** The learner's file at work: the only thing on the screen that has a frame. */
function callLines(call: Call, width: number, { outline, spoken }: World): Line[] {
  const inner = width - panelBorder.columns;
  const column = words.asked.length + 2;
  const labelled = (label: string, text: Line) =>
    indentLines(wrapLine(text, inner - column), line(label.padEnd(column), 'muted'));
  const lines = [
    ...labelled(words.asked, line(call.asked)),
    ...labelled(words.answered, line(call.answered, 'code', 'strong')),
    ...(call.meaning ? wrapLine(line(call.meaning, 'strong'), inner) : []),
  ];
  const file = lookUpExercise(outline, call.exercise)?.file ?? call.exercise;
  const title = [span(words.yourFile(file), 'accent', 'strong')];
  return panel({
    title,
    lines,
    width,
    height: lines.length + panelBorder.rows,
    focused: true,
    spoken,
  });
}
