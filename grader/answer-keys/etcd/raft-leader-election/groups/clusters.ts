import type { LogEnd } from 'course/kit';
import { calm, seededRandom } from 'course/kit';
import { expect, it } from 'vitest';
import { seed } from '#suite';
import {
  attachClusterTrace,
  expectLeaderKnown,
  expectSafe,
  fastTimers,
  type ObservedCluster,
  runClusters,
  runUntilElected,
  runWithFaults,
  startClusters,
} from '../clusters.ts';
import { emptyLog, voterIds } from '../nodes.ts';

const sizes = [3, 4, 5, 3, 4, 5];
const createClusterOptions = () =>
  sizes.map((size, i) => ({ size, seed: seed() * 100 + i, timers: fastTimers }));

/** Generates log ends that differ, so that some nodes are behind a majority. */
function randomLogs(size: number, random: { intn(n: number): number }): LogEnd[] {
  return voterIds(size).map(() => {
    const lastTerm = random.intn(3);
    return lastTerm === 0 ? emptyLog : { lastTerm, lastIndex: 1 + random.intn(4) };
  });
}

/**
 * Expects the leader's log to be at least as up to date as a majority's, since a majority voted for
 * it.
 */
function expectLeaderUpToDate(
  observed: ObservedCluster,
  id: number,
  logs: readonly LogEnd[],
): void {
  const rank = ({ lastTerm, lastIndex }: LogEnd) => 10 * lastTerm + lastIndex;
  const leaderLog = logs[id - 1]!;
  const notAheadCount = logs.filter((log) => rank(log) <= rank(leaderLog)).length;
  attachClusterTrace(observed);
  const note = `Node ${id} leads a cluster of ${logs.length}, and its log ends with entry ${leaderLog.lastIndex} of term ${leaderLog.lastTerm}`;
  expect(
    notAheadCount,
    `Rules 5 and 4: ${note}. Compared: the number of logs that aren't ahead of the leader's`,
  ).toBeGreaterThan(logs.length / 2);
}

/**
 * Runs whole clusters on a faulty network, to test properties that depend on many rules together.
 */
export function testClusters(): void {
  it('allows one vote per node and one leader per term, despite network faults and crashes', () => {
    const clusters = startClusters(createClusterOptions());
    for (const { cluster } of clusters)
      cluster.network.weather = { loss: 0.05, duplication: 0.1, delay: [1, 3] };
    runWithFaults(clusters, 20, { restart: 0.4, stop: 0.03, start: 0.2, part: 0.03, mend: 0.1 });
    for (const observed of clusters) expectSafe(observed);
  });

  it('never elects a leader whose log is behind a majority', () => {
    const random = seededRandom(seed());
    const optionsWithLogs = createClusterOptions().map((options) => ({
      ...options,
      logs: randomLogs(options.size, random),
    }));
    const clusters = startClusters(optionsWithLogs);
    for (const { cluster } of clusters)
      cluster.network.weather = { loss: 0.1, duplication: 0, delay: [1, 2] };
    runClusters(clusters, 20, (observed, i) => {
      for (const id of observed.leaders.keys())
        expectLeaderUpToDate(observed, id, optionsWithLogs[i]!.logs);
    });
  });

  it('settles on a single stable leader once the cluster is healthy', () => {
    const clusters = startClusters(createClusterOptions().slice(0, 4));
    const rates = { restart: 0, stop: 0.2, start: 0.1, part: 0.2, mend: 0.1 };
    runWithFaults(clusters, 8, rates);
    for (const { cluster } of clusters) calm(cluster);
    runUntilElected(clusters);
    for (const observed of clusters) expectLeaderKnown(observed);
    const elected = clusters.map(({ leaders }) => [...leaders]);
    runClusters(clusters, 2 * fastTimers.electionTick);
    for (const [i, observed] of clusters.entries()) {
      attachClusterTrace(observed);
      expect(
        [...observed.leaders],
        'Rules 11 and 12: A healthy cluster keeps its leader. Compared: [id, term] of each leader, 6 ticks later',
      ).toEqual(elected[i]);
    }
  });
}
