import { expect, it } from 'vitest';
import { Replication } from '#exercise/etcd/raft-log-replication';
import { attachCalls, copyBack } from '#suite';
import {
  appendRejected,
  emptyEntry,
  entriesFrom,
  expectAccepted,
  expectLog,
  expectMessages,
  logOf,
  msgApp,
} from '../messages.ts';
import { startFollower } from '../nodes.ts';

/**
 * Tests how a Raft follower handles an append, or MsgApp (rules 2 to 4 of the exercise's brief).
 * Its `index` and `logTerm` identify the entry just before the new ones. `logOf(1, 4)` is a log
 * with entries from terms 1 and 4, and `entriesFrom(3, 4, 5)` has terms 4 and 5 starting at index
 * 3. `appendRejected` takes the rejected index, then the index and term of an entry that may match.
 */
export function testFollowing(): void {
  it('accepts the first entries into an empty log (rules 2 to 4)', () => {
    const node = startFollower();
    const response = node.step(msgApp({ index: 0, logTerm: 0, entries: logOf(5, 5) }));
    const note = 'The log is empty, and the MsgApp has entries 1 and 2.';
    expectAccepted(response, 2, note);
    expectLog(node.entries, logOf(5, 5), `Rule 3: ${note}`);
  });

  it('accepts entries when the preceding entry matches (rules 2 to 4)', () => {
    const node = startFollower(logOf(1, 4));
    const response = node.step(msgApp({ index: 2, logTerm: 4, entries: entriesFrom(3, 4, 5) }));
    const note = 'The log has the terms 1, 4. The MsgApp has index 2, logTerm 4 and two entries.';
    expectAccepted(response, 4, note);
    expectLog(node.entries, logOf(1, 4, 4, 5), `Rule 3: ${note}`);
  });

  it('rejects entries that would leave a gap in the log (rule 2)', () => {
    const node = startFollower(logOf(1, 4));
    const response = node.step(msgApp({ index: 3, logTerm: 4, entries: entriesFrom(4, 5) }));
    const note = 'The log ends at index 2, so a MsgApp with index 3 should be rejected.';
    expectMessages(response, [appendRejected(3, 2, 4)], note);
    expectLog(node.entries, logOf(1, 4), note);
  });

  it('rejects entries, without truncating, when the preceding entry has a different term (rule 2)', () => {
    const node = startFollower(logOf(1, 2, 2));
    const response = node.step(msgApp({ index: 2, logTerm: 4, entries: entriesFrom(3, 4) }));
    const note = 'Entry 2 has term 2, so a MsgApp with index 2 and logTerm 4 should be rejected.';
    expectMessages(response, [appendRejected(2, 2, 2)], note);
    expectLog(node.entries, logOf(1, 2, 2), note);
  });

  it('removes a conflicting entry and everything after it (rule 3)', () => {
    const node = startFollower(logOf(1, 2, 2, 2));
    const response = node.step(msgApp({ index: 1, logTerm: 1, entries: entriesFrom(2, 4) }));
    const note = 'The log has the terms 1, 2, 2, 2, and the MsgApp has entry 2 of term 4.';
    expectAccepted(response, 2, note);
    expectLog(node.entries, logOf(1, 4), note);
  });

  it('keeps matching entries, replaces conflicting ones and appends the rest (rule 3)', () => {
    const node = startFollower(logOf(1, 1, 2, 2));
    const entries = entriesFrom(2, 1, 3, 3, 5);
    const response = node.step(msgApp({ index: 1, logTerm: 1, entries }));
    const note = 'The log has the terms 1, 1, 2, 2. Entries 2 to 5 arrive with terms 1, 3, 3, 5.';
    expectAccepted(response, 5, note);
    expectLog(node.entries, logOf(1, 1, 3, 3, 5), note);
  });

  it('replaces a conflicting last entry, even in a log of the same length (rule 3)', () => {
    const node = startFollower(logOf(1, 1, 4));
    const response = node.step(msgApp({ index: 1, logTerm: 1, entries: entriesFrom(2, 1, 3) }));
    const note = 'The log has the terms 1, 1, 4. Entries 2 and 3 arrive with terms 1, 3.';
    expectAccepted(response, 3, note);
    expectLog(node.entries, logOf(1, 1, 3), note);
  });

  it('compares entries by term rather than data, even at the end of a long append (rule 3)', () => {
    const same = logOf(...Array(120).fill(1));
    attachCalls(() => [
      'new Replication: node 2, with 120 entries of term 1 and entry 121 of term 2, with data ""',
      'step(MsgApp): the same 120 entries, and entry 121 of term 5, with data ""',
    ]);
    const node = startFollower([...same, emptyEntry(121, 2)]);
    node.step(msgApp({ index: 0, logTerm: 0, entries: [...same, emptyEntry(121, 5)] }));
    expect(node.lastTerm, "Compared: the term of the log's last entry afterward").toBe(5);
  });

  it('accepts different entries for the same index from the next leader (rule 3)', () => {
    const node = startFollower(logOf(1));
    node.step(msgApp({ index: 1, logTerm: 1, entries: entriesFrom(2, 5) }));
    node.step(msgApp({ from: 3, term: 6, index: 1, logTerm: 1, entries: entriesFrom(2, 6) }));
    expectLog(
      node.entries,
      logOf(1, 6),
      'Entry 2 arrives with term 5, and then again with term 6.',
    );
  });

  it("responds with the message's last index, not the log's (rule 4)", () => {
    const node = startFollower(logOf(1, 2, 3, 3));
    const response = node.step(msgApp({ index: 1, logTerm: 1, entries: entriesFrom(2, 2) }));
    expectAccepted(response, 2, 'The log has 4 entries, but the MsgApp has index 1 and one entry.');
  });

  it("doesn't truncate on a stale append whose entries it already has (rule 3)", () => {
    const node = startFollower();
    node.step(msgApp({ index: 0, logTerm: 0, entries: logOf(5, 5, 5) }));
    const response = node.step(msgApp({ index: 0, logTerm: 0, entries: logOf(5) }));
    const note = 'The log has 3 entries when a stale MsgApp arrives with only the first of them.';
    expectAccepted(response, 1, note);
    expectLog(node.entries, logOf(5, 5, 5), note);
  });

  it("doesn't truncate on an append with no entries (rule 3)", () => {
    const node = startFollower(logOf(1, 5, 5));
    const response = node.step(msgApp({ index: 1, logTerm: 1 }));
    const note = 'The log has the terms 1, 5, 5. The MsgApp has index 1 and no entries.';
    expectAccepted(response, 1, `${note} It still covers the log up to 1 + 0 = 1.`);
    expectLog(node.entries, logOf(1, 5, 5), note);
  });

  it('applies a duplicate append once, and responds both times (rules 3 and 4)', () => {
    const node = startFollower(logOf(1));
    const duplicate = msgApp({ index: 1, logTerm: 1, entries: entriesFrom(2, 5) });
    const note = 'The MsgApp has index 1 and one entry, and the test sends it twice.';
    expectAccepted(node.step(duplicate), 2, note);
    expectAccepted(node.step(duplicate), 2, note);
    expectLog(node.entries, logOf(1, 5), `Rule 3: ${note}`);
  });

  it("doesn't modify the message (rule 4)", () => {
    const message = msgApp({ index: 0, logTerm: 0, entries: logOf(5, 5) });
    const { args } = copyBack([startFollower(logOf(1)), 'step'], message);
    expect(args[0], 'Compared: the MsgApp after the call').toEqual(message);
  });

  it('adds only the new entries from an overlapping append (rule 3)', () => {
    const node = startFollower(logOf(1, 5, 5));
    const response = node.step(msgApp({ index: 1, logTerm: 1, entries: entriesFrom(2, 5, 5, 5) }));
    const note = 'The log has the terms 1, 5, 5. Entries 2 to 4 arrive, all of term 5.';
    expectAccepted(response, 4, note);
    expectLog(node.entries, logOf(1, 5, 5, 5), note);
  });

  it('treats all logs as matching before the first entry (rule 2)', () => {
    const node = startFollower(logOf(1, 2));
    const response = node.step(msgApp({ index: 0, logTerm: 0, entries: logOf(3) }));
    const note = 'The log has the terms 1, 2. The MsgApp has index 0 and entry 1 of term 3.';
    expectAccepted(response, 1, note);
    expectLog(node.entries, logOf(3), `Rule 3: ${note}`);
  });

  it('handles an append that starts before the commit index like any other (rules 2 and 3)', () => {
    const node = startFollower(logOf(1, 1, 5), 3);
    const response = node.step(msgApp({ index: 1, logTerm: 1, entries: entriesFrom(2, 1) }));
    const note = 'The log has 3 committed entries, and the MsgApp repeats entry 2.';
    expectAccepted(response, 2, note);
    expectLog(node.entries, logOf(1, 1, 5), `Rule 3: ${note}`);
  });

  it("responds to the sender, in the message's term (rule 4)", () => {
    const node = new Replication(3, [1, 3, 4]);
    const to4 = { from: 3, to: 4, term: 9 };
    const from4 = { from: 4, to: 3, term: 9 };
    expect(
      node.step(msgApp({ ...from4, index: 0, logTerm: 0 })),
      'Node 3 gets a MsgApp from node 4 in term 9',
    ).toMatchObject([{ ...to4, reject: false, index: 0 }]);
    expectMessages(
      node.step(msgApp({ ...from4, index: 1, logTerm: 9 })),
      [appendRejected(1, 0, 0, to4)],
      'Rule 2: The log is empty, and the MsgApp from node 4 has index 1.',
    );
  });
}
