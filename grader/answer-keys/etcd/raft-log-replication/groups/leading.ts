import { expect, it } from 'vitest';
import { Replication } from '#exercise/etcd/raft-log-replication';
import { callAll } from '#suite';
import { emptyEntry, expectLog, expectMessages, logOf, msgApp } from '../messages.ts';
import { startLeader } from '../nodes.ts';

/** Covers rules 7 to 9 of the brief. */
export function testLeading(): void {
  it('appends an empty entry on becoming the leader, and sends it to the others (rule 7)', () => {
    const node = new Replication(1, [1, 2, 3]);
    const fields = { index: 0, logTerm: 0, entries: [emptyEntry(1, 5)] };
    expectMessages(
      node.becomeLeader(5),
      [msgApp({ to: 2, ...fields }), msgApp({ to: 3, ...fields })],
      "Rules 7 and 9: Node 1 of 3 wins term 5 with an empty log, so each peer's next should be 1.",
    );
    expectLog(
      node.entries,
      [emptyEntry(1, 5)],
      'Rule 7: The leader of term 5 appends one empty entry.',
    );
    expect(node.commit, 'Rule 13: Only the leader has entry 1, and that is 1 of 3 voters').toBe(0);
  });

  it("starts its first appends after its existing log, and identifies that log's last entry (rules 7 and 9)", () => {
    const entries = logOf(1, 3);
    const node = new Replication(1, [1, 2, 3], { entries, commit: 1, applied: 0 });
    const fields = { index: 2, logTerm: 3, entries: [emptyEntry(3, 5)], commit: 1 };
    expectMessages(
      node.becomeLeader(5),
      [msgApp({ to: 2, ...fields }), msgApp({ to: 3, ...fields })],
      "Rules 9 and 7: Node 1 wins term 5 with commit 1 and the terms 1, 3 in its log, so each peer's next should be 3.",
    );
    expectLog(
      node.entries,
      [...entries, emptyEntry(3, 5)],
      'Rule 7: The leader of term 5 appends one empty entry.',
    );
  });

  it('appends a proposal in the current term, and sends it to all the others (rules 8 and 9)', () => {
    const node = startLeader(logOf(1), 1);
    const entries = [emptyEntry(2, 5), { index: 3, term: 5, data: 'x' }];
    const fields = { index: 1, logTerm: 1, entries, commit: 1 };
    expectMessages(
      node.propose('x'),
      [msgApp({ to: 2, ...fields }), msgApp({ to: 3, ...fields })],
      'Rules 9 and 8: No peer has responded, so next should still be 2 when "x" becomes entry 3.',
    );
    expectLog(
      node.entries,
      [...logOf(1), ...entries],
      'Rule 8: The leader of term 5 appends an empty entry, and then "x".',
    );
    expect(node.lastIndex, 'Rule 8').toBe(3);
    expect(node.lastTerm, 'Rule 8').toBe(5);
  });

  it('resends unacknowledged entries with the next proposal (rule 9)', () => {
    const node = startLeader(logOf(1));
    node.propose('x');
    const entries = [
      emptyEntry(2, 5),
      { index: 3, term: 5, data: 'x' },
      { index: 4, term: 5, data: 'y' },
    ];
    const fields = { index: 1, logTerm: 1, entries };
    expectMessages(
      node.propose('y'),
      [msgApp({ to: 2, ...fields }), msgApp({ to: 3, ...fields })],
      'No peer has responded, so next should still be 2 when "y" becomes entry 4.',
    );
  });

  it('appends every proposal, even with duplicate or empty data (rule 8)', () => {
    const node = startLeader();
    callAll(
      ['x', 'x', '', '', ' X\n'].map((data) => ({ on: node, method: 'propose', args: [data] })),
    );
    expect(
      node.entries.map(({ data }) => data),
      'Compared: the data of each entry in the log afterward',
    ).toEqual(['', 'x', 'x', '', '', ' X\n']);
  });

  it('supports arbitrary node ids (rules 7 and 8)', () => {
    const node = new Replication(7, [3, 7, 2 ** 32 + 7]);
    const fields = { from: 7, index: 0, logTerm: 0, entries: [emptyEntry(1, 5)] };
    expectMessages(
      node.becomeLeader(5),
      [msgApp({ to: 3, ...fields }), msgApp({ to: 2 ** 32 + 7, ...fields })],
      'The leader is node 7, and the other voters are 3 and 4294967303.',
    );
  });

  it('resets every peer to the end of its log when it becomes the leader again (rule 7)', () => {
    const node = startLeader(logOf(1));
    node.becomeFollower(6, 3);
    const entries = [emptyEntry(3, 6), { index: 4, term: 6, data: 'x' }];
    node.step(msgApp({ from: 3, to: 1, term: 6, index: 2, logTerm: 5, entries }));
    const fields = { term: 7, index: 4, logTerm: 6, entries: [emptyEntry(5, 7)] };
    expectMessages(
      node.becomeLeader(7),
      [msgApp({ to: 2, ...fields }), msgApp({ to: 3, ...fields })],
      "Node 1 wins again in term 7 with 4 entries, so each peer's next should be 5.",
    );
  });
}
