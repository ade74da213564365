import type { LogEnd } from 'course/kit';
import { expect, it } from 'vitest';
import { expectTimerNotReset, expectTimerReset } from '../election-timer.ts';
import { checkScripts } from '../node-scripts.ts';
import {
  createCandidate,
  createFollower,
  createNode,
  createNodeWithCalls,
  emptyLog,
  expectState,
  GrowingLog,
  maxTimeoutTicks,
  readState,
  repeatTick,
  ticksWith,
  voteRequest,
  voteResponse,
} from '../nodes.ts';

const voterLog = { lastIndex: 4, lastTerm: 3 };

/**
 * Each candidate's log: a description, its last entry, and whether it's at least as up to date as
 * `voterLog`.
 */
const candidateLogs: readonly (readonly [string, LogEnd, boolean])[] = [
  ['the same last entry', { lastIndex: 4, lastTerm: 3 }, true],
  ['a longer log with the same last term', { lastIndex: 5, lastTerm: 3 }, true],
  ['a shorter log with the same last term', { lastIndex: 3, lastTerm: 3 }, false],
  ['a later last term and a longer log', { lastIndex: 6, lastTerm: 4 }, true],
  ['a later last term but a shorter log', { lastIndex: 1, lastTerm: 4 }, true],
  ['an earlier last term', { lastIndex: 4, lastTerm: 2 }, false],
  ['an earlier last term but a longer log', { lastIndex: 9, lastTerm: 2 }, false],
  ['an empty log', emptyLog, false],
];

function expectVotes(shouldGrant: boolean): void {
  const cases = candidateLogs.filter(([, , isUpToDate]) => isUpToDate === shouldGrant);
  const options = { log: voterLog, hardState: { term: 5, vote: 0 } };
  const scripts = cases.map(([, end]) => ({ options, calls: [voteRequest(2, 5, end)] }));
  checkScripts(scripts, ({ sent, state: { vote } }, i) => {
    const scenario = `The node's log ends with entry 4 of term 3, and the candidate has ${cases[i]![0]}`;
    expect(sent[0], `Rule 5: ${scenario}. Compared: the node's response`).toEqual([
      voteResponse(2, 5, !shouldGrant),
    ]);
    expect(vote, `Rule 4: ${scenario}. Compared: the node's vote afterward`).toBe(
      shouldGrant ? 2 : 0,
    );
  });
}

/**
 * Tests when a Raft node grants its vote, including after a restart (rules 1 and 4 to 6 of the
 * exercise's brief). The node under test is node 1. `voteRequest(3, 1)` comes from node 3 in term
 * 1. `voteResponse(3, 1, false)` grants it, because the last argument is `reject`.
 */
export function testVotes(): void {
  it('grants its vote to the first candidate that asks (rule 4)', () => {
    const node = createFollower();
    expect(
      node.step(voteRequest(3, 1)),
      "Rules 4 and 5: The request is from the node's own term, 1, not an older one. The node hasn't voted, and both logs are empty, so they're equally up to date",
    ).toEqual([voteResponse(3, 1, false)]);
    expectState(node, { role: 'follower', vote: 3 }, 'The node grants its vote to node 3.');
  });

  it('rejects every other candidate in that term (rule 4)', () => {
    const node = createFollower({}, voteRequest(3, 1));
    expect(
      node.step(voteRequest(2, 1)),
      "The node has already voted for node 3 in term 1. Node 2's request isn't from a newer term, so that vote still stands",
    ).toEqual([voteResponse(2, 1, true)]);
    expectState(node, { vote: 3 }, 'The node votes for node 3, and then rejects node 2.');
  });

  it('grants its vote to the same candidate again, in case the first response was lost (rule 4)', () => {
    const node = createFollower({}, voteRequest(3, 1));
    expect(node.step(voteRequest(3, 1)), 'The node has already voted for node 3 in term 1').toEqual(
      [voteResponse(3, 1, false)],
    );
  });

  it('rejects other candidates as a candidate, having voted for itself (rule 4)', () => {
    const node = createCandidate();
    const request = voteRequest(2, 1, { lastIndex: 9, lastTerm: 1 });
    const description = 'Node 1 is a candidate in term 1, so it has voted for itself';
    expect(node.step(request), description).toEqual([voteResponse(2, 1, true)]);
    expectState(node, { role: 'candidate', vote: 1 }, 'A candidate in term 1 rejects node 2.');
  });

  it("doesn't treat the candidate it voted for as the leader (rule 4)", () => {
    expectState(
      createFollower({}, voteRequest(3, 1)),
      { leader: 0 },
      'The node grants its vote to node 3.',
    );
  });

  it('votes for a candidate with entries when its own log is empty (rule 5)', () => {
    const request = voteRequest(3, 1, { lastIndex: 2, lastTerm: 1 });
    expect(
      createFollower().step(request),
      "The candidate's log ends with entry 2 of term 1, and the node's log is empty",
    ).toEqual([voteResponse(3, 1, false)]);
  });

  it('votes for a candidate whose log is at least as up to date, by last term and then length (rule 5)', () => {
    expectVotes(true);
  });

  it('rejects a candidate whose log is behind, by last term and then length (rule 5)', () => {
    expectVotes(false);
  });

  it('compares terms and indexes as numbers, so 9 comes before 10 (rule 5)', () => {
    const term = 5_000_000_000;
    const options = { log: { lastIndex: 9, lastTerm: 9 }, hardState: { term, vote: 0 } };
    const requests = [
      { lastIndex: 1, lastTerm: 10 },
      { lastIndex: 1, lastTerm: 3_000_000_000 },
      { lastIndex: 10, lastTerm: 9 },
      { lastIndex: 3_000_000_000, lastTerm: 9 },
      { lastIndex: 5_000_000, lastTerm: 8 },
    ];
    const scripts = requests.map((end) => ({ options, calls: [voteRequest(2, term, end)] }));
    checkScripts(scripts, ({ sent }, i) => {
      const { lastIndex, lastTerm } = requests[i]!;
      const description = `The candidate's log ends with entry ${lastIndex} of term ${lastTerm}, and the voter's with entry 9 of term 9`;
      expect(sent[0], `${description}. Compared: the voter's response`).toEqual([
        voteResponse(2, term, lastTerm < 9),
      ]);
    });
  });

  it('compares against its log as it is when the request arrives (rules 4 and 5)', () => {
    const log = new GrowingLog();
    const node = createNode({ log, hardState: { term: 5, vote: 0 } });
    log.end = voterLog;
    const description =
      "The voter's log was empty at startup, and now ends with entry 4 of term 3. The candidate has";
    expect(node.step(voteRequest(2, 5)), `${description} an empty log`).toEqual([
      voteResponse(2, 5, true),
    ]);
    expect(node.step(voteRequest(3, 5, voterLog)), `${description} the same log`).toEqual([
      voteResponse(3, 5, false),
    ]);
    log.end = { lastIndex: 5, lastTerm: 5 };
    const retryDescription =
      "Rule 4: The voter's log has grown to entry 5 of term 5. The candidate asks again with entry 4 of term 3";
    expect(node.step(voteRequest(3, 5, voterLog)), retryDescription).toEqual([
      voteResponse(3, 5, true),
    ]);
  });

  it('can still vote for another candidate after rejecting one whose log is behind (rule 4)', () => {
    const node = createNodeWithCalls(
      { log: voterLog, hardState: { term: 5, vote: 0 } },
      voteRequest(2, 5),
    );
    expect(
      node.step(voteRequest(3, 5, voterLog)),
      "The node has only rejected node 2, and node 3's log is the same as its own",
    ).toEqual([voteResponse(3, 5, false)]);
  });

  it("doesn't vote for another candidate after restarting right after a vote (rules 1 and 4)", () => {
    const { term, vote } = readState(createFollower({}, voteRequest(3, 1)));
    const restarted = createNode({ hardState: { term, vote } });
    const description = 'The node voted for node 3 before the restart';
    expect(restarted.step(voteRequest(2, 1)), description).toEqual([voteResponse(2, 1, true)]);
    expect(restarted.step(voteRequest(3, 1)), description).toEqual([voteResponse(3, 1, false)]);
  });

  it('keeps a vote for a node with a long id intact, even after a restart (rules 1 and 4)', () => {
    const longId = 2 ** 32 + 2;
    const voters = [1, 2, longId];
    const { term, vote } = readState(createFollower({ voters }, voteRequest(longId, 1)));
    expect(vote, `Rule 4. Compared: the node's vote after a request from node ${longId}`).toBe(
      longId,
    );
    const restarted = createNode({ voters, hardState: { term, vote } });
    expectState(
      restarted,
      { vote: longId },
      `Rule 1: The node restarts with a vote for node ${longId}.`,
    );
  });

  it('restarts as a follower after being a candidate, and keeps its vote for itself (rules 1 and 4)', () => {
    const { term, vote } = readState(createCandidate());
    const restarted = createNode({ hardState: { term, vote } });
    const expected = { role: 'follower', term: 1, vote: 1, leader: 0 } as const;
    expectState(
      restarted,
      expected,
      'Rule 1: The node restarts with term 1 and a vote for itself.',
    );
    expect(
      restarted.step(voteRequest(2, 1)),
      'Rule 4: The node restarts with term 1 and a vote for itself',
    ).toEqual([voteResponse(2, 1, true)]);
  });

  const termOne = { hardState: { term: 1, vote: 0 } };

  it('resets the election timer when it grants its vote (rule 6)', () => {
    const calls = [...repeatTick(4), voteRequest(2, 1)];
    expectTimerReset(
      { options: termOne, calls },
      'The node ticks 4 times, and then grants its vote.',
    );
  });

  it('resets the election timer when it votes for the same candidate again (rule 6)', () => {
    const calls = [voteRequest(2, 1), ...repeatTick(4), voteRequest(2, 1)];
    expectTimerReset(
      { options: termOne, calls },
      'The node votes for node 2, ticks 4 times and votes for it again.',
    );
  });

  it("doesn't reset the election timer when it rejects a candidate (rules 4 and 6)", () => {
    const log = { lastIndex: 4, lastTerm: 1 };
    const rejections = ticksWith(maxTimeoutTicks, voteRequest(2, 1));
    expectTimerNotReset(
      [
        [
          'A node that has voted for node 3 rejects node 2',
          { options: termOne, calls: [voteRequest(3, 1, log), ...rejections] },
        ],
        [
          'A node rejects a candidate whose log is behind',
          { options: { ...termOne, log }, calls: rejections },
        ],
      ],
      'MsgVote of term 2',
    );
  });
}
