import type { Entry, Message } from 'course/kit';
import { expect, it } from 'vitest';
import { Replication } from '#exercise/etcd/raft-log-replication';
import { callAll } from '#suite';
import { agree, figure7, refusals } from '../figures.ts';
import {
  accept,
  app,
  empty,
  entriesFrom,
  expectMessages,
  logOf,
  refuse,
  showLife,
  termsOf,
} from '../messages.ts';
import { startFollower, startLeader } from '../nodes.ts';

/** Node 1 of five, so that one answer commits nothing. */
const ofFive = (entries: Entry[], commit = 0) => startLeader(entries, commit, [1, 2, 3, 4, 5]);
const sentTo2 = (messages: Message[]) => messages.filter(({ to }) => to === 2);

/** Rules 10 to 12. */
export function peers(): void {
  it('after an answer, the next MsgApp begins after the entries that were taken (rule 10)', () => {
    const node = ofFive([]);
    node.step(accept(1));
    const entry = { index: 2, term: 5, data: 'x' };
    expectMessages(
      sentTo2(node.propose('x')),
      [app({ index: 1, logTerm: 5, entries: [entry] })],
      'Sent to node 2, which has taken entry 1',
    );
  });

  it('a peer that has answered and still lacks entries gets them at once (rule 11)', () => {
    const node = ofFive([]);
    node.propose('x');
    const entry = { index: 2, term: 5, data: 'x' };
    expectMessages(
      node.step(accept(1)),
      [app({ index: 1, logTerm: 5, entries: [entry] })],
      'Sent because node 2 has taken entry 1 of 2',
    );
  });

  it('a peer that has everything gets nothing (rule 11)', () => {
    const node = ofFive([]);
    node.propose('x');
    expectMessages(node.step(accept(2)), [], 'Sent because node 2 has taken both entries');
  });

  it('an answer can tell of less than the leader has guessed (rule 10)', () => {
    const node = ofFive(logOf(1, 1));
    expectMessages(
      node.step(accept(1)),
      [app({ index: 1, logTerm: 1, entries: [...entriesFrom(2, 1), empty(3, 5)] })],
      'Sent because node 2 has taken entry 1 of 3, rule 10',
    );
  });

  it('each peer has its own match and next (rule 10)', () => {
    const node = ofFive(logOf(1));
    node.step(accept(2));
    node.step(refuse(1, 0, 0, { from: 4 }));
    expectMessages(
      node.step(showLife(3)),
      [app({ to: 3, index: 1, logTerm: 1, entries: [empty(2, 5)] })],
      'Sent to node 3, after answers of the nodes 2 and 4',
    );
  });

  it('an old answer is ignored, also when it tells of less (rule 10)', () => {
    const node = ofFive([]);
    node.propose('x');
    node.step(accept(2));
    node.propose('y');
    expectMessages(node.step(accept(2)), [], 'Sent because of the same answer again');
    expectMessages(node.step(accept(1)), [], 'Sent because of an answer that was overtaken');
    const entry = { index: 4, term: 5, data: 'z' };
    expectMessages(
      sentTo2(node.propose('z')),
      [app({ index: 2, logTerm: 5, entries: [{ index: 3, term: 5, data: 'y' }, entry] })],
      'Sent to node 2, which still has entries 1 and 2',
    );
  });

  it('a refusal takes the leader back to what its hint names (rule 12)', () => {
    const node = ofFive(logOf(1, 1, 1));
    expectMessages(
      node.step(refuse(3, 1, 1)),
      [app({ index: 1, logTerm: 1, entries: [...entriesFrom(2, 1, 1), empty(4, 5)] })],
      'Sent to node 2, whose log ends at index 1',
    );
  });

  it('and further, if its own entries there are of a later term than the hint (rule 12)', () => {
    const node = ofFive(logOf(1, 3, 3, 3, 4, 4, 4));
    expectMessages(
      node.step(refuse(7, 6, 2)),
      [
        app({
          index: 1,
          logTerm: 1,
          entries: [...entriesFrom(2, 3, 3, 3, 4, 4, 4), empty(8, 5)],
        }),
      ],
      'Sent to node 2, which has term 2 at index 6: from index 2 on the leader has terms 3 and 4',
    );
  });

  it('a peer whose log shares nothing gets the whole log (rule 12)', () => {
    const node = ofFive(logOf(1, 1));
    expectMessages(
      node.step(refuse(2, 0, 0)),
      [app({ index: 0, logTerm: 0, entries: [...logOf(1, 1), empty(3, 5)] })],
      'Sent to node 2, whose log is empty',
    );
  });

  it('a refusal goes on from where the last one ended (rule 12)', () => {
    const node = ofFive(logOf(1, 2, 3, 4));
    node.step(refuse(4, 3, 3));
    expectMessages(
      node.step(refuse(3, 2, 1)),
      [app({ index: 1, logTerm: 1, entries: [...entriesFrom(2, 2, 3, 4), empty(5, 5)] })],
      'Sent to node 2, which has refused index 3 as well',
    );
  });

  it('a refusal of something not asked last is old and ignored (rule 12)', () => {
    const node = ofFive(logOf(1, 1, 1, 1));
    node.step(refuse(4, 2, 1));
    expectMessages(node.step(refuse(4, 2, 1)), [], 'Sent because of the same refusal again');
    expectMessages(node.step(refuse(1, 0, 0)), [], 'Sent because of a refusal never asked for');
    const entries = [...entriesFrom(3, 1, 1), empty(5, 5)];
    expectMessages(
      node.step(showLife()),
      [app({ index: 2, logTerm: 1, entries })],
      'Sent to node 2 after the ignored refusals: the same as before them',
    );
  });

  it('a refusal of what the peer has taken meanwhile is old and ignored (rule 12)', () => {
    const node = ofFive(logOf(1, 1));
    node.step(accept(2));
    expectMessages(
      node.step(refuse(2, 1, 1)),
      [],
      'Sent because of a refusal of index 2, which node 2 has taken',
    );
    expectMessages(
      node.step(showLife()),
      [app({ index: 2, logTerm: 1, entries: [empty(3, 5)] })],
      'Sent to node 2, which has taken 2 entries',
    );
  });

  it('a peer that answers a heartbeat and lacks entries gets them again (rule 11)', () => {
    const node = ofFive(logOf(1));
    expectMessages(
      node.step(showLife()),
      [app({ index: 1, logTerm: 1, entries: [empty(2, 5)] })],
      'Sent to node 2, which lives and has not answered the append',
    );
    node.step(accept(2));
    expectMessages(node.step(showLife()), [], 'Sent to node 2, which has everything');
  });

  it('a leader goes back as often as a peer refuses (rule 12)', () => {
    const terms = Array.from({ length: 12 }, (_, i) => i + 1);
    const node = new Replication(1, [1, 2, 3], { entries: logOf(...terms), commit: 0, applied: 0 });
    node.becomeLeader(13);
    const refused = terms.toReversed().map((at) => refuse(at, at - 1, at - 1, { term: 13 }));
    const gave = callAll(refused.map((each) => ({ on: node, method: 'step', args: [each] })));
    const indexes = (gave as Message[][]).flat().map((sent) => 'index' in sent && sent.index);
    const what = 'index of each MsgApp after refusals of the indexes 12 down to 1, rule 12';
    expect(indexes, what).toEqual(refused.map(({ rejectHint }) => rejectHint));
  });

  it('a node that is no voter gets no answer', () => {
    const node = ofFive(logOf(1));
    expectMessages(node.step(accept(1, { from: 9 })), [], 'Sent to node 9, a stranger');
    expectMessages(node.step(refuse(1, 0, 0, { from: 9 })), [], 'Sent to node 9, a stranger');
    expectMessages(node.step(showLife(9)), [], 'Sent to node 9, a stranger');
  });

  it('a node that was leader before its restart does not lead after it', () => {
    const node = new Replication(1, [1, 2, 3], { entries: logOf(5), commit: 0, applied: 0 });
    expectMessages(node.step(showLife()), [], 'Sent because of an answer to a heartbeat');
  });

  it('a node that does not lead any more ignores answers', () => {
    const node = startLeader(logOf(1));
    node.becomeFollower(6, 0);
    const late = { term: 6 };
    expectMessages(
      node.step(refuse(1, 0, 0, late)),
      [],
      'Sent because of a refusal, which told of term 6',
    );
    expectMessages(
      node.step({ ...showLife(), term: 6 }),
      [],
      'Sent because of a late sign of life',
    );
    expect(node.commit, 'Commit index').toBe(0);
  });

  it('one refusal skips a whole term, on either side (rule 12)', () => {
    const cases = [
      { leads: [1, 3, 3, 3, 4, 4, 4, 4], follows: [1, 1, 1, 1, 2, 2], most: 1 },
      { leads: [1, 2, 2, 2, 2, 2, 2, 2], follows: [1, 2, 2, 3, 3, 4, 4, 4], most: 1 },
      { leads: [1, 1, 1, 3, 3, 3, 5, 5], follows: [1, 2, 2, 2, 4, 4, 4], most: 3 },
    ];
    for (const { leads, follows, most } of cases) {
      const node = new Replication(1, [1, 2, 3], {
        entries: logOf(...leads),
        commit: 0,
        applied: 0,
      });
      const other = startFollower(logOf(...follows));
      const sent = agree(node.becomeLeader(6), node, other);
      expect(other.entries, `Log of the follower that had terms ${follows}`).toEqual(node.entries);
      expect(
        refusals(sent),
        `Refusals until logs of terms ${leads} and ${follows} agree: at most ${most}`,
      ).toBeLessThanOrEqual(most);
    }
  });

  for (const { name, terms } of figure7.followers)
    it(`Figure 7 ${name}: it ends with the leader's log`, () => {
      const node = new Replication(1, [1, 2, 3], {
        entries: logOf(...figure7.leader),
        commit: 0,
        applied: 0,
      });
      const other = startFollower(logOf(...terms));
      const sent = agree(node.becomeLeader(8), node, other);
      expect(termsOf(other.entries), `Terms of the follower, which were ${terms}`).toEqual([
        ...figure7.leader,
        8,
      ]);
      expect(other.entries, 'Log of the follower, compared with the leader’s').toEqual(
        node.entries,
      );
      expect(refusals(sent), 'Refusals before they agree').toBeLessThanOrEqual(1);
    });
}
