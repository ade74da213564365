import type { LogEnd, Message } from 'course/kit';
import { expect, it } from 'vitest';
import { Election } from '#exercise/etcd/raft-leader-election';
import { batchAll, callAll, seed } from '#suite';
import {
  expectLeaderKnown,
  expectSafe,
  fastTimers,
  formatRecentEvents,
  getLeader,
  type ObservedCluster,
  runClusters,
  runUntilElected,
  startClusters,
} from '../clusters.ts';
import {
  applyCalls,
  type Call,
  createConfig,
  expectState,
  maxTimeoutTicks,
  repeatTick,
  toBatchSteps,
  unwrapOutcomes,
  voterIds,
} from '../nodes.ts';

const begin = (size: number, logs?: readonly LogEnd[]): ObservedCluster =>
  startClusters([{ size, seed: seed(), timers: fastTimers, ...(logs && { logs }) }])[0]!;
const elect = (one: ObservedCluster): { id: number; term: number } => {
  runUntilElected([one]);
  const id = getLeader(one);
  return { id, term: one.leaders.get(id)! };
};

const expectLater = (term: number, before: number, one: ObservedCluster) => {
  const is = term > before ? 'later' : `not later: ${before} before, ${term} now`;
  expect(is, `The term of the new leader. ${formatRecentEvents(one)}`).toBe('later');
};

/** What happens in a data center. */
export function stories(): void {
  it('elects a new leader when the old one crashes, and the old one rejoins as a follower', () => {
    const one = begin(3);
    const { cluster } = one;
    const old = elect(one);
    cluster.stop(old.id);
    const next = elect(one);
    expectLater(next.term, old.term, one);
    cluster.start(old.id);
    runClusters([one], 4);
    expectState(
      cluster.node(old.id),
      { role: 'follower', leader: next.id, term: next.term },
      `The old leader, after rejoining. ${formatRecentEvents(one)}`,
    );
    expectSafe(one);
  });

  it('keeps a partitioned leader in its old term until it sees the new one and steps down', () => {
    const one = begin(5);
    const { cluster } = one;
    const old = elect(one);
    cluster.network.part(
      [old.id],
      cluster.ids.filter((id) => id !== old.id),
    );
    runUntilElected([one], 2);
    expect(
      one.leaders.get(old.id),
      `The term of the partitioned node. ${formatRecentEvents(one)}`,
    ).toBe(old.term);
    cluster.network.mendAll();
    const next = elect(one);
    const what = `The leader, which must not be the partitioned node ${old.id}. ${formatRecentEvents(one)}`;
    expect(next.id, what).not.toBe(old.id);
    expectLeaderKnown(one);
    expectSafe(one);
  });

  it('elects nobody until the next term when two of four nodes split the vote', () => {
    const nodeSteps = (id: number, calls: readonly Call[], at: number) => [
      { new: Election, args: [createConfig({ id, voters: voterIds(4), seed: id })] },
      ...toBatchSteps(at, calls),
    ];
    const lost = repeatTick(maxTimeoutTicks);
    const made = callAll([
      ...nodeSteps(1, lost, 0),
      ...nodeSteps(2, lost, 1 + maxTimeoutTicks),
      ...nodeSteps(3, [], 0),
      ...nodeSteps(4, [], 0),
    ]);
    const firstTick = (at: number) =>
      (made.slice(at + 1, at + 1 + maxTimeoutTicks) as Message[][]).flat();
    const nodes = [0, 1 + maxTimeoutTicks, 2 + 2 * maxTimeoutTicks, 3 + 2 * maxTimeoutTicks].map(
      (at) => made[at] as Election,
    );
    const one = nodes[0]!;
    const arrive = (messages: readonly Message[]) =>
      callAll(
        messages.map((message) => ({
          on: nodes[message.to - 1]!,
          method: 'step',
          args: [message],
        })),
      ).flat() as Message[];
    const [first, second] = [firstTick(0), firstTick(1 + maxTimeoutTicks)];
    const to = (id: number, messages: readonly Message[]) =>
      messages.filter((message) => message.to === id);
    arrive(
      arrive([
        ...to(3, first),
        ...to(4, second),
        ...to(3, second),
        ...to(4, first),
        ...to(2, first),
        ...to(1, second),
      ]),
    );
    const roles = unwrapOutcomes(batchAll(nodes.slice(0, 2).map((on) => ({ on, get: 'role' }))));
    expect(
      roles.map((role) => (role === 'leader' ? 'leader' : 'no leader')),
      'Roles of nodes 1 and 2, each with two of the four votes',
    ).toEqual(['no leader', 'no leader']);
    const again = applyCalls(one, ...lost).flat();
    arrive(arrive([...to(3, again), ...to(4, again)]));
    expectState(
      one,
      { role: 'leader', term: 2 },
      'Node 1, with votes from nodes 3 and 4 in term 2',
    );
  });

  it('elects a leader with two of five nodes stopped, but not with three', () => {
    const one = begin(5);
    one.cluster.stop(1);
    one.cluster.stop(2);
    const three = elect(one);
    one.cluster.stop(three.id);
    runClusters([one], 12);
    expect(
      one.leaders.size,
      `Number of leaders among the last two of five nodes. ${formatRecentEvents(one)}`,
    ).toBe(0);
    one.cluster.start(1);
    elect(one);
    expectSafe(one);
  });

  it("doesn't let a returning node with an outdated log win, though it disrupts the others", () => {
    const full = { lastIndex: 5, lastTerm: 1 };
    const one = begin(3, [{ lastIndex: 2, lastTerm: 1 }, full, full]);
    const { cluster } = one;
    cluster.network.part([1], [2, 3]);
    const before = elect(one);
    runClusters([one], 4 * fastTimers.electionTick);
    cluster.network.mendAll();
    runClusters([one], 2 * fastTimers.electionTick);
    const after = elect(one);
    expect(
      after.id,
      `The leader (node 1 is missing entries 3 to 5). ${formatRecentEvents(one)}`,
    ).not.toBe(1);
    expectLater(after.term, before.term, one);
    expectLeaderKnown(one);
    expectSafe(one);
  });
}
