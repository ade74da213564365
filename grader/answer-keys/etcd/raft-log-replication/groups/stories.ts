import type { MsgApp } from 'course/kit';
import { expect, it } from 'vitest';
import { Replication } from '#exercise/etcd/raft-log-replication';
import { callAll } from '#suite';
import { appendAccepted, appendRejected, heartbeatResponse, logOf, termsOf } from '../messages.ts';
import { startLeader } from '../nodes.ts';

/** Figure 8 (c): node 1 leads in term 4 and has brought entry 2, of its term 2, to a majority of five. */
function figure8() {
  const voters = [1, 2, 3, 4, 5];
  const withLog = (id: number, ...terms: number[]) =>
    new Replication(id, voters, { entries: logOf(...terms), commit: 1, applied: 1 });
  const s1 = withLog(1, 1, 2);
  const s3 = withLog(3, 1);
  const s5 = withLog(5, 1, 3);
  s1.becomeLeader(4);
  const [probe] = s1.step(appendRejected(2, 1, 1, { from: 3, term: 4 }));
  const part = { ...(probe as MsgApp), entries: (probe as MsgApp).entries.slice(0, 1) };
  const [taken] = s3.step(part);
  s1.step(appendAccepted(2, { term: 4 }));
  s1.step(taken!);
  return { s1, s3, s5 };
}

/** What the paper and the lesson tell. */
export function stories(): void {
  it("doesn't commit a term 2 entry on three of five nodes, which may still be overwritten (Figure 8 c, d)", () => {
    const { s1, s3, s5 } = figure8();
    expect(termsOf(s3.entries), 'Terms of S3, which received entry 2 from S1').toEqual([1, 2]);
    expect(s1.commit, 'Commit index of S1, leader of term 4, when three of five have entry 2').toBe(
      1,
    );
    s5.becomeLeader(5);
    const [again] = s5.step(appendRejected(2, 2, 2, { from: 3, to: 5, term: 5 }));
    s3.step(again!);
    expect(s3.entries, 'Log of S3 after S5 wins term 5 (entry 2 is the one from term 3)').toEqual(
      s5.entries,
    );
    expect(s3.takeCommitted(), 'What S3 was told to apply in the meantime').toEqual([]);
  });

  it('commits all earlier entries once a term 4 entry is on three of five nodes (Figure 8 e)', () => {
    const { s1 } = figure8();
    s1.step(appendAccepted(3, { term: 4 }));
    expect(s1.commit, 'Commit index of S1 when two of five have entry 3, from term 4').toBe(1);
    s1.step(appendAccepted(3, { from: 3, term: 4 }));
    expect(s1.commit, 'Commit index of S1 when three of five have it').toBe(3);
    expect(termsOf(s1.takeCommitted()), 'Terms of the entries that S1 applies').toEqual([2, 4]);
  });

  it("replaces a returning leader's uncommitted entries with those from the later term", () => {
    const old = startLeader(logOf(1), 1);
    old.takeCommitted();
    old.propose('never agreed');
    old.propose('never agreed either');

    const next = new Replication(2, [1, 2, 3], { entries: logOf(1), commit: 1, applied: 1 });
    next.becomeLeader(6);
    next.propose('agreed');
    next.step(appendAccepted(3, { from: 3, to: 2, term: 6 }));
    expect(next.commit, 'Commit index of the new leader').toBe(3);

    old.becomeFollower(6, 2);
    const ask = next.step({ type: 'MsgHeartbeatResp', from: 1, to: 2, term: 6 });
    for (const message of ask) for (const answer of old.step(message)) next.step(answer);
    expect(old.entries, "The old leader's log, compared with the new leader's").toEqual(
      next.entries,
    );
    expect(
      old.takeCommitted().map(({ data }) => data),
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
    const away = new Replication(3, [1, 2, 3]);
    const sent = node.step(heartbeatResponse(3));
    const answers = sent.flatMap((message) => away.step(message));
    for (const answer of answers) for (const last of node.step(answer)) away.step(last);
    expect(away.entries, 'Log of the follower, compared with the leader’s').toEqual(node.entries);
    expect(away.commit, "The follower's commit index, with the leader at 21").toBe(21);
  });
}
