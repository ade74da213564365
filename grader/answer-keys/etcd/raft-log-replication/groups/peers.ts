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
  expectLog,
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
const proposedTo2 = 'Compared: the messages to node 2 from the last propose';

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
    expect(
      sentTo2(node.propose('x')),
      `Node 2 has accepted entry 1, so its next should be 2. ${proposedTo2}`,
    ).toEqual([msgApp({ index: 1, logTerm: 5, entries: [entry] })]);
  });

  it('immediately sends a responding peer the entries it is still missing (rule 11)', () => {
    const node = startLeaderOfFive([]);
    node.propose('x');
    const entry = { index: 2, term: 5, data: 'x' };
    expectMessages(
      node.step(appendAccepted(1)),
      [msgApp({ index: 1, logTerm: 5, entries: [entry] })],
      'Rules 11 and 10: The leader has 2 entries, and node 2 accepts only the first.',
    );
  });

  it('sends nothing to a peer that has everything (rule 11)', () => {
    const node = startLeaderOfFive([]);
    node.propose('x');
    expectMessages(
      node.step(appendAccepted(2)),
      [],
      'Rules 11 and 10: The leader has 2 entries, and node 2 accepts both, so its match should become 2, the end of the log.',
    );
  });

  it('handles a response that reports less than the leader assumed (rule 10)', () => {
    const node = startLeaderOfFive(logOf(1, 1));
    const sent = node.step(appendAccepted(1));
    expectMessages(
      sent,
      [msgApp({ index: 1, logTerm: 1, entries: [...entriesFrom(2, 1), emptyEntry(3, 5)] })],
      sent?.length === 0
        ? "Rules 7 and 10: The leader had 2 entries when it won, so node 2 starts with next 3 but match 0. Its acceptance of index 1 is above match, so it isn't stale."
        : 'The leader has 3 entries. Node 2 accepts entry 1, so its next should go from 3 to 2. The MsgApp then has index 1, and starts with entry 2.',
    );
  });

  it('ignores a stale response, including one with a lower index (rule 10)', () => {
    const node = startLeaderOfFive([]);
    node.propose('x');
    node.step(appendAccepted(2));
    node.propose('y');
    expectMessages(
      node.step(appendAccepted(2)),
      [],
      "A repeated acceptance is stale too. Node 2 has already accepted index 2, so its match is 2. Now it accepts index 2 again, which isn't above its match.",
    );
    expectMessages(
      node.step(appendAccepted(1)),
      [],
      'Node 2 has already accepted index 2, so its match is 2 when its acceptance of index 1 arrives.',
    );
    const entry = { index: 4, term: 5, data: 'z' };
    expect(
      sentTo2(node.propose('z')),
      `Node 2's next should still be 3 after its stale responses. ${proposedTo2}`,
    ).toEqual([
      msgApp({ index: 2, logTerm: 5, entries: [{ index: 3, term: 5, data: 'y' }, entry] }),
    ]);
  });

  it('backs up to the hinted entry after a rejection (rule 12)', () => {
    const node = startLeaderOfFive(logOf(1, 1, 1));
    expectMessages(
      node.step(appendRejected(3, 1, 1)),
      [msgApp({ index: 1, logTerm: 1, entries: [...entriesFrom(2, 1, 1), emptyEntry(4, 5)] })],
      'The leader has the terms 1, 1, 1, 5. Node 2 rejects index 3. lastUpTo(1, 1) is 1, so its next should go from 4 to 2. The MsgApp then has index 1, and starts with entry 2.',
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
      'The leader has the terms 1, 3, 3, 3, 4, 4, 4, 5. Node 2 rejects index 7. lastUpTo(6, 2) is 1, so its next should go from 8 to 2. The MsgApp then has index 1, and starts with entry 2.',
    );
  });

  it('sends the whole log to a peer that shares none of it (rule 12)', () => {
    const node = startLeaderOfFive(logOf(1, 1));
    expectMessages(
      node.step(appendRejected(2, 0, 0)),
      [msgApp({ index: 0, logTerm: 0, entries: [...logOf(1, 1), emptyEntry(3, 5)] })],
      'Node 2 rejects index 2. lastUpTo(0, 0) is 0, so its next should go from 3 to 1. The MsgApp then has index 0, and starts with entry 1.',
    );
  });

  it('continues backing up from where the last rejection left off (rule 12)', () => {
    const node = startLeaderOfFive(logOf(1, 2, 3, 4));
    node.step(appendRejected(4, 3, 3));
    expectMessages(
      node.step(appendRejected(3, 2, 1)),
      [msgApp({ index: 1, logTerm: 1, entries: [...entriesFrom(2, 2, 3, 4), emptyEntry(5, 5)] })],
      'Node 2 rejects index 4, and then index 3, so its next should go from 5 to 4 to 2. The MsgApp then has index 1, and starts with entry 2.',
    );
  });

  it('resends missing entries to a peer that responds to a heartbeat (rule 11)', () => {
    const node = startLeaderOfFive(logOf(1));
    expectMessages(
      node.step(heartbeatResponse()),
      [msgApp({ index: 1, logTerm: 1, entries: [emptyEntry(2, 5)] })],
      "Node 2 responds to a heartbeat, and has accepted neither of the leader's 2 entries.",
    );
    node.step(appendAccepted(2));
    expectMessages(
      node.step(heartbeatResponse()),
      [],
      'Node 2 responds to a heartbeat, and has accepted both entries.',
    );
  });

  it('tracks match and next separately for each peer (rule 10)', () => {
    const node = startLeaderOfFive(logOf(1));
    node.step(appendAccepted(2));
    node.step(appendRejected(1, 0, 0, { from: 4 }));
    expectMessages(
      node.step(heartbeatResponse(3)),
      [msgApp({ to: 3, index: 1, logTerm: 1, entries: [emptyEntry(2, 5)] })],
      "Rules 10 and 7: Only nodes 2 and 4 have responded to a MsgApp, so node 3's next should still be 2.",
    );
  });

  it('ignores a rejection of anything but the latest append (rule 12)', () => {
    const node = startLeaderOfFive(logOf(1, 1, 1, 1));
    node.step(appendRejected(4, 2, 1));
    const note = "A rejection of index 4 should move node 2's next to 3.";
    expectMessages(
      node.step(appendRejected(4, 2, 1)),
      [],
      `${note} Then the same rejection arrives again.`,
    );
    expectMessages(node.step(appendRejected(1, 0, 0)), [], `${note} Then it rejects index 1.`);
    const entries = [...entriesFrom(3, 1, 1), emptyEntry(5, 5)];
    expectMessages(
      node.step(heartbeatResponse()),
      [msgApp({ index: 2, logTerm: 1, entries })],
      `${note} The two later rejections are stale.`,
    );
  });

  it('ignores a rejection of entries that the peer has since accepted (rule 12)', () => {
    const node = startLeaderOfFive(logOf(1, 1));
    node.step(appendAccepted(2));
    expectMessages(
      node.step(appendRejected(2, 1, 1)),
      [],
      "Node 2 rejects index 2 after accepting it, so the index isn't above its match.",
    );
    expectMessages(
      node.step(heartbeatResponse()),
      [msgApp({ index: 2, logTerm: 1, entries: [emptyEntry(3, 5)] })],
      'Node 2 accepted index 2 before its stale rejection, so its next should still be 3.',
    );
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
    const description = 'Node 2 rejects indexes 12 down to 1. Compared: the index of each MsgApp';
    expect(indexes, description).toEqual(rejections.map(({ rejectHint }) => rejectHint));
  });

  it("sends nothing to a node that isn't a voter", () => {
    const node = startLeaderOfFive(logOf(1));
    const note = "Node 9 isn't in this.#peers, so its responses must be ignored.";
    expectMessages(node.step(appendAccepted(1, { from: 9 })), [], note);
    expectMessages(node.step(appendRejected(1, 0, 0, { from: 9 })), [], note);
    expectMessages(node.step(heartbeatResponse(9)), [], note);
  });

  it("doesn't act as the leader after a restart", () => {
    const node = new Replication(1, [1, 2, 3], { entries: logOf(5), commit: 0, applied: 0 });
    expectMessages(
      node.step(heartbeatResponse()),
      [],
      'A node that has just started has no peers, so it must ignore responses.',
    );
  });

  it('ignores responses once it is no longer the leader', () => {
    const node = startLeader(logOf(1));
    node.becomeFollower(6, 0);
    const late = { term: 6 };
    const note = 'After becomeFollower, the node has no peers, so it must ignore responses.';
    expectMessages(node.step(appendRejected(1, 0, 0, late)), [], note);
    expectMessages(node.step({ ...heartbeatResponse(), term: 6 }), [], note);
    expect(node.commit, note).toBe(0);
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
      const note = `The leader starts with the terms ${leaderTerms}, and the follower with ${followerTerms}.`;
      expectLog(follower.entries, node.entries, note);
      expect(
        countRejections(sent),
        `${note} Compared: the number of rejections`,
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
      expect(
        termsOf(follower.entries),
        `Rules 12 and 3: The follower starts with the terms ${terms}. Compared: the terms in its log afterward`,
      ).toEqual([...figure7.leader, 8]);
      expect(
        follower.entries,
        "Rules 9 and 3. Compared: the follower's log, against the leader's",
      ).toEqual(node.entries);
      expect(
        countRejections(sent),
        'Rule 12. Compared: the number of rejections',
      ).toBeLessThanOrEqual(1);
    });
}
