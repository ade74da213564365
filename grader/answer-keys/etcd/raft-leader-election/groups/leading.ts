import { expect, it } from 'vitest';
import { expectTimerReset } from '../election-timer.ts';
import {
  append,
  applyCalls,
  createCandidate,
  createFollower,
  createLeader,
  createNodeWithCalls,
  expectState,
  heartbeat,
  heartbeatTick,
  maxTimeoutTicks,
  repeatTick,
  voteGranted,
  voteRequest,
  voteResponse,
  voterIds,
} from '../nodes.ts';
import { getMessageKinds, getSendingTicks, sortByRecipient } from '../sent-messages.ts';

const sendingTicks = 'Compared: the ticks on which it sent messages';

const leaderMessages = [
  ['MsgHeartbeat', heartbeat],
  ['MsgApp', append],
] as const;

/**
 * Tests a Raft leader's heartbeats, and how other nodes react to them (rules 11 and 12 of the
 * exercise's brief). The node under test is node 1 of three. `heartbeat(2, 1)` and
 * `voteRequest(2, 1)` are messages from node 2 in term 1, and `voteResponse(2, 1, true)` is a
 * rejection sent to node 2.
 */
export function testLeading(): void {
  it('sends all other nodes a heartbeat every heartbeatTick ticks (rule 11)', () => {
    const sent = applyCalls(createLeader(), ...repeatTick(3 * heartbeatTick));
    expect(
      getSendingTicks(sent),
      `A node with heartbeatTick 2 wins, and then ticks 6 times. ${sendingTicks}`,
    ).toEqual([2, 4, 6]);
    const heartbeats = [2, 3].map((to) => ({
      type: 'MsgHeartbeat',
      from: 1,
      to,
      term: 1,
      commit: 0,
    }));
    expect(
      sortByRecipient(sent[1]!),
      "Compared: the messages from the leader's second tick, by recipient",
    ).toEqual(heartbeats);
    expect(
      sortByRecipient(sent[3]!),
      "Compared: the messages from the leader's fourth tick, by recipient",
    ).toEqual(heartbeats);
    const large = applyCalls(createLeader({ voters: voterIds(9) }), ...repeatTick(heartbeatTick));
    expect(
      large.flat().length,
      "The cluster has 9 nodes. Compared: the number of messages in the leader's first 2 ticks",
    ).toBe(8);
  });

  it('uses the configured heartbeatTick (rule 11)', () => {
    const sent = applyCalls(createLeader({ heartbeatTick: 4 }), ...repeatTick(9));
    expect(
      getSendingTicks(sent),
      `A node with heartbeatTick 4 wins, and then ticks 9 times. ${sendingTicks}`,
    ).toEqual([4, 8]);
  });

  it('remains the leader however long nobody responds (rule 11)', () => {
    const node = createLeader();
    const sent = applyCalls(node, ...repeatTick(120)).flat();
    expect(
      getMessageKinds(sent),
      'Compared: the kinds of message that the leader sent in 120 ticks',
    ).toEqual(['MsgHeartbeat of term 1']);
    expectState(
      node,
      { role: 'leader', term: 1 },
      'The leader of term 1 hears from nobody for 120 ticks.',
    );
  });

  it('supports a large heartbeatTick, over half of electionTick (rule 11)', () => {
    const node = createNodeWithCalls(
      { electionTick: 20, heartbeatTick: 12 },
      ...repeatTick(39),
      voteGranted(2, 1),
    );
    expect(
      getSendingTicks(applyCalls(node, ...repeatTick(25))),
      `A node with heartbeatTick 12 wins, and then ticks 25 times. ${sendingTicks}`,
    ).toEqual([12, 24]);
  });

  it.each(leaderMessages)(
    "learns the leader from a %s, and doesn't respond",
    (name, buildMessage) => {
      const node = createFollower();
      expect(
        node.step(buildMessage(2, 1)),
        `Rule 12: A follower in term 1 gets a ${name} from node 2, that term's leader`,
      ).toEqual([]);
      expectState(
        node,
        { role: 'follower', term: 1, leader: 2 },
        `Rule 12: A follower in term 1 gets a ${name} from node 2, that term's leader.`,
      );
    },
  );

  it.each(leaderMessages)(
    'gives up its candidacy and follows on a %s from its own term',
    (name, buildMessage) => {
      const node = createCandidate();
      expect(
        node.step(buildMessage(3, 1)),
        `Rule 12: A candidate in term 1 gets a ${name} from node 3, that term's leader`,
      ).toEqual([]);
      expectState(
        node,
        { role: 'follower', term: 1, leader: 3 },
        `Rule 12: A candidate in term 1 gets a ${name} from node 3, that term's leader.`,
      );
    },
  );

  it('rejects other candidates in its term as the leader, having voted for itself (rule 4)', () => {
    const node = createLeader();
    expect(
      node.step(voteRequest(2, 1)),
      'The leader of term 1 gets a vote request from node 2 in the same term',
    ).toEqual([voteResponse(2, 1, true)]);
    expectState(
      node,
      { role: 'leader', leader: 1 },
      'The leader of term 1 gets a vote request from node 2 in the same term.',
    );
  });

  it("doesn't free its vote when it becomes a follower (rule 12)", () => {
    const node = createCandidate({}, heartbeat(3, 1));
    expect(
      node.step(voteRequest(2, 1)),
      "Node 1 voted for itself in term 1, and then heard from node 3, that term's leader",
    ).toEqual([voteResponse(2, 1, true)]);
    expect(
      node.step(voteRequest(3, 1)),
      "Rules 12 and 4: Node 1 voted for itself in term 1, so even that term's leader can't have its vote",
    ).toEqual([voteResponse(3, 1, true)]);
    expectState(
      node,
      { vote: 1 },
      "Node 1 voted for itself in term 1, and then heard from node 3, that term's leader.",
    );
  });

  it('keeps its vote when it hears from the leader (rule 12)', () => {
    const node = createFollower({}, voteRequest(2, 1), heartbeat(3, 1));
    expectState(
      node,
      { vote: 2, leader: 3 },
      'The node votes for node 2, and then gets a heartbeat from node 3 in the same term.',
    );
    expectState(
      createFollower({}, heartbeat(3, 1)),
      { vote: 0 },
      "A node that hasn't voted gets a heartbeat from node 3.",
    );
  });

  it("doesn't forget its leader on a vote request (rule 4)", () => {
    const node = createFollower(
      {},
      voteRequest(3, 1),
      heartbeat(3, 1),
      voteRequest(2, 1),
      voteRequest(3, 1),
    );
    expectState(
      node,
      { vote: 3, leader: 3 },
      'The node votes for node 3 and follows it. Then two late requests from that term arrive.',
    );
  });

  it("doesn't become the leader on late votes once it follows another node (rules 8 and 12)", () => {
    const node = createCandidate({}, heartbeat(3, 1));
    const sent = applyCalls(node, voteGranted(2, 1), voteGranted(3, 1)).flat();
    expect(
      sent,
      'A candidate gets a heartbeat from node 3, and then two votes. Compared: the messages sent in response to the votes',
    ).toEqual([]);
    expect(node.role, 'A candidate gets a heartbeat from node 3, and then two votes').toBe(
      'follower',
    );
  });

  it('forgets a leader that goes silent, and requests votes (rule 2)', () => {
    const node = createFollower({}, heartbeat(2, 1));
    expect(
      getMessageKinds(applyCalls(node, ...repeatTick(maxTimeoutTicks)).flat()),
      'A follower in term 1 gets a heartbeat, and then nothing. Compared: the kinds of message sent in the next 9 ticks',
    ).toEqual(['MsgVote of term 2']);
    expectState(
      node,
      { role: 'candidate', leader: 0 },
      'A follower of node 2 hears nothing for 9 ticks, and times out.',
    );
  });

  it.each(leaderMessages)(
    'resets the election timer on a %s from the leader',
    (name, buildMessage) => {
      const calls = [buildMessage(2, 1), ...repeatTick(4), buildMessage(2, 1)];
      const script = { options: { hardState: { term: 1, vote: 0 } }, calls };
      expectTimerReset(
        script,
        `Rule 12: A follower gets a ${name}, ticks 4 times and gets another.`,
      );
    },
  );

  it('resets the election timer when a candidate becomes a follower (rule 12)', () => {
    const calls = [...repeatTick(maxTimeoutTicks), heartbeat(3, 1)];
    expectTimerReset({ calls }, "A candidate gets a heartbeat from its term's leader.");
  });
}
