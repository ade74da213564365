import {
  alignText,
  banner,
  Canvas,
  type Card,
  clipText,
  joinClauses,
  type Line,
  msg,
  type Panel,
  pictureSize,
  plural,
  type Span,
  type Step,
  span,
  type Tone,
  t,
  textWidth,
} from '#simulation';
import type { Cluster } from './cluster/cluster.ts';
import { type Connection, destinations, formatDestination, senders } from './cluster/connection.ts';
import { endpointOf, formatPodState, type WebPod } from './cluster/web-pods.ts';
import { modes, type SearchCost } from './search-cost.ts';
import type { Count, Tally } from './tally.ts';
import type { TraceEntry } from './trace/trace-entry.ts';

/** The state that the picture shows. */
export interface PacketView {
  readonly connection: Connection;
  readonly trace: readonly TraceEntry[];
  readonly cluster: Cluster;
  readonly tally: Tally;
  readonly isProxyRunning: boolean;
  readonly showsIpvs: boolean;
  readonly ipvsResult: TraceEntry | undefined;
  /** The lookup costs, keyed by the number of Services. */
  readonly costs: ReadonlyMap<number, SearchCost>;
}

const marks: Readonly<Record<TraceEntry['outcome'], readonly [string, Tone]>> = {
  fits: ['✓', 'good'],
  'passed by': ['·', 'dim'],
  ends: ['✗', 'bad'],
};
const tableRows = 5;
const traceRows = 9;
const costColumn = 46;
const costTitle = msg('rules or entries checked to find web');
const costNote = msg('userspace also copies every byte');

/**
 * Draws each Pod's connection count and the Service lookup costs, followed by the current packet's
 * trace.
 */
export function drawPacket(view: PacketView): Line[] {
  const canvas = new Canvas();
  // The cost table's caption takes a row from the trace.
  const captionRows = view.showsIpvs ? 1 : 0;
  const connectionRow = tableRows + captionRows;
  canvas.put(1, connectionRow, t('connection {number}', { number: view.connection.number }), 'dim');
  canvas.put(21, connectionRow, formatRoute(view.connection), 'strong');
  const entries = view.trace.concat(view.ipvsResult ?? []).slice(captionRows - traceRows);
  for (const [index, entry] of entries.entries())
    drawTraceEntry(canvas, connectionRow + 1 + index, entry);
  drawPodTable(canvas, view);
  if (view.showsIpvs && view.costs.size > 0) drawCostTable(canvas, view);
  return canvas.lines();
}

/** Describes what `drawPacket` draws, in the order that the packet travels. */
export function buildPacketPanels(view: PacketView): Panel[] {
  const { connection, trace, cluster, ipvsResult, costs } = view;
  const index = cluster.pods.findIndex((pod) => isReceiver(pod, view));
  const facts = [span(formatRoute(connection)), span(formatWarnings(view), 'warn')];
  const panels: Panel[] = [
    {
      kind: 'cards',
      cards: [
        { name: t('connection {number}', { number: connection.number }), facts, tone: 'accent' },
      ],
    },
    {
      kind: 'steps',
      steps: trace.slice(-traceRows).map(toStep),
      capacity: traceRows - 1,
      ...(index >= 0 && { leadsTo: { index, count: cluster.pods.length } }),
    },
    { kind: 'cards', cards: cluster.pods.map((pod) => toCard(pod, view)) },
  ];
  if (!view.showsIpvs) return panels;
  panels.push(banner(t('with IPVS'), ...(ipvsResult ? toStep(ipvsResult).facts : [])));
  if (costs.size === 0) return panels;
  const [header = [], ...rows] = transpose(buildCostRows(view));
  return [
    ...panels,
    banner(t(costTitle)),
    { kind: 'table', widths: header.map(() => 1), header, rows, legend: [t(costNote)] },
  ];
}

function transpose(rows: readonly Span[][]): Span[][] {
  return rows[0]!.map((_, column) => rows.map((row) => row[column]!));
}

function toStep(entry: TraceEntry): Step {
  const { outcome, location, rule = '', condition } = entry;
  return {
    name: location,
    mark: span(...marks[outcome]),
    facts: [
      span(rule, 'dim'),
      span(condition, outcome === 'passed by' ? 'dim' : 'plain'),
      span(formatEffect(entry), outcome === 'fits' ? 'accent' : marks[outcome][1]),
    ],
  };
}

/** A rule that the packet skipped gets no arrow, because the packet didn't go there. */
function formatEffect({ outcome, rule, effect }: TraceEntry): string {
  return outcome === 'passed by' && rule ? t('packet::skips {effect}', { effect }) : `→ ${effect}`;
}

function isReceiver({ name }: WebPod, { trace }: PacketView): boolean {
  return trace.at(-1)?.pod === name;
}

function toCard(pod: WebPod, view: PacketView): Card {
  const { iptables, ipvs } = view.tally.of(endpointOf(pod));
  const counts = view.showsIpvs
    ? [
        ...withFailures(`iptables: ${iptables.total}`, iptables),
        ...withFailures(`IPVS: ${ipvs.total}`, ipvs),
      ]
    : withFailures(
        plural('packet::{count} connection', 'packet::{count} connections', iptables.total),
        iptables,
      );
  const isReady = pod.state === 'ready';
  return {
    name: `Pod ${pod.name}`,
    facts: [
      span(`${isReady ? '' : '✗ '}${formatPodState(pod.state)}`, isReady ? 'good' : 'bad'),
      span(endpointOf(pod), 'dim'),
      ...counts,
    ],
    ...(isReceiver(pod, view) && { tone: isReady ? 'accent' : 'bad' }),
  };
}

function withFailures(total: string, { failed }: Count): Span[] {
  const failures = span(t('packet::✗ {failed} failed', { failed }), 'bad');
  return [span(total, 'strong'), ...(failed > 0 ? [failures] : [])];
}

function formatRoute({ sender, destination }: Connection): string {
  const target = `web, ${t(destinations[destination].label)} ${formatDestination(destination)}`;
  return `${t(senders[sender].name)} ${senders[sender].address} → ${target}`;
}

function formatWarnings({ cluster, isProxyRunning }: PacketView): string {
  const local = cluster.externalPolicy === 'Local' && t('external policy Local');
  return joinClauses([local, !isProxyRunning && t('kube-proxy stopped')]);
}

function drawTraceEntry(canvas: Canvas, y: number, entry: TraceEntry): void {
  const [symbol, tone] = marks[entry.outcome];
  const textTone: Tone = entry.outcome === 'passed by' ? 'dim' : 'plain';
  canvas.put(1, y, symbol, tone);
  canvas.put(3, y, truncate(entry.location, 26), textTone);
  canvas.put(18, y, entry.rule ?? '', 'dim');
  canvas.put(31, y, truncate(entry.condition, 24), textTone);
  canvas.put(56, y, formatEffect(entry), entry.outcome === 'fits' ? 'strong' : tone);
}

/** Truncates text with an ellipsis. */
function truncate(text: string, columns: number): string {
  return textWidth(text) <= columns ? text : `${clipText(text, columns - 1).replace(/,$/, '')}…`;
}

function drawPodTable(canvas: Canvas, view: PacketView): void {
  const { cluster, tally } = view;
  const counts = view.showsIpvs ? ['iptables', 'IPVS'] : [t('packet::connections')];
  const headers = [t('web Pods'), t('header::state'), ...counts];
  canvas.put(1, 0, alignText([1, 21, 30, 41], headers), 'dim');
  for (const [index, pod] of cluster.pods.entries()) {
    const y = 1 + index;
    const { iptables, ipvs } = tally.of(endpointOf(pod));
    canvas.put(1, y, pod.name, 'strong');
    canvas.put(3, y, endpointOf(pod));
    canvas.put(21, y, formatPodState(pod.state), pod.state === 'ready' ? 'good' : 'warn');
    const pointer = span(isReceiver(pod, view) ? t('◂ this packet') : '', 'accent');
    const cell = view.showsIpvs
      ? [formatCount(iptables, 8), formatCount(ipvs, 7)]
      : [...withFailures(String(iptables.total).padStart(8), iptables), pointer];
    canvas.putRows([30], y, [[cell]], view.showsIpvs ? 0 : 2);
  }
  canvas.put(1, 4, formatWarnings(view), 'warn');
}

/** Formats a count for a narrow column, such as `12 ✗11` if 11 connections failed. */
function formatCount({ total, failed }: Count, columns: number): Span {
  const text = failed > 0 ? `${total} ✗${failed}` : String(total);
  return span(text.padStart(columns), failed > 0 ? 'bad' : 'plain');
}

function drawCostTable(canvas: Canvas, view: PacketView): void {
  for (const [row, [label, ...cells]] of buildCostRows(view).entries()) {
    canvas.put(costColumn, row, label.text, label.tone);
    for (const [index, { text, tone }] of cells.entries())
      canvas.put(costColumn + 17 + 4 * index, row, text.padStart(4), tone);
  }
  const caption = `${joinClauses([t(costTitle), t(costNote)])} ▲`;
  canvas.put(pictureSize.columns - 1 - textWidth(caption), tableRows, caption, 'dim');
}

/** Builds a row for each proxy mode, with a column for each number of Services measured so far. */
function buildCostRows({ costs, cluster }: PacketView): [label: Span, ...cells: Span[]][] {
  const columns = [...costs].sort(([a], [b]) => a - b);
  return [{ label: msg('count::Services'), mode: null }, ...modes].map(({ label, mode }) => [
    span(t(label), 'dim'),
    ...columns.map(([size, cost]) =>
      span(String(mode ? cost[mode] : size), size === cluster.services ? 'strong' : 'plain'),
    ),
  ]);
}
