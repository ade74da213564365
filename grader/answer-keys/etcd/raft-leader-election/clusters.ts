// Runs simulated Raft clusters of the learner's election nodes. The nodes live in a sandbox where
// each round trip is slow, so several clusters advance in lockstep, with one batch of calls per
// tick. Leaders and votes are inferred from the messages that the nodes send, which also feed a
// checker of Raft's safety properties. A node's hard state is the term and vote that survive a
// restart.
import {
  Cluster,
  disturb,
  type ElectionConfig,
  type FaultRates,
  type LogEnd,
  lockstep,
  type Message,
  type NodeCall,
  type Perform,
  Safety,
  safetyProperties,
  seededRandom,
  type TracedEvent,
} from 'course/kit';
import { expect } from 'vitest';
import { Election } from '#exercise/etcd/raft-leader-election';
import { attachCalls, attachTrace, batchAll } from '#suite';
import { createConfig, emptyLog, unwrapOutcomes, voterIds } from './nodes.ts';

/**
 * A simulated cluster of the learner's nodes, with a safety checker and what has been observed from
 * their messages.
 */
export interface ObservedCluster {
  readonly seed: number;
  readonly cluster: Cluster<Election>;
  readonly safety: Safety;
  /** Returns a node's startup configuration, without its hard state. */
  readonly getConfig: (id: number) => ElectionConfig;
  /** Replacement nodes that have been created for a restart and are about to start. */
  readonly replacements: Map<number, Election>;
  /** The nodes that voted during the last tick, for themselves or for another node. */
  voted: Set<number>;
  /** The nodes that sent heartbeats during the last tick, mapped to their terms. */
  leaders: Map<number, number>;
  /** Consecutive ticks with the same leaders and no vote requests. */
  stableTicks: number;
}

export interface ClusterOptions {
  readonly size: number;
  readonly seed: number;
  readonly timers?: Pick<ElectionConfig, 'electionTick' | 'heartbeatTick'>;
  /** The end of each node's log. Logs are empty by default. */
  readonly logs?: readonly LogEnd[];
}

/** Starts several clusters in one round trip to the sandbox. */
export function startClusters(options: readonly ClusterOptions[]): ObservedCluster[] {
  const configs = options.map(createConfigFactory);
  const initialConfigs = options.flatMap(({ size }, i) =>
    voterIds(size).map((id) => configs[i]!(id)),
  );
  const nodes = startNodes(initialConfigs);
  const started = options.map(({ size, seed: clusterSeed }, i) => {
    const replacements: ObservedCluster['replacements'] = new Map();
    const start = (id: number, before?: Election): Election => {
      if (!before) return nodes.shift()!;
      return replacements.get(id) ?? restartNodes([[configs[i]!(id), before]])[0]!;
    };
    const cluster = new Cluster(voterIds(size), seededRandom(clusterSeed + 1), start);
    const [leaders, voted] = [new Map<number, number>(), new Set<number>()];
    const getConfig = configs[i]!;
    return {
      seed: clusterSeed,
      cluster,
      getConfig,
      replacements,
      safety: new Safety(),
      leaders,
      voted,
      stableTicks: 0,
    };
  });
  attachClusterTrace(started[0]!);
  return started;
}

/** Makes a failure show this cluster's latest events, and `course trace` all of them. */
export function attachClusterTrace({ cluster }: ObservedCluster): void {
  attachTrace(() => cluster.trace.sentences(0, isNotDelivery));
  attachCalls(() => cluster.trace.sentences(0, isNotDelivery).slice(-maxTraceLines));
}

/**
 * Returns a function that configures a cluster's nodes. Each call picks a new seed, so a restarted
 * node gets different timeouts.
 */
function createConfigFactory({
  size,
  seed,
  logs,
  timers,
}: ClusterOptions): (id: number) => ElectionConfig {
  const random = seededRandom(seed);
  const voters = voterIds(size);
  return (id) => {
    const log = logs?.[id - 1] ?? emptyLog;
    return createConfig({ id, voters, log, seed: random.intn(2 ** 31), ...timers });
  };
}

function startNodes(configs: readonly ElectionConfig[]): Election[] {
  return unwrapOutcomes(batchAll(configs.map((config) => ({ new: Election, args: [config] }))));
}

/**
 * Restarts nodes from the hard state they had when they stopped. Takes one round trip to read it
 * and one to create the nodes.
 */
function restartNodes(stopped: readonly (readonly [ElectionConfig, Election])[]): Election[] {
  const reads = stopped.flatMap(([, on]) =>
    (['term', 'vote'] as const).map((get) => ({ on, get })),
  );
  const hardStates = unwrapOutcomes<number>(batchAll(reads));
  return startNodes(
    stopped.map(([config], i) => {
      const [term, vote] = hardStates.slice(2 * i);
      return { ...config, hardState: { term: term!, vote: vote! } };
    }),
  );
}

/**
 * Restarts stopped nodes of several clusters in one batch. `ids` has one list of node ids per
 * cluster.
 */
function restartInClusters(
  clusters: readonly ObservedCluster[],
  ids: readonly (readonly number[])[],
): void {
  const restarts = clusters.flatMap((observed, i) => ids[i]!.map((id) => ({ observed, id })));
  if (restarts.length === 0) return;
  const nodes = restartNodes(
    restarts.map(({ observed, id }) => [observed.getConfig(id), observed.cluster.node(id)]),
  );
  for (const [i, { observed, id }] of restarts.entries()) {
    observed.replacements.set(id, nodes[i]!);
    observed.cluster.start(id);
    observed.replacements.delete(id);
  }
}

/**
 * Per-tick fault probabilities. `restart` is the probability that a node restarts right after it
 * has voted.
 */
export interface ChaosRates extends FaultRates {
  readonly restart: number;
}

/**
 * Runs the clusters for `ticks` ticks while links break and nodes crash and restart, especially
 * nodes that have just voted.
 */
export function runWithFaults(
  clusters: readonly ObservedCluster[],
  ticks: number,
  rates: ChaosRates,
): void {
  const random = clusters.map(({ seed }) => seededRandom(seed + 2));
  for (let tick = 0; tick < ticks; tick += 1) {
    const starting = clusters.map(({ cluster, voted }, i) => {
      const happens = (chance: number) => random[i]!.next() < chance;
      disturb(cluster, random[i]!, { ...rates, start: 0 });
      const restarting = new Set([...voted].filter(() => happens(rates.restart)));
      for (const id of restarting) cluster.stop(id);
      return cluster.stopped.filter((id) => restarting.has(id) || happens(rates.start));
    });
    restartInClusters(clusters, starting);
    runClusters(clusters, 1);
  }
}

/**
 * Runs the clusters for `ticks` ticks, with one round trip per tick, and observes their messages.
 */
export function runClusters(
  clusters: readonly ObservedCluster[],
  ticks: number,
  before?: (observed: ObservedCluster, index: number) => void,
): void {
  lockstep(
    clusters.map(({ cluster }) => cluster),
    ticks,
    {
      perform,
      before: (_, i) => before?.(clusters[i]!, i),
      after: (_, i, __, outputs) => observeMessages(clusters[i]!, outputs.flat()),
    },
  );
}

/**
 * Far more ticks than a correct cluster needs to elect a leader, barring astronomically bad luck.
 */
const maxElectionTicks = 600;

/**
 * Runs until each cluster has `leaders` leaders and has seen no vote requests for a few ticks.
 * Fails if that doesn't happen within `maxElectionTicks`.
 */
export function runUntilElected(clusters: readonly ObservedCluster[], leaders = 1): void {
  const isSettled = ({ leaders: current, stableTicks }: ObservedCluster) =>
    current.size === leaders && stableTicks >= 3;
  for (const observed of clusters) observed.stableTicks = 0;
  for (let tick = 0; tick < maxElectionTicks && !clusters.every(isSettled); tick += 1)
    runClusters(clusters, 1);
  for (const observed of clusters) {
    if (isSettled(observed)) continue;
    attachClusterTrace(observed);
    expect(
      observed.leaders.size,
      `The cluster had ${maxElectionTicks} ticks to hold an election. Compared: the number of leaders`,
    ).toBe(leaders);
    expect(
      'deposed repeatedly',
      `Rules 11 and 12. Compared: the leader after ${maxElectionTicks} ticks`,
    ).toBe('stable');
  }
}

const perform: Perform<Election> = (calls: readonly NodeCall<Election>[]) =>
  unwrapOutcomes(batchAll(calls.map(({ on, method, args }) => ({ on, method, args }))));

function observeMessages(observed: ObservedCluster, sent: readonly Message[]): void {
  const before = `${[...observed.leaders]}`;
  observed.leaders = new Map();
  observed.voted = new Set();
  for (const message of sent) {
    observed.safety.sent(message);
    if (isVote(message)) observed.voted.add(message.from);
    if (message.type === 'MsgHeartbeat') observed.leaders.set(message.from, message.term);
  }
  const hasVoteRequest = sent.some(({ type }) => type === 'MsgVote');
  observed.stableTicks =
    hasVoteRequest || `${[...observed.leaders]}` !== before ? 0 : observed.stableTicks + 1;
}

function isVote(message: Message): boolean {
  return message.type === 'MsgVote' || (message.type === 'MsgVoteResp' && !message.reject);
}

/** Returns the id of the cluster's only leader. */
export function getLeader({ leaders }: ObservedCluster): number {
  return [...leaders.keys()][0]!;
}

/** Short timeouts that keep tests fast. */
export const fastTimers = { electionTick: 3, heartbeatTick: 1 };

/** Expects every running node to know the current leader. */
export function expectLeaderKnown(observed: ObservedCluster): void {
  const { cluster } = observed;
  const reads = cluster.running.map((id) => ({ on: cluster.node(id), get: 'leader' }));
  attachClusterTrace(observed);
  expect(
    [...new Set(unwrapOutcomes(batchAll(reads)))],
    'Rule 12. Compared: the distinct values of leader on the running nodes',
  ).toEqual([getLeader(observed)]);
}

/** Fails if a safety property was violated, showing the events that led to it. */
export function expectSafe(observed: ObservedCluster): void {
  const { safety, cluster } = observed;
  const [violation] = safety.violations;
  if (!violation) return;
  attachClusterTrace(observed);
  const { property, term, seen } = violation;
  attachCalls(() => cluster.trace.sentences(0, createTermFilter(term, cluster.trace.events)));
  const rules = property === 'One vote' ? 'Rules 4 and 1' : 'Rules 7, 8 and 4';
  expect(
    safety.violations.length,
    `${rules}: In Raft, ${safetyProperties[property]}. In this cluster of ${cluster.ids.length} nodes, ${seen}. Compared: the number of safety violations`,
  ).toBe(0);
}

/**
 * Returns a filter for the events of a term: its sent messages, and the nodes that stopped or
 * started meanwhile.
 */
function createTermFilter(
  term: number,
  events: readonly TracedEvent[],
): (event: TracedEvent) => boolean {
  const isInTerm = (event: TracedEvent) => 'message' in event && event.message.term === term;
  const first = events.find(isInTerm)?.tick ?? 0;
  const last = events.findLast(isInTerm)?.tick ?? 0;
  return (event) => {
    if ('message' in event) return event.what === 'sent' && isInTerm(event);
    return 'node' in event && event.tick >= first && event.tick <= last;
  };
}

function isNotDelivery({ what }: TracedEvent): boolean {
  return what !== 'arrived' && what !== 'doubled';
}

const maxTraceLines = 12;
