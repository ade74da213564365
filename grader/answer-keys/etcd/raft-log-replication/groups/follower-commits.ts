import { expect, it } from 'vitest';
import { Replication } from '#exercise/etcd/raft-log-replication';
import {
  entriesFrom,
  expectAccepted,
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
    expect(node.commit, 'Commit index when the leader is at 2').toBe(2);
    expect(node.takeCommitted(), 'Committed entries').toEqual(logOf(5, 5));
  });

  it("doesn't commit past the last entry that the message covers (rule 5)", () => {
    const node = startFollower(logOf(5));
    node.step(msgApp({ index: 1, logTerm: 5, entries: entriesFrom(2, 5), commit: 9 }));
    expect(node.commit, 'Commit index after entries up to 2 from a leader at 9').toBe(2);
  });

  it("doesn't commit its own entries past the message, because they may be wrong (rule 5)", () => {
    const node = startFollower(logOf(1, 1, 2, 2));
    node.step(msgApp({ index: 2, logTerm: 1, commit: 4 }));
    expect(node.commit, 'Commit index when the message ends at 2 and the log at 4').toBe(2);
    node.step(msgApp({ index: 2, logTerm: 1, entries: entriesFrom(3, 3), commit: 4 }));
    expect(node.commit, 'Commit index when the message ends at 3').toBe(3);
    expect(node.takeCommitted(), 'Committed entries').toEqual(logOf(1, 1, 3));
  });

  it('commits on an append whose entries it already has (rule 5)', () => {
    const node = startFollower(logOf(5, 5, 5));
    node.step(msgApp({ index: 0, logTerm: 0, entries: logOf(5, 5), commit: 3 }));
    expect(
      node.commit,
      'Commit index when the message ends at 2 and the leader is at 3, rule 5',
    ).toBe(2);
  });

  it('never decreases the commit index (rules 5 and 6)', () => {
    const node = startFollower(logOf(5, 5, 5), 2);
    node.step(msgApp({ index: 3, logTerm: 5, commit: 1 }));
    expect(node.commit, 'Commit index after an append with commit 1').toBe(2);
    node.step(heartbeat(0));
    expect(node.commit, 'Commit index after a heartbeat with commit 0').toBe(2);
  });

  it('commits nothing on a rejected append (rules 2 and 5)', () => {
    const node = startFollower(logOf(1, 2));
    node.step(msgApp({ index: 2, logTerm: 4, commit: 2 }));
    expect(node.commit, 'Commit index after a rejected append with commit 2').toBe(0);
  });

  it("commits up to a heartbeat's commit index, and responds (rule 6)", () => {
    const node = startFollower(logOf(5, 5));
    expectMessages(
      node.step(heartbeat(1)),
      [{ type: 'MsgHeartbeatResp', from: 2, to: 1, term: 5 }],
      'The response to a heartbeat',
    );
    expect(node.commit, 'Commit index after a heartbeat with commit 1').toBe(1);
    expect(node.entries, 'Entries').toEqual(logOf(5, 5));
  });

  it('lets a heartbeat commit entries from an earlier term, and those past a late append (rule 6)', () => {
    const node = startFollower(logOf(1, 4, 4));
    node.step(msgApp({ index: 1, logTerm: 1 }));
    node.step(heartbeat(3));
    expect(node.commit, 'Commit index after a heartbeat with commit 3, rule 6').toBe(3);
  });

  it('applies each entry once, even when committing in several steps (rules 5 and 6)', () => {
    const node = startFollower(logOf(1, 5, 5), 1);
    expect(node.takeCommitted(), 'takeCommitted() when entry 1 is committed').toEqual(logOf(1));
    node.step(heartbeat(2));
    expect(node.takeCommitted(), 'takeCommitted() when entry 2 is committed').toEqual(
      entriesFrom(2, 5),
    );
    node.step(heartbeat(2));
    expect(
      node.takeCommitted(),
      'takeCommitted() when the same commit index arrives again',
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
    expectAccepted(response, 3, 'The response to an entry that follows the saved ones');
    expect(node.takeCommitted(), 'Committed since the restart').toEqual([
      ...entriesFrom(2, 4),
      ...entriesFrom(3, 5),
    ]);
  });
}
