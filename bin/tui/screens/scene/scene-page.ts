import { type Line, line, plainText, wrapLine } from '../../../../text/index.ts';
import { commandLines, sceneLines, scenePictureLines } from '../../../pictures/scene-lines.ts';
import { bodyRows } from '../../components/layout.ts';
import type { SceneEvent } from '../../ports.ts';
import type { ScreenContext } from '../../session/world.ts';
import { type SceneState, shownEvents, shownPicture } from './scene-state.ts';
import { words } from './wording.ts';

const measure = 96;
/** The picture keeps its size, unless a caption needs more rows than these. */
const captionRows = 6;
const mostPictureRows = 16;
/** A call needs so many beats for its way. */
const travelBeats = 4;

/** Width of the text. */
export function sceneWidth({ size }: Pick<ScreenContext, 'size'>): number {
  return Math.min(measure, size.columns - 4);
}

/** Whose code decides, the picture, and its caption. */
export function scenePage(state: SceneState, context: ScreenContext): Line[] {
  const columns = sceneWidth(context);
  const shown = shownEvents(state);
  const head = [...wrapLine(line(tellCast(shown), 'muted'), columns), []];
  if (state.showsCommands) return [...head, ...listCommands(state, columns)];
  const caption = captionEvents(shown).flatMap((event) => sceneLines(event, columns));
  const picture = shownPicture(state);
  if (!picture) return [...head, ...caption];
  if (context.isPictureVisible?.() && !context.spoken)
    return [...head, ...tellSoFar(shown, columns, bodyRows(context.size) - head.length)];
  const room = bodyRows(context.size) - head.length - Math.max(captionRows, caption.length) - 1;
  const rows = Math.max(3, Math.min(mostPictureRows, room));
  const isMoving = !state.paused && !state.still && state.beats < travelBeats;
  const travel = isMoving ? state.beats / travelBeats : undefined;
  const drawn = scenePictureLines(picture, { columns, rows, travel, spoken: context.spoken });
  if (context.spoken) return [...head, ...caption, [], ...drawn];
  return [...head, ...drawn, [], ...caption];
}

function tellCast(shown: readonly SceneEvent[]): string {
  const told = shown.filter((event) => event.kind === 'preparing').findLast(({ cast }) => cast);
  if (told) return told.text;
  return shown.some(({ kind }) => kind === 'step') ? words.living : '';
}

/** What the scene does, and the last that came of it. */
function captionEvents(shown: readonly SceneEvent[]): SceneEvent[] {
  const worded = shown.filter(({ kind }) => kind !== 'picture');
  const step = worded.findLast(({ kind }) => kind === 'step');
  const last = worded.at(-1);
  if (last?.kind === 'preparing' && last.cast) return [];
  return [...new Set([step, last])].filter((event) => event !== undefined);
}

/** As many of the last events as fit. All but the newest are muted. */
function tellSoFar(shown: readonly SceneEvent[], columns: number, rows: number): Line[] {
  const worded = shown.filter(({ kind }) => kind !== 'picture' && kind !== 'preparing');
  const blocks = worded.map((event, at) => {
    const lines = [...sceneLines(event, columns), []];
    return at === worded.length - 1 ? lines : lines.map((each) => line(plainText(each), 'muted'));
  });
  while (blocks.length > 1 && blocks.flat().length > rows) blocks.shift();
  return blocks.flat();
}

function listCommands({ events }: SceneState, columns: number): Line[] {
  const commands = new Set(
    events.flatMap((event) => (event.kind === 'step' ? event.commands : [])),
  );
  return [
    ...wrapLine(line(words.commands, 'strong'), columns),
    ...[...commands].flatMap((command) => commandLines(command, columns)),
  ];
}
