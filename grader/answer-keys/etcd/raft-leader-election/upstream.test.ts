import type { LogEnd, Message } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { Election } from './reference.ts';

// Runs the reference solution against cases from etcd raft v3.7 (raft_paper_test.go, raft_test.go,
// quorum/testdata/majority_vote.txt) and Figure 7 of the Raft paper. Upstream's election timeout is
// 10 ticks.
const timers = { electionTick: 10, heartbeatTick: 1, seed: 1 };
const emptyLog = { lastIndex: 0, lastTerm: 0 };

function createNode(id: number, voters: readonly number[], overrides: object = {}): Election {
  return new Election({ id, voters, log: emptyLog, ...timers, ...overrides });
}

function campaign(node: Election): Message[] {
  return Array.from({ length: 19 }, () => node.tick()).flat();
}

function requestVote(
  node: Election,
  from: number,
  term: number,
  logEnd: LogEnd = emptyLog,
): boolean {
  const { lastIndex: index, lastTerm: logTerm } = logEnd;
  const [response] = node.step({ type: 'MsgVote', from, to: 1, term, index, logTerm });
  if (response?.type !== 'MsgVoteResp') throw new Error(`no vote: ${JSON.stringify(response)}`);
  return !response.reject;
}

function deliverVotes(
  node: Election,
  id: number,
  votes: Iterable<readonly [number, boolean]>,
): void {
  for (const [from, isGranted] of votes)
    node.step({ type: 'MsgVoteResp', from, to: id, term: node.term, reject: !isGranted });
}

const logEnd = (lastIndex: number, lastTerm: number): LogEnd => ({ lastIndex, lastTerm });

describe('raft_paper_test.go', () => {
  const rounds: readonly [number, Record<number, boolean>, boolean][] = [
    [1, {}, true],
    [3, { 2: true, 3: true }, true],
    [3, { 2: true }, true],
    [5, { 2: true, 3: true, 4: true, 5: true }, true],
    [5, { 2: true, 3: true, 4: true }, true],
    [5, { 2: true, 3: true }, true],
    [3, { 2: false, 3: false }, false],
    [5, { 2: false, 3: false, 4: false, 5: false }, false],
    [5, { 2: true, 3: false, 4: false, 5: false }, false],
    [3, {}, false],
    [5, { 2: true }, false],
    [5, { 2: false, 3: false }, false],
    [5, {}, false],
  ];

  it.each(rounds)('LeaderElectionInOneRoundRPC: %i nodes, votes %o', (size, votes, isLeader) => {
    const node = createNode(
      1,
      Array.from({ length: size }, (_, i) => i + 1),
    );
    campaign(node);
    deliverVotes(
      node,
      1,
      Object.entries(votes).map(([id, isGranted]) => [Number(id), isGranted]),
    );
    expect(node.role === 'leader').toBe(isLeader);
    expect(node.term).toBe(1);
  });

  it.each([
    [0, 2, true],
    [0, 3, true],
    [2, 2, true],
    [3, 3, true],
    [2, 3, false],
    [3, 2, false],
  ])('FollowerVote: voted for %i, request from %i', (vote, from, granted) => {
    const node = createNode(1, [1, 2, 3], { hardState: { term: 1, vote } });
    expect(requestVote(node, from, 1)).toBe(granted);
  });

  it.each([
    [logEnd(1, 1), logEnd(1, 1), true],
    [logEnd(1, 1), logEnd(2, 1), true],
    [logEnd(2, 1), logEnd(1, 1), false],
    [logEnd(1, 1), logEnd(1, 2), true],
    [logEnd(1, 1), logEnd(2, 2), true],
    [logEnd(2, 1), logEnd(1, 2), true],
    [logEnd(1, 2), logEnd(1, 1), false],
    [logEnd(1, 2), logEnd(2, 1), false],
    [logEnd(2, 2), logEnd(1, 1), false],
  ])('Voter: own log %o, candidate %o', (log, candidate, granted) => {
    expect(requestVote(createNode(1, [1, 2], { log }), 2, 3, candidate)).toBe(granted);
  });

  it.each([1, 2])('CandidateFallback: MsgApp in term %i', (term) => {
    const node = createNode(1, [1, 2, 3]);
    campaign(node);
    const append = { index: 0, logTerm: 0, entries: [], commit: 0 };
    node.step({ type: 'MsgApp', from: 2, to: 1, term, ...append });
    expect([node.role, node.term, node.leader]).toEqual(['follower', term, 2]);
  });

  it('ElectionTimeoutRandomized: every timeout from 10 to 19 ticks occurs', () => {
    const seen = new Set<number>();
    const node = createNode(1, [1, 2, 3]);
    for (let waited = 1, elections = 0; elections < 500; waited += 1) {
      if (node.tick().length === 0) continue;
      seen.add(waited);
      waited = 0;
      elections += 1;
    }
    expect([...seen].sort()).toEqual([10, 11, 12, 13, 14, 15, 16, 17, 18, 19]);
  });

  it('ElectionTimeoutNonconflict: five nodes rarely time out on the same tick', () => {
    let conflicts = 0;
    for (let round = 0; round < 1000; round += 1) {
      const nodes = [1, 2, 3, 4, 5].map((id) =>
        createNode(id, [1, 2, 3], { seed: round * 5 + id }),
      );
      let timedOut = 0;
      while (timedOut === 0) timedOut = nodes.filter((node) => node.tick().length > 0).length;
      if (timedOut > 1) conflicts += 1;
    }
    expect(conflicts / 1000).toBeLessThanOrEqual(0.3);
  });
});

describe('raft_test.go', () => {
  const ownLog = logEnd(2, 2);
  const granted = new Set(['0 3', '1 3', '2 2', '2 3', '3 2', '3 3']);
  const ends = [0, 1, 2, 3].flatMap((index) => [0, 1, 2, 3].map((term) => logEnd(index, term)));

  it.each(ends)(
    "RecvMsgVote: own log ends at index 2 in term 2, the candidate's at %o",
    (candidateLog) => {
      const term = Math.max(2, candidateLog.lastTerm);
      const node = createNode(1, [1, 2], { log: ownLog, hardState: { term, vote: 0 } });
      expect(requestVote(node, 2, term, candidateLog)).toBe(
        granted.has(`${candidateLog.lastIndex} ${candidateLog.lastTerm}`),
      );
    },
  );

  it('RecvMsgVote: a node that has voted, a candidate and a leader reject other candidates', () => {
    const createVotedNode = (vote: number) =>
      createNode(1, [1, 2, 3], { log: ownLog, hardState: { term: 2, vote } });
    expect([
      requestVote(createVotedNode(2), 2, 2, logEnd(3, 2)),
      requestVote(createVotedNode(1), 2, 2, logEnd(3, 2)),
    ]).toEqual([true, false]);
    const candidate = createNode(1, [1, 2, 3]);
    const leader = createNode(1, [1]);
    for (const node of [candidate, leader]) campaign(node);
    expect([
      requestVote(candidate, 2, 1, logEnd(3, 3)),
      requestVote(leader, 2, 1, logEnd(3, 3)),
    ]).toEqual([false, false]);
  });
});

describe('quorum/testdata/majority_vote.txt', () => {
  // The candidate is the first voter marked `y`, because it always votes for itself.
  it.each([
    [[4, 8], 'y_', false],
    [[4, 8], 'ny', false],
    [[4, 8], 'yy', true],
    [[2, 4, 7], 'y__', false],
    [[2, 4, 7], 'yn_', false],
    [[2, 4, 7], 'yy_', true],
    [[2, 4, 7], 'yyn', true],
    [[2, 4, 7], 'nyn', false],
    [[1, 2, 3, 4, 5, 6, 7], 'yyny___', false],
    [[1, 2, 3, 4, 5, 6, 7], '_yy_nyn', false],
    [[1, 2, 3, 4, 5, 6, 7], 'yyny_ny', true],
    [[1, 2, 3, 4, 5, 6, 7], 'yy_nynn', false],
    [[1, 2, 3, 4, 5, 6, 7], 'yynynnn', false],
  ])('voters %j, votes %s', (voters, votes, won) => {
    const id = voters[votes.indexOf('y')]!;
    const node = createNode(id, voters);
    campaign(node);
    const others = voters.flatMap((voter, i) =>
      voter === id || votes[i] === '_' ? [] : [[voter, votes[i] === 'y'] as const],
    );
    deliverVotes(node, id, others);
    expect(node.role === 'leader').toBe(won);
  });
});

it('Figure 7 of the Raft paper: the top node gets the votes of a, b, e and f for term 8', () => {
  const top = logEnd(10, 6);
  const followers = {
    a: logEnd(9, 6),
    b: logEnd(4, 4),
    c: logEnd(11, 6),
    d: logEnd(12, 7),
    e: logEnd(7, 4),
    f: logEnd(11, 3),
  };
  const voters = Object.entries(followers)
    .filter(([, log]) =>
      requestVote(createNode(1, [1, 2], { log, hardState: { term: 7, vote: 0 } }), 2, 8, top),
    )
    .map(([name]) => name);
  expect(voters).toEqual(['a', 'b', 'e', 'f']);
});
