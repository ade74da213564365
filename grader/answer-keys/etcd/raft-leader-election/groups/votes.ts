import type { LogEnd } from 'course/kit';
import { expect, it } from 'vitest';
import { expectLives } from '../lives.ts';
import {
  answer,
  candidate,
  emptyLog,
  expectStanding,
  follower,
  GrowingLog,
  nodeAfter,
  pass,
  patience,
  standing,
  start,
  ticksWith,
  voteRequest,
} from '../nodes.ts';
import { expectNewWait, expectOldWait } from '../waits.ts';

const mine = { lastIndex: 4, lastTerm: 3 };

const ends: readonly (readonly [string, LogEnd, boolean])[] = [
  ['the same last entry', { lastIndex: 4, lastTerm: 3 }, true],
  ['a longer log of the same last term', { lastIndex: 5, lastTerm: 3 }, true],
  ['a shorter log of the same last term', { lastIndex: 3, lastTerm: 3 }, false],
  ['a later last term, longer', { lastIndex: 6, lastTerm: 4 }, true],
  ['a later last term, although shorter', { lastIndex: 1, lastTerm: 4 }, true],
  ['an earlier last term', { lastIndex: 4, lastTerm: 2 }, false],
  ['an earlier last term, although longer', { lastIndex: 9, lastTerm: 2 }, false],
  ['an empty log', emptyLog, false],
];

function expectVotes(wanted: boolean): void {
  const chosen = ends.filter(([, , up]) => up === wanted);
  const options = { log: mine, hardState: { term: 5, vote: 0 } };
  const lives = chosen.map(([, end]) => ({ options, calls: [voteRequest(2, 5, end)] }));
  expectLives(lives, ({ gave, standing: { vote } }, i) => {
    const told = `A candidate with ${chosen[i]![0]} asks a node whose log ends with entry 4 of term 3`;
    expect(gave, told).toEqual([[answer(2, 5, !wanted)]]);
    expect(vote, `The vote afterwards. ${told}`).toBe(wanted ? 2 : 0);
  });
}

/** Rules 4 to 6, and what a restart (rule 1) has to do with them. */
export function votes(): void {
  it('a node votes for the first that asks, and says so (rule 4)', () => {
    const node = follower();
    expect(node.step(voteRequest(3, 1))).toEqual([answer(3, 1, false)]);
    expectStanding(node, { role: 'follower', vote: 3 }, 'After voting for node 3');
  });

  it('it refuses every other candidate of that term (rule 4)', () => {
    const node = follower({}, voteRequest(3, 1));
    expect(node.step(voteRequest(2, 1)), 'The answer to node 2 after a vote for node 3').toEqual([
      answer(2, 1, true),
    ]);
    expectStanding(node, { vote: 3 }, 'The vote stays with node 3');
  });

  it('the same candidate gets its vote again: the first answer may be lost (rule 4)', () => {
    const node = follower({}, voteRequest(3, 1));
    expect(
      node.step(voteRequest(3, 1)),
      'The answer to the second request of node 3, which has the vote already',
    ).toEqual([answer(3, 1, false)]);
  });

  it('a candidate refuses all others: it has voted for itself (rule 4)', () => {
    const node = candidate();
    const request = voteRequest(2, 1, { lastIndex: 9, lastTerm: 1 });
    const what = 'The answer of a candidate of term 1 to a node with a longer log';
    expect(node.step(request), what).toEqual([answer(2, 1, true)]);
    expectStanding(node, { role: 'candidate', vote: 1 }, 'After refusing node 2');
  });

  it('a vote does not make the candidate the leader (rule 4)', () => {
    expectStanding(follower({}, voteRequest(3, 1)), { leader: 0 }, 'After voting for node 3');
  });

  it('a node with an empty log votes for a candidate with entries (rule 5)', () => {
    const request = voteRequest(3, 1, { lastIndex: 2, lastTerm: 1 });
    expect(follower().step(request), 'rule 5').toEqual([answer(3, 1, false)]);
  });

  it('a candidate whose log is at least as up to date gets the vote: the later last term, or else the longer log (rule 5)', () => {
    expectVotes(true);
  });

  it('a candidate whose log is behind is refused: an earlier last term, or else a shorter log (rule 5)', () => {
    expectVotes(false);
  });

  it('terms and indexes are numbers, not texts: 9 comes before 10 (rule 5)', () => {
    const term = 5_000_000_000;
    const options = { log: { lastIndex: 9, lastTerm: 9 }, hardState: { term, vote: 0 } };
    const requests = [
      { lastIndex: 1, lastTerm: 10 },
      { lastIndex: 1, lastTerm: 3_000_000_000 },
      { lastIndex: 10, lastTerm: 9 },
      { lastIndex: 3_000_000_000, lastTerm: 9 },
      { lastIndex: 5_000_000, lastTerm: 8 },
    ];
    const lives = requests.map((end) => ({ options, calls: [voteRequest(2, term, end)] }));
    expectLives(lives, ({ gave }, i) => {
      const { lastIndex, lastTerm } = requests[i]!;
      const what = `To a log that ends with entry ${lastIndex} of term ${lastTerm}; the own log ends with entry 9 of term 9`;
      expect(gave, what).toEqual([[answer(2, term, lastTerm < 9)]]);
    });
  });

  it('a node looks at its own log as it is when the request arrives (rules 4 and 5)', () => {
    const log = new GrowingLog();
    const node = start({ log, hardState: { term: 5, vote: 0 } });
    log.end = mine;
    const what =
      'The own log was empty when the node started, and ends with entry 4 of term 3. Asked with';
    expect(node.step(voteRequest(2, 5)), `${what} an empty log`).toEqual([answer(2, 5, true)]);
    expect(node.step(voteRequest(3, 5, mine)), `${what} the same`).toEqual([answer(3, 5, false)]);
    log.end = { lastIndex: 5, lastTerm: 5 };
    const late =
      'The own log has grown to entry 5 of term 5. Asked again with entry 4 of term 3, rule 4';
    expect(node.step(voteRequest(3, 5, mine)), late).toEqual([answer(3, 5, true)]);
  });

  it('a node that has refused a log that is behind can still vote for another (rule 4)', () => {
    const node = nodeAfter({ log: mine, hardState: { term: 5, vote: 0 } }, voteRequest(2, 5));
    expect(
      node.step(voteRequest(3, 5, mine)),
      'The answer to node 3; node 2, refused before, has no vote',
    ).toEqual([answer(3, 5, false)]);
  });

  it('a node that was stopped right after its vote does not vote for another (rules 1 and 4)', () => {
    const { term, vote } = standing(follower({}, voteRequest(3, 1)));
    const again = start({ hardState: { term, vote } });
    const what = 'Before the restart it voted for node 3. Its answer now to node';
    expect(again.step(voteRequest(2, 1)), `${what} 2`).toEqual([answer(2, 1, true)]);
    expect(again.step(voteRequest(3, 1)), `${what} 3`).toEqual([answer(3, 1, false)]);
  });

  it('a vote for a node with a long id is kept as it is, also after a restart (rules 1 and 4)', () => {
    const long = 2 ** 32 + 2;
    const voters = [1, 2, long];
    const { term, vote } = standing(follower({ voters }, voteRequest(long, 1)));
    expect(vote, 'The vote, rule 4').toBe(long);
    const again = start({ voters, hardState: { term, vote } });
    expectStanding(again, { vote: long }, 'After a restart, rule 1');
  });

  it('a candidate that was stopped is a follower after that, and keeps the vote for itself (rules 1 and 4)', () => {
    const { term, vote } = standing(candidate());
    const again = start({ hardState: { term, vote } });
    const now = { role: 'follower', term: 1, vote: 1, leader: 0 } as const;
    expectStanding(again, now, 'After the restart of a candidate of term 1');
    expect(again.step(voteRequest(2, 1)), 'Its answer now to node 2').toEqual([answer(2, 1, true)]);
  });

  const termOne = { hardState: { term: 1, vote: 0 } };

  it('a node that gives its vote starts a new wait (rule 6)', () => {
    const calls = [...pass(4), voteRequest(2, 1)];
    expectNewWait({ options: termOne, calls }, 'a node gave its vote');
  });

  it('also when it gives the same candidate its vote again (rule 6)', () => {
    const calls = [voteRequest(2, 1), ...pass(4), voteRequest(2, 1)];
    expectNewWait({ options: termOne, calls }, 'a node gave the same candidate its vote again');
  });

  it('a node that refuses its vote goes on with its old wait (rules 4 and 6)', () => {
    const log = { lastIndex: 4, lastTerm: 1 };
    const refusals = ticksWith(patience, voteRequest(2, 1));
    expectOldWait(
      [
        [
          'a node that has voted for node 3 and refuses node 2',
          { options: termOne, calls: [voteRequest(3, 1, log), ...refusals] },
        ],
        [
          'a node that refuses a candidate whose log is behind',
          { options: { ...termOne, log }, calls: refusals },
        ],
      ],
      'MsgVote of term 2',
    );
  });
}
