import type { Message } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { expectTimerNotReset, expectTimerReset } from '../election-timer.ts';
import { expectHistoriesToMatchModel, history } from '../histories.ts';
import { checkScripts, runScripts, scriptsForEachRole } from '../node-scripts.ts';
import {
  append,
  applyCalls,
  createFollower,
  createLeader,
  createNodeWithCalls,
  expectState,
  heartbeat,
  maxTimeoutTicks,
  type NodeState,
  nonVoteResponses,
  repeatTick,
  ticksWith,
  voteGranted,
  voteRejected,
  voteRequest,
  voteResponse,
  voterIds,
} from '../nodes.ts';
import { getMessageKinds } from '../sent-messages.ts';

const log = { lastIndex: 4, lastTerm: 1 };

/**
 * Delivers each message separately to a follower, a candidate and a leader in `term`, then checks
 * the response and the resulting state. Without `expectedState`, the state must not change.
 */
const expectInEachRole = (
  term: number,
  messages: readonly Message[],
  expectedResponse: readonly object[],
  expectedState?: Partial<NodeState>,
) => {
  const before = expectedState
    ? []
    : runScripts(scriptsForEachRole(term, [], { log }).map(([, script]) => script));
  const cases = messages.flatMap((message) =>
    scriptsForEachRole(term, [message], { log }).map(([role, script], i) => ({
      role,
      script,
      message,
      i,
    })),
  );
  checkScripts(
    cases.map(({ script }) => script),
    ({ sent, state }, index) => {
      const { role, message, i } = cases[index]!;
      const vote = role === 'follower' ? 'node 3' : 'itself';
      const logs =
        message.type === 'MsgVote'
          ? `. The sender's log is ${message.index < log.lastIndex ? 'behind' : 'up to date'}`
          : '';
      const description = `The rule applies in every role. Here, a ${role} that voted for ${vote} in term ${term} receives node ${message.from}'s ${message.type} from term ${message.term}${logs}`;
      expect(sent.at(-1), `${description}. Compared: the node's response`).toMatchObject(
        expectedResponse,
      );
      expect(state, `${description}. Compared: the node's state afterward`).toMatchObject(
        expectedState ?? before[i]!.state,
      );
    },
  );
};

const number = expect.any(Number);
const anyIndexFields = { index: number, rejectHint: number, logTerm: number };

/**
 * Tests that a Raft node adopts a newer term from any message, and rejects or ignores messages from
 * an older one (rules 13 and 14 of the exercise's brief). The node under test is node 1.
 * `heartbeat(2, 5)` and `voteRequest(2, 5)` are messages from node 2 in term 5, and
 * `voteResponse(2, 5, true)` is a rejection sent to node 2.
 */
export function testTerms(): void {
  it('votes again in a newer term, even as a candidate or leader (rule 13)', () => {
    expectInEachRole(2, [voteRequest(2, 5, log)], [voteResponse(2, 5, false)], {
      role: 'follower',
      term: 5,
      vote: 2,
      leader: 0,
    });
  });

  it('follows the leader of a newer term (rule 13)', () => {
    expectInEachRole(2, [heartbeat(2, 5), append(2, 5)], [], {
      role: 'follower',
      term: 5,
      vote: 0,
      leader: 2,
    });
  });

  it('becomes a follower in a newer term that it sees in a response (rule 13)', () => {
    const responses = [voteGranted(2, 5), voteRejected(2, 5), ...nonVoteResponses(2, 5)];
    expectInEachRole(2, responses, [], { role: 'follower', term: 5, vote: 0, leader: 0 });
  });

  it('adopts a newer term from a vote request even when it rejects the request (rule 13)', () => {
    expectInEachRole(2, [voteRequest(2, 5)], [voteResponse(2, 5, true)], {
      role: 'follower',
      term: 5,
      vote: 0,
      leader: 0,
    });
  });

  it('forgets its leader in a newer term (rule 13)', () => {
    for (const message of [voteRequest(2, 2), voteRejected(2, 2)])
      expectState(
        createFollower({}, heartbeat(3, 1), message),
        { term: 2, leader: 0 },
        `A follower of node 3 in term 1 receives a ${message.type} from term 2.`,
      );
  });

  it('needs new votes to win again after stepping down (rules 9 and 13)', () => {
    const node = createLeader(
      { voters: voterIds(5) },
      heartbeat(2, 2),
      ...repeatTick(maxTimeoutTicks),
      voteGranted(2, 3),
    );
    expectState(
      node,
      { role: 'candidate', term: 3 },
      'A former leader is a candidate again in term 3, and has only 2 of the 5 votes.',
    );
  });

  it('has a fresh vote in each term (rule 13)', () => {
    const node = createFollower({}, voteRequest(3, 1));
    expect(
      node.step(voteRequest(2, 2)),
      'The node voted for node 3 in term 1, and now node 2 asks in term 2',
    ).toEqual([voteResponse(2, 2, false)]);
    expectState(
      node,
      { term: 2, vote: 2 },
      'The node voted for node 3 in term 1, and now node 2 asks in term 2.',
    );
  });

  it('rejects a candidate from an older term, and reports the current term (rule 14)', () => {
    expectInEachRole(5, [voteRequest(2, 4, log)], [voteResponse(2, 5, true)]);
  });

  it('rejects a candidate from an older term, even one that it voted for in that term (rule 14)', () => {
    const node = createFollower({}, voteRequest(2, 4), heartbeat(3, 5));
    expect(
      node.step(voteRequest(2, 4)),
      'The node has heard from the leader of term 5, and this request is from term 4',
    ).toEqual([voteResponse(2, 5, true)]);
  });

  it('rejects a leader from an older term, and reports the current term (rule 14)', () => {
    expectInEachRole(
      5,
      [heartbeat(2, 4), append(2, 4)],
      [{ type: 'MsgAppResp', from: 1, to: 2, term: 5, reject: true, ...anyIndexFields }],
    );
  });

  it('ignores responses from an older term (rule 14)', () => {
    const staleMessages = [voteGranted(2, 4), voteRejected(2, 4), ...nonVoteResponses(2, 4)];
    expectInEachRole(5, staleMessages, []);
  });

  it('stops sending heartbeats after stepping down, and later requests votes again (rules 2 and 13)', () => {
    const node = createLeader({}, heartbeat(2, 2));
    const sent = applyCalls(node, ...repeatTick(2 * maxTimeoutTicks)).flat();
    const description = `The leader of term 1 gets a heartbeat from term 2. Compared: its first message in the next ${2 * maxTimeoutTicks} ticks`;
    expect(getMessageKinds(sent)[0], description).toBe('MsgVote of term 3');
  });

  it('waits a full timeout after stepping down (rule 13)', () => {
    const calls = [
      ...repeatTick(maxTimeoutTicks),
      voteGranted(2, 1),
      voteGranted(3, 1),
      'tick' as const,
      voteRejected(2, 5),
    ];
    expectTimerReset({ calls }, 'The leader of term 1 gets a response from term 5.');
  });

  it("doesn't reset the election timer on messages from an older term (rule 14)", () => {
    const staleMessages = [heartbeat(2, 4), append(2, 4), voteRequest(2, 4)];
    expectTimerNotReset(
      staleMessages.map((message) => [
        `A node in term 5 receives a ${message.type} from term 4`,
        {
          options: { hardState: { term: 5, vote: 0 } },
          calls: ticksWith(maxTimeoutTicks, message),
        },
      ]),
      'MsgVote of term 6',
    );
  });

  it('compares terms as numbers, however many digits they have (rules 13 and 14)', () => {
    const term = 10_000_000_000;
    const node = createNodeWithCalls(
      { hardState: { term: term - 1, vote: 3 } },
      heartbeat(2, term),
    );
    expectState(
      node,
      { term, vote: 0, leader: 2 },
      `Rule 13: A node in term ${term - 1} gets a heartbeat from term ${term}.`,
    );
    applyCalls(node, ...repeatTick(maxTimeoutTicks));
    const next = { role: 'candidate', term: term + 1, vote: 1 } as const;
    expectState(node, next, `Rule 2: A follower in term ${term} times out.`);
  });

  it('jumps to the current term after missing many terms (rule 13)', () => {
    const node = createFollower({}, heartbeat(2, 5_000_000));
    expectState(
      node,
      { term: 5_000_000, leader: 2 },
      'A node in term 1 gets a heartbeat from term 5000000.',
    );
  });

  it('responds to random messages according to the rules', async () => {
    await fc.assert(fc.property(casesOf(history, 60), expectHistoriesToMatchModel), { numRuns: 1 });
  });
}
