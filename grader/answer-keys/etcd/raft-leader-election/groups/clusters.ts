import type { LogEnd } from 'course/kit';
import { calm, seededRandom } from 'course/kit';
import { expect, it } from 'vitest';
import { seed } from '#suite';
import {
  expectLeaderKnown,
  expectSafe,
  fastTimers,
  formatRecentEvents,
  type ObservedCluster,
  runClusters,
  runUntilElected,
  runWithFaults,
  startClusters,
} from '../clusters.ts';
import { emptyLog, voterIds } from '../nodes.ts';

const sizes = [3, 4, 5, 3, 4, 5];
const plans = () => sizes.map((size, i) => ({ size, seed: seed() * 100 + i, timers: fastTimers }));

/** Ends of logs among which a majority is not always ahead of the rest. */
function randomLogs(size: number, dice: { intn(n: number): number }): LogEnd[] {
  return voterIds(size).map(() => {
    const lastTerm = dice.intn(3);
    return lastTerm === 0 ? emptyLog : { lastTerm, lastIndex: 1 + dice.intn(4) };
  });
}

/** A leader was chosen by a majority, so its log is at least as up to date as those of a majority. */
function expectComplete(one: ObservedCluster, id: number, logs: readonly LogEnd[]): void {
  const rank = ({ lastTerm, lastIndex }: LogEnd) => 10 * lastTerm + lastIndex;
  const own = logs[id - 1]!;
  const behind = logs.filter((log) => rank(log) <= rank(own)).length;
  const enough = behind > logs.length / 2 ? 'a majority' : `only ${behind}`;
  const what = `Leader ${id}'s log ends with entry ${own.lastIndex} of term ${own.lastTerm}. How many of the ${logs.length} logs are no more up to date than that? ${formatRecentEvents(one)}`;
  expect(enough, what).toBe('a majority');
}

/** Whole clusters in a bad network: what only many rules together bring about. */
export function clusters(): void {
  it('allows one vote per node and one leader per term, despite network faults and crashes', () => {
    const all = startClusters(plans());
    for (const { cluster } of all)
      cluster.network.weather = { loss: 0.05, duplication: 0.1, delay: [1, 3] };
    runWithFaults(all, 20, { restart: 0.4, stop: 0.03, start: 0.2, part: 0.03, mend: 0.1 });
    for (const one of all) expectSafe(one);
  });

  it('never elects a leader whose log is behind a majority', () => {
    const dice = seededRandom(seed());
    const ended = plans().map((plan) => ({ ...plan, logs: randomLogs(plan.size, dice) }));
    const all = startClusters(ended);
    for (const { cluster } of all)
      cluster.network.weather = { loss: 0.1, duplication: 0, delay: [1, 2] };
    runClusters(all, 20, (one, i) => {
      for (const id of one.leaders.keys()) expectComplete(one, id, ended[i]!.logs);
    });
  });

  it('settles on a single stable leader once the cluster is healthy', () => {
    const all = startClusters(plans().slice(0, 4));
    const rates = { restart: 0, stop: 0.2, start: 0.1, part: 0.2, mend: 0.1 };
    runWithFaults(all, 8, rates);
    for (const { cluster } of all) calm(cluster);
    runUntilElected(all);
    for (const one of all) expectLeaderKnown(one);
    const elected = all.map(({ leaders }) => [...leaders]);
    runClusters(all, 2 * fastTimers.electionTick);
    for (const [i, one] of all.entries())
      expect(
        [...one.leaders],
        `The leader and its term, 2 timeouts later. ${formatRecentEvents(one)}`,
      ).toEqual(elected[i]);
  });
}
