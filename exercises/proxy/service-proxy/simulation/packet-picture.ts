import { Canvas, type Line, type Tone } from '#simulation';
import type { Cluster } from './cluster/cluster.ts';
import { addressOf, type Connection, destinations, senders } from './cluster/connection.ts';
import { endpointOf } from './cluster/web-pods.ts';
import { modes, type SearchCost } from './search-cost.ts';
import type { Tally } from './tally.ts';
import type { Passage } from './walk/passage.ts';

/** What the picture shows. */
export interface PacketScene {
  readonly connection: Connection;
  readonly passages: readonly Passage[];
  readonly cluster: Cluster;
  readonly tally: Tally;
  readonly isProxyRunning: boolean;
  /** By number of Services. */
  readonly costs: ReadonlyMap<number, SearchCost>;
}

const marks: Readonly<Record<Passage['outcome'], readonly [string, Tone]>> = {
  fits: ['✓', 'good'],
  'passed by': ['·', 'dim'],
  ends: ['✗', 'bad'],
};
const connectionRow = 5;
const trailRows = 9;
const costColumn = 46;

/** The Pods with what they got, what it costs to find the Service, and below them the packet and what it went through. */
export function packetPicture(scene: PacketScene): Line[] {
  const canvas = new Canvas();
  const { sender, destination, number } = scene.connection;
  canvas.put(1, connectionRow, `connection ${number}`, 'dim');
  const goal = `web, ${destinations[destination].words} ${addressOf(destination)}`;
  canvas.put(21, connectionRow, `${sender} ${senders[sender].address} → ${goal}`, 'strong');
  for (const [index, passage] of scene.passages.slice(-trailRows).entries())
    trail(canvas, connectionRow + 1 + index, passage);
  podTable(canvas, scene);
  if (scene.costs.size > 0) costTable(canvas, scene);
  return canvas.lines();
}

function trail(canvas: Canvas, at: number, passage: Passage): void {
  const [sign, tone] = marks[passage.outcome];
  const text: Tone = passage.outcome === 'passed by' ? 'dim' : 'plain';
  canvas.put(1, at, sign, tone);
  canvas.put(3, at, cutText(shortenChainName(passage.place), 26), text);
  canvas.put(19, at, passage.rule ?? '', 'dim');
  canvas.put(30, at, cutText(passage.condition, 24), text);
  canvas.put(55, at, `→ ${shortenChainName(passage.effect)}`, text === 'dim' ? 'dim' : 'strong');
}

/** What does not fit is left out, and said to be. */
function cutText(text: string, columns: number): string {
  return text.length <= columns ? text : `${text.slice(0, columns - 1).replace(/,$/, '')}…`;
}

/** The hash in a chain's name is cut short: `KUBE-SEP-XPGD… (a)`. */
function shortenChainName(text: string): string {
  return text.replace(/(KUBE-[A-Z]{3}-[A-Z0-9]{4})[A-Z0-9]{12}/, '$1…');
}

function podTable(canvas: Canvas, { cluster, tally, isProxyRunning }: PacketScene): void {
  canvas.put(1, 0, 'web Pods            state    iptables  IPVS', 'dim');
  for (const [index, pod] of cluster.pods.entries()) {
    const at = 1 + index;
    const { iptables, ipvs } = tally.of(endpointOf(pod));
    canvas.put(1, at, pod.name, 'strong');
    canvas.put(3, at, endpointOf(pod));
    canvas.put(21, at, pod.state, pod.state === 'ready' ? 'good' : 'warn');
    canvas.put(30, at, String(iptables).padStart(8));
    canvas.put(38, at, String(ipvs).padStart(6));
  }
  const local = cluster.externalPolicy === 'Local' && 'external policy Local';
  const notes = [local, !isProxyRunning && 'kube-proxy stopped'].filter(Boolean);
  canvas.put(1, 4, notes.join(', '), 'warn');
}

function costTable(canvas: Canvas, { costs, cluster }: PacketScene): void {
  const columns = [...costs].sort(([one], [other]) => one - other);
  canvas.put(costColumn, 0, 'Services', 'dim');
  for (const [row, { label }] of modes.entries()) canvas.put(costColumn, 1 + row, label, 'dim');
  for (const [index, [size, cost]] of columns.entries()) {
    const tone = size === cluster.services ? 'strong' : 'plain';
    const cells = [size, ...modes.map(({ mode }) => cost[mode])];
    for (const [row, cell] of cells.entries())
      canvas.put(costColumn + 17 + 4 * index, row, String(cell).padStart(4), tone);
  }
}
