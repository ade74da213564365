import type { Node, Pod, Stored } from 'course/kit';
import {
  banner,
  type Card,
  type Cell,
  type Drawing,
  line,
  msg,
  type Span,
  showPanels,
  span,
  t,
} from '#simulation';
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

const columns = [0, 5, 10, 20, 29, 51];
const stateWidth = 'PartialDisruption'.length;
const headings = [
  msg('lifecycle::node'),
  msg('lifecycle::zone'),
  msg('lifecycle::heard'),
  'Ready',
  msg('lifecycle::taints'),
  msg('lifecycle::Pods'),
];
const kindLegend = ['w web', 'd db', 'a agent'];
const shortEffects: Readonly<Record<string, string>> = {
  NoSchedule: 'NoSched',
  NoExecute: 'NoExec',
};

/** Draws a row for each node, then the zones, then the readiness of the web and db workloads. */
export function drawNodes(snapshot: NodeSnapshot): Drawing {
  const header = headings.map((heading) => t(heading));
  const stateLegend = [t('w1? not ready'), t('w1·20 evicted in 20 s'), t('2† terminating')];
  const rows = snapshot.nodes.map((node) => buildNodeRow(node, snapshot));
  const legend = [...kindLegend, ...stateLegend];
  return showPanels([
    { kind: 'table', widths: [3, 3, 6, 6, 6, 8], columns, header, rows, legend },
    { kind: 'cards', cards: snapshot.zones.map(toCard) },
    banner(t('pod::ready'), snapshot.workloads),
  ]);
}

function toCard({ name, state, rate }: ZoneView): Card {
  const limit =
    rate === 0
      ? t('NoExecute: no node')
      : t('NoExecute: one node per {seconds} s', { seconds: secondsPerNode(rate) });
  return {
    name: t('lifecycle::zone {name}', { name }),
    facts: line(state.padEnd(stateWidth), limit),
    tone: state === 'Normal' ? 'plain' : 'warn',
  };
}

/** Converts a tainting rate to the seconds between two nodes. */
export function secondsPerNode(rate: number): number {
  return Math.round(1 / rate);
}

function buildNodeRow(node: Stored<Node>, snapshot: NodeSnapshot): Cell[] {
  const { name } = node.metadata;
  const seconds = snapshot.secondsSinceHeartbeat(name);
  const ready = getReadyStatus(node) ?? 'none';
  const taints = (node.spec?.taints ?? []).map(({ key, effect }) =>
    key === 'repair' ? key : (shortEffects[effect] ?? effect),
  );
  const { live, terminating } = listPods(node, snapshot);
  return [
    span(name, 'strong'),
    zoneOf(node),
    span(
      seconds === 0 ? t('heartbeat::now') : t('heartbeat::{seconds} s ago', { seconds }),
      seconds > 50 ? 'bad' : seconds > 0 ? 'warn' : 'plain',
    ),
    span(ready, ready === 'True' ? 'good' : 'bad'),
    span(taints.join(' '), 'warn'),
    terminating > 0 ? [...live, span(`${terminating}†`, 'dim')] : live,
  ];
}

/** Terminating Pods are only counted, because they pile up on an unreachable node. */
function listPods(
  node: Stored<Node>,
  snapshot: NodeSnapshot,
): { live: Span[]; terminating: number } {
  const pods = snapshot.pods.filter(({ spec }) => spec?.nodeName === node.metadata.name);
  const live = pods
    .filter((pod) => !isTerminating(pod))
    .map((pod) => span(formatPod(pod, snapshot), getReadyStatus(pod) === 'True' ? 'good' : 'bad'));
  return { live, terminating: pods.length - live.length };
}

/** Formats a Pod as `w3`, with a suffix if it's not ready or about to be evicted. */
function formatPod(pod: Stored<Pod>, { secondsUntilEviction }: NodeSnapshot): string {
  const [kind, number] = pod.metadata.name.split('-') as [string, string];
  const short = kind === 'agent' ? 'a' : `${kind[0]}${number}`;
  const seconds = secondsUntilEviction(pod.metadata.name);
  if (seconds !== undefined) return `${short}·${seconds}`;
  return getReadyStatus(pod) === 'True' ? short : `${short}?`;
}
