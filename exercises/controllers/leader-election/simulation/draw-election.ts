import {
  banner,
  type Drawing,
  type Line,
  line,
  type Panel,
  padSpan,
  pluralize,
  type Span,
  span,
  type Track,
} from '#simulation';
import { type DiskCluster, secondsPerStep } from './disk-cluster.ts';
import type { Replica, ReplicaState } from './replica.ts';

/** One copy of the cluster, with the replicas that run in it. */
export interface Copy {
  readonly cluster: DiskCluster;
  readonly replicas: readonly Replica[];
}

const visibleSteps = 20;
const labelWidth = 23;
const symbols: Readonly<Record<ReplicaState, Span>> = {
  active: span('██', 'good'),
  standby: span('──', 'dim'),
  paused: span('░░', 'accent'),
  down: span('✗ ', 'bad'),
};

/** Draws each copy's totals and its replicas' recent history, then the Lease. */
export function drawElection(copies: readonly Copy[], elected: DiskCluster): Drawing {
  const lease = describeLease(elected);
  const legend = Object.entries(symbols).flatMap(([state, symbol]) => [
    symbol,
    span(` ${state}  `, 'dim'),
  ]);
  return {
    picture: [
      ...copies.flatMap(drawCopy),
      drawFacts('Lease', lease),
      line(padSpan(span(`${elected.steps * secondsPerStep} s`, 'dim'), labelWidth), ...legend),
    ],
    panels: [...copies.flatMap(drawPanels), banner('Lease', ...lease)],
  };
}

function drawCopy({ cluster, replicas }: Copy): Line[] {
  const tracks = replicas.map((replica) => [
    span('  '),
    padSpan(describeReplica(replica), labelWidth - 2),
    ...replica.history.slice(-visibleSteps).map((state) => symbols[state]),
  ]);
  return [drawFacts(cluster.title, listTotals(cluster)), ...tracks, []];
}

function drawFacts(name: string, facts: readonly Span[]): Line {
  return line(padSpan(span(name, 'strong'), labelWidth), ...facts.flatMap((fact) => [fact, '   ']));
}

function drawPanels({ cluster, replicas }: Copy): Panel[] {
  const from = Math.max(0, cluster.steps - visibleSteps);
  const bars = Object.entries(symbols).map(([state, { tone }]) => span(state, tone));
  return [
    banner(cluster.title, ...listTotals(cluster)),
    {
      kind: 'timeline',
      // The extra step leaves room for the label of the current time.
      range: { from, to: from + visibleSteps + 1 },
      axis: 'seconds',
      ticks: [{ at: cluster.steps, ...span(String(cluster.steps * secondsPerStep), 'dim') }],
      tracks: replicas.map((replica) => drawTrack(replica, from)),
      legend: { bars, note: '' },
    },
  ];
}

function drawTrack(replica: Replica, from: number): Track {
  const bars = replica.history
    .slice(from)
    .map((state, i) => ({ from: from + i, to: from + i + 1, tone: symbols[state].tone }));
  return { label: describeReplica(replica), bars };
}

function describeReplica({ name, state, isPartitioned }: Replica): Span {
  return span(`${name}: ${state}${isPartitioned ? ', cut off' : ''}`, symbols[state].tone);
}

function listTotals({ cloud, missing }: DiskCluster): Span[] {
  return [
    span(pluralize(cloud.disks.size, 'disk')),
    span(pluralize(cloud.duplicates, 'duplicate'), cloud.duplicates > 0 ? 'bad' : 'good'),
    // The newest volume always has to wait for the next step.
    span(`${missing.length} pending`, missing.length > 1 ? 'warn' : 'dim'),
  ];
}

function describeLease({ lease, cloud }: DiskCluster): Line {
  return line(
    `holder: ${lease?.holderIdentity || 'none'}`,
    `transitions: ${lease?.leaseTransitions ?? 0}`,
    `fencing: ${cloud.isFenced ? 'on' : 'off'}`,
  );
}
