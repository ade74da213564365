import type { LogEnd, Message } from 'course/kit';
import { expect, it } from 'vitest';
import { Election } from '#exercise/etcd/raft-leader-election';
import { batchAll, callAll, seed } from '#suite';
import {
  expectFollowed,
  expectSafe,
  hasty,
  lately,
  leaderOf,
  run,
  runUntilLed,
  startClusters,
  type Watched,
} from '../clusters.ts';
import {
  type Call,
  callsOn,
  configOf,
  expectStanding,
  give,
  pass,
  patience,
  valuesOf,
  votersOf,
} from '../nodes.ts';

const begin = (size: number, logs?: readonly LogEnd[]): Watched =>
  startClusters([{ size, seed: seed(), timers: hasty, ...(logs && { logs }) }])[0]!;
const elect = (one: Watched): { id: number; term: number } => {
  runUntilLed([one]);
  const id = leaderOf(one);
  return { id, term: one.leaders.get(id)! };
};

const expectLater = (term: number, before: number, one: Watched) => {
  const is = term > before ? 'later' : `not later: ${before} before, ${term} now`;
  expect(is, `The term of the new leader. ${lately(one)}`).toBe('later');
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
    run([one], 4);
    expectStanding(
      cluster.node(old.id),
      { role: 'follower', leader: next.id, term: next.term },
      `The old leader, after rejoining. ${lately(one)}`,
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
    runUntilLed([one], 2);
    expect(one.leaders.get(old.id), `The term of the partitioned node. ${lately(one)}`).toBe(
      old.term,
    );
    cluster.network.mendAll();
    const next = elect(one);
    const what = `The leader, which must not be the partitioned node ${old.id}. ${lately(one)}`;
    expect(next.id, what).not.toBe(old.id);
    expectFollowed(one);
    expectSafe(one);
  });

  it('elects nobody until the next term when two of four nodes split the vote', () => {
    const nodeSteps = (id: number, calls: readonly Call[], at: number) => [
      { new: Election, args: [configOf({ id, voters: votersOf(4), seed: id })] },
      ...callsOn(at, calls),
    ];
    const lost = pass(patience);
    const made = callAll([
      ...nodeSteps(1, lost, 0),
      ...nodeSteps(2, lost, 1 + patience),
      ...nodeSteps(3, [], 0),
      ...nodeSteps(4, [], 0),
    ]);
    const firstTick = (at: number) => (made.slice(at + 1, at + 1 + patience) as Message[][]).flat();
    const nodes = [0, 1 + patience, 2 + 2 * patience, 3 + 2 * patience].map(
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
    const [first, second] = [firstTick(0), firstTick(1 + patience)];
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
    const roles = valuesOf(batchAll(nodes.slice(0, 2).map((on) => ({ on, get: 'role' }))));
    expect(
      roles.map((role) => (role === 'leader' ? 'leader' : 'no leader')),
      'Roles of nodes 1 and 2, each with two of the four votes',
    ).toEqual(['no leader', 'no leader']);
    const again = give(one, ...lost).flat();
    arrive(arrive([...to(3, again), ...to(4, again)]));
    expectStanding(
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
    run([one], 12);
    expect(
      one.leaders.size,
      `Number of leaders among the last two of five nodes. ${lately(one)}`,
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
    run([one], 4 * hasty.electionTick);
    cluster.network.mendAll();
    run([one], 2 * hasty.electionTick);
    const after = elect(one);
    expect(after.id, `The leader (node 1 is missing entries 3 to 5). ${lately(one)}`).not.toBe(1);
    expectLater(after.term, before.term, one);
    expectFollowed(one);
    expectSafe(one);
  });
}
