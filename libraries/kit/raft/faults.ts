import type { Random } from '../random.ts';
import type { Cluster, ClusterNode } from './cluster.ts';
import { fairWeather } from './network.ts';

/** The probability of each fault or recovery per tick. */
export interface FaultRates {
  /** A node stops. */
  readonly stop: number;
  /** A stopped node restarts. */
  readonly start: number;
  /** The network is partitioned in two. */
  readonly part: number;
  /** The partition heals. */
  readonly mend: number;
}

/** Injects random faults into a cluster. Call it once per tick. */
export function disturb<Node extends ClusterNode>(
  cluster: Cluster<Node>,
  random: Random,
  rates: FaultRates,
): void {
  const happens = (probability: number) => random.next() < probability;
  if (happens(rates.stop)) withRandomNode(cluster.running, random, (id) => cluster.stop(id));
  if (happens(rates.start)) withRandomNode(cluster.stopped, random, (id) => cluster.start(id));
  if (happens(rates.part)) cluster.network.part(...randomPartition(cluster.ids, random));
  if (happens(rates.mend)) cluster.network.mendAll();
}

/** Restarts stopped nodes, restores all links and stops losing messages. Messages in flight remain. */
export function calm<Node extends ClusterNode>(cluster: Cluster<Node>): void {
  cluster.network.weather = fairWeather;
  cluster.network.mendAll();
  for (const id of cluster.stopped) cluster.start(id);
}

function withRandomNode(
  ids: readonly number[],
  random: Random,
  action: (id: number) => void,
): void {
  if (ids.length > 0) action(ids[random.intn(ids.length)]!);
}

function randomPartition(ids: readonly number[], random: Random): [number[], number[]] {
  const parts: [number[], number[]] = [[], []];
  for (const id of ids) parts[random.intn(2) as 0 | 1].push(id);
  return parts;
}
