import type { MsgApp } from 'course/kit';
import { expect, it } from 'vitest';
import { Replication } from '#exercise/etcd/raft-log-replication';
import { callAll } from '#suite';
import { appendAccepted, appendRejected, heartbeatResponse, logOf, termsOf } from '../messages.ts';
import { startLeader } from '../nodes.ts';

/**
 * Sets up Figure 8 (c) of the Raft paper: node 1 leads term 4 and has replicated entry 2, from term
 * 2, to a majority of five.
 */
function createFigure8() {
  const voters = [1, 2, 3, 4, 5];
  const withLog = (id: number, ...terms: number[]) =>
    new Replication(id, voters, { entries: logOf(...terms), commit: 1, applied: 1 });
  const s1 = withLog(1, 1, 2);
  const s3 = withLog(3, 1);
  const s5 = withLog(5, 1, 3);
  s1.becomeLeader(4);
  const [probe] = s1.step(appendRejected(2, 1, 1, { from: 3, term: 4 }));
  const truncatedProbe = { ...(probe as MsgApp), entries: (probe as MsgApp).entries.slice(0, 1) };
  const [response] = s3.step(truncatedProbe);
  s1.step(appendAccepted(2, { term: 4 }));
  s1.step(response!);
  return { s1, s3, s5 };
}

/** Runs the scenarios from the Raft paper and the lesson. */
export function testScenarios(): void {
  it("doesn't commit a term 2 entry on three of five nodes, which may still be overwritten (Figure 8 c, d)", () => {
    const { s1, s3, s5 } = createFigure8();
    expect(
      termsOf(s3.entries),
      "Rules 12 and 3: Node 1 sends entry 2 to node 3. Compared: the terms in node 3's log",
    ).toEqual([1, 2]);
    expect(
      s1.commit,
      "Rule 13: Three of 5 voters have entry 2, but it's from term 2, and the leader's term is 4",
    ).toBe(1);
    s5.becomeLeader(5);
    const [retry] = s5.step(appendRejected(2, 2, 2, { from: 3, to: 5, term: 5 }));
    s3.step(retry!);
    expect(
      s3.entries,
      "Rules 12 and 3: Node 5 wins term 5, and sends node 3 a different entry 2. Compared: node 3's log, against node 5's",
    ).toEqual(s5.entries);
    expect(s3.takeCommitted(), 'Rule 5: No leader has committed anything past entry 1').toEqual([]);
  });

  it('commits all earlier entries once a term 4 entry is on three of five nodes (Figure 8 e)', () => {
    const { s1 } = createFigure8();
    s1.step(appendAccepted(3, { term: 4 }));
    expect(
      s1.commit,
      "Rule 13: Only 2 of 5 voters have entry 3, the first from the leader's term",
    ).toBe(1);
    s1.step(appendAccepted(3, { from: 3, term: 4 }));
    expect(
      s1.commit,
      "Rule 13: Three of 5 voters have entry 3, which is from the leader's term",
    ).toBe(3);
    expect(
      termsOf(s1.takeCommitted()),
      'Rule 13. Compared: the terms of the entries from takeCommitted',
    ).toEqual([2, 4]);
  });

  it("replaces a returning leader's uncommitted entries with those from the later term", () => {
    const oldLeader = startLeader(logOf(1), 1);
    oldLeader.takeCommitted();
    oldLeader.propose('never agreed');
    oldLeader.propose('never agreed either');

    const newLeader = new Replication(2, [1, 2, 3], { entries: logOf(1), commit: 1, applied: 1 });
    newLeader.becomeLeader(6);
    newLeader.propose('agreed');
    newLeader.step(appendAccepted(3, { from: 3, to: 2, term: 6 }));
    expect(
      newLeader.commit,
      "Rule 13: Two of 3 voters have entry 3, which is from the new leader's term",
    ).toBe(3);

    oldLeader.becomeFollower(6, 2);
    const appends = newLeader.step({ type: 'MsgHeartbeatResp', from: 1, to: 2, term: 6 });
    for (const message of appends)
      for (const response of oldLeader.step(message)) newLeader.step(response);
    expect(
      oldLeader.entries,
      "Rules 3 and 11. Compared: the old leader's log, against the new leader's",
    ).toEqual(newLeader.entries);
    expect(
      oldLeader.takeCommitted().map(({ data }) => data),
      'Rule 5. Compared: the data of the entries that the old leader committed',
    ).toEqual(['', 'agreed']);
  });

  it('catches up a long-absent follower after one response', () => {
    const node = startLeader();
    const writes = Array.from({ length: 20 }, (_, i) => [
      { on: node, method: 'propose', args: [`write ${i + 1}`] },
      { on: node, method: 'step', args: [appendAccepted(i + 2)] },
    ]);
    callAll([{ on: node, method: 'step', args: [appendAccepted(1)] }, ...writes.flat()]);
    const laggingFollower = new Replication(3, [1, 2, 3]);
    const sent = node.step(heartbeatResponse(3));
    const responses = sent.flatMap((message) => laggingFollower.step(message));
    for (const response of responses)
      for (const append of node.step(response)) laggingFollower.step(append);
    expect(
      laggingFollower.entries,
      "Rules 9 and 11: Node 3 missed 21 entries, and then responds to a heartbeat. Compared: node 3's log, against the leader's",
    ).toEqual(node.entries);
    expect(
      laggingFollower.commit,
      'Rules 5 and 9: Node 3 has caught up with a leader whose commit should be 21',
    ).toBe(21);
  });
}
