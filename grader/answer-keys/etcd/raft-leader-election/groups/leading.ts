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

const signs = [
  ['MsgHeartbeat', heartbeat],
  ['MsgApp', append],
] as const;

/** Rules 11 and 12. */
export function leading(): void {
  it('sends all other nodes a heartbeat every heartbeatTick ticks (rule 11)', () => {
    const gave = applyCalls(createLeader(), ...repeatTick(3 * heartbeatTick));
    const what = `Which of its first ${gave.length} ticks a new leader sent messages on (heartbeatTick is ${heartbeatTick})`;
    expect(getSendingTicks(gave), what).toEqual([2, 4, 6]);
    const beats = [2, 3].map((to) => ({ type: 'MsgHeartbeat', from: 1, to, term: 1, commit: 0 }));
    expect(sortByRecipient(gave[1]!), 'Messages sent on the 2nd tick').toEqual(beats);
    expect(sortByRecipient(gave[3]!), 'Messages sent on the 4th tick').toEqual(beats);
    const large = applyCalls(createLeader({ voters: voterIds(9) }), ...repeatTick(heartbeatTick));
    expect(large.flat().length, 'Heartbeats from the leader of nine nodes').toBe(8);
  });

  it('uses the configured heartbeatTick (rule 11)', () => {
    const gave = applyCalls(createLeader({ heartbeatTick: 4 }), ...repeatTick(9));
    const what = 'Which of its first 9 ticks a new leader sent messages on (heartbeatTick is 4)';
    expect(getSendingTicks(gave), what).toEqual([4, 8]);
  });

  it('remains the leader however long nobody responds (rule 11)', () => {
    const node = createLeader();
    const gave = applyCalls(node, ...repeatTick(120)).flat();
    expect(getMessageKinds(gave), 'What a leader sends in 120 ticks').toEqual([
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
    const what =
      'Which of its first 25 ticks a new leader sent messages on (heartbeatTick is 12), rule 11';
    expect(getSendingTicks(applyCalls(node, ...repeatTick(25))), what).toEqual([12, 24]);
  });

  it.each(signs)("learns the leader from a %s, and doesn't respond", (_, sign) => {
    const node = createFollower();
    expect(
      node.step(sign(2, 1)),
      "Responding to a leader is the log's job, not the election's",
    ).toEqual([]);
    expectState(
      node,
      { role: 'follower', term: 1, leader: 2 },
      'After that message from the leader',
    );
  });

  it.each(signs)('gives up its candidacy and follows on a %s from its own term', (_, sign) => {
    const node = createCandidate();
    expect(node.step(sign(3, 1))).toEqual([]);
    expectState(
      node,
      { role: 'follower', term: 1, leader: 3 },
      "A candidate in term 1, after a message from that term's leader",
    );
  });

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
    const late = 'The response to a stale request from node 3, which is now the leader';
    expect(node.step(voteRequest(3, 1)), late).toEqual([voteResponse(3, 1, true)]);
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
    const gave = applyCalls(node, voteGranted(2, 1), voteGranted(3, 1)).flat();
    expect(gave, 'Messages sent after late votes').toEqual([]);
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

  it.each(signs)('resets the election timer on a %s from the leader', (name, sign) => {
    const calls = [sign(2, 1), ...repeatTick(4), sign(2, 1)];
    const life = { options: { hardState: { term: 1, vote: 0 } }, calls };
    expectTimerReset(life, `a follower received a second ${name} from its leader`);
  });

  it('resets the election timer when a candidate becomes a follower (rule 12)', () => {
    const calls = [...repeatTick(maxTimeoutTicks), heartbeat(3, 1)];
    expectTimerReset({ calls }, 'a candidate became a follower');
  });
}
