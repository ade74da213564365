import {
  banner,
  type Drawing,
  type Line,
  line,
  msg,
  type Panel,
  padSpan,
  type Span,
  span,
  type Track,
  t,
} from '#simulation';
import { type DiskCluster, formatTotals, secondsPerStep } from './disk-cluster.ts';
import type { Replica, ReplicaState } from './replica.ts';

/** One copy of the cluster, with the replicas that run in it. */
export interface Copy {
  readonly cluster: DiskCluster;
  readonly replicas: readonly Replica[];
}

const visibleSteps = 20;
const labelWidth = 23;
const states: Readonly<Record<ReplicaState, { symbol: Span; label: string }>> = {
  active: { symbol: span('██', 'good'), label: msg('replica::active') },
  standby: { symbol: span('──', 'dim'), label: msg('replica::standby') },
  paused: { symbol: span('░░', 'accent'), label: msg('replica::paused') },
  down: { symbol: span('✗ ', 'bad'), label: msg('replica::down') },
};

/** Draws each copy's totals and its replicas' recent history, then the Lease. */
export function drawElection(copies: readonly Copy[], elected: DiskCluster): Drawing {
  const lease = describeLease(elected);
  const legend = Object.values(states).flatMap(({ symbol, label }) => [
    symbol,
    span(` ${t(label)}  `, 'dim'),
  ]);
  const time = t('election::{seconds} s', { seconds: elected.steps * secondsPerStep });
  return {
    picture: [
      ...copies.flatMap(drawCopy),
      drawFacts('Lease', lease),
      line(padSpan(span(time, 'dim'), labelWidth), ...legend),
    ],
    panels: [...copies.flatMap(drawPanels), banner('Lease', ...lease)],
  };
}

function drawCopy({ cluster, replicas }: Copy): Line[] {
  const tracks = replicas.map((replica) => [
    span('  '),
    padSpan(describeReplica(replica), labelWidth - 2),
    ...replica.history.slice(-visibleSteps).map((state) => states[state].symbol),
  ]);
  return [drawFacts(cluster.title, listTotals(cluster)), ...tracks, []];
}

function drawFacts(name: string, facts: readonly Span[]): Line {
  return line(padSpan(span(name, 'strong'), labelWidth), ...facts.flatMap((fact) => [fact, '   ']));
}

function drawPanels({ cluster, replicas }: Copy): Panel[] {
  const from = Math.max(0, cluster.steps - visibleSteps);
  const bars = Object.values(states).map(({ symbol, label }) => span(t(label), symbol.tone));
  return [
    banner(cluster.title, ...listTotals(cluster)),
    {
      kind: 'timeline',
      // The extra step leaves room for the label of the current time.
      range: { from, to: from + visibleSteps + 1 },
      axis: t('election::seconds'),
      ticks: [{ at: cluster.steps, ...span(String(cluster.steps * secondsPerStep), 'dim') }],
      tracks: replicas.map((replica) => drawTrack(replica, from)),
      legend: { bars, note: '' },
    },
  ];
}

function drawTrack(replica: Replica, from: number): Track {
  const bars = replica.history
    .slice(from)
    .map((state, i) => ({ from: from + i, to: from + i + 1, tone: states[state].symbol.tone }));
  return { label: describeReplica(replica), bars };
}

/** Returns the label of a replica's track. */
export function describeReplica({ name, state, isPartitioned }: Replica): Span {
  const { symbol, label } = states[state];
  const values = { name, state: t(label) };
  const text = isPartitioned
    ? t('replica::{name}: {state}, cut off', values)
    : t('replica::{name}: {state}', values);
  return span(text, symbol.tone);
}

function listTotals({ cloud, missing }: DiskCluster): Span[] {
  const { disks, duplicates } = formatTotals(cloud);
  return [
    span(disks),
    span(duplicates, cloud.duplicates > 0 ? 'bad' : 'good'),
    // The newest volume always has to wait for the next step.
    span(
      t('cloud::{count} pending', { count: missing.length }),
      missing.length > 1 ? 'warn' : 'dim',
    ),
  ];
}

function describeLease({ lease, cloud }: DiskCluster): Line {
  return line(
    t('lease::holder: {name}', { name: lease?.holderIdentity || t('object::none') }),
    t('lease::transitions: {count}', { count: lease?.leaseTransitions ?? 0 }),
    cloud.isFenced ? t('fencing: on') : t('fencing: off'),
  );
}
