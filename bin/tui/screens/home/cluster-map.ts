import { Canvas } from '#simulation';
import { memoizeLast } from '../../../../presenter/index.ts';
import type { TextStyle } from '../../../../text/index.ts';
import {
  fitLine,
  type Line,
  pickable,
  sliceToWidth,
  span,
  widthOf,
} from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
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
  getItemStatus,
  type ItemStatus,
  type ScreenContext,
} from '../../session/screen-context.ts';
import {
  componentName,
  componentStatus,
  exercisesIn,
  formatConformanceScore,
  formatPassedCount,
} from './map-components.ts';

/** The size of the large map. */
export const largeMapSize = { columns: 64, rows: 15 } as const;

/** The position of each component's box on the large map. */
const componentBoxes: Readonly<
  Record<string, readonly [column: number, row: number, width: number]>
> = {
  apiserver: [1, 2, 34],
  etcd: [41, 2, 23],
  scheduler: [1, 6, 22],
  controllers: [25, 6, 31],
  kubelet: [2, 11, 20],
  proxy: [23, 11, 19],
  addons: [43, 11, 19],
};

/** Box borders by status: dotted if not started, solid if in progress, and heavy if finished. */
const borders: Readonly<Record<ItemStatus, string>> = {
  open: '╭╮╰╯╌┆',
  started: '╭╮╰╯─│',
  done: '┏┓┗┛━┃',
};

/**
 * Draws the home screen's map: a box per Kubernetes component, with a status symbol for each of its
 * exercises and lines that show which component talks to which. Everything is placed at fixed
 * (column, row) coordinates on a character canvas, and each box is three rows tall.
 */
export function drawMap(
  { outline, progress, conformanceScore }: ScreenContext,
  selected: string | null,
): Line[] {
  return drawLargeMap(outline, progress, selected, conformanceScore);
}

const drawLargeMap = memoizeLast(
  (
    outline: Outline,
    progress: Progress,
    selected: string | null,
    score: ConformanceScore | undefined,
  ): Line[] => {
    const context = { outline, progress };
    const canvas = new Canvas<TextStyle>(largeMapSize.columns, largeMapSize.rows);
    drawConnections(canvas);
    if (score) canvas.put(35, 0, formatConformanceScore(score), 'muted');
    for (const [id, box] of Object.entries(componentBoxes)) {
      const [column, row, width] = box;
      const exercises = exercisesIn(context, id);
      const status = componentStatus(exercises, context);
      const style = id === selected ? 'focus' : status === 'done' ? 'pass' : 'border';
      canvas.frame([column, row], [width, 3], borders[status], style);
      drawTitle(canvas, column + 2, row, id, status, id === selected);
      drawExerciseStatuses(canvas, column + 2, row + 1, width - 4, exercises, context);
      drawCount(canvas, column + width - 2, row + 1, exercises, context);
      drawSteps(canvas, column + 2, row + 2, exercises, context);
    }
    return canvas.lines().map((row, rowIndex) => {
      const spans = row.map(({ text, tone }) => (tone === 'plain' ? span(text) : span(text, tone)));
      return makeComponentsClickable(fitLine(spans, largeMapSize.columns), rowIndex);
    });
  },
);

/**
 * Makes the component boxes in one map row clickable. Assumes that each character is one column
 * wide.
 */
function makeComponentsClickable(spans: Line, rowIndex: number): Line {
  const boxes = Object.entries(componentBoxes).filter(
    ([, [, row]]) => row <= rowIndex && rowIndex < row + 3,
  );
  const edges = boxes.flatMap(([, [left, , width]]) => [left, left + width]);
  let end = 0;
  return spans.flatMap((part) => {
    const start = end;
    end += widthOf(part.text);
    const offsetAt = (column: number) => sliceToWidth(part.text, column - start).length;
    const cuts = [start, ...edges.filter((edge) => start < edge && edge < end), end];
    return cuts.slice(0, -1).flatMap((from, index) => {
      const piece = [
        { ...part, text: part.text.slice(offsetAt(from), offsetAt(cuts[index + 1]!)) },
      ];
      const box = boxes.find(([, [left, , width]]) => left <= from && from < left + width);
      return box ? pickable(piece, 'part', box[0]) : piece;
    });
  });
}

/** Draws the connections. Each one means "is a client of". */
function drawConnections(canvas: Canvas<TextStyle>): void {
  canvas.put(25, 0, 'kubectl', 'muted');
  canvas.put(28, 1, '│', 'border');
  canvas.put(35, 3, '──────', 'border');
  canvas.put(11, 5, '│', 'border');
  canvas.put(30, 5, '│', 'border');
  canvas.put(33, 5, '╰─────────────────────────╮', 'border');
  for (let row = 6; row < 10; row++) canvas.put(59, row, '│', 'border');
  canvas.frame([0, 10], [64, 5], borders.started, 'border');
  canvas.put(2, 10, ` ${t('map::node')} `, 'muted');
}

function drawTitle(
  canvas: Canvas<TextStyle>,
  column: number,
  row: number,
  id: string,
  status: ItemStatus,
  selected: boolean,
): void {
  const mark = selected ? '▸ ' : '';
  const check = status === 'done' ? ' ✓' : '';
  const style = selected ? 'heading' : status === 'open' ? 'muted' : 'strong';
  canvas.put(column, row, ` ${mark}${componentName(id)}${check} `, style);
}

/** Draws each exercise's status symbol, spaced apart if that still leaves space for the count. */
function drawExerciseStatuses(
  canvas: Canvas<TextStyle>,
  column: number,
  row: number,
  width: number,
  exercises: readonly OutlineItem[],
  context: Pick<ScreenContext, 'progress'>,
): void {
  const spacing = 2 * exercises.length + 5 <= width ? 2 : 1;
  exercises.forEach((item, index) => {
    const { text, as } = statusSymbol(getItemStatus(item, context.progress));
    canvas.put(column + spacing * index, row, text, as?.[0]);
  });
}

/**
 * Draws how many steps pass in the component's first unfinished exercise, on the bottom border of
 * its box.
 */
function drawSteps(
  canvas: Canvas<TextStyle>,
  column: number,
  row: number,
  exercises: readonly ExerciseItem[],
  { progress }: Pick<ScreenContext, 'progress'>,
): void {
  const inProgress = exercises.find((item) => getItemStatus(item, progress) === 'started');
  const { worked, all } = inProgress
    ? countSteps(inProgress.exercise, progress)
    : { worked: 0, all: 0 };
  if (worked === 0) return;
  const { text, as } = statusSymbol('started');
  canvas.put(column, row, ` ${text} `, as?.[0]);
  canvas.put(
    column + 3,
    row,
    `${t('{number} of {total}', { number: worked, total: all })} `,
    'muted',
  );
}

function drawCount(
  canvas: Canvas<TextStyle>,
  end: number,
  row: number,
  exercises: readonly OutlineItem[],
  context: Pick<ScreenContext, 'progress'>,
): void {
  const text = formatPassedCount(exercises, context);
  canvas.put(end - text.length, row, text, 'muted');
}
