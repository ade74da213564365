import { t } from '../../text/messages.ts';
import { Canvas } from './canvas.ts';
import type { CallPicture, ClusterPicture, PodPicture } from './cluster-picture.ts';
import { podSymbols } from './draw-pods.ts';
import { drawNodes, drawPart, drawWaiting, formatCallEnd } from './draw-rows.ts';
import { highlight, joinLines, maxWidth, padLine, widthOf } from './line-layout.ts';
import { type Line, span } from './picture.ts';
import { clipText, textWidth } from './text-width.ts';

/** The available size, and the state of the animation. */
export interface DrawOptions {
  readonly columns: number;
  readonly rows: number;
  /** The call's progress along its arrow, from 0 to 1. If absent, no dot is drawn. */
  readonly callProgress?: number;
}

/**
 * The row of a component, a node or the unscheduled Pods. A call points to it through one of its
 * `names`.
 */
interface Row {
  readonly names: readonly string[];
  readonly line: Line;
}

const arrowColumns = 4;
const minNameColumns = 7;
const maxNameColumns = 20;

/**
 * Draws a cluster as terminal lines: a row for each component (`parts`), each node and the
 * unscheduled Pods, then an empty row and the legend. `call`, a message from one row to another, is
 * an arrow in the left margin. Anything marked `mine` comes from the learner's code and is
 * highlighted. Rows keep their positions as long as the components and nodes stay the same.
 */
export function drawCluster(picture: ClusterPicture, options: DrawOptions): Line[] {
  const { columns, rows: height, callProgress } = options;
  const { parts, call, isBrief = false } = picture;
  const margin = parts.length > 0 || call ? arrowColumns : 1;
  const rows = collapseRows(buildRows(picture, columns - margin, isBrief), height);
  const lines = rows.map(({ line }) => line);
  const emptyRow = Math.min(rows.length, height - 1);
  // If there aren't enough rows, drop the empty one before the legend.
  const legendAt = Math.min(emptyRow + 1, height - 1);
  if (!isBrief && legendAt >= rows.length) lines[legendAt] = buildLegend(picture, columns - margin);
  const canvas = new Canvas(columns, height);
  if (call) {
    // A name without a row, such as `you`, uses the empty row.
    const [from, to] = [call.from, call.to].map((name) => {
      const at = rows.findIndex(({ names }) => names.includes(name));
      return at < 0 ? emptyRow : at;
    }) as [number, number];
    const [at, line] = placeLabel(call, rows, [from, to], parts.length, columns - margin);
    lines[Math.min(at, emptyRow)] = line;
    drawArrow(canvas, from, to, callProgress);
  }
  for (const [row, line = []] of lines.entries()) putLine(canvas, margin, row, line, columns);
  return canvas.lines();
}

function buildRows(
  { parts, nodes, waiting }: ClusterPicture,
  columns: number,
  isBrief: boolean,
): Row[] {
  const heads = [...parts, ...nodes].map((each) =>
    formatRowName(formatCallEnd(each.name), 'mine' in each && each.mine),
  );
  const headColumns = Math.max(minNameColumns, maxWidth(heads)) + 2;
  const bodyColumns = columns - headColumns;
  const bodies = [
    ...parts.map((part) => drawPart(part, bodyColumns)),
    ...drawNodes(nodes, bodyColumns, isBrief),
  ];
  const rowOf = (head: Line, body: Line, names: readonly string[]): Row => ({
    names,
    line: [...padLine(head, headColumns), ...body],
  });
  const rows = [...parts, ...nodes].map((each, at) =>
    rowOf(heads[at]!, bodies[at]!, [each.name, ...('pods' in each ? namesOf(each.pods) : [])]),
  );
  if (waiting.length === 0) return nodes.length > 0 ? [...rows, { names: [], line: [] }] : rows;
  return [
    ...rows,
    rowOf(
      formatRowName(t('row::waiting')),
      drawWaiting(waiting, bodyColumns, isBrief),
      namesOf(waiting),
    ),
  ];
}

function formatRowName(name: string, mine?: boolean): Line {
  const truncated = name.length > maxNameColumns ? `…${name.slice(1 - maxNameColumns)}` : name;
  return highlight([span(truncated, 'strong')], mine);
}

function namesOf(pods: readonly PodPicture[]): string[] {
  return pods.map(({ name }) => name);
}

/**
 * Collapses the rows that don't fit into one. The last row is kept, because it has the unscheduled
 * Pods.
 */
function collapseRows(rows: readonly Row[], height: number): readonly Row[] {
  const used = rows.at(-1)?.names.length === 0 ? rows.slice(0, -1) : rows;
  if (rows.length <= height) return rows;
  if (used.length <= height || height < 3) return used.slice(0, height);
  const hidden = used.slice(height - 2, -1);
  const names = hidden.flatMap((row) => row.names);
  const more = { names, line: [span(t('… {count} more', { count: hidden.length }), 'dim')] };
  return [...used.slice(0, height - 2), more, used.at(-1)!];
}

/**
 * Puts the call's label in the sender's or the receiver's row if it fits, and below all the rows
 * otherwise.
 */
function placeLabel(
  { from, to, label, mine }: CallPicture,
  rows: readonly Row[],
  endRows: readonly number[],
  partCount: number,
  columns: number,
): [row: number, line: Line] {
  const labelLine = highlight([span(`“${label}”`, 'accent')], mine);
  if (endRows.every((at) => rows[at]?.names.some((name) => name === from || name === to))) {
    for (const at of endRows) {
      const { line } = rows[at]!;
      const hasOnlyName = /^\S+ *$/.test(line.map(({ text }) => text).join(''));
      const combined = [...line, span(hasOnlyName ? '' : '  '), ...labelLine];
      // After a receiving component's own text, the label would look like part of that text.
      const isUnambiguous = at === endRows[0] || hasOnlyName || at >= partCount;
      if (isUnambiguous && widthOf(combined) <= columns) return [at, combined];
    }
  }
  return [
    rows.length,
    joinLines([[span(`${formatCallEnd(from)} → ${formatCallEnd(to)}`, 'strong')], labelLine], 2),
  ];
}

function drawArrow(
  canvas: Canvas,
  from: number,
  to: number,
  callProgress: number | undefined,
): void {
  const top = Math.min(from, to);
  const bottom = Math.max(from, to);
  for (let row = top; row <= bottom; row++) canvas.put(0, row, '│', 'accent');
  canvas.put(0, top, '╭──', 'accent');
  canvas.put(0, bottom, top === bottom ? '───' : '╰──', 'accent');
  canvas.put(2, to, '▶', 'accent');
  if (callProgress === undefined || from === to) return;
  const down = Array.from(
    { length: bottom - top + 1 },
    (_, at) => from + Math.sign(to - from) * at,
  );
  const path = [[2, from], [1, from], ...down.map((row) => [0, row]), [1, to]];
  const [column, row] =
    path[Math.round(Math.max(0, Math.min(1, callProgress)) * (path.length - 1))]!;
  canvas.put(column!, row!, '●', 'strong');
}

/** Builds a legend of the symbols in use. */
function buildLegend({ parts, nodes, waiting, call }: ClusterPicture, columns: number): Line {
  const pods = [...nodes.flatMap((node) => node.pods), ...waiting];
  const items = parts.flatMap((part) => part.items ?? []);
  const entry = (isUsed: boolean, symbol: Line, label: string): Line =>
    isUsed ? [...symbol, span(` ${label}`, 'dim')] : [];
  const states = Object.entries(podSymbols).filter(([state]) =>
    pods.some((pod) => pod.state === state),
  );
  const isMine = [...parts, ...items, ...pods, call].some((each) => each?.mine);
  const areCounted = pods.some(({ requests }) => requests !== undefined);
  const hasNew = items.some(({ state }) => state === 'new');
  const entries = [
    ...states.map(([, { symbol, tone, label }], at) =>
      entry(
        true,
        [span(symbol, tone)],
        at === 0 ? t('legend::Pod {state}', { state: t(label) }) : t(label),
      ),
    ),
    entry(areCounted, [span('━', 'accent')], t('legend::requests')),
    entry(hasNew, [span('+', 'good')], t('item::new')),
    entry(isMine, highlight([span(' ')], true), t('your code')),
  ];
  return joinLines(entries, widthOf(joinLines(entries, 3)) <= columns ? 3 : 1);
}

/** Writes a line, truncating it with an ellipsis if it's too long. */
function putLine(canvas: Canvas, margin: number, row: number, line: Line, columns: number): void {
  const fullText = line.map(({ text }) => text).join('');
  const end = margin + textWidth(fullText.trimEnd());
  let column = margin;
  for (const { text, tone } of line) {
    const shown = clipText(text, end - column);
    canvas.put(column, row, shown, tone);
    column += textWidth(shown);
  }
  if (end > columns) canvas.put(columns - 1, row, '…', 'dim');
}
