import { Canvas } from '#simulation';
import type { Meaning } from '../../../../text/index.ts';
import { fillLine, type Line, pickable, span } from '../../../../text/index.ts';
import { statusSymbol } from '../../components/symbols.ts';
import type {
  ConformanceScore,
  ExerciseItem,
  Outline,
  OutlineItem,
  Progress,
} from '../../ports.ts';
import {
  countSteps,
  type ItemStatus,
  type ScreenContext,
  standingOf,
} from '../../session/world.ts';
import { rememberLast } from '../../text/remember-last.ts';
import { exercisesIn, partNames, partStanding, scoreText } from './parts.ts';

/** Size of the big map. */
export const bigMap = { columns: 64, rows: 15 } as const;

/** Where the parts of the cluster stand in the big map. */
const places: Readonly<Record<string, readonly [column: number, row: number, width: number]>> = {
  apiserver: [1, 2, 34],
  etcd: [41, 2, 23],
  scheduler: [1, 6, 22],
  controllers: [25, 6, 31],
  kubelet: [2, 11, 20],
  proxy: [23, 11, 19],
  addons: [43, 11, 19],
};

/** A part that is not begun is a dotted outline, one in work has a line, a finished one a heavy line and a check. */
const frames: Readonly<Record<ItemStatus, string>> = {
  open: '╭╮╰╯╌┆',
  begun: '╭╮╰╯─│',
  done: '┏┓┗┛━┃',
};

/** The cluster as a drawing: who talks to whom, and a lamp for each exercise. */
export function drawMap(
  { outline, progress, conformanceScore }: ScreenContext,
  selected: string | null,
): Line[] {
  return drawBigMap(outline, progress, selected, conformanceScore);
}

const drawBigMap = rememberLast(
  (
    outline: Outline,
    progress: Progress,
    selected: string | null,
    score: ConformanceScore | undefined,
  ): Line[] => {
    const context = { outline, progress };
    const canvas = new Canvas<Meaning>(bigMap.columns, bigMap.rows);
    drawWires(canvas);
    if (score) canvas.put(35, 0, scoreText(score), 'muted');
    for (const [id, place] of Object.entries(places)) {
      const [column, row, width] = place;
      const exercises = exercisesIn(context, id);
      const standing = partStanding(exercises, context);
      const look = id === selected ? 'focus' : standing === 'done' ? 'pass' : 'border';
      canvas.frame([column, row], [width, 3], frames[standing], look);
      drawTitle(canvas, column + 2, row, id, standing, id === selected);
      drawLamps(canvas, column + 2, row + 1, width - 4, exercises, context);
      drawCount(canvas, column + width - 2, row + 1, exercises, context);
      drawSteps(canvas, column + 2, row + 2, exercises, context);
    }
    return canvas.lines().map((row, at) => {
      const spans = row.map(({ text, tone }) => (tone === 'plain' ? span(text) : span(text, tone)));
      return markParts(fillLine(spans, bigMap.columns), at);
    });
  },
);

/** A row of the map, in which a click into the box of a part picks it. Each sign takes one column. */
function markParts(spans: Line, at: number): Line {
  const boxes = Object.entries(places).filter(([, [, row]]) => row <= at && at < row + 3);
  const edges = boxes.flatMap(([, [left, , width]]) => [left, left + width]);
  let end = 0;
  return spans.flatMap((part) => {
    const start = end;
    end += part.text.length;
    const cuts = [start, ...edges.filter((edge) => start < edge && edge < end), end];
    return cuts.slice(0, -1).flatMap((from, index) => {
      const piece = [{ ...part, text: part.text.slice(from - start, cuts[index + 1]! - start) }];
      const box = boxes.find(([, [left, , width]]) => left <= from && from < left + width);
      return box ? pickable(piece, 'part', box[0]) : piece;
    });
  });
}

/** Every line of the drawing means: is a client of. */
function drawWires(canvas: Canvas<Meaning>): void {
  canvas.put(25, 0, 'kubectl', 'muted');
  canvas.put(28, 1, '│', 'border');
  canvas.put(35, 3, '──────', 'border');
  canvas.put(11, 5, '│', 'border');
  canvas.put(30, 5, '│', 'border');
  canvas.put(33, 5, '╰─────────────────────────╮', 'border');
  for (let row = 6; row < 10; row++) canvas.put(59, row, '│', 'border');
  canvas.frame([0, 10], [64, 5], frames.begun, 'border');
  canvas.put(2, 10, ' node ', 'muted');
}

function drawTitle(
  canvas: Canvas<Meaning>,
  column: number,
  row: number,
  id: string,
  standing: ItemStatus,
  selected: boolean,
): void {
  const mark = selected ? '▸ ' : '';
  const check = standing === 'done' ? ' ✓' : '';
  const look = selected ? 'heading' : standing === 'open' ? 'muted' : 'strong';
  canvas.put(column, row, ` ${mark}${partNames[id]}${check} `, look);
}

/** Lamps with air between them, as long as there is room for that and for the count behind them. */
function drawLamps(
  canvas: Canvas<Meaning>,
  column: number,
  row: number,
  room: number,
  exercises: readonly OutlineItem[],
  context: Pick<ScreenContext, 'progress'>,
): void {
  const step = 2 * exercises.length + 5 <= room ? 2 : 1;
  exercises.forEach((item, index) => {
    const { text, as } = statusSymbol(standingOf(item, context.progress));
    canvas.put(column + step * index, row, text, as?.[0]);
  });
}

/** How many steps work of the first exercise that is in work, on the lower edge of its part. */
function drawSteps(
  canvas: Canvas<Meaning>,
  column: number,
  row: number,
  exercises: readonly ExerciseItem[],
  { progress }: Pick<ScreenContext, 'progress'>,
): void {
  const inWork = exercises.find((item) => standingOf(item, progress) === 'begun');
  const { worked, all } = inWork ? countSteps(inWork.exercise, progress) : { worked: 0, all: 0 };
  if (worked === 0) return;
  const { text, as } = statusSymbol('begun');
  canvas.put(column, row, ` ${text} `, as?.[0]);
  canvas.put(column + 3, row, `${worked} of ${all} `, 'muted');
}

function drawCount(
  canvas: Canvas<Meaning>,
  end: number,
  row: number,
  exercises: readonly OutlineItem[],
  context: Pick<ScreenContext, 'progress'>,
): void {
  const passed = exercises.filter((item) => standingOf(item, context.progress) === 'done').length;
  const text = exercises.length > 0 ? `${passed}/${exercises.length}` : '';
  canvas.put(end - text.length, row, text, 'muted');
}
