import { expect, it } from 'vitest';
import { Replication } from '#exercise/etcd/raft-log-replication';
import { attachCalls, copyBack } from '#suite';
import {
  appendRejected,
  emptyEntry,
  entriesFrom,
  expectAccepted,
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
    expectAccepted(response, 2, 'The response to two entries at the start of the log');
    expect(node.entries, 'Entries').toEqual(logOf(5, 5));
  });

  it('accepts entries when the preceding entry matches (rules 2 to 4)', () => {
    const node = startFollower(logOf(1, 4));
    const response = node.step(msgApp({ index: 2, logTerm: 4, entries: entriesFrom(3, 4, 5) }));
    expectAccepted(response, 4, 'The response to two entries after index 2 of term 4');
    expect(node.entries, 'Entries').toEqual(logOf(1, 4, 4, 5));
  });

  it('rejects entries that would leave a gap in the log (rule 2)', () => {
    const node = startFollower(logOf(1, 4));
    const response = node.step(msgApp({ index: 3, logTerm: 4, entries: entriesFrom(4, 5) }));
    expectMessages(
      response,
      [appendRejected(3, 2, 4)],
      'The response to an entry after index 3, where the log ends at 2',
    );
    expect(node.entries, 'Entries').toEqual(logOf(1, 4));
  });

  it('rejects entries, without truncating, when the preceding entry has a different term (rule 2)', () => {
    const node = startFollower(logOf(1, 2, 2));
    const response = node.step(msgApp({ index: 2, logTerm: 4, entries: entriesFrom(3, 4) }));
    expectMessages(
      response,
      [appendRejected(2, 2, 2)],
      'The response to an entry after index 2 of term 4, when index 2 has term 2',
    );
    expect(node.entries, 'Entries').toEqual(logOf(1, 2, 2));
  });

  it('removes a conflicting entry and everything after it (rule 3)', () => {
    const node = startFollower(logOf(1, 2, 2, 2));
    const response = node.step(msgApp({ index: 1, logTerm: 1, entries: entriesFrom(2, 4) }));
    expectAccepted(response, 2, 'The response to an entry that conflicts with the one at index 2');
    expect(node.entries, 'Entries').toEqual(logOf(1, 4));
  });

  it('keeps matching entries, replaces conflicting ones and appends the rest (rule 3)', () => {
    const node = startFollower(logOf(1, 1, 2, 2));
    const entries = entriesFrom(2, 1, 3, 3, 5);
    const response = node.step(msgApp({ index: 1, logTerm: 1, entries }));
    expectAccepted(response, 5, 'The response to entries 2 to 5, when the log already has entry 2');
    expect(node.entries, 'Entries').toEqual(logOf(1, 1, 3, 3, 5));
  });

  it('replaces a conflicting last entry, even in a log of the same length (rule 3)', () => {
    const node = startFollower(logOf(1, 1, 4));
    const response = node.step(msgApp({ index: 1, logTerm: 1, entries: entriesFrom(2, 1, 3) }));
    expectAccepted(
      response,
      3,
      'The response to entries 2 and 3, when the log already has entry 2',
    );
    expect(node.entries, 'Entries').toEqual(logOf(1, 1, 3));
  });

  it('compares entries by term rather than data, even at the end of a long append (rule 3)', () => {
    const same = logOf(...Array(120).fill(1));
    attachCalls(() => [
      'new Replication: node 2, with 120 entries of term 1 and entry 121 of term 2, with data ""',
      'step(MsgApp): the same 120 entries, and entry 121 of term 5, with data ""',
    ]);
    const node = startFollower([...same, emptyEntry(121, 2)]);
    node.step(msgApp({ index: 0, logTerm: 0, entries: [...same, emptyEntry(121, 5)] }));
    expect(node.lastTerm, 'Term of entry 121, rule 3').toBe(5);
  });

  it('accepts different entries for the same index from the next leader (rule 3)', () => {
    const node = startFollower(logOf(1));
    node.step(msgApp({ index: 1, logTerm: 1, entries: entriesFrom(2, 5) }));
    node.step(msgApp({ from: 3, term: 6, index: 1, logTerm: 1, entries: entriesFrom(2, 6) }));
    expect(node.entries, 'Entries after the append from term 6, rule 3').toEqual(logOf(1, 6));
  });

  it("doesn't truncate on a stale append whose entries it already has (rule 3)", () => {
    const node = startFollower();
    node.step(msgApp({ index: 0, logTerm: 0, entries: logOf(5, 5, 5) }));
    const response = node.step(msgApp({ index: 0, logTerm: 0, entries: logOf(5) }));
    expectAccepted(response, 1, 'The response to an append that was overtaken by a longer one');
    expect(node.entries, 'Entries after the overtaken append').toEqual(logOf(5, 5, 5));
  });

  it("doesn't truncate on an append with no entries (rule 3)", () => {
    const node = startFollower(logOf(1, 5, 5));
    const response = node.step(msgApp({ index: 1, logTerm: 1 }));
    expectAccepted(response, 1, 'The response to an append without entries after index 1');
    expect(node.entries, 'Entries').toEqual(logOf(1, 5, 5));
  });

  it('applies a duplicate append once, and responds both times (rules 3 and 4)', () => {
    const node = startFollower(logOf(1));
    const duplicate = msgApp({ index: 1, logTerm: 1, entries: entriesFrom(2, 5) });
    expectAccepted(node.step(duplicate), 2, 'The response to the first copy');
    expectAccepted(node.step(duplicate), 2, 'The response to the second copy');
    expect(node.entries, 'Entries').toEqual(logOf(1, 5));
  });

  it("doesn't modify the message (rule 4)", () => {
    const message = msgApp({ index: 0, logTerm: 0, entries: logOf(5, 5) });
    const { args } = copyBack([startFollower(logOf(1)), 'step'], message);
    expect(args, 'The MsgApp after the call').toEqual([message]);
  });

  it('adds only the new entries from an overlapping append (rule 3)', () => {
    const node = startFollower(logOf(1, 5, 5));
    const response = node.step(msgApp({ index: 1, logTerm: 1, entries: entriesFrom(2, 5, 5, 5) }));
    expectAccepted(response, 4, 'The response to entries 2 to 4, when the log already has 2 and 3');
    expect(node.entries, 'Entries').toEqual(logOf(1, 5, 5, 5));
  });

  it("responds with the message's last index, not the log's (rule 4)", () => {
    const node = startFollower(logOf(1, 2, 3, 3));
    const response = node.step(msgApp({ index: 1, logTerm: 1, entries: entriesFrom(2, 2) }));
    expectAccepted(response, 2, "The response when the message covers 2 of the log's 4 entries");
  });

  it('treats all logs as matching before the first entry (rule 2)', () => {
    const node = startFollower(logOf(1, 2));
    const response = node.step(msgApp({ index: 0, logTerm: 0, entries: logOf(3) }));
    expectAccepted(response, 1, 'The response to a log sent from the start');
    expect(node.entries, 'Entries').toEqual(logOf(3));
  });

  it('handles an append that starts before the commit index like any other (rules 2 and 3)', () => {
    const node = startFollower(logOf(1, 1, 5), 3);
    const response = node.step(msgApp({ index: 1, logTerm: 1, entries: entriesFrom(2, 1) }));
    expectAccepted(response, 2, 'The response to entries up to 2, where 3 is committed');
    expect(node.entries, 'Entries').toEqual(logOf(1, 1, 5));
  });

  it("responds to the sender, in the message's term (rule 4)", () => {
    const node = new Replication(3, [1, 3, 4]);
    const to4 = { from: 3, to: 4, term: 9 };
    const from4 = { from: 4, to: 3, term: 9 };
    expect(
      node.step(msgApp({ ...from4, index: 0, logTerm: 0 })),
      'The response to node 4 in term 9',
    ).toMatchObject([{ ...to4, reject: false, index: 0 }]);
    expectMessages(
      node.step(msgApp({ ...from4, index: 1, logTerm: 9 })),
      [appendRejected(1, 0, 0, to4)],
      'The rejection sent to node 4 in term 9',
    );
  });
}
