import { expect, it } from 'vitest';
import { Replication } from '#exercise/etcd/raft-log-replication';
import { callAll } from '#suite';
import { app, empty, expectMessages, logOf } from '../messages.ts';
import { startLeader } from '../nodes.ts';

/** Rules 7 to 9. */
export function leading(): void {
  it('a new leader appends an entry without data and sends it to the others (rule 7)', () => {
    const node = new Replication(1, [1, 2, 3]);
    const about = { index: 0, logTerm: 0, entries: [empty(1, 5)] };
    expectMessages(
      node.becomeLeader(5),
      [app({ to: 2, ...about }), app({ to: 3, ...about })],
      'Sent by node 1, the leader of term 5',
    );
    expect(node.entries, 'Entries').toEqual([empty(1, 5)]);
    expect(node.commit, 'Commit index before anybody has answered').toBe(0);
  });

  it('its first appends begin after the log that it has, and name the end of it (rules 7 and 9)', () => {
    const entries = logOf(1, 3);
    const node = new Replication(1, [1, 2, 3], { entries, commit: 1, applied: 0 });
    const about = { index: 2, logTerm: 3, entries: [empty(3, 5)], commit: 1 };
    expectMessages(
      node.becomeLeader(5),
      [app({ to: 2, ...about }), app({ to: 3, ...about })],
      'Sent by the new leader of a log of 2 entries, the last of term 3',
    );
    expect(node.entries, 'Entries').toEqual([...entries, empty(3, 5)]);
  });

  it('a proposal becomes the next entry, of the present term, and goes to all others (rules 8 and 9)', () => {
    const node = startLeader(logOf(1), 1);
    const entries = [empty(2, 5), { index: 3, term: 5, data: 'x' }];
    const about = { index: 1, logTerm: 1, entries, commit: 1 };
    expectMessages(
      node.propose('x'),
      [app({ to: 2, ...about }), app({ to: 3, ...about })],
      'Sent because of the proposal: it, and what nobody has answered yet',
    );
    expect(node.entries, 'Entries').toEqual([...logOf(1), ...entries]);
    expect([node.lastIndex, node.lastTerm], 'Last index and its term').toEqual([3, 5]);
  });

  it('entries without an answer are sent again with the next proposal (rule 9)', () => {
    const node = startLeader(logOf(1));
    node.propose('x');
    const entries = [
      empty(2, 5),
      { index: 3, term: 5, data: 'x' },
      { index: 4, term: 5, data: 'y' },
    ];
    const about = { index: 1, logTerm: 1, entries };
    expectMessages(
      node.propose('y'),
      [app({ to: 2, ...about }), app({ to: 3, ...about })],
      'Sent because of the second proposal, nothing having been answered',
    );
  });

  it('each proposal is an entry, also with the same data or with none (rule 8)', () => {
    const node = startLeader();
    callAll(
      ['x', 'x', '', '', ' X\n'].map((data) => ({ on: node, method: 'propose', args: [data] })),
    );
    expect(
      node.entries.map(({ data }) => data),
      'Data of the entries',
    ).toEqual(['', 'x', 'x', '', '', ' X\n']);
  });

  it('the nodes of a cluster can have any numbers (rules 7 and 8)', () => {
    const node = new Replication(7, [3, 7, 2 ** 32 + 7]);
    const about = { from: 7, index: 0, logTerm: 0, entries: [empty(1, 5)] };
    expectMessages(
      node.becomeLeader(5),
      [app({ to: 3, ...about }), app({ to: 2 ** 32 + 7, ...about })],
      'Sent by node 7, the leader of term 5',
    );
  });

  it('a node that leads again begins with everybody at the end of its log (rule 7)', () => {
    const node = startLeader(logOf(1));
    node.becomeFollower(6, 3);
    const entries = [empty(3, 6), { index: 4, term: 6, data: 'x' }];
    node.step(app({ from: 3, to: 1, term: 6, index: 2, logTerm: 5, entries }));
    const about = { term: 7, index: 4, logTerm: 6, entries: [empty(5, 7)] };
    expectMessages(
      node.becomeLeader(7),
      [app({ to: 2, ...about }), app({ to: 3, ...about })],
      'Sent by node 1, leader again, in term 7',
    );
  });
}
