import { expect, it } from 'vitest';
import { Replication } from '#exercise/etcd/raft-log-replication';
import { attachCalls, callAll } from '#suite';
import {
  appendAccepted,
  appendRejected,
  emptyEntry,
  expectMessages,
  logOf,
  msgApp,
} from '../messages.ts';
import { startLeader } from '../nodes.ts';

/**
 * Tests when a Raft leader advances its commit index (rules 13 to 15 of the exercise's brief).
 * `startLeader(entries, commit, voters)` makes node 1 the leader of term 5, which appends an empty
 * entry. `logOf(2, 4)` is a log with entries from terms 2 and 4, and `appendAccepted(1)` is node 2
 * acknowledging everything up to index 1.
 */
export function testCommitting(): void {
  it('commits an entry that a majority has, and notifies all voters (rules 13 and 15)', () => {
    const node = startLeader();
    expectMessages(
      node.step(appendAccepted(1)),
      [
        msgApp({ to: 2, index: 1, logTerm: 5, commit: 1 }),
        msgApp({ to: 3, index: 0, logTerm: 0, entries: [emptyEntry(1, 5)], commit: 1 }),
      ],
      "Sent when two of three have entry 1 (each peer's missing entries, with the new commit index)",
    );
    expect(node.commit, 'Commit index when two of three have entry 1').toBe(1);
    expect(node.takeCommitted(), 'Committed entries').toEqual([emptyEntry(1, 5)]);
  });

  it('does nothing more when the last voter responds (rules 13 and 15)', () => {
    const node = startLeader();
    node.step(appendAccepted(1));
    expectMessages(
      node.step(appendAccepted(1, { from: 3 })),
      [],
      'Sent when the third has entry 1 too',
    );
    expect(node.commit, 'Commit index').toBe(1);
  });

  it('needs three of five voters, counting the leader (rule 13)', () => {
    const node = startLeader([], 0, [1, 2, 4, 30, 2 ** 32 + 2]);
    node.step(appendAccepted(1));
    expect(node.commit, 'Commit index when two of five have entry 1').toBe(0);
    node.step(appendAccepted(1));
    expect(node.commit, 'Commit index when node 2 has responded twice').toBe(0);
    node.step(appendAccepted(1, { from: 4 }));
    expect(node.commit, 'Commit index when three of five have entry 1').toBe(1);
  });

  it("needs three of four voters, because two aren't a majority (rule 13)", () => {
    const node = startLeader([], 0, [1, 2, 3, 4]);
    node.step(appendAccepted(1));
    expect(node.commit, 'Commit index when two of four have entry 1').toBe(0);
    node.step(appendAccepted(1, { from: 3 }));
    expect(node.commit, 'Commit index when three of four have entry 1').toBe(1);
  });

  it('commits immediately as the only voter (rule 14)', () => {
    const node = new Replication(1, [1]);
    expectMessages(node.becomeLeader(5), [], 'Sent by the only voter');
    expect(node.commit, 'Commit index of the only voter').toBe(1);
    expectMessages(node.propose('x'), [], 'Sent by the only voter');
    expect(node.commit, 'Commit index after a proposal').toBe(2);
  });

  it("doesn't commit an entry from an earlier term by counting replicas (rule 13)", () => {
    const node = startLeader(logOf(2, 4), 0, [1, 2, 3]);
    for (const from of [2, 3]) node.step(appendAccepted(2, { from }));
    expect(
      node.commit,
      'Commit index when all nodes have entry 2, from term 4, and the leader is in term 5',
    ).toBe(0);
    expect(node.takeCommitted(), 'Committed entries').toEqual([]);
  });

  it('commits earlier entries along with the first entry from its own term (rule 13)', () => {
    const node = startLeader(logOf(2, 4));
    node.step(appendAccepted(2));
    node.step(appendAccepted(3));
    expect(node.commit, 'Commit index when two of three have entry 3, from term 5').toBe(3);
    expect(node.takeCommitted(), 'Committed entries').toEqual([...logOf(2, 4), emptyEntry(3, 5)]);
  });

  it("sends a MsgApp only to the responder if the commit index doesn't advance (rules 11 and 15)", () => {
    const node = startLeader(logOf(2, 4));
    expectMessages(
      node.step(appendAccepted(2)),
      [msgApp({ index: 2, logTerm: 4, entries: [emptyEntry(3, 5)] })],
      'Sent when two of three have entry 2, from term 4, rules 11 and 15',
    );
  });

  it('commits nothing on responses from a non-voter or to a former leader (rule 13)', () => {
    const node = startLeader();
    node.step(appendAccepted(1, { from: 9 }));
    expect(node.commit, "Commit index after a response from node 9, which isn't a voter").toBe(0);
    node.becomeFollower(6, 0);
    expectMessages(
      node.step(appendAccepted(1, { term: 6 })),
      [],
      "Sent by a node that isn't the leader",
    );
    expect(node.commit, "Commit index of a node that isn't the leader").toBe(0);
  });

  it('commits several entries at once (rule 13)', () => {
    const node = startLeader();
    node.propose('x');
    node.propose('y');
    node.step(appendAccepted(2));
    expect(node.commit, 'Commit index when node 2 has 2 of 3 entries').toBe(2);
    node.step(appendAccepted(3, { from: 3 }));
    expect(node.commit, 'Commit index when node 3 has all 3').toBe(3);
  });

  it('keeps its commit index from before the election until it can advance it (rule 13)', () => {
    const node = startLeader(logOf(1, 1), 2);
    node.step(appendAccepted(1));
    expect(
      node.commit,
      'Commit index when node 2 has entry 1, and entry 2 was already committed',
    ).toBe(2);
  });

  it("caps a heartbeat's commit index at what the peer is known to have", () => {
    const node = startLeader(logOf(1, 1), 2);
    expect(node.commitFor(2), "Commit index for a peer that hasn't responded").toBe(0);
    node.step(appendAccepted(1));
    expect(
      node.commitFor(2),
      'Commit index for a peer that has entry 1, when entry 2 is committed',
    ).toBe(1);
    node.propose('x');
    node.step(appendAccepted(4));
    expect(node.commit, 'Commit index when two of three have all 4').toBe(4);
    expect(node.commitFor(2), 'Commit index for a peer that has every entry').toBe(4);
    expect(node.commitFor(3), "Commit index for the peer that hasn't responded").toBe(0);
    node.propose('y');
    expect(node.commitFor(2), 'Commit index for the same peer, after the log has grown').toBe(4);
  });

  it("forgets its peers' progress when it becomes the leader again (rule 7)", () => {
    const node = startLeader(logOf(1));
    for (const from of [2, 3]) node.step(appendAccepted(2, { from }));
    expect(node.commitFor(2), 'Commit index for a peer that has entry 2, in term 5').toBe(2);
    node.becomeFollower(6, 0);
    node.becomeLeader(7);
    expect(node.commitFor(2), 'Commit index for the same peer, in term 7').toBe(0);
    node.step(appendAccepted(3, { term: 7 }));
    expect(node.commit, 'Commit index when two of three have entry 3, from term 7').toBe(3);
  });

  it('handles a peer that has more than is committed (rule 13)', () => {
    const node = startLeader(logOf(1), 0, [1, 2, 3, 4, 5]);
    node.step(appendAccepted(2));
    expect(
      node.commitFor(2),
      'Commit index for a peer that has entry 2, when nothing is committed',
    ).toBe(0);
  });

  it('handles a large cluster, a long log and a high term (rules 13 and 14)', () => {
    const term = 5_000_000_000;
    attachCalls(() => [
      'new Replication: node 1 of 9, with 1,100 entries of term 70000',
      `becomeLeader(${term})`,
      'step(MsgAppResp): node 9 rejects index 1100, because its log is empty',
      'step(MsgApp) on node 9, which receives 1,101 entries',
      'propose("x")',
      'step(MsgAppResp): nodes 2, 3 and 4, and then 5, have accepted 1,101 entries',
    ]);
    const entries = logOf(...Array(1100).fill(70_000));
    const node = new Replication(1, [1, 2, 3, 4, 5, 6, 7, 8, 9], {
      entries,
      commit: 0,
      applied: 0,
    });
    expect(node.becomeLeader(term).length, 'How many of the 8 others get a MsgApp?').toBe(8);
    const [fullAppend] = node.step(appendRejected(1100, 0, 0, { from: 9, term }));
    const termAndCount = fullAppend?.type === 'MsgApp' && [
      fullAppend.term,
      fullAppend.entries.length,
    ];
    expect(termAndCount, 'Term and entry count of the MsgApp for an empty log').toEqual([
      term,
      1101,
    ]);
    const other = new Replication(9, [1, 2, 3, 4, 5, 6, 7, 8, 9]);
    other.step(fullAppend!);
    expect(other.lastIndex, 'How many entries node 9 has after this MsgApp').toBe(1101);
    node.propose('x');
    expect(node.lastIndex, 'Last index of the leader after a proposal, rule 8').toBe(1102);
    callAll(
      [2, 3, 4].map((from) => ({
        on: node,
        method: 'step',
        args: [appendAccepted(1101, { from, term })],
      })),
    );
    expect(node.commit, 'Commit index when four of nine have entry 1101').toBe(0);
    node.step(appendAccepted(1101, { from: 5, term }));
    expect(node.commit, 'Commit index when five of nine have entry 1101').toBe(1101);
  });
}
