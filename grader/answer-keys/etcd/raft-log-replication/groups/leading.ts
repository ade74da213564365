import { expect, it } from 'vitest';
import { Replication } from '#exercise/etcd/raft-log-replication';
import { callAll } from '#suite';
import { emptyEntry, expectMessages, logOf, msgApp } from '../messages.ts';
import { startLeader } from '../nodes.ts';

/** Covers rules 7 to 9 of the brief. */
export function testLeading(): void {
  it('appends an empty entry on becoming the leader, and sends it to the others (rule 7)', () => {
    const node = new Replication(1, [1, 2, 3]);
    const fields = { index: 0, logTerm: 0, entries: [emptyEntry(1, 5)] };
    expectMessages(
      node.becomeLeader(5),
      [msgApp({ to: 2, ...fields }), msgApp({ to: 3, ...fields })],
      'Sent by node 1, the leader of term 5',
    );
    expect(node.entries, 'Entries').toEqual([emptyEntry(1, 5)]);
    expect(node.commit, 'Commit index before any response').toBe(0);
  });

  it("starts its first appends after its existing log, and identifies that log's last entry (rules 7 and 9)", () => {
    const entries = logOf(1, 3);
    const node = new Replication(1, [1, 2, 3], { entries, commit: 1, applied: 0 });
    const fields = { index: 2, logTerm: 3, entries: [emptyEntry(3, 5)], commit: 1 };
    expectMessages(
      node.becomeLeader(5),
      [msgApp({ to: 2, ...fields }), msgApp({ to: 3, ...fields })],
      'Sent by a new leader whose log has 2 entries, the last from term 3',
    );
    expect(node.entries, 'Entries').toEqual([...entries, emptyEntry(3, 5)]);
  });

  it('appends a proposal in the current term, and sends it to all the others (rules 8 and 9)', () => {
    const node = startLeader(logOf(1), 1);
    const entries = [emptyEntry(2, 5), { index: 3, term: 5, data: 'x' }];
    const fields = { index: 1, logTerm: 1, entries, commit: 1 };
    expectMessages(
      node.propose('x'),
      [msgApp({ to: 2, ...fields }), msgApp({ to: 3, ...fields })],
      'Sent after the proposal (the new entry and all unacknowledged ones)',
    );
    expect(node.entries, 'Entries').toEqual([...logOf(1), ...entries]);
    expect([node.lastIndex, node.lastTerm], 'Last index and its term').toEqual([3, 5]);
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
      'Sent after the second proposal, with no responses so far',
    );
  });

  it('appends every proposal, even with duplicate or empty data (rule 8)', () => {
    const node = startLeader();
    callAll(
      ['x', 'x', '', '', ' X\n'].map((data) => ({ on: node, method: 'propose', args: [data] })),
    );
    expect(
      node.entries.map(({ data }) => data),
      'The data in the entries',
    ).toEqual(['', 'x', 'x', '', '', ' X\n']);
  });

  it('supports arbitrary node ids (rules 7 and 8)', () => {
    const node = new Replication(7, [3, 7, 2 ** 32 + 7]);
    const fields = { from: 7, index: 0, logTerm: 0, entries: [emptyEntry(1, 5)] };
    expectMessages(
      node.becomeLeader(5),
      [msgApp({ to: 3, ...fields }), msgApp({ to: 2 ** 32 + 7, ...fields })],
      'Sent by node 7, the leader of term 5',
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
      'Sent by node 1, the leader again in term 7',
    );
  });
}
