import type { Node, Pod, Stored } from 'course/kit';
import { Canvas, type Line, type Tone } from '#simulation';
import { getReadyStatus, isTerminating, zoneOf } from './parts.ts';

/** A zone's health, as computed by the exercise's code. */
export interface ZoneView {
  readonly name: string;
  readonly state: string;
  /** The number of nodes per second that may get a NoExecute taint. */
  readonly rate: number;
}

/** The state that the picture shows. */
export interface NodeSnapshot {
  readonly nodes: readonly Stored<Node>[];
  readonly pods: readonly Stored<Pod>[];
  readonly zones: readonly ZoneView[];
  /** A summary of the workloads' readiness: `web 4 of 4`. */
  readonly workloads: string;
  /** Returns the seconds since a node's last heartbeat. */
  secondsSinceHeartbeat(node: string): number;
  /** Returns the seconds until a Pod is evicted, or undefined if no eviction is scheduled. */
  secondsUntilEviction(pod: string): number | undefined;
}

const columns = { zone: 1, node: 6, heard: 11, ready: 21, taints: 30, pods: 52 } as const;
const shortEffects: Readonly<Record<string, string>> = {
  NoSchedule: 'NoSched',
  NoExecute: 'NoExec',
};

/** Draws a row for each node, then the zones, then the readiness of the web and db workloads. */
export function drawNodes(snapshot: NodeSnapshot): Line[] {
  const canvas = new Canvas();
  const headings = { zone: 'zone', node: 'node', heard: 'heard', ready: 'Ready' };
  for (const [name, text] of Object.entries({ ...headings, taints: 'taints', pods: 'Pods' }))
    canvas.put(columns[name as keyof typeof columns], 0, text, 'dim');
  for (const [index, node] of snapshot.nodes.entries()) drawNode(canvas, 1 + index, node, snapshot);
  for (const [index, { name, state, rate }] of snapshot.zones.entries()) {
    const tone: Tone = state === 'Normal' ? 'plain' : 'warn';
    canvas.put(
      1,
      7 + index,
      `zone ${name}  ${state.padEnd(18)} NoExecute: ${formatRate(rate)}`,
      tone,
    );
  }
  canvas.put(1, 10, `ready: ${snapshot.workloads}`, 'strong');
  canvas.put(
    1,
    12,
    'w web  d db  a agent   w1? not ready  w1·20 evicted in 20 s  2† terminating',
    'dim',
  );
  return canvas.lines();
}

/** Formats a tainting rate as `one node per 10 s`. */
export function formatRate(rate: number): string {
  return rate === 0 ? 'no node' : `one node per ${Math.round(1 / rate)} s`;
}

function drawNode(
  canvas: Canvas,
  rowIndex: number,
  node: Stored<Node>,
  snapshot: NodeSnapshot,
): void {
  const { name } = node.metadata;
  const seconds = snapshot.secondsSinceHeartbeat(name);
  const ready = getReadyStatus(node) ?? 'none';
  canvas.put(columns.zone, rowIndex, zoneOf(node));
  canvas.put(columns.node, rowIndex, name, 'strong');
  canvas.put(
    columns.heard,
    rowIndex,
    seconds === 0 ? 'now' : `${seconds} s ago`,
    seconds > 50 ? 'bad' : seconds > 0 ? 'warn' : 'plain',
  );
  canvas.put(columns.ready, rowIndex, ready, ready === 'True' ? 'good' : 'bad');
  const taints = (node.spec?.taints ?? []).map(({ key, effect }) =>
    key === 'repair' ? key : (shortEffects[effect] ?? effect),
  );
  canvas.put(columns.taints, rowIndex, taints.join(' '), 'warn');
  drawPods(canvas, rowIndex, name, snapshot);
}

/**
 * Draws a node's Pods. Terminating Pods are only counted, because they pile up on an unreachable
 * node.
 */
function drawPods(canvas: Canvas, rowIndex: number, node: string, snapshot: NodeSnapshot): void {
  let column: number = columns.pods;
  const nodePods = snapshot.pods.filter(({ spec }) => spec?.nodeName === node);
  const terminatingCount = nodePods.filter(isTerminating).length;
  for (const pod of nodePods.filter((each) => !isTerminating(each))) {
    const text = formatPod(pod, snapshot);
    canvas.put(column, rowIndex, text, getReadyStatus(pod) === 'True' ? 'good' : 'bad');
    column += text.length + 1;
  }
  if (terminatingCount > 0) canvas.put(column, rowIndex, `${terminatingCount}†`, 'dim');
  if (column > 77) canvas.put(75, rowIndex, '…', 'dim');
}

/** Formats a Pod as `w3`, with a suffix if it's not ready or about to be evicted. */
function formatPod(pod: Stored<Pod>, { secondsUntilEviction }: NodeSnapshot): string {
  const [kind, number] = pod.metadata.name.split('-') as [string, string];
  const short = kind === 'agent' ? 'a' : `${kind[0]}${number}`;
  const seconds = secondsUntilEviction(pod.metadata.name);
  if (seconds !== undefined) return `${short}·${seconds}`;
  return getReadyStatus(pod) === 'True' ? short : `${short}?`;
}
