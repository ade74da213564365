import { expect, it } from 'vitest';
import { Replication } from '#exercise/etcd/raft-log-replication';
import { attachCalls, copyBack } from '#suite';
import {
  app,
  empty,
  entriesFrom,
  expectMessages,
  expectTaken,
  logOf,
  refuse,
} from '../messages.ts';
import { startFollower } from '../nodes.ts';

/** Rules 2 to 4. */
export function following(): void {
  it('the first entries are taken by an empty log (rules 2 to 4)', () => {
    const node = startFollower();
    const answer = node.step(app({ index: 0, logTerm: 0, entries: logOf(5, 5) }));
    expectTaken(answer, 2, 'The answer to two entries from the beginning');
    expect(node.entries, 'Entries').toEqual(logOf(5, 5));
  });

  it('entries are taken when the one before them is the same here (rules 2 to 4)', () => {
    const node = startFollower(logOf(1, 4));
    const answer = node.step(app({ index: 2, logTerm: 4, entries: entriesFrom(3, 4, 5) }));
    expectTaken(answer, 4, 'The answer to two entries after index 2 of term 4');
    expect(node.entries, 'Entries').toEqual(logOf(1, 4, 4, 5));
  });

  it('nothing is taken when the log ends before them: no gap, ever (rule 2)', () => {
    const node = startFollower(logOf(1, 4));
    const answer = node.step(app({ index: 3, logTerm: 4, entries: entriesFrom(4, 5) }));
    expectMessages(
      answer,
      [refuse(3, 2, 4)],
      'The answer to an entry after index 3, where the log ends at 2',
    );
    expect(node.entries, 'Entries').toEqual(logOf(1, 4));
  });

  it('nothing is taken when the entry before them is of another term, and nothing is cut (rule 2)', () => {
    const node = startFollower(logOf(1, 2, 2));
    const answer = node.step(app({ index: 2, logTerm: 4, entries: entriesFrom(3, 4) }));
    expectMessages(
      answer,
      [refuse(2, 2, 2)],
      'The answer to an entry after index 2 of term 4, where index 2 is of term 2',
    );
    expect(node.entries, 'Entries').toEqual(logOf(1, 2, 2));
  });

  it('an entry of another term goes, with all that follow it (rule 3)', () => {
    const node = startFollower(logOf(1, 2, 2, 2));
    const answer = node.step(app({ index: 1, logTerm: 1, entries: entriesFrom(2, 4) }));
    expectTaken(answer, 2, 'The answer to an entry that is not the one at index 2');
    expect(node.entries, 'Entries').toEqual(logOf(1, 4));
  });

  it('what is the same stays, what is not is replaced, the rest is added (rule 3)', () => {
    const node = startFollower(logOf(1, 1, 2, 2));
    const entries = entriesFrom(2, 1, 3, 3, 5);
    const answer = node.step(app({ index: 1, logTerm: 1, entries }));
    expectTaken(answer, 5, 'The answer to entries 2 to 5, the first of which is there already');
    expect(node.entries, 'Entries').toEqual(logOf(1, 1, 3, 3, 5));
  });

  it('the last entry alone can be another one, also in a log of the same length (rule 3)', () => {
    const node = startFollower(logOf(1, 1, 4));
    const answer = node.step(app({ index: 1, logTerm: 1, entries: entriesFrom(2, 1, 3) }));
    expectTaken(answer, 3, 'The answer to entries 2 and 3, of which 2 is there');
    expect(node.entries, 'Entries').toEqual(logOf(1, 1, 3));
  });

  it('the term tells entries apart, and not the data, also at the end of a long append (rule 3)', () => {
    const same = logOf(...Array(120).fill(1));
    attachCalls(() => [
      'new Replication: node 2, with 120 entries of term 1 and entry 121 of term 2, with data ""',
      'step(MsgApp): the same 120 entries, and entry 121 of term 5, with data ""',
    ]);
    const node = startFollower([...same, empty(121, 2)]);
    node.step(app({ index: 0, logTerm: 0, entries: [...same, empty(121, 5)] }));
    expect(node.lastTerm, 'Term of entry 121, rule 3').toBe(5);
  });

  it('the next leader can send other entries for the same place (rule 3)', () => {
    const node = startFollower(logOf(1));
    node.step(app({ index: 1, logTerm: 1, entries: entriesFrom(2, 5) }));
    node.step(app({ from: 3, term: 6, index: 1, logTerm: 1, entries: entriesFrom(2, 6) }));
    expect(node.entries, 'Entries after the append of term 6, rule 3').toEqual(logOf(1, 6));
  });

  it('an old append whose entries are all there cuts nothing (rule 3)', () => {
    const node = startFollower();
    node.step(app({ index: 0, logTerm: 0, entries: logOf(5, 5, 5) }));
    const answer = node.step(app({ index: 0, logTerm: 0, entries: logOf(5) }));
    expectTaken(answer, 1, 'The answer to an append that was overtaken by a longer one');
    expect(node.entries, 'Entries after the overtaken append').toEqual(logOf(5, 5, 5));
  });

  it('an append without entries cuts nothing (rule 3)', () => {
    const node = startFollower(logOf(1, 5, 5));
    const answer = node.step(app({ index: 1, logTerm: 1 }));
    expectTaken(answer, 1, 'The answer to an append without entries after index 1');
    expect(node.entries, 'Entries').toEqual(logOf(1, 5, 5));
  });

  it('an append that comes twice is taken once and answered twice (rules 3 and 4)', () => {
    const node = startFollower(logOf(1));
    const twice = app({ index: 1, logTerm: 1, entries: entriesFrom(2, 5) });
    expectTaken(node.step(twice), 2, 'The answer when it came first');
    expectTaken(node.step(twice), 2, 'The answer when it came again');
    expect(node.entries, 'Entries').toEqual(logOf(1, 5));
  });

  it('the message stays as it is (rule 4)', () => {
    const message = app({ index: 0, logTerm: 0, entries: logOf(5, 5) });
    const { args } = copyBack([startFollower(logOf(1)), 'step'], message);
    expect(args, 'The MsgApp after the call').toEqual([message]);
  });

  it('an append that overlaps the log adds only what is new (rule 3)', () => {
    const node = startFollower(logOf(1, 5, 5));
    const answer = node.step(app({ index: 1, logTerm: 1, entries: entriesFrom(2, 5, 5, 5) }));
    expectTaken(answer, 4, 'The answer to entries 2 to 4, of which 2 and 3 are there');
    expect(node.entries, 'Entries').toEqual(logOf(1, 5, 5, 5));
  });

  it('the answer names the last entry of the message, and not that of the log (rule 4)', () => {
    const node = startFollower(logOf(1, 2, 3, 3));
    const answer = node.step(app({ index: 1, logTerm: 1, entries: entriesFrom(2, 2) }));
    expectTaken(answer, 2, 'The answer of a log with 4 entries, of which 2 are checked');
  });

  it('before the first entry all logs agree (rule 2)', () => {
    const node = startFollower(logOf(1, 2));
    const answer = node.step(app({ index: 0, logTerm: 0, entries: logOf(3) }));
    expectTaken(answer, 1, 'The answer to a log sent from its beginning');
    expect(node.entries, 'Entries').toEqual(logOf(3));
  });

  it('an append that begins before the commit index is one like any other (rules 2 and 3)', () => {
    const node = startFollower(logOf(1, 1, 5), 3);
    const answer = node.step(app({ index: 1, logTerm: 1, entries: entriesFrom(2, 1) }));
    expectTaken(answer, 2, 'The answer to entries up to 2, where 3 is committed');
    expect(node.entries, 'Entries').toEqual(logOf(1, 1, 5));
  });

  it("an answer goes back to the sender, in the message's term (rule 4)", () => {
    const node = new Replication(3, [1, 3, 4]);
    const back = { from: 3, to: 4, term: 9 };
    const from4 = { from: 4, to: 3, term: 9 };
    expect(
      node.step(app({ ...from4, index: 0, logTerm: 0 })),
      'The answer to node 4 in term 9',
    ).toMatchObject([{ ...back, reject: false, index: 0 }]);
    expectMessages(
      node.step(app({ ...from4, index: 1, logTerm: 9 })),
      [refuse(1, 0, 0, back)],
      'The refusal to node 4 in term 9',
    );
  });
}
