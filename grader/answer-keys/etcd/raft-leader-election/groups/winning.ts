import { expect, it } from 'vitest';
import { expectTimerNotReset } from '../election-timer.ts';
import { checkScripts } from '../node-scripts.ts';
import {
  applyCalls,
  createCandidate,
  createFollower,
  createNode,
  createNodeWithCalls,
  expectState,
  maxTimeoutTicks,
  nonVoteResponses,
  readState,
  repeatTick,
  ticksWith,
  voteGranted,
  voteRejected,
  voterIds,
} from '../nodes.ts';
import { getMessageKinds, sortByRecipient } from '../sent-messages.ts';

/**
 * The cluster size, the nodes that grant their vote, the nodes that reject, and whether the
 * candidate wins.
 */
type VoteCase = readonly [number, readonly number[], readonly number[], boolean];
const oddSizeCases: readonly VoteCase[] = [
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
const evenSizeCases: readonly VoteCase[] = [
  [2, [], [], false],
  [2, [2], [], true],
  [4, [2], [], false],
  [4, [2], [3, 4], false],
  [4, [2, 4], [3], true],
  [6, [2, 3], [], false],
  [6, [2, 3, 4], [], true],
];
const expectElectionResults = (cases: readonly VoteCase[]) => {
  const scripts = cases.map(([size, grants, rejections]) => ({
    options: { voters: voterIds(size) },
    calls: [
      ...repeatTick(maxTimeoutTicks),
      ...rejections.map((id) => voteRejected(id, 1)),
      ...grants.map((id) => voteGranted(id, 1)),
    ],
  }));
  checkScripts(scripts, ({ state: { role } }, i) => {
    const [size, grants, rejections, wins] = cases[i]!;
    const votes = `${grants.length + 1} of ${size} votes, counting its own, and ${rejections.length} against`;
    const majority = Math.floor(size / 2) + 1;
    expect(
      role === 'leader' ? 'leader' : 'not the leader',
      `The candidate has ${votes}. A quorum is ${majority}. Compared: its role afterward`,
    ).toBe(wins ? 'leader' : 'not the leader');
  });
};

/**
 * Tests how a Raft candidate counts votes and becomes the leader (rules 7 to 10 of the exercise's
 * brief). By default, the candidate is node 1 of three, in term 1. `voteGranted(3, 1)` is node 3's
 * vote in term 1, and `maxTimeoutTicks` ticks trigger exactly one election.
 */
export function testWinning(): void {
  it('becomes the leader on the deciding vote, and tells all other nodes immediately (rule 7)', () => {
    const node = createCandidate();
    expect(
      sortByRecipient(node.step(voteGranted(3, 1))),
      "With its own vote and node 3's, node 1 has 2 of 3. Compared: the messages from step, by recipient",
    ).toEqual([
      { type: 'MsgHeartbeat', from: 1, to: 2, term: 1, commit: 0 },
      { type: 'MsgHeartbeat', from: 1, to: 3, term: 1, commit: 0 },
    ]);
    const expected = { role: 'leader', term: 1, leader: 1 } as const;
    expectState(node, expected, "With its own vote and node 3's, node 1 has 2 of 3.");
  });

  it('wins with votes from more than half of all nodes, counting its own (rule 7)', () => {
    expectElectionResults(oddSizeCases);
  });

  it("doesn't win with exactly half of the votes (rule 7)", () => {
    expectElectionResults(evenSizeCases);
  });

  it("does nothing on a vote that isn't the deciding one (rule 7)", () => {
    const node = createCandidate({ voters: voterIds(5) });
    expect(
      node.step(voteGranted(2, 1)),
      'The candidate has 2 of 5 votes, and a quorum is 3',
    ).toEqual([]);
  });

  it('counts repeated responses from one node as one vote (rule 8)', () => {
    const node = createCandidate(
      { voters: voterIds(5) },
      voteGranted(2, 1),
      voteGranted(2, 1),
      voteGranted(2, 1),
    );
    expect(node.role, "Node 2's vote arrives three times, so the candidate has 2 of 5 votes").toBe(
      'candidate',
    );
  });

  it('counts only votes from voters (rule 8)', () => {
    const node = createCandidate();
    expect(
      node.step(voteGranted(8, 1)),
      'The vote is from node 8, but the voters are 1, 2 and 3',
    ).toEqual([]);
    expect(node.role, 'The vote is from node 8, but the voters are 1, 2 and 3').toBe('candidate');
  });

  it('supports arbitrary node ids (rules 7 and 8)', () => {
    const node = createCandidate({ voters: [1, 4, 30] }, voteGranted(2, 1), voteGranted(3, 1));
    const description = 'The voters are 1, 4 and 30, and node 1 gets votes from nodes';
    expect(node.role, `Rule 8: ${description} 2 and 3`).toBe('candidate');
    const heartbeats = sortByRecipient(node.step(voteGranted(30, 1)));
    expect(node.role, `${description} 2, 3 and 30`).toBe('leader');
    expect(
      heartbeats,
      "Rule 7. Compared: the new leader's first messages, by recipient",
    ).toMatchObject([{ to: 4 }, { to: 30 }]);
  });

  it('counts a node with a long id as a separate voter (rule 7)', () => {
    const longId = 2 ** 32 + 1;
    const node = createCandidate({ voters: [1, 2, longId] }, voteGranted(longId, 1));
    expect(node.role, `With its own vote and that of node ${longId}, node 1 has 2 of 3`).toBe(
      'leader',
    );
  });

  it('wins the same way whatever its id (rule 7)', () => {
    const node = createCandidate({ id: 2 }, { ...voteGranted(1, 1), to: 2 });
    expectState(
      node,
      { role: 'leader', leader: 2 },
      "With its own vote and node 1's, node 2 has 2 of 3.",
    );
  });

  it("doesn't carry votes over to the next election (rule 9)", () => {
    const node = createCandidate(
      { voters: voterIds(5) },
      voteGranted(2, 1),
      ...repeatTick(maxTimeoutTicks),
    );
    const { term } = readState(node);
    node.step(voteGranted(3, term));
    expect(
      node.role,
      `Node 2 voted in term 1, and then node 1 timed out. In term ${term}, only nodes 1 and 3 have voted, and 2 of 5 isn't a quorum`,
    ).toBe('candidate');
    node.step(voteGranted(4, term));
    expect(node.role, `Nodes 1, 3 and 4 have voted in term ${term}, which is 3 of 5`).toBe(
      'leader',
    );
  });

  it('ignores votes that arrive after it has won (rule 8)', () => {
    const node = createCandidate({}, voteGranted(2, 1));
    expect(
      node.step(voteGranted(3, 1)),
      "Node 1 has already won when node 3's vote arrives",
    ).toEqual([]);
    expect(node.role, "Node 1 has already won when node 3's vote arrives").toBe('leader');
  });

  it('ignores a rejection that arrives after it has won (rule 8)', () => {
    const node = createCandidate({}, voteGranted(2, 1));
    expect(
      node.step(voteRejected(3, 1)),
      "Node 1 has already won when node 3's rejection arrives",
    ).toEqual([]);
    expectState(
      node,
      { role: 'leader', leader: 1 },
      "Node 1 has already won when node 3's rejection arrives.",
    );
  });

  it("doesn't win as a follower, whatever responses it gets (rule 8)", () => {
    const node = createFollower();
    const sent = applyCalls(node, voteGranted(2, 1), voteGranted(3, 1));
    expect(
      sent.flat(),
      'A follower gets two votes. Compared: the messages sent in response',
    ).toEqual([]);
    expect(node.role, 'A follower gets two votes').toBe('follower');
  });

  it('tries again in the next term if nobody responds (rule 9)', () => {
    const node = createCandidate();
    const requests = applyCalls(node, ...repeatTick(maxTimeoutTicks)).flat();
    expect(
      getMessageKinds(requests),
      'A candidate in term 1 gets no responses. Compared: the kinds of message sent in the next 9 ticks',
    ).toEqual(['MsgVote of term 2']);
    expectState(node, { role: 'candidate', term: 2 }, 'A candidate in term 1 times out.');
  });

  it('never stops starting new elections as a candidate (rule 9)', () => {
    const node = createNodeWithCalls({ electionTick: 1 }, ...repeatTick(120));
    const description = "With electionTick 1, each of the test's 120 ticks is a timeout.";
    expectState(node, { role: 'candidate', term: 120 }, description);
  });

  it('elects itself in a single-node cluster, and sends nothing (rule 10)', () => {
    const node = createNode({ voters: [1] });
    expect(
      applyCalls(node, ...repeatTick(maxTimeoutTicks)).flat(),
      'Compared: the messages sent in the first 9 ticks',
    ).toEqual([]);
    expectState(
      node,
      { role: 'leader', term: 1, leader: 1 },
      'Node 1 is the only voter, and times out within 9 ticks.',
    );
    const restarted = createCandidate({ voters: [1], hardState: { term: 1, vote: 1 } });
    expectState(
      restarted,
      { role: 'leader', term: 2, leader: 1 },
      'The only voter restarts in term 1, and times out within 9 ticks.',
    );
  });

  it("doesn't reset the election timer on a vote response, as a follower or a candidate (rules 2 and 9)", () => {
    const termOne = { hardState: { term: 1, vote: 0 } };
    const responses = [voteGranted(3, 1), voteRejected(3, 1), ...nonVoteResponses(3, 1)];
    expectTimerNotReset(
      responses.map((message) => [
        `Rule 2: A follower receives a ${message.type}`,
        { options: termOne, calls: ticksWith(maxTimeoutTicks, message) },
      ]),
      'MsgVote of term 2',
    );
    const calls = [
      ...repeatTick(maxTimeoutTicks),
      ...ticksWith(maxTimeoutTicks, voteRejected(2, 1)),
    ];
    expectTimerNotReset(
      [
        [
          'Rule 9: A candidate in term 1 is rejected by node 2',
          { options: { voters: voterIds(5) }, calls },
        ],
      ],
      'MsgVote of term 2',
    );
  });
}
