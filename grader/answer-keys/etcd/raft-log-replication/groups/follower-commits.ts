import { expect, it } from 'vitest';
import { Replication } from '#exercise/etcd/raft-log-replication';
import {
  entriesFrom,
  expectAccepted,
  expectLog,
  expectMessages,
  heartbeat,
  logOf,
  msgApp,
} from '../messages.ts';
import { startFollower } from '../nodes.ts';

/**
 * Tests how a Raft follower learns the commit index from appends and heartbeats (rules 5 and 6 of
 * the exercise's brief). `logOf(1, 4)` is a log with entries from terms 1 and 4, and
 * `entriesFrom(2, 5)` is an entry at index 2 from term 5. The number passed to `startFollower` or
 * `heartbeat` is a commit index.
 */
export function testFollowerCommits(): void {
  it("follows the leader's commit index (rule 5)", () => {
    const node = startFollower(logOf(5));
    node.step(msgApp({ index: 1, logTerm: 5, entries: entriesFrom(2, 5, 5), commit: 2 }));
    expect(
      node.commit,
      'The MsgApp has commit 2, index 1 and two entries, so it covers the log up to index 3',
    ).toBe(2);
    expect(node.takeCommitted()).toEqual(logOf(5, 5));
  });

  it("doesn't commit past the last entry that the message covers (rule 5)", () => {
    const node = startFollower(logOf(5));
    node.step(msgApp({ index: 1, logTerm: 5, entries: entriesFrom(2, 5), commit: 9 }));
    expect(
      node.commit,
      'The MsgApp has commit 9, index 1 and one entry, so it covers the log up to index 2',
    ).toBe(2);
  });

  it("doesn't commit its own entries past the message, because they may be wrong (rule 5)", () => {
    const node = startFollower(logOf(1, 1, 2, 2));
    node.step(msgApp({ index: 2, logTerm: 1, commit: 4 }));
    expect(
      node.commit,
      'The log has 4 entries. The MsgApp has commit 4, index 2 and no entries, so it only covers the log up to index 2',
    ).toBe(2);
    node.step(msgApp({ index: 2, logTerm: 1, entries: entriesFrom(3, 3), commit: 4 }));
    expect(
      node.commit,
      'The last MsgApp has commit 4, index 2 and one entry, so it covers the log up to index 3',
    ).toBe(3);
    expect(node.takeCommitted()).toEqual(logOf(1, 1, 3));
  });

  it('commits on an append whose entries it already has (rule 5)', () => {
    const node = startFollower(logOf(5, 5, 5));
    node.step(msgApp({ index: 0, logTerm: 0, entries: logOf(5, 5), commit: 3 }));
    expect(
      node.commit,
      'The MsgApp has commit 3, index 0 and two entries, so it covers the log up to index 2',
    ).toBe(2);
  });

  it('never decreases the commit index (rules 5 and 6)', () => {
    const node = startFollower(logOf(5, 5, 5), 2);
    node.step(msgApp({ index: 3, logTerm: 5, commit: 1 }));
    expect(
      node.commit,
      'Rule 5: The node starts with commit 2, and gets a MsgApp with commit 1',
    ).toBe(2);
    node.step(heartbeat(0));
    expect(
      node.commit,
      'Rule 6: The node starts with commit 2, and gets a heartbeat with commit 0',
    ).toBe(2);
  });

  it('commits nothing on a rejected append (rules 2 and 5)', () => {
    const node = startFollower(logOf(1, 2));
    node.step(msgApp({ index: 2, logTerm: 4, commit: 2 }));
    expect(
      node.commit,
      "Rules 5 and 2: The MsgApp has commit 2, but must be rejected: its logTerm is 4, and the log's entry has term 2",
    ).toBe(0);
  });

  it("commits up to a heartbeat's commit index, and responds (rule 6)", () => {
    const node = startFollower(logOf(5, 5));
    expectMessages(
      node.step(heartbeat(1)),
      [{ type: 'MsgHeartbeatResp', from: 2, to: 1, term: 5 }],
      'Node 2 gets a heartbeat from node 1 in term 5.',
    );
    expect(node.commit, 'The heartbeat has commit 1').toBe(1);
    expectLog(node.entries, logOf(5, 5), "A heartbeat doesn't change the entries.");
  });

  it('lets a heartbeat commit entries from an earlier term, and those past a late append (rule 6)', () => {
    const node = startFollower(logOf(1, 4, 4));
    node.step(msgApp({ index: 1, logTerm: 1 }));
    node.step(heartbeat(3));
    expect(
      node.commit,
      'The log has the terms 1, 4, 4, and the heartbeat of term 5 has commit 3',
    ).toBe(3);
  });

  it('applies each entry once, even when committing in several steps (rules 5 and 6)', () => {
    const node = startFollower(logOf(1, 5, 5), 1);
    expect(node.takeCommitted(), 'The node starts with commit 1').toEqual(logOf(1));
    node.step(heartbeat(2));
    expect(node.takeCommitted(), 'Rule 6: The heartbeat advances commit from 1 to 2').toEqual(
      entriesFrom(2, 5),
    );
    node.step(heartbeat(2));
    expect(
      node.takeCommitted(),
      'Rule 6: The second heartbeat has the same commit as the first',
    ).toEqual([]);
  });

  it('continues from its saved log after a restart', () => {
    const before = startFollower();
    before.step(msgApp({ index: 0, logTerm: 0, entries: logOf(4, 4), commit: 1 }));
    before.takeCommitted();
    const saved = { entries: [...before.entries], commit: before.commit, applied: 1 };
    const node = new Replication(2, [1, 2, 3], saved);
    const response = node.step(
      msgApp({ index: 2, logTerm: 4, entries: entriesFrom(3, 5), commit: 3 }),
    );
    expectAccepted(response, 3, 'The saved log has the terms 4, 4, and the MsgApp adds entry 3.');
    expect(
      node.takeCommitted(),
      'Rule 5: Entry 1 was applied before the restart, and the MsgApp has commit 3',
    ).toEqual([...entriesFrom(2, 4), ...entriesFrom(3, 5)]);
  });
}
