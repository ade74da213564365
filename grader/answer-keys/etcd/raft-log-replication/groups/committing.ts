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
  const commitFor = "The provided commitFor returns the lower of commit and the peer's match";

  it('commits an entry that a majority has, and notifies all voters (rules 13 and 15)', () => {
    const node = startLeader();
    const sent = node.step(appendAccepted(1));
    expect(
      node.commit,
      'Rules 13 and 14: The leader and node 2 have entry 1, from term 5, and that is 2 of 3 voters',
    ).toBe(1);
    expectMessages(
      sent,
      [
        msgApp({ to: 2, index: 1, logTerm: 5, commit: 1 }),
        msgApp({ to: 3, index: 0, logTerm: 0, entries: [emptyEntry(1, 5)], commit: 1 }),
      ],
      "Rule 15: Node 2's response advances commit to 1.",
    );
    expect(node.takeCommitted(), 'Rule 13').toEqual([emptyEntry(1, 5)]);
  });

  it('does nothing more when the last voter responds (rules 13 and 15)', () => {
    const node = startLeader();
    node.step(appendAccepted(1));
    expectMessages(
      node.step(appendAccepted(1, { from: 3 })),
      [],
      'Rules 15 and 13: Entry 1 is already committed when node 3 accepts it.',
    );
    expect(node.commit, 'Rule 13: All 3 voters have entry 1').toBe(1);
  });

  it('needs three of five voters, counting the leader (rule 13)', () => {
    const node = startLeader([], 0, [1, 2, 4, 30, 2 ** 32 + 2]);
    node.step(appendAccepted(1));
    expect(node.commit, 'Only the leader and node 2 have entry 1, and that is 2 of 5 voters').toBe(
      0,
    );
    node.step(appendAccepted(1));
    expect(
      node.commit,
      'Node 2 has responded twice, but still only 2 of 5 voters have entry 1',
    ).toBe(0);
    node.step(appendAccepted(1, { from: 4 }));
    expect(
      node.commit,
      'The leader and nodes 2 and 4 have entry 1, and that is 3 of 5 voters',
    ).toBe(1);
  });

  it("needs three of four voters, because two aren't a majority (rule 13)", () => {
    const node = startLeader([], 0, [1, 2, 3, 4]);
    node.step(appendAccepted(1));
    expect(node.commit, 'Only the leader and node 2 have entry 1, and that is 2 of 4 voters').toBe(
      0,
    );
    node.step(appendAccepted(1, { from: 3 }));
    expect(
      node.commit,
      'The leader and nodes 2 and 3 have entry 1, and that is 3 of 4 voters',
    ).toBe(1);
  });

  it('commits immediately as the only voter (rule 14)', () => {
    const node = new Replication(1, [1]);
    expectMessages(node.becomeLeader(5), [], 'Rule 8: The leader is the only voter.');
    expect(node.commit, 'The leader is the only voter, and has appended entry 1').toBe(1);
    expectMessages(node.propose('x'), [], 'Rule 8: The leader is the only voter.');
    expect(node.commit, 'The leader is the only voter, and has appended entry 2').toBe(2);
  });

  it("doesn't commit an entry from an earlier term by counting replicas (rule 13)", () => {
    const node = startLeader(logOf(2, 4), 0, [1, 2, 3]);
    for (const from of [2, 3]) node.step(appendAccepted(2, { from }));
    expect(
      node.commit,
      "All voters have entry 2, but it's from term 4, and the leader's term is 5",
    ).toBe(0);
    expect(node.takeCommitted(), 'Rule 13').toEqual([]);
  });

  it('commits earlier entries along with the first entry from its own term (rule 13)', () => {
    const node = startLeader(logOf(2, 4));
    node.step(appendAccepted(2));
    node.step(appendAccepted(3));
    expect(node.commit, "Two of the 3 voters have entry 3, which is from the leader's term").toBe(
      3,
    );
    expect(node.takeCommitted(), 'Rule 13').toEqual([...logOf(2, 4), emptyEntry(3, 5)]);
  });

  it("sends a MsgApp only to the responder if the commit index doesn't advance (rules 11 and 15)", () => {
    const node = startLeader(logOf(2, 4));
    expectMessages(
      node.step(appendAccepted(2)),
      [msgApp({ index: 2, logTerm: 4, entries: [emptyEntry(3, 5)] })],
      'Rules 15 and 11: Node 2 accepts entry 2, which is from an earlier term, so commit stays at 0.',
    );
  });

  it('commits nothing on responses from a non-voter or to a former leader (rule 13)', () => {
    const node = startLeader();
    node.step(appendAccepted(1, { from: 9 }));
    expect(node.commit, "The only response is from node 9, which isn't a voter").toBe(0);
    node.becomeFollower(6, 0);
    expectMessages(
      node.step(appendAccepted(1, { term: 6 })),
      [],
      'The node is no longer the leader when the response arrives.',
    );
    expect(node.commit, 'The node is no longer the leader when the response arrives').toBe(0);
  });

  it('commits several entries at once (rule 13)', () => {
    const node = startLeader();
    node.propose('x');
    node.propose('y');
    node.step(appendAccepted(2));
    expect(node.commit, 'The leader has 3 entries, node 2 has accepted 2, and node 3 none').toBe(2);
    node.step(appendAccepted(3, { from: 3 }));
    expect(node.commit, 'The leader and node 3 have all 3 entries, and that is 2 of 3 voters').toBe(
      3,
    );
  });

  it('keeps its commit index from before the election until it can advance it (rule 13)', () => {
    const node = startLeader(logOf(1, 1), 2);
    node.step(appendAccepted(1));
    expect(
      node.commit,
      'Node 2 has only accepted entry 1, but entry 2 was committed before the election',
    ).toBe(2);
  });

  it("caps a heartbeat's commit index at what the peer is known to have", () => {
    const node = startLeader(logOf(1, 1), 2);
    expect(node.commitFor(2), `Rule 7: This peer hasn't responded. ${commitFor}`).toBe(0);
    node.step(appendAccepted(1));
    expect(
      node.commitFor(2),
      `Rule 10: Node 2 has accepted entry 1, and commit should be 2. ${commitFor}`,
    ).toBe(1);
    node.propose('x');
    node.step(appendAccepted(4));
    expect(
      node.commit,
      'Rule 13: The leader and node 2 have all 4 entries, and that is 2 of 3 voters',
    ).toBe(4);
    expect(node.commitFor(2), `Rule 10: Node 2 has accepted entry 4. ${commitFor}`).toBe(4);
    expect(node.commitFor(3), `Rule 7: This peer hasn't responded. ${commitFor}`).toBe(0);
    node.propose('y');
    expect(node.commitFor(2), `Rule 10: Node 2 has accepted entry 4. ${commitFor}`).toBe(4);
  });

  it("forgets its peers' progress when it becomes the leader again (rule 7)", () => {
    const node = startLeader(logOf(1));
    for (const from of [2, 3]) node.step(appendAccepted(2, { from }));
    expect(node.commitFor(2), `Rules 10 and 13: All voters have entry 2. ${commitFor}`).toBe(2);
    node.becomeFollower(6, 0);
    node.becomeLeader(7);
    expect(node.commitFor(2), `Node 2 hasn't responded in term 7. ${commitFor}`).toBe(0);
    node.step(appendAccepted(3, { term: 7 }));
    expect(
      node.commit,
      "Rule 13: Two of the 3 voters have entry 3, which is from the leader's new term, 7",
    ).toBe(3);
  });

  it('handles a peer that has more than is committed (rule 13)', () => {
    const node = startLeader(logOf(1), 0, [1, 2, 3, 4, 5]);
    node.step(appendAccepted(2));
    expect(node.commitFor(2), `Only 2 of 5 voters have entry 2. ${commitFor}`).toBe(0);
  });

  it('handles a large cluster, a long log and a high term (rules 13 and 14)', () => {
    const term = 5_000_000_000;
    const calls = [
      'new Replication: node 1 of 9, with 1,100 entries of term 70000',
      `becomeLeader(${term})`,
    ];
    attachCalls(() => calls);
    const entries = logOf(...Array(1100).fill(70_000));
    const node = new Replication(1, [1, 2, 3, 4, 5, 6, 7, 8, 9], {
      entries,
      commit: 0,
      applied: 0,
    });
    expect(
      node.becomeLeader(term).length,
      'Rule 7. Compared: the number of messages from becomeLeader',
    ).toBe(8);
    calls.push('step(MsgAppResp): node 9 rejects index 1100, because its log is empty');
    const [fullAppend] = node.step(appendRejected(1100, 0, 0, { from: 9, term }));
    const termAndCount =
      fullAppend?.type === 'MsgApp'
        ? { term: fullAppend.term, entries: fullAppend.entries.length }
        : fullAppend;
    expect(
      termAndCount,
      'Rules 9 and 12. Compared: the term and number of entries in the MsgApp to node 9',
    ).toEqual({ term, entries: 1101 });
    calls.push('step(MsgApp) on node 9, which receives 1,101 entries');
    const other = new Replication(9, [1, 2, 3, 4, 5, 6, 7, 8, 9]);
    other.step(fullAppend!);
    expect(other.lastIndex, 'Rule 3. Compared: lastIndex on node 9').toBe(1101);
    calls.push('propose("x")');
    node.propose('x');
    expect(node.lastIndex, 'Rule 8. Compared: lastIndex on the leader').toBe(1102);
    calls.push('step(MsgAppResp): nodes 2, 3 and 4 accept entry 1101');
    callAll(
      [2, 3, 4].map((from) => ({
        on: node,
        method: 'step',
        args: [appendAccepted(1101, { from, term })],
      })),
    );
    expect(node.commit, 'Rule 13: Only 4 of 9 voters have entry 1101').toBe(0);
    calls.push('step(MsgAppResp): node 5 accepts entry 1101');
    node.step(appendAccepted(1101, { from: 5, term }));
    expect(node.commit, 'Rule 13: Five of the 9 voters have entry 1101').toBe(1101);
  });
}
