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
    const elections = new Set(requests.map((each) => each?.term)).size;
    const note =
      elections === 1
        ? 'Rule 2: Node 1 of 3 starts in term 0 with an empty log (lastIndex 0, lastTerm 0), and times out once in 9 ticks'
        : `${elections > 1 ? 'Rule 3' : 'Rules 3 and 2'}: With electionTick 5, every timeout, including the first, takes 5 to 9 ticks. So 9 ticks should start one election, not ${elections}`;
    expect(requests, `${note}. Compared: the messages from those ticks, by recipient`).toEqual([
      { ...request, to: 2 },
      { ...request, to: 3 },
    ]);
    const large = applyCalls(
      createNode({ voters: voterIds(9) }),
      ...repeatTick(maxTimeoutTicks),
    ).flat();
    expect(
      large.length,
      'The cluster has 9 nodes. Compared: the number of messages sent in 9 ticks',
    ).toBe(8);
  });

  it('becomes a candidate in the next term and votes for itself after a timeout (rule 2)', () => {
    expectState(
      createCandidate(),
      { role: 'candidate', term: 1, vote: 1, leader: 0 },
      'Node 1 starts in term 0, and times out once in 9 ticks.',
    );
  });

  it('starts as a follower in term 0, with no vote and no leader (rule 1)', () => {
    const fresh = { role: 'follower', term: 0, vote: 0, leader: 0 };
    expect(readState(createNode()), 'Compared: the state of a new node').toEqual(fresh);
  });

  it('requests votes and votes for itself, whatever its id (rule 2)', () => {
    const node = createNode({ id: 2 });
    const requests = sortByRecipient(applyCalls(node, ...repeatTick(maxTimeoutTicks)).flat());
    expect(
      requests,
      'This is node 2. Compared: the messages from its first 9 ticks, by recipient',
    ).toMatchObject([
      { from: 2, to: 1 },
      { from: 2, to: 3 },
    ]);
    expectState(
      node,
      { role: 'candidate', vote: 2 },
      'This is node 2, and it times out once in 9 ticks.',
    );
  });

  it('restores its term and vote after a restart, and continues with the next term (rules 1 and 2)', () => {
    const hardState = { term: 4, vote: 3 };
    const expected = { role: 'follower', term: 4, vote: 3, leader: 0 };
    expect(
      readState(createNode({ hardState })),
      'Rule 1: config.hardState has term 4 and vote 3. Compared: the state of the new node',
    ).toEqual(expected);
    const next = { role: 'candidate', term: 5, vote: 1 } as const;
    expectState(
      createCandidate({ hardState }),
      next,
      'Rule 2: Node 1 restarts in term 4, and times out once in 9 ticks.',
    );
  });

  it('reports the current end of its log in a vote request (rule 2)', () => {
    const log = new GrowingLog();
    const node = createNode({ log, hardState: { term: 3, vote: 0 } });
    log.end = { lastIndex: 9, lastTerm: 2 };
    expect(
      applyCalls(node, ...repeatTick(maxTimeoutTicks)).flat()[0],
      'After the constructor ran, config.log grew to lastIndex 9 and lastTerm 2. Compared: the first message in the next 9 ticks',
    ).toMatchObject({ type: 'MsgVote', index: 9, logTerm: 2 });
    log.end = { lastIndex: 7, lastTerm: 3 };
    const [request] = applyCalls(node, ...repeatTick(maxTimeoutTicks)).flat();
    const note = request
      ? 'After the first election, config.log changed to lastIndex 7 and lastTerm 3'
      : 'Rules 9 and 3: The candidate gets no votes, so it should time out again';
    expect(request, `${note}. Compared: the first message in the next 9 ticks`).toMatchObject({
      type: 'MsgVote',
      index: 7,
      logTerm: 3,
    });
  });

  it('picks a timeout from electionTick up to, but not including, twice that (rule 3)', () => {
    const seeds = Array.from({ length: 40 }, (_, i) => i + 1);
    const first = tickInIsolation(seeds, maxTimeoutTicks + 1).map(
      (sent) => getSendingTicks(sent)[0] ?? 0,
    );
    const description = `The test starts ${seeds.length} nodes with electionTick 5 and different seeds. Compared: the distinct ticks on which they first timed out`;
    const seen = sortUnique(first);
    // One or two of the five values may be missing by chance. A later test checks that all of them
    // occur.
    const isPlausible = seen.length >= 3 && seen.every((tick) => possibleTimeouts.includes(tick));
    if (isPlausible) return;
    const ticks = seen.map((tick) => tick || `later than ${maxTimeoutTicks + 1}`);
    expect(ticks.join(', '), description).toBe(possibleTimeouts.join(', '));
  });

  it('uses the configured electionTick (rule 3)', () => {
    const node = createNode({ electionTick: 20 });
    expect(
      applyCalls(node, ...repeatTick(19)).flat(),
      'With electionTick 20, a timeout takes 20 to 39 ticks. Compared: the messages sent in the first 19 ticks',
    ).toEqual([]);
    const requests = applyCalls(node, ...repeatTick(20)).flat().length;
    expect(
      requests,
      'With electionTick 20, a timeout takes 20 to 39 ticks. Compared: the number of messages sent on ticks 20 to 39',
    ).toBe(2);
    const seeds = Array.from({ length: 20 }, (_, i) => i + 1);
    const scripts = runScripts(
      seeds.map((seed) => ({ options: { seed, electionTick: 20 }, calls: repeatTick(29) })),
    );
    const waiting = scripts.filter(({ sent }) => sent.flat().length === 0);
    expect(
      waiting.length,
      'With electionTick 20, a timeout takes 20 to 39 ticks. Compared: how many of 20 nodes are still waiting after 29 ticks',
    ).toBeGreaterThan(0);
  });

  it('picks a new timeout for each election (rule 3)', () => {
    const [sent] = tickInIsolation([8], 560);
    const description =
      'A node with electionTick 5 hears from nobody for 560 ticks. Compared: the distinct numbers of ticks between its elections';
    const timeouts = sortUnique(getIntervals(getSendingTicks(sent!)));
    expect(timeouts.join(', '), description).toBe(possibleTimeouts.join(', '));
  });

  it('picks the same timeouts for the same seed, and different ones for another seed (rule 3)', () => {
    const [baseline, sameSeed, ...others] = tickInIsolation([41, 41, 42, 43, 44], 60).map(
      getSendingTicks,
    );
    const compared = 'Compared: the ticks on which each node requested votes';
    expect(
      sameSeed,
      `Two nodes have the same seed, so this.#random gives them the same numbers. ${compared}`,
    ).toEqual(baseline);
    for (const other of others)
      expect(other, `Two nodes have different seeds. ${compared}`).not.toEqual(baseline);
  });
}
