import { expect, it } from 'vitest';
import {
  answer,
  append,
  candidate,
  expectStanding,
  follower,
  give,
  granted,
  heartbeat,
  heartbeatTick,
  leader,
  nodeAfter,
  pass,
  patience,
  voteRequest,
  votersOf,
} from '../nodes.ts';
import { byReceiver, kindsOf, ticksOf } from '../sent.ts';
import { expectNewWait } from '../waits.ts';

const signs = [
  ['MsgHeartbeat', heartbeat],
  ['MsgApp', append],
] as const;

/** Rules 11 and 12. */
export function leading(): void {
  it('a leader sends a heartbeat to all others every heartbeatTick ticks (rule 11)', () => {
    const gave = give(leader(), ...pass(3 * heartbeatTick));
    const what = `Ticks at which a new leader sent anything, of its first ${gave.length} (heartbeatTick is ${heartbeatTick})`;
    expect(ticksOf(gave), what).toEqual([2, 4, 6]);
    const beats = [2, 3].map((to) => ({ type: 'MsgHeartbeat', from: 1, to, term: 1, commit: 0 }));
    expect(byReceiver(gave[1]!), 'What it sent at the 2nd').toEqual(beats);
    expect(byReceiver(gave[3]!), 'What it sent at the 4th').toEqual(beats);
    const large = give(leader({ voters: votersOf(9) }), ...pass(heartbeatTick));
    expect(large.flat().length, 'Heartbeats of the leader of nine nodes').toBe(8);
  });

  it('each configuration has its own heartbeatTick (rule 11)', () => {
    const gave = give(leader({ heartbeatTick: 4 }), ...pass(9));
    const what = 'Ticks at which a new leader sent anything, of its first 9 (heartbeatTick is 4)';
    expect(ticksOf(gave), what).toEqual([4, 8]);
  });

  it('a leader stays leader, however long nobody answers (rule 11)', () => {
    const node = leader();
    const gave = give(node, ...pass(120)).flat();
    expect(kindsOf(gave), 'What a leader sends in 120 ticks').toEqual(['MsgHeartbeat of term 1']);
    expectStanding(node, { role: 'leader', term: 1 }, 'After 120 ticks');
  });

  it('heartbeatTick can be large, and more than half of electionTick (rule 11)', () => {
    const node = nodeAfter({ electionTick: 20, heartbeatTick: 12 }, ...pass(39), granted(2, 1));
    const what =
      'Ticks at which a new leader sent anything, of its first 25 (heartbeatTick is 12), rule 11';
    expect(ticksOf(give(node, ...pass(25))), what).toEqual([12, 24]);
  });

  it.each(signs)('a follower learns from a %s who leads, and answers nothing', (_, sign) => {
    const node = follower();
    expect(node.step(sign(2, 1)), 'The log answers a leader, not the election').toEqual([]);
    expectStanding(node, { role: 'follower', term: 1, leader: 2 }, 'After that sign of a leader');
  });

  it.each(signs)('a candidate that gets a %s of its own term has lost and follows', (_, sign) => {
    const node = candidate();
    expect(node.step(sign(3, 1))).toEqual([]);
    expectStanding(
      node,
      { role: 'follower', term: 1, leader: 3 },
      'A candidate of term 1 after a sign of its leader',
    );
  });

  it('a leader refuses all other candidates of its term: it has voted for itself (rule 4)', () => {
    const node = leader();
    expect(node.step(voteRequest(2, 1)), 'The answer of the leader of term 1').toEqual([
      answer(2, 1, true),
    ]);
    expectStanding(node, { role: 'leader', leader: 1 }, 'After refusing node 2');
  });

  it('following does not free its vote (rule 12)', () => {
    const node = candidate({}, heartbeat(3, 1));
    expect(
      node.step(voteRequest(2, 1)),
      'The answer to node 2 of one that has voted for itself in this term',
    ).toEqual([answer(2, 1, true)]);
    const late = 'The answer to an old request of node 3, which leads by now';
    expect(node.step(voteRequest(3, 1)), late).toEqual([answer(3, 1, true)]);
    expectStanding(node, { vote: 1 }, 'The vote of a candidate that has lost');
  });

  it('a follower keeps its vote when it hears from the leader (rule 12)', () => {
    const node = follower({}, voteRequest(2, 1), heartbeat(3, 1));
    expectStanding(
      node,
      { vote: 2, leader: 3 },
      'After a vote for node 2, and a heartbeat of node 3',
    );
    expectStanding(follower({}, heartbeat(3, 1)), { vote: 0 }, 'After a heartbeat alone, rule 12');
  });

  it('a request for a vote does not make a follower forget its leader (rule 4)', () => {
    const node = follower(
      {},
      voteRequest(3, 1),
      heartbeat(3, 1),
      voteRequest(2, 1),
      voteRequest(3, 1),
    );
    expectStanding(node, { vote: 3, leader: 3 }, 'After two late requests of term 1, rule 4');
  });

  it('late votes do not make a candidate leader that follows another (rules 8 and 12)', () => {
    const node = candidate({}, heartbeat(3, 1));
    const gave = give(node, granted(2, 1), granted(3, 1)).flat();
    expect(gave, 'What late votes make it send').toEqual([]);
    expect(node.role, 'Role after late votes').toBe('follower');
  });

  it('a follower whose leader falls silent forgets it and asks for votes (rule 2)', () => {
    const node = follower({}, heartbeat(2, 1));
    expect(
      kindsOf(give(node, ...pass(patience)).flat()),
      'Messages in the 9 ticks after the last heartbeat',
    ).toEqual(['MsgVote of term 2']);
    expectStanding(node, { role: 'candidate', leader: 0 }, 'After that');
  });

  it.each(signs)('a %s of the leader starts a new wait', (name, sign) => {
    const calls = [sign(2, 1), ...pass(4), sign(2, 1)];
    const life = { options: { hardState: { term: 1, vote: 0 } }, calls };
    expectNewWait(life, `a follower got the second ${name} of its leader`);
  });

  it('a candidate that begins to follow starts a new wait (rule 12)', () => {
    const calls = [...pass(patience), heartbeat(3, 1)];
    expectNewWait({ calls }, 'a candidate began to follow');
  });
}
