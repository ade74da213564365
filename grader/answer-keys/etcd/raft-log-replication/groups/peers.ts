import type { Entry, Message } from 'course/kit';
import { expect, it } from 'vitest';
import { Replication } from '#exercise/etcd/raft-log-replication';
import { callAll } from '#suite';
import { countRejections, exchangeMessages, figure7 } from '../figures.ts';
import {
  appendAccepted,
  appendRejected,
  emptyEntry,
  entriesFrom,
  expectMessages,
  heartbeatResponse,
  logOf,
  msgApp,
  termsOf,
} from '../messages.ts';
import { startFollower, startLeader } from '../nodes.ts';

/** Uses five voters, so that a single response doesn't commit anything. */
const startLeaderOfFive = (entries: Entry[], commit = 0) =>
  startLeader(entries, commit, [1, 2, 3, 4, 5]);
const sentTo2 = (messages: Message[]) => messages.filter(({ to }) => to === 2);

/**
 * Tests how a Raft leader tracks each peer's log and brings it up to date (rules 10 to 12 of the
 * exercise's brief). The leader is node 1 in term 5, and responses come from node 2 by default.
 * `logOf` takes each entry's term, and `entriesFrom` takes the first index and then the terms.
 * `appendRejected(3, 1, 2)` rejects the append at index 3, and hints that index 1 of term 2 may
 * match. Figure 7 is from the Raft paper.
 */
export function testPeerProgress(): void {
  it('starts the next MsgApp after the entries that a peer has accepted (rule 10)', () => {
    const node = startLeaderOfFive([]);
    node.step(appendAccepted(1));
    const entry = { index: 2, term: 5, data: 'x' };
    expectMessages(
      sentTo2(node.propose('x')),
      [msgApp({ index: 1, logTerm: 5, entries: [entry] })],
      'Sent to node 2, which has accepted entry 1',
    );
  });

  it('immediately sends a responding peer the entries it is still missing (rule 11)', () => {
    const node = startLeaderOfFive([]);
    node.propose('x');
    const entry = { index: 2, term: 5, data: 'x' };
    expectMessages(
      node.step(appendAccepted(1)),
      [msgApp({ index: 1, logTerm: 5, entries: [entry] })],
      'Sent after node 2 has accepted entry 1 of 2',
    );
  });

  it('sends nothing to a peer that has everything (rule 11)', () => {
    const node = startLeaderOfFive([]);
    node.propose('x');
    expectMessages(node.step(appendAccepted(2)), [], 'Sent after node 2 has accepted both entries');
  });

  it('handles a response that reports less than the leader assumed (rule 10)', () => {
    const node = startLeaderOfFive(logOf(1, 1));
    expectMessages(
      node.step(appendAccepted(1)),
      [msgApp({ index: 1, logTerm: 1, entries: [...entriesFrom(2, 1), emptyEntry(3, 5)] })],
      'Sent after node 2 has accepted entry 1 of 3, rule 10',
    );
  });

  it('tracks match and next separately for each peer (rule 10)', () => {
    const node = startLeaderOfFive(logOf(1));
    node.step(appendAccepted(2));
    node.step(appendRejected(1, 0, 0, { from: 4 }));
    expectMessages(
      node.step(heartbeatResponse(3)),
      [msgApp({ to: 3, index: 1, logTerm: 1, entries: [emptyEntry(2, 5)] })],
      'Sent to node 3, after responses from nodes 2 and 4',
    );
  });

  it('ignores a stale response, including one with a lower index (rule 10)', () => {
    const node = startLeaderOfFive([]);
    node.propose('x');
    node.step(appendAccepted(2));
    node.propose('y');
    expectMessages(node.step(appendAccepted(2)), [], 'Sent after a duplicate response');
    expectMessages(node.step(appendAccepted(1)), [], 'Sent after a response that was overtaken');
    const entry = { index: 4, term: 5, data: 'z' };
    expectMessages(
      sentTo2(node.propose('z')),
      [msgApp({ index: 2, logTerm: 5, entries: [{ index: 3, term: 5, data: 'y' }, entry] })],
      'Sent to node 2, which still has entries 1 and 2',
    );
  });

  it('backs up to the hinted entry after a rejection (rule 12)', () => {
    const node = startLeaderOfFive(logOf(1, 1, 1));
    expectMessages(
      node.step(appendRejected(3, 1, 1)),
      [msgApp({ index: 1, logTerm: 1, entries: [...entriesFrom(2, 1, 1), emptyEntry(4, 5)] })],
      'Sent to node 2, whose log ends at index 1',
    );
  });

  it('backs up further if its own entries there have a later term than the hint (rule 12)', () => {
    const node = startLeaderOfFive(logOf(1, 3, 3, 3, 4, 4, 4));
    expectMessages(
      node.step(appendRejected(7, 6, 2)),
      [
        msgApp({
          index: 1,
          logTerm: 1,
          entries: [...entriesFrom(2, 3, 3, 3, 4, 4, 4), emptyEntry(8, 5)],
        }),
      ],
      'Sent to node 2, which has term 2 at index 6 (from index 2 on, the leader has terms 3 and 4)',
    );
  });

  it('sends the whole log to a peer that shares none of it (rule 12)', () => {
    const node = startLeaderOfFive(logOf(1, 1));
    expectMessages(
      node.step(appendRejected(2, 0, 0)),
      [msgApp({ index: 0, logTerm: 0, entries: [...logOf(1, 1), emptyEntry(3, 5)] })],
      'Sent to node 2, whose log is empty',
    );
  });

  it('continues backing up from where the last rejection left off (rule 12)', () => {
    const node = startLeaderOfFive(logOf(1, 2, 3, 4));
    node.step(appendRejected(4, 3, 3));
    expectMessages(
      node.step(appendRejected(3, 2, 1)),
      [msgApp({ index: 1, logTerm: 1, entries: [...entriesFrom(2, 2, 3, 4), emptyEntry(5, 5)] })],
      'Sent to node 2, which has rejected index 3 as well',
    );
  });

  it('ignores a rejection of anything but the latest append (rule 12)', () => {
    const node = startLeaderOfFive(logOf(1, 1, 1, 1));
    node.step(appendRejected(4, 2, 1));
    expectMessages(node.step(appendRejected(4, 2, 1)), [], 'Sent after a duplicate rejection');
    expectMessages(
      node.step(appendRejected(1, 0, 0)),
      [],
      'Sent after a rejection of an append that was never sent',
    );
    const entries = [...entriesFrom(3, 1, 1), emptyEntry(5, 5)];
    expectMessages(
      node.step(heartbeatResponse()),
      [msgApp({ index: 2, logTerm: 1, entries })],
      'Sent to node 2 after the ignored rejections, which should change nothing',
    );
  });

  it('ignores a rejection of entries that the peer has since accepted (rule 12)', () => {
    const node = startLeaderOfFive(logOf(1, 1));
    node.step(appendAccepted(2));
    expectMessages(
      node.step(appendRejected(2, 1, 1)),
      [],
      'Sent after a rejection of index 2, which node 2 has accepted',
    );
    expectMessages(
      node.step(heartbeatResponse()),
      [msgApp({ index: 2, logTerm: 1, entries: [emptyEntry(3, 5)] })],
      'Sent to node 2, which has accepted 2 entries',
    );
  });

  it('resends missing entries to a peer that responds to a heartbeat (rule 11)', () => {
    const node = startLeaderOfFive(logOf(1));
    expectMessages(
      node.step(heartbeatResponse()),
      [msgApp({ index: 1, logTerm: 1, entries: [emptyEntry(2, 5)] })],
      "Sent to node 2, which is alive but hasn't responded to the append",
    );
    node.step(appendAccepted(2));
    expectMessages(node.step(heartbeatResponse()), [], 'Sent to node 2, which has everything');
  });

  it('backs up as many times as a peer rejects (rule 12)', () => {
    const terms = Array.from({ length: 12 }, (_, i) => i + 1);
    const node = new Replication(1, [1, 2, 3], { entries: logOf(...terms), commit: 0, applied: 0 });
    node.becomeLeader(13);
    const rejections = terms
      .toReversed()
      .map((index) => appendRejected(index, index - 1, index - 1, { term: 13 }));
    const results = callAll(rejections.map((each) => ({ on: node, method: 'step', args: [each] })));
    const indexes = (results as Message[][]).flat().map((sent) => 'index' in sent && sent.index);
    const description = 'index of each MsgApp after rejections of indexes 12 down to 1, rule 12';
    expect(indexes, description).toEqual(rejections.map(({ rejectHint }) => rejectHint));
  });

  it("sends nothing to a node that isn't a voter", () => {
    const node = startLeaderOfFive(logOf(1));
    expectMessages(
      node.step(appendAccepted(1, { from: 9 })),
      [],
      "Sent to node 9, which isn't a voter",
    );
    expectMessages(
      node.step(appendRejected(1, 0, 0, { from: 9 })),
      [],
      "Sent to node 9, which isn't a voter",
    );
    expectMessages(node.step(heartbeatResponse(9)), [], "Sent to node 9, which isn't a voter");
  });

  it("doesn't act as the leader after a restart", () => {
    const node = new Replication(1, [1, 2, 3], { entries: logOf(5), commit: 0, applied: 0 });
    expectMessages(node.step(heartbeatResponse()), [], 'Sent after a heartbeat response');
  });

  it('ignores responses once it is no longer the leader', () => {
    const node = startLeader(logOf(1));
    node.becomeFollower(6, 0);
    const late = { term: 6 };
    expectMessages(
      node.step(appendRejected(1, 0, 0, late)),
      [],
      'Sent after a rejection that reported term 6',
    );
    expectMessages(
      node.step({ ...heartbeatResponse(), term: 6 }),
      [],
      'Sent after a late heartbeat response',
    );
    expect(node.commit, 'Commit index').toBe(0);
  });

  it('skips a whole term per rejection, in either log (rule 12)', () => {
    const cases = [
      {
        leaderTerms: [1, 3, 3, 3, 4, 4, 4, 4],
        followerTerms: [1, 1, 1, 1, 2, 2],
        maxRejections: 1,
      },
      {
        leaderTerms: [1, 2, 2, 2, 2, 2, 2, 2],
        followerTerms: [1, 2, 2, 3, 3, 4, 4, 4],
        maxRejections: 1,
      },
      {
        leaderTerms: [1, 1, 1, 3, 3, 3, 5, 5],
        followerTerms: [1, 2, 2, 2, 4, 4, 4],
        maxRejections: 3,
      },
    ];
    for (const { leaderTerms, followerTerms, maxRejections } of cases) {
      const node = new Replication(1, [1, 2, 3], {
        entries: logOf(...leaderTerms),
        commit: 0,
        applied: 0,
      });
      const follower = startFollower(logOf(...followerTerms));
      const sent = exchangeMessages(node.becomeLeader(6), node, follower);
      expect(follower.entries, `Log of the follower that had terms ${followerTerms}`).toEqual(
        node.entries,
      );
      expect(
        countRejections(sent),
        `Rejections until the logs with terms ${leaderTerms} and ${followerTerms} match (at most ${maxRejections})`,
      ).toBeLessThanOrEqual(maxRejections);
    }
  });

  for (const { name, terms } of figure7.followers)
    it(`repairs the log of Figure 7's follower ${name}`, () => {
      const node = new Replication(1, [1, 2, 3], {
        entries: logOf(...figure7.leader),
        commit: 0,
        applied: 0,
      });
      const follower = startFollower(logOf(...terms));
      const sent = exchangeMessages(node.becomeLeader(8), node, follower);
      expect(termsOf(follower.entries), `Terms of the follower, which were ${terms}`).toEqual([
        ...figure7.leader,
        8,
      ]);
      expect(follower.entries, 'Log of the follower, compared with the leader’s').toEqual(
        node.entries,
      );
      expect(countRejections(sent), 'Rejections before the logs match').toBeLessThanOrEqual(1);
    });
}
