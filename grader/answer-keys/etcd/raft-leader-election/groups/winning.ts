import { expect, it } from 'vitest';
import { expectLives } from '../lives.ts';
import {
  candidate,
  expectStanding,
  follower,
  give,
  granted,
  nodeAfter,
  otherAnswers,
  pass,
  patience,
  refused,
  standing,
  start,
  ticksWith,
  votersOf,
} from '../nodes.ts';
import { byReceiver, kindsOf } from '../sent.ts';
import { expectOldWait } from '../waits.ts';

/** How many nodes, who grants, who refuses, and whether that makes a leader. */
type Poll = readonly [number, readonly number[], readonly number[], boolean];
const odd: readonly Poll[] = [
  [3, [], [], false],
  [3, [2], [], true],
  [3, [3], [2], true],
  [3, [], [2], false],
  [5, [2], [], false],
  [5, [3, 5], [], true],
  [5, [3], [2, 4], false],
  [7, [2, 3], [4, 5], false],
  [7, [2, 3, 7], [4, 5, 6], true],
  [9, [2, 3, 4], [5], false],
  [9, [2, 3, 4, 9], [5], true],
];
const even: readonly Poll[] = [
  [2, [], [], false],
  [2, [2], [], true],
  [4, [2], [], false],
  [4, [2], [3, 4], false],
  [4, [2, 4], [3], true],
  [6, [2, 3], [], false],
  [6, [2, 3, 4], [], true],
];
const expectPolls = (polls: readonly Poll[]) => {
  const lives = polls.map(([size, grants, refusals]) => ({
    options: { voters: votersOf(size) },
    calls: [
      ...pass(patience),
      ...refusals.map((id) => refused(id, 1)),
      ...grants.map((id) => granted(id, 1)),
    ],
  }));
  expectLives(lives, ({ standing: { role } }, i) => {
    const [size, grants, refusals, wins] = polls[i]!;
    const votes = `its own vote, ${grants.length} more and ${refusals.length} refusals`;
    const majority = Math.floor(size / 2) + 1;
    expect(
      role === 'leader' ? 'leader' : 'no leader',
      `What one of ${size} nodes is after ${votes}; a majority is ${majority}`,
    ).toBe(wins ? 'leader' : 'no leader');
  });
};

/** Rules 7 to 10. */
export function winning(): void {
  it('the deciding vote makes a leader, which tells all others at once (rule 7)', () => {
    const node = candidate();
    expect(byReceiver(node.step(granted(3, 1))), 'What the deciding vote brings about').toEqual([
      { type: 'MsgHeartbeat', from: 1, to: 2, term: 1, commit: 0 },
      { type: 'MsgHeartbeat', from: 1, to: 3, term: 1, commit: 0 },
    ]);
    const now = { role: 'leader', term: 1, leader: 1 } as const;
    expectStanding(node, now, 'After the deciding vote');
  });

  it('more than half of all nodes make a leader, the candidate itself included (rule 7)', () => {
    expectPolls(odd);
  });

  it('half of an even number is not enough (rule 7)', () => {
    expectPolls(even);
  });

  it('a vote that does not decide changes nothing (rule 7)', () => {
    const node = candidate({ voters: votersOf(5) });
    expect(node.step(granted(2, 1)), 'The second of three votes needed').toEqual([]);
  });

  it('a node that answers several times is one vote (rule 8)', () => {
    const node = candidate({ voters: votersOf(5) }, granted(2, 1), granted(2, 1), granted(2, 1));
    expect(node.role, 'Role after three times the vote of node 2, and its own').toBe('candidate');
  });

  it('only voters have a vote (rule 8)', () => {
    const node = candidate();
    expect(node.step(granted(8, 1)), 'What the vote of node 8 of nodes 1 to 3 does').toEqual([]);
    expect(node.role, 'Role after it').toBe('candidate');
  });

  it('the nodes of a cluster can have any numbers (rules 7 and 8)', () => {
    const node = candidate({ voters: [1, 4, 30] }, granted(2, 1), granted(3, 1));
    const what = 'Role of one of the nodes 1, 4 and 30 after votes of the nodes';
    expect(node.role, `${what} 2 and 3`).toBe('candidate');
    const beats = byReceiver(node.step(granted(30, 1)));
    expect(node.role, `${what} 2, 3 and 30`).toBe('leader');
    expect(beats, 'Its first heartbeats').toMatchObject([{ to: 4 }, { to: 30 }]);
  });

  it('a node with a long id is a node of its own (rule 7)', () => {
    const long = 2 ** 32 + 1;
    const node = candidate({ voters: [1, 2, long] }, granted(long, 1));
    expect(node.role, `Role of node 1 of three after the vote of ${long}, rule 7`).toBe('leader');
  });

  it('a node with another id wins in the same way (rule 7)', () => {
    const node = candidate({ id: 2 }, { ...granted(1, 1), to: 2 });
    expectStanding(node, { role: 'leader', leader: 2 }, 'Node 2 after the vote of node 1, rule 7');
  });

  it('votes of an earlier election do not count in the next (rule 9)', () => {
    const node = candidate({ voters: votersOf(5) }, granted(2, 1), ...pass(patience));
    const { term } = standing(node);
    node.step(granted(3, term));
    expect(
      node.role,
      `Role in term ${term} after a vote of node 2 in term 1 and of node 3 in term ${term}`,
    ).toBe('candidate');
    node.step(granted(4, term));
    expect(node.role, `Role in term ${term} with the votes of 1, 3 and 4 in it`).toBe('leader');
  });

  it('votes that come after the victory change nothing (rule 8)', () => {
    const node = candidate({}, granted(2, 1));
    expect(node.step(granted(3, 1)), 'What the third vote of three does').toEqual([]);
    expect(node.role, 'Role after it').toBe('leader');
  });

  it('a refusal that comes after the victory changes nothing (rule 8)', () => {
    const node = candidate({}, granted(2, 1));
    expect(node.step(refused(3, 1)), 'What a late refusal makes the leader send').toEqual([]);
    expectStanding(node, { role: 'leader', leader: 1 }, 'After a late refusal');
  });

  it('a follower cannot win, whatever answers it gets (rule 8)', () => {
    const node = follower();
    const gave = give(node, granted(2, 1), granted(3, 1));
    expect(gave.flat(), 'What two votes make a follower send').toEqual([]);
    expect(node.role, 'Role of a follower that got two votes').toBe('follower');
  });

  it('a candidate that nobody answers tries again in the next term (rule 9)', () => {
    const node = candidate();
    const asked = give(node, ...pass(patience)).flat();
    expect(kindsOf(asked), 'Messages of a candidate of term 1 in 9 more ticks').toEqual([
      'MsgVote of term 2',
    ]);
    expectStanding(node, { role: 'candidate', term: 2 }, 'After the second timeout');
  });

  it('a candidate never gives up (rule 9)', () => {
    const node = nodeAfter({ electionTick: 1 }, ...pass(120));
    const what = 'After 120 ticks with electionTick 1, where each timeout is one tick, rule 9';
    expectStanding(node, { role: 'candidate', term: 120 }, what);
  });

  it('a node that is alone elects itself, and has nobody to tell (rule 10)', () => {
    const node = start({ voters: [1] });
    expect(give(node, ...pass(patience)).flat(), 'Messages of a cluster of one').toEqual([]);
    expectStanding(node, { role: 'leader', term: 1, leader: 1 }, 'After its first timeout');
    const again = candidate({ voters: [1], hardState: { term: 1, vote: 1 } });
    expectStanding(again, { role: 'leader', term: 2, leader: 1 }, 'The same after a restart');
  });

  it('no answer lets a follower or a candidate wait longer (rules 2 and 9)', () => {
    const termOne = { hardState: { term: 1, vote: 0 } };
    const answers = [granted(3, 1), refused(3, 1), ...otherAnswers(3, 1)];
    expectOldWait(
      answers.map((message) => [
        `a follower that gets a ${message.type}`,
        { options: termOne, calls: ticksWith(patience, message) },
      ]),
      'MsgVote of term 2',
    );
    const calls = [...pass(patience), ...ticksWith(patience, refused(2, 1))];
    expectOldWait(
      [['a candidate of term 1 that node 2 refuses', { options: { voters: votersOf(5) }, calls }]],
      'MsgVote of term 2',
    );
  });
}
