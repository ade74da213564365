import { expect, it } from 'vitest';
import { tickInIsolation } from '../election-timer.ts';
import { runScripts } from '../node-scripts.ts';
import {
  applyCalls,
  createCandidate,
  createNode,
  electionTick,
  expectState,
  GrowingLog,
  maxTimeoutTicks,
  readState,
  repeatTick,
  voterIds,
} from '../nodes.ts';
import { getIntervals, getSendingTicks, sortByRecipient } from '../sent-messages.ts';

const possibleTimeouts = Array.from({ length: electionTick }, (_, i) => electionTick + i);

function sortUnique(numbers: Iterable<number>): number[] {
  return [...new Set(numbers)].sort((a, b) => a - b);
}

/**
 * Tests a Raft node's initial state, and how its randomized timeout starts an election (rules 1 to
 * 3 of the exercise's brief). The node is node 1 of three, and time passes in ticks. With the
 * default `electionTick` of 5, a timeout takes 5 to 9 ticks, so `maxTimeoutTicks` (9) triggers
 * exactly one election.
 */
export function testElectionTimeout(): void {
  it('requests votes from all other nodes when it hears from no leader (rule 2)', () => {
    const node = createNode();
    const requests = sortByRecipient(applyCalls(node, ...repeatTick(maxTimeoutTicks)).flat());
    const request = { type: 'MsgVote', from: 1, term: 1, index: 0, logTerm: 0 };
    expect(
      requests,
      `All messages in the first ${maxTimeoutTicks} ticks (electionTick is 5)`,
    ).toEqual([
      { ...request, to: 2 },
      { ...request, to: 3 },
    ]);
    const large = applyCalls(
      createNode({ voters: voterIds(9) }),
      ...repeatTick(maxTimeoutTicks),
    ).flat();
    expect(large.length, 'Messages from one node in a cluster of nine').toBe(8);
  });

  it('becomes a candidate in the next term and votes for itself after a timeout (rule 2)', () => {
    expectState(
      createCandidate(),
      { role: 'candidate', term: 1, vote: 1, leader: 0 },
      'After an election timeout in term 0',
    );
  });

  it('starts as a follower in term 0, with no vote and no leader (rule 1)', () => {
    const fresh = { role: 'follower', term: 0, vote: 0, leader: 0 };
    expect(readState(createNode()), 'The state of a new node').toEqual(fresh);
  });

  it('requests votes and votes for itself, whatever its id (rule 2)', () => {
    const node = createNode({ id: 2 });
    const requests = sortByRecipient(applyCalls(node, ...repeatTick(maxTimeoutTicks)).flat());
    expect(requests, 'The requests from node 2, rule 2').toMatchObject([
      { from: 2, to: 1 },
      { from: 2, to: 3 },
    ]);
    expectState(node, { role: 'candidate', vote: 2 }, 'Node 2 after its election timeout');
  });

  it('restores its term and vote after a restart, and continues with the next term (rules 1 and 2)', () => {
    const hardState = { term: 4, vote: 3 };
    const expected = { role: 'follower', term: 4, vote: 3, leader: 0 };
    expect(readState(createNode({ hardState })), 'After a restart with term 4 and vote 3').toEqual(
      expected,
    );
    const next = { role: 'candidate', term: 5, vote: 1 } as const;
    expectState(createCandidate({ hardState }), next, 'After its next election timeout');
  });

  it('reports the current end of its log in a vote request (rule 2)', () => {
    const log = new GrowingLog();
    const node = createNode({ log, hardState: { term: 3, vote: 0 } });
    log.end = { lastIndex: 9, lastTerm: 2 };
    expect(
      applyCalls(node, ...repeatTick(maxTimeoutTicks)).flat()[0],
      'The log was empty at startup, and ended with entry 9 of term 2 when the node requested votes',
    ).toMatchObject({ type: 'MsgVote', index: 9, logTerm: 2 });
    log.end = { lastIndex: 7, lastTerm: 3 };
    expect(
      applyCalls(node, ...repeatTick(maxTimeoutTicks)).flat()[0],
      'The log shrank before the next election, and now ends with entry 7 of term 3, rule 2',
    ).toMatchObject({ type: 'MsgVote', index: 7, logTerm: 3 });
  });

  it('picks a timeout from electionTick up to, but not including, twice that (rule 3)', () => {
    const seeds = Array.from({ length: 40 }, (_, i) => i + 1);
    const first = tickInIsolation(seeds, maxTimeoutTicks + 1).map(
      (sent) => getSendingTicks(sent)[0] ?? 0,
    );
    const description = `Ticks at which ${seeds.length} nodes with different seeds first requested votes (electionTick is 5, and 0 means not within ${maxTimeoutTicks + 1} ticks)`;
    const seen = sortUnique(first);
    // One or two of the five values may be missing by chance. A later test checks that all of them
    // occur.
    const isPlausible = seen.length >= 3 && seen.every((tick) => possibleTimeouts.includes(tick));
    expect(isPlausible ? possibleTimeouts : seen, description).toEqual(possibleTimeouts);
  });

  it('uses the configured electionTick (rule 3)', () => {
    const node = createNode({ electionTick: 20 });
    expect(
      applyCalls(node, ...repeatTick(19)).flat(),
      'Sent in 19 ticks, with electionTick 20',
    ).toEqual([]);
    const requests = applyCalls(node, ...repeatTick(20)).flat().length;
    expect(requests, 'Vote requests in the next 20 ticks').toBe(2);
    const seeds = Array.from({ length: 20 }, (_, i) => i + 1);
    const scripts = runScripts(
      seeds.map((seed) => ({ options: { seed, electionTick: 20 }, calls: repeatTick(29) })),
    );
    const hasLongTimeout = scripts.some(({ sent }) => sent.flat().length === 0);
    const description =
      'Did any of 20 such nodes stay silent for 29 ticks? A timeout can be up to 39';
    expect(hasLongTimeout, description).toBe(true);
  });

  it('picks a new timeout for each election (rule 3)', () => {
    const [sent] = tickInIsolation([8], 560);
    const description =
      'How many ticks one node waited before each of its elections, over 560 ticks';
    expect(sortUnique(getIntervals(getSendingTicks(sent!))), description).toEqual(possibleTimeouts);
  });

  it('picks the same timeouts for the same seed, and different ones for another seed (rule 3)', () => {
    const [baseline, sameSeed, ...others] = tickInIsolation([41, 41, 42, 43, 44], 60).map(
      getSendingTicks,
    );
    const ticks = 'Which of its first 60 ticks a node requested votes on';
    expect(
      sameSeed,
      `${ticks}. The expected ticks are from another node with the same seed`,
    ).toEqual(baseline);
    for (const other of others)
      expect(
        other,
        `${ticks}. They must differ from those of a node with another seed`,
      ).not.toEqual(baseline);
  });
}
