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
    expect(termsOf(s3.entries), 'Terms of S3, which received entry 2 from S1').toEqual([1, 2]);
    expect(s1.commit, 'Commit index of S1, leader of term 4, when three of five have entry 2').toBe(
      1,
    );
    s5.becomeLeader(5);
    const [retry] = s5.step(appendRejected(2, 2, 2, { from: 3, to: 5, term: 5 }));
    s3.step(retry!);
    expect(s3.entries, 'Log of S3 after S5 wins term 5 (entry 2 is the one from term 3)').toEqual(
      s5.entries,
    );
    expect(s3.takeCommitted(), 'What S3 was told to apply in the meantime').toEqual([]);
  });

  it('commits all earlier entries once a term 4 entry is on three of five nodes (Figure 8 e)', () => {
    const { s1 } = createFigure8();
    s1.step(appendAccepted(3, { term: 4 }));
    expect(s1.commit, 'Commit index of S1 when two of five have entry 3, from term 4').toBe(1);
    s1.step(appendAccepted(3, { from: 3, term: 4 }));
    expect(s1.commit, 'Commit index of S1 when three of five have it').toBe(3);
    expect(termsOf(s1.takeCommitted()), 'Terms of the entries that S1 applies').toEqual([2, 4]);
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
    expect(newLeader.commit, 'Commit index of the new leader').toBe(3);

    oldLeader.becomeFollower(6, 2);
    const appends = newLeader.step({ type: 'MsgHeartbeatResp', from: 1, to: 2, term: 6 });
    for (const message of appends)
      for (const response of oldLeader.step(message)) newLeader.step(response);
    expect(oldLeader.entries, "The old leader's log, compared with the new leader's").toEqual(
      newLeader.entries,
    );
    expect(
      oldLeader.takeCommitted().map(({ data }) => data),
      'Data that the old leader applies',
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
    expect(laggingFollower.entries, 'Log of the follower, compared with the leader’s').toEqual(
      node.entries,
    );
    expect(laggingFollower.commit, "The follower's commit index, with the leader at 21").toBe(21);
  });
}
