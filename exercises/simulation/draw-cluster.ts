import { Canvas } from './canvas.ts';
import type { CallPicture, ClusterPicture, PodPicture } from './cluster-picture.ts';
import { podSigns } from './draw-pods.ts';
import { drawNodes, drawPart, drawWaiting } from './draw-rows.ts';
import { span } from './picture.ts';
import { marked, padded, spaced, widest, widthOf } from './pieces.ts';
import type { Line } from './simulation.ts';

/** The room for a picture of the cluster, and how it is drawn. */
export interface DrawOptions {
  readonly columns: number;
  readonly rows: number;
  /** How far the call has come, from 0 to 1. Without it, the call has no dot. */
  readonly travel?: number;
}

/** A part, a node, or what waits. A call reaches it by one of its `names`. */
interface Row {
  readonly names: readonly string[];
  readonly line: Line;
}

const railColumns = 4;
const leastNameColumns = 7;
const mostNameColumns = 20;

/**
 * A row for each part, for each node and for what waits, then an empty row and the legend. The call runs in the left margin.
 * Each row keeps its place while the parts and the nodes stay the same.
 */
export function drawCluster(picture: ClusterPicture, options: DrawOptions): Line[] {
  const { columns, rows: height, travel } = options;
  const { parts, call, isBrief = false } = picture;
  const margin = parts.length > 0 || call ? railColumns : 1;
  const rows = fold(rowsOf(picture, columns - margin, isBrief), height);
  const lines = rows.map(({ line }) => line);
  const free = Math.min(rows.length, height - 1);
  // Where rows are short, the empty one is given up before the legend.
  const legendAt = Math.min(free + 1, height - 1);
  if (!isBrief && legendAt >= rows.length) lines[legendAt] = legendOf(picture, columns - margin);
  const canvas = new Canvas(columns, height);
  if (call) {
    // Who has no row, such as `you`, speaks from the empty one.
    const [from, to] = [call.from, call.to].map((name) => {
      const at = rows.findIndex(({ names }) => names.includes(name));
      return at < 0 ? free : at;
    }) as [number, number];
    const [at, line] = placeLabel(call, rows, [from, to], parts.length, columns - margin);
    lines[Math.min(at, free)] = line;
    drawRail(canvas, from, to, travel);
  }
  for (const [row, line = []] of lines.entries()) putLine(canvas, margin, row, line, columns);
  return canvas.lines();
}

function rowsOf(
  { parts, nodes, waiting }: ClusterPicture,
  columns: number,
  isBrief: boolean,
): Row[] {
  const heads = [...parts, ...nodes].map((each) => headOf(each.name, 'mine' in each && each.mine));
  const headColumns = Math.max(leastNameColumns, widest(heads)) + 2;
  const room = columns - headColumns;
  const bodies = [...parts.map((part) => drawPart(part, room)), ...drawNodes(nodes, room, isBrief)];
  const rowOf = (head: Line, body: Line, names: readonly string[]): Row => ({
    names,
    line: [...padded(head, headColumns), ...body],
  });
  const rows = [...parts, ...nodes].map((each, at) =>
    rowOf(heads[at]!, bodies[at]!, [each.name, ...('pods' in each ? namesOf(each.pods) : [])]),
  );
  if (waiting.length === 0) return nodes.length > 0 ? [...rows, { names: [], line: [] }] : rows;
  return [...rows, rowOf(headOf('waiting'), drawWaiting(waiting, room, isBrief), namesOf(waiting))];
}

function headOf(name: string, mine?: boolean): Line {
  const cut = name.length > mostNameColumns ? `…${name.slice(1 - mostNameColumns)}` : name;
  return marked([span(cut, 'strong')], mine);
}

function namesOf(pods: readonly PodPicture[]): string[] {
  return pods.map(({ name }) => name);
}

/** Rows for which there is no room become one. The last one stays, because it has what waits. */
function fold(rows: readonly Row[], height: number): readonly Row[] {
  const used = rows.at(-1)?.names.length === 0 ? rows.slice(0, -1) : rows;
  if (rows.length <= height) return rows;
  if (used.length <= height || height < 3) return used.slice(0, height);
  const left = used.slice(height - 2, -1);
  const names = left.flatMap((row) => row.names);
  const more = { names, line: [span(`… ${left.length} more`, 'dim')] };
  return [...used.slice(0, height - 2), more, used.at(-1)!];
}

/** The label stands in the sender's row or in the receiver's, if one has room. Else it stands below all rows. */
function placeLabel(
  { from, to, label, mine }: CallPicture,
  rows: readonly Row[],
  ends: readonly number[],
  partCount: number,
  columns: number,
): [row: number, line: Line] {
  const said = marked([span(`“${label}”`, 'accent')], mine);
  if (ends.every((at) => rows[at]?.names.some((name) => name === from || name === to)))
    for (const at of ends) {
      const { line } = rows[at]!;
      const isBare = /^\S+ *$/.test(line.map(({ text }) => text).join(''));
      const whole = [...line, span(isBare ? '' : '  '), ...said];
      // Behind a part's own words, it would seem to be one of them.
      const isClear = at === ends[0] || isBare || at >= partCount;
      if (isClear && widthOf(whole) <= columns) return [at, whole];
    }
  return [rows.length, spaced([[span(`${from} → ${to}`, 'strong')], said], 2)];
}

function drawRail(canvas: Canvas, from: number, to: number, travel: number | undefined): void {
  const [top, bottom] = [Math.min(from, to), Math.max(from, to)];
  for (let row = top; row <= bottom; row++) canvas.put(0, row, '│', 'accent');
  canvas.put(0, top, '╭──', 'accent');
  canvas.put(0, bottom, top === bottom ? '───' : '╰──', 'accent');
  canvas.put(2, to, '▶', 'accent');
  if (travel === undefined || from === to) return;
  const down = Array.from(
    { length: bottom - top + 1 },
    (_, at) => from + Math.sign(to - from) * at,
  );
  const way = [[2, from], [1, from], ...down.map((row) => [0, row]), [1, to]];
  const [column, row] = way[Math.round(Math.max(0, Math.min(1, travel)) * (way.length - 1))]!;
  canvas.put(column!, row!, '●', 'strong');
}

/** The signs that are in use. */
function legendOf({ parts, nodes, waiting, call }: ClusterPicture, columns: number): Line {
  const pods = [...nodes.flatMap((node) => node.pods), ...waiting];
  const items = parts.flatMap((part) => part.items ?? []);
  const entry = (isUsed: boolean, sign: Line, says: string): Line =>
    isUsed ? [...sign, span(` ${says}`, 'dim')] : [];
  const states = Object.entries(podSigns).filter(([state]) =>
    pods.some((pod) => pod.state === state),
  );
  const isMine = [...parts, ...items, ...pods, call].some((each) => each?.mine);
  const areCounted = pods.some(({ requests }) => requests !== undefined);
  const hasNew = items.some(({ state }) => state === 'new');
  const entries = [
    ...states.map(([, { sign, tone, says }], at) =>
      entry(true, [span(sign, tone)], at === 0 ? `Pod ${says}` : says),
    ),
    entry(areCounted, [span('━', 'accent')], 'requests'),
    entry(hasNew, [span('+', 'good')], 'new'),
    entry(isMine, marked([span(' ')], true), 'your code'),
  ];
  return spaced(entries, widthOf(spaced(entries, 3)) <= columns ? 3 : 1);
}

/** A line that is too long ends with an ellipsis. */
function putLine(canvas: Canvas, margin: number, row: number, line: Line, columns: number): void {
  const end =
    margin +
    [
      ...line
        .map(({ text }) => text)
        .join('')
        .trimEnd(),
    ].length;
  let column = margin;
  for (const { text, tone } of line) {
    const shown = [...text].slice(0, end - column);
    canvas.put(column, row, shown.join(''), tone);
    column += shown.length;
  }
  if (end > columns) canvas.put(columns - 1, row, '…', 'dim');
}
