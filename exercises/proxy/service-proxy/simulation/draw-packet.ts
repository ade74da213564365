import { Canvas, type Line, type Tone } from '#simulation';
import type { Cluster } from './cluster/cluster.ts';
import { type Connection, destinations, formatDestination, senders } from './cluster/connection.ts';
import { endpointOf } from './cluster/web-pods.ts';
import { modes, type SearchCost } from './search-cost.ts';
import type { Tally } from './tally.ts';
import type { TraceEntry } from './trace/trace-entry.ts';

/** The state that the picture shows. */
export interface PacketView {
  readonly connection: Connection;
  readonly trace: readonly TraceEntry[];
  readonly cluster: Cluster;
  readonly tally: Tally;
  readonly isProxyRunning: boolean;
  /** The lookup costs, keyed by the number of Services. */
  readonly costs: ReadonlyMap<number, SearchCost>;
}

const marks: Readonly<Record<TraceEntry['outcome'], readonly [string, Tone]>> = {
  fits: ['✓', 'good'],
  'passed by': ['·', 'dim'],
  ends: ['✗', 'bad'],
};
const connectionRow = 5;
const traceRows = 9;
const costColumn = 46;

/**
 * Draws each Pod's connection count and the Service lookup costs, followed by the current packet's
 * trace.
 */
export function drawPacket(view: PacketView): Line[] {
  const canvas = new Canvas();
  const { sender, destination, number } = view.connection;
  canvas.put(1, connectionRow, `connection ${number}`, 'dim');
  const target = `web, ${destinations[destination].label} ${formatDestination(destination)}`;
  canvas.put(21, connectionRow, `${sender} ${senders[sender].address} → ${target}`, 'strong');
  for (const [index, entry] of view.trace.slice(-traceRows).entries())
    drawTraceEntry(canvas, connectionRow + 1 + index, entry);
  drawPodTable(canvas, view);
  if (view.costs.size > 0) drawCostTable(canvas, view);
  return canvas.lines();
}

function drawTraceEntry(canvas: Canvas, y: number, entry: TraceEntry): void {
  const [symbol, tone] = marks[entry.outcome];
  const textTone: Tone = entry.outcome === 'passed by' ? 'dim' : 'plain';
  canvas.put(1, y, symbol, tone);
  canvas.put(3, y, truncate(shortenChainName(entry.location), 26), textTone);
  canvas.put(19, y, entry.rule ?? '', 'dim');
  canvas.put(30, y, truncate(entry.condition, 24), textTone);
  canvas.put(55, y, `→ ${shortenChainName(entry.effect)}`, textTone === 'dim' ? 'dim' : 'strong');
}

/** Truncates text with an ellipsis. */
function truncate(text: string, columns: number): string {
  return text.length <= columns ? text : `${text.slice(0, columns - 1).replace(/,$/, '')}…`;
}

/** Shortens the hash in a chain name, as in `KUBE-SEP-XPGD… (a)`. */
function shortenChainName(text: string): string {
  return text.replace(/(KUBE-[A-Z]{3}-[A-Z0-9]{4})[A-Z0-9]{12}/, '$1…');
}

function drawPodTable(canvas: Canvas, { cluster, tally, isProxyRunning }: PacketView): void {
  canvas.put(1, 0, 'web Pods            state    iptables  IPVS', 'dim');
  for (const [index, pod] of cluster.pods.entries()) {
    const y = 1 + index;
    const { iptables, ipvs } = tally.of(endpointOf(pod));
    canvas.put(1, y, pod.name, 'strong');
    canvas.put(3, y, endpointOf(pod));
    canvas.put(21, y, pod.state, pod.state === 'ready' ? 'good' : 'warn');
    canvas.put(30, y, String(iptables).padStart(8));
    canvas.put(38, y, String(ipvs).padStart(6));
  }
  const local = cluster.externalPolicy === 'Local' && 'external policy Local';
  const notes = [local, !isProxyRunning && 'kube-proxy stopped'].filter(Boolean);
  canvas.put(1, 4, notes.join(', '), 'warn');
}

function drawCostTable(canvas: Canvas, { costs, cluster }: PacketView): void {
  const columns = [...costs].sort(([a], [b]) => a - b);
  canvas.put(costColumn, 0, 'Services', 'dim');
  for (const [row, { label }] of modes.entries()) canvas.put(costColumn, 1 + row, label, 'dim');
  for (const [index, [size, cost]] of columns.entries()) {
    const tone = size === cluster.services ? 'strong' : 'plain';
    const cells = [size, ...modes.map(({ mode }) => cost[mode])];
    for (const [row, cell] of cells.entries())
      canvas.put(costColumn + 17 + 4 * index, row, String(cell).padStart(4), tone);
  }
}
