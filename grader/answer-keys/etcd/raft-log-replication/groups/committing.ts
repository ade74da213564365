import { expect, it } from 'vitest';
import { Replication } from '#exercise/etcd/raft-log-replication';
import { attachCalls, callAll } from '#suite';
import { accept, app, empty, expectMessages, logOf, refuse } from '../messages.ts';
import { startLeader } from '../nodes.ts';

/** Rules 13 to 15. */
export function committing(): void {
  it('an entry that a majority has is committed, and all are told (rules 13 and 15)', () => {
    const node = startLeader();
    expectMessages(
      node.step(accept(1)),
      [
        app({ to: 2, index: 1, logTerm: 5, commit: 1 }),
        app({ to: 3, index: 0, logTerm: 0, entries: [empty(1, 5)], commit: 1 }),
      ],
      'Sent when two of three have entry 1: to each what it lacks, with the new commit index',
    );
    expect(node.commit, 'Commit index when two of three have entry 1').toBe(1);
    expect(node.takeCommitted(), 'Committed entries').toEqual([empty(1, 5)]);
  });

  it('the last to answer changes nothing more (rules 13 and 15)', () => {
    const node = startLeader();
    node.step(accept(1));
    expectMessages(node.step(accept(1, { from: 3 })), [], 'Sent when the third has entry 1 too');
    expect(node.commit, 'Commit index').toBe(1);
  });

  it('of five voters three must have it, the leader being one of them (rule 13)', () => {
    const node = startLeader([], 0, [1, 2, 4, 30, 2 ** 32 + 2]);
    node.step(accept(1));
    expect(node.commit, 'Commit index when two of five have entry 1').toBe(0);
    node.step(accept(1));
    expect(node.commit, 'Commit index when node 2 has said so twice').toBe(0);
    node.step(accept(1, { from: 4 }));
    expect(node.commit, 'Commit index when three of five have entry 1').toBe(1);
  });

  it('of four voters three must have it: two are no majority (rule 13)', () => {
    const node = startLeader([], 0, [1, 2, 3, 4]);
    node.step(accept(1));
    expect(node.commit, 'Commit index when two of four have entry 1').toBe(0);
    node.step(accept(1, { from: 3 }));
    expect(node.commit, 'Commit index when three of four have entry 1').toBe(1);
  });

  it('a single voter commits at once (rule 14)', () => {
    const node = new Replication(1, [1]);
    expectMessages(node.becomeLeader(5), [], 'Sent by the only voter');
    expect(node.commit, 'Commit index of the only voter').toBe(1);
    expectMessages(node.propose('x'), [], 'Sent by the only voter');
    expect(node.commit, 'Commit index after a proposal').toBe(2);
  });

  it('an entry of an earlier term is not committed by counting (rule 13)', () => {
    const node = startLeader(logOf(2, 4), 0, [1, 2, 3]);
    for (const from of [2, 3]) node.step(accept(2, { from }));
    expect(
      node.commit,
      'Commit index when all have entry 2, which is of term 4, and the leader is of term 5',
    ).toBe(0);
    expect(node.takeCommitted(), 'Committed entries').toEqual([]);
  });

  it('it is committed together with the first entry of the own term (rule 13)', () => {
    const node = startLeader(logOf(2, 4));
    node.step(accept(2));
    node.step(accept(3));
    expect(node.commit, 'Commit index when two of three have entry 3, which is of term 5').toBe(3);
    expect(node.takeCommitted(), 'Committed entries').toEqual([...logOf(2, 4), empty(3, 5)]);
  });

  it('an answer that does not move the commit index gets a MsgApp only for its sender (rules 11 and 15)', () => {
    const node = startLeader(logOf(2, 4));
    expectMessages(
      node.step(accept(2)),
      [app({ index: 2, logTerm: 4, entries: [empty(3, 5)] })],
      'Sent when two of three have entry 2, which is of term 4, rules 11 and 15',
    );
  });

  it('answers of a stranger, and answers to a former leader, commit nothing (rule 13)', () => {
    const node = startLeader();
    node.step(accept(1, { from: 9 }));
    expect(node.commit, 'Commit index after an answer of node 9, which is no voter').toBe(0);
    node.becomeFollower(6, 0);
    expectMessages(node.step(accept(1, { term: 6 })), [], 'Sent by a node that does not lead');
    expect(node.commit, 'Commit index of a node that does not lead').toBe(0);
  });

  it('several entries can be committed together (rule 13)', () => {
    const node = startLeader();
    node.propose('x');
    node.propose('y');
    node.step(accept(2));
    expect(node.commit, 'Commit index when node 2 has 2 of 3 entries').toBe(2);
    node.step(accept(3, { from: 3 }));
    expect(node.commit, 'Commit index when node 3 has all 3').toBe(3);
  });

  it('a commit index from before the election is kept until more is certain (rule 13)', () => {
    const node = startLeader(logOf(1, 1), 2);
    node.step(accept(1));
    expect(node.commit, 'Commit index when node 2 has entry 1 and 2 was committed before').toBe(2);
  });

  it('a heartbeat tells a peer no more than it is known to have', () => {
    const node = startLeader(logOf(1, 1), 2);
    expect(node.commitFor(2), 'Commit index for a peer that has not answered').toBe(0);
    node.step(accept(1));
    expect(node.commitFor(2), 'Commit index for a peer that has 1, when 2 is committed').toBe(1);
    node.propose('x');
    node.step(accept(4));
    expect(node.commit, 'Commit index when two of three have all 4').toBe(4);
    expect(node.commitFor(2), 'Commit index for a peer that has all').toBe(4);
    expect(node.commitFor(3), 'Commit index for the peer that has not answered').toBe(0);
    node.propose('y');
    expect(node.commitFor(2), 'Commit index for the same peer, when there is more').toBe(4);
  });

  it('a node that leads again knows nothing of what its peers had before (rule 7)', () => {
    const node = startLeader(logOf(1));
    for (const from of [2, 3]) node.step(accept(2, { from }));
    expect(node.commitFor(2), 'Commit index for a peer that has 2, in term 5').toBe(2);
    node.becomeFollower(6, 0);
    node.becomeLeader(7);
    expect(node.commitFor(2), 'Commit index for the same peer, in term 7').toBe(0);
    node.step(accept(3, { term: 7 }));
    expect(node.commit, 'Commit index when two of three have entry 3, of term 7').toBe(3);
  });

  it('a peer can have more than is committed (rule 13)', () => {
    const node = startLeader(logOf(1), 0, [1, 2, 3, 4, 5]);
    node.step(accept(2));
    expect(node.commitFor(2), 'Commit index for a peer that has 2, when nothing is committed').toBe(
      0,
    );
  });

  it('a large cluster with a long log works as a small one, also in a late term (rules 13 and 14)', () => {
    const term = 5_000_000_000;
    attachCalls(() => [
      'new Replication: node 1 of 9, with 1,100 entries of term 70000',
      `becomeLeader(${term})`,
      'step(MsgAppResp): node 9 refuses index 1100, because its log is empty',
      'step(MsgApp) of node 9: it gets 1,101 entries',
      'propose("x")',
      'step(MsgAppResp): the nodes 2, 3 and 4, and then 5, have taken 1,101 entries',
    ]);
    const entries = logOf(...Array(1100).fill(70_000));
    const node = new Replication(1, [1, 2, 3, 4, 5, 6, 7, 8, 9], {
      entries,
      commit: 0,
      applied: 0,
    });
    expect(node.becomeLeader(term).length, 'How many of the 8 others get a MsgApp?').toBe(8);
    const [whole] = node.step(refuse(1100, 0, 0, { from: 9, term }));
    const told = whole?.type === 'MsgApp' && [whole.term, whole.entries.length];
    expect(told, 'Term and number of entries of the MsgApp to an empty log').toEqual([term, 1101]);
    const other = new Replication(9, [1, 2, 3, 4, 5, 6, 7, 8, 9]);
    other.step(whole!);
    expect(other.lastIndex, 'How many entries node 9 has after this MsgApp').toBe(1101);
    node.propose('x');
    expect(node.lastIndex, 'Last index of the leader after a proposal, rule 8').toBe(1102);
    callAll(
      [2, 3, 4].map((from) => ({ on: node, method: 'step', args: [accept(1101, { from, term })] })),
    );
    expect(node.commit, 'Commit index when four of nine have entry 1101').toBe(0);
    node.step(accept(1101, { from: 5, term }));
    expect(node.commit, 'Commit index when five of nine have entry 1101').toBe(1101);
  });
}
