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
    const description = `Which of its first ${sent.length} ticks a new leader sent messages on (heartbeatTick is ${heartbeatTick})`;
    expect(getSendingTicks(sent), description).toEqual([2, 4, 6]);
    const heartbeats = [2, 3].map((to) => ({
      type: 'MsgHeartbeat',
      from: 1,
      to,
      term: 1,
      commit: 0,
    }));
    expect(sortByRecipient(sent[1]!), 'Messages sent on the 2nd tick').toEqual(heartbeats);
    expect(sortByRecipient(sent[3]!), 'Messages sent on the 4th tick').toEqual(heartbeats);
    const large = applyCalls(createLeader({ voters: voterIds(9) }), ...repeatTick(heartbeatTick));
    expect(large.flat().length, 'Heartbeats from the leader of nine nodes').toBe(8);
  });

  it('uses the configured heartbeatTick (rule 11)', () => {
    const sent = applyCalls(createLeader({ heartbeatTick: 4 }), ...repeatTick(9));
    const description =
      'Which of its first 9 ticks a new leader sent messages on (heartbeatTick is 4)';
    expect(getSendingTicks(sent), description).toEqual([4, 8]);
  });

  it('remains the leader however long nobody responds (rule 11)', () => {
    const node = createLeader();
    const sent = applyCalls(node, ...repeatTick(120)).flat();
    expect(getMessageKinds(sent), 'What a leader sends in 120 ticks').toEqual([
      'MsgHeartbeat of term 1',
    ]);
    expectState(node, { role: 'leader', term: 1 }, 'After 120 ticks');
  });

  it('supports a large heartbeatTick, over half of electionTick (rule 11)', () => {
    const node = createNodeWithCalls(
      { electionTick: 20, heartbeatTick: 12 },
      ...repeatTick(39),
      voteGranted(2, 1),
    );
    const description =
      'Which of its first 25 ticks a new leader sent messages on (heartbeatTick is 12), rule 11';
    expect(getSendingTicks(applyCalls(node, ...repeatTick(25))), description).toEqual([12, 24]);
  });

  it.each(leaderMessages)("learns the leader from a %s, and doesn't respond", (_, buildMessage) => {
    const node = createFollower();
    expect(
      node.step(buildMessage(2, 1)),
      "Responding to a leader is the log's job, not the election's",
    ).toEqual([]);
    expectState(
      node,
      { role: 'follower', term: 1, leader: 2 },
      'After that message from the leader',
    );
  });

  it.each(leaderMessages)(
    'gives up its candidacy and follows on a %s from its own term',
    (_, buildMessage) => {
      const node = createCandidate();
      expect(node.step(buildMessage(3, 1))).toEqual([]);
      expectState(
        node,
        { role: 'follower', term: 1, leader: 3 },
        "A candidate in term 1, after a message from that term's leader",
      );
    },
  );

  it('rejects other candidates in its term as the leader, having voted for itself (rule 4)', () => {
    const node = createLeader();
    expect(node.step(voteRequest(2, 1)), 'The response from the leader of term 1').toEqual([
      voteResponse(2, 1, true),
    ]);
    expectState(node, { role: 'leader', leader: 1 }, 'After rejecting node 2');
  });

  it("doesn't free its vote when it becomes a follower (rule 12)", () => {
    const node = createCandidate({}, heartbeat(3, 1));
    expect(
      node.step(voteRequest(2, 1)),
      'The response to node 2 from a node that voted for itself in this term',
    ).toEqual([voteResponse(2, 1, true)]);
    const staleDescription = 'The response to a stale request from node 3, which is now the leader';
    expect(node.step(voteRequest(3, 1)), staleDescription).toEqual([voteResponse(3, 1, true)]);
    expectState(node, { vote: 1 }, 'The vote of a candidate that has lost');
  });

  it('keeps its vote when it hears from the leader (rule 12)', () => {
    const node = createFollower({}, voteRequest(2, 1), heartbeat(3, 1));
    expectState(
      node,
      { vote: 2, leader: 3 },
      'After a vote for node 2 and a heartbeat from node 3',
    );
    expectState(
      createFollower({}, heartbeat(3, 1)),
      { vote: 0 },
      'After only a heartbeat, rule 12',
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
    expectState(node, { vote: 3, leader: 3 }, 'After two late requests from term 1, rule 4');
  });

  it("doesn't become the leader on late votes once it follows another node (rules 8 and 12)", () => {
    const node = createCandidate({}, heartbeat(3, 1));
    const sent = applyCalls(node, voteGranted(2, 1), voteGranted(3, 1)).flat();
    expect(sent, 'Messages sent after late votes').toEqual([]);
    expect(node.role, 'Role after late votes').toBe('follower');
  });

  it('forgets a leader that goes silent, and requests votes (rule 2)', () => {
    const node = createFollower({}, heartbeat(2, 1));
    expect(
      getMessageKinds(applyCalls(node, ...repeatTick(maxTimeoutTicks)).flat()),
      'Messages in the 9 ticks after the last heartbeat',
    ).toEqual(['MsgVote of term 2']);
    expectState(node, { role: 'candidate', leader: 0 }, 'After those ticks');
  });

  it.each(leaderMessages)(
    'resets the election timer on a %s from the leader',
    (name, buildMessage) => {
      const calls = [buildMessage(2, 1), ...repeatTick(4), buildMessage(2, 1)];
      const script = { options: { hardState: { term: 1, vote: 0 } }, calls };
      expectTimerReset(script, `a follower received a second ${name} from its leader`);
    },
  );

  it('resets the election timer when a candidate becomes a follower (rule 12)', () => {
    const calls = [...repeatTick(maxTimeoutTicks), heartbeat(3, 1)];
    expectTimerReset({ calls }, 'a candidate became a follower');
  });
}
