import type { LogEnd, Message } from 'course/kit';
import { expect, it } from 'vitest';
import { Election } from '#exercise/etcd/raft-leader-election';
import { batchAll, callAll, seed } from '#suite';
import {
  expectLeaderKnown,
  expectSafe,
  fastTimers,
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

const startCluster = (size: number, logs?: readonly LogEnd[]): ObservedCluster =>
  startClusters([{ size, seed: seed(), timers: fastTimers, ...(logs && { logs }) }])[0]!;
const elect = (observed: ObservedCluster): { id: number; term: number } => {
  runUntilElected([observed]);
  const id = getLeader(observed);
  return { id, term: observed.leaders.get(id)! };
};

const expectLaterTerm = (term: number, before: number) => {
  const note = `Rules 2 and 13: The previous leader had term ${before}`;
  expect(term, `${note}. Compared: the new leader's term`).toBeGreaterThan(before);
};

/**
 * Runs Raft elections through realistic failures: crashes, partitions and split votes. `elect` runs
 * a simulated cluster until it has a stable leader. `network.part` partitions it into two groups of
 * nodes, and `mendAll` reconnects them.
 */
export function testScenarios(): void {
  it('elects a new leader when the old one crashes, and the old one rejoins as a follower', () => {
    const observed = startCluster(3);
    const { cluster } = observed;
    const old = elect(observed);
    cluster.stop(old.id);
    const next = elect(observed);
    expectLaterTerm(next.term, old.term);
    cluster.start(old.id);
    runClusters([observed], 4);
    expectState(
      cluster.node(old.id),
      { role: 'follower', leader: next.id, term: next.term },
      `Rules 13 and 12: Node ${old.id}, the old leader, restarts after node ${next.id} has won term ${next.term}.`,
    );
    expectSafe(observed);
  });

  it('keeps a partitioned leader in its old term until it sees the new one and steps down', () => {
    const observed = startCluster(5);
    const { cluster } = observed;
    const old = elect(observed);
    cluster.network.part(
      [old.id],
      cluster.ids.filter((id) => id !== old.id),
    );
    runUntilElected([observed], 2);
    expect(
      observed.leaders.get(old.id),
      `Rule 11: The leader, node ${old.id}, is cut off from the others. Compared: the term of its heartbeats`,
    ).toBe(old.term);
    cluster.network.mendAll();
    const next = elect(observed);
    const description = `Rule 13: Node ${old.id} was cut off while the others elected a new leader. Compared: the leader after it reconnects`;
    expect(next.id, description).not.toBe(old.id);
    expectLeaderKnown(observed);
    expectSafe(observed);
  });

  it('elects nobody until the next term when two of four nodes split the vote', () => {
    const nodeSteps = (id: number, calls: readonly Call[], stepIndex: number) => [
      { new: Election, args: [createConfig({ id, voters: voterIds(4), seed: id })] },
      ...toBatchSteps(stepIndex, calls),
    ];
    const timeout = repeatTick(maxTimeoutTicks);
    const results = callAll([
      ...nodeSteps(1, timeout, 0),
      ...nodeSteps(2, timeout, 1 + maxTimeoutTicks),
      ...nodeSteps(3, [], 0),
      ...nodeSteps(4, [], 0),
    ]);
    const requestsOfNodeAt = (stepIndex: number) =>
      (results.slice(stepIndex + 1, stepIndex + 1 + maxTimeoutTicks) as Message[][]).flat();
    const nodes = [0, 1 + maxTimeoutTicks, 2 + 2 * maxTimeoutTicks, 3 + 2 * maxTimeoutTicks].map(
      (stepIndex) => results[stepIndex] as Election,
    );
    const firstNode = nodes[0]!;
    const deliver = (messages: readonly Message[]) =>
      callAll(
        messages.map((message) => ({
          on: nodes[message.to - 1]!,
          method: 'step',
          args: [message],
        })),
      ).flat() as Message[];
    const [first, second] = [requestsOfNodeAt(0), requestsOfNodeAt(1 + maxTimeoutTicks)];
    const filterByRecipient = (id: number, messages: readonly Message[]) =>
      messages.filter((message) => message.to === id);
    deliver(
      deliver([
        ...filterByRecipient(3, first),
        ...filterByRecipient(4, second),
        ...filterByRecipient(3, second),
        ...filterByRecipient(4, first),
        ...filterByRecipient(2, first),
        ...filterByRecipient(1, second),
      ]),
    );
    const roles = unwrapOutcomes(batchAll(nodes.slice(0, 2).map((on) => ({ on, get: 'role' }))));
    expect(
      roles.map((role) => (role === 'leader' ? 'leader' : 'no leader')),
      'Rules 7 and 4: Nodes 1 and 2 should each get only 2 of the 4 votes. Compared: whether each of them is the leader',
    ).toEqual(['no leader', 'no leader']);
    const nextRequests = applyCalls(firstNode, ...timeout).flat();
    deliver(
      deliver([...filterByRecipient(3, nextRequests), ...filterByRecipient(4, nextRequests)]),
    );
    expectState(
      firstNode,
      { role: 'leader', term: 2 },
      'Rules 13 and 9: After a split vote, node 1 asks nodes 3 and 4 for their votes in term 2.',
    );
  });

  it('elects a leader with two of five nodes stopped, but not with three', () => {
    const observed = startCluster(5);
    observed.cluster.stop(1);
    observed.cluster.stop(2);
    const leader = elect(observed);
    observed.cluster.stop(leader.id);
    runClusters([observed], 12);
    expect(
      observed.leaders.size,
      'Rule 7: Only 2 of the 5 nodes are running. Compared: the number of leaders',
    ).toBe(0);
    observed.cluster.start(1);
    elect(observed);
    expectSafe(observed);
  });

  it("doesn't let a returning node with an outdated log win, though it disrupts the others", () => {
    const full = { lastIndex: 5, lastTerm: 1 };
    const observed = startCluster(3, [{ lastIndex: 2, lastTerm: 1 }, full, full]);
    const { cluster } = observed;
    cluster.network.part([1], [2, 3]);
    const before = elect(observed);
    runClusters([observed], 4 * fastTimers.electionTick);
    cluster.network.mendAll();
    runClusters([observed], 2 * fastTimers.electionTick);
    const after = elect(observed);
    expect(
      after.id,
      'Rule 5: Node 1 is missing entries 3 to 5. Compared: the id of the elected leader',
    ).not.toBe(1);
    expectLaterTerm(after.term, before.term);
    expectLeaderKnown(observed);
    expectSafe(observed);
  });
}
