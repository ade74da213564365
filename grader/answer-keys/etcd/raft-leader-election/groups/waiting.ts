import { expect, it } from 'vitest';
import { live } from '../lives.ts';
import {
  candidate,
  electionTick,
  expectStanding,
  GrowingLog,
  give,
  pass,
  patience,
  standing,
  start,
  votersOf,
} from '../nodes.ts';
import { byReceiver, ticksOf, waitsBetween } from '../sent.ts';
import { leaveAlone } from '../waits.ts';

const spread = Array.from({ length: electionTick }, (_, i) => electionTick + i);

function inOrder(numbers: Iterable<number>): number[] {
  return [...new Set(numbers)].sort((a, b) => a - b);
}

/** Rules 1 to 3. */
export function waiting(): void {
  it('a follower that hears of no leader asks all others for their votes (rule 2)', () => {
    const node = start();
    const asked = byReceiver(give(node, ...pass(patience)).flat());
    const request = { type: 'MsgVote', from: 1, term: 1, index: 0, logTerm: 0 };
    expect(asked, `All messages of the first ${patience} ticks (electionTick is 5)`).toEqual([
      { ...request, to: 2 },
      { ...request, to: 3 },
    ]);
    const large = give(start({ voters: votersOf(9) }), ...pass(patience)).flat();
    expect(large.length, 'Messages of one of nine nodes').toBe(8);
  });

  it('then it is a candidate of the next term and has voted for itself (rule 2)', () => {
    expectStanding(
      candidate(),
      { role: 'candidate', term: 1, vote: 1, leader: 0 },
      'After an election timeout in term 0',
    );
  });

  it('a new node is a follower of term 0 that has not voted and knows no leader (rule 1)', () => {
    const fresh = { role: 'follower', term: 0, vote: 0, leader: 0 };
    expect(standing(start()), 'What a new node says of itself').toEqual(fresh);
  });

  it('a node with another id asks the others, and votes for itself (rule 2)', () => {
    const node = start({ id: 2 });
    const asked = byReceiver(give(node, ...pass(patience)).flat());
    expect(asked, 'The requests of node 2, rule 2').toMatchObject([
      { from: 2, to: 1 },
      { from: 2, to: 3 },
    ]);
    expectStanding(node, { role: 'candidate', vote: 2 }, 'Node 2 after its election timeout');
  });

  it('after a restart a node has its term and its vote, and goes on with the next term (rules 1 and 2)', () => {
    const hardState = { term: 4, vote: 3 };
    const now = { role: 'follower', term: 4, vote: 3, leader: 0 };
    expect(standing(start({ hardState })), 'After a restart with term 4 and vote 3').toEqual(now);
    const next = { role: 'candidate', term: 5, vote: 1 } as const;
    expectStanding(candidate({ hardState }), next, 'After its next election timeout');
  });

  it('the request tells where the log ends at that moment (rule 2)', () => {
    const log = new GrowingLog();
    const node = start({ log, hardState: { term: 3, vote: 0 } });
    log.end = { lastIndex: 9, lastTerm: 2 };
    expect(
      give(node, ...pass(patience)).flat()[0],
      'The log was empty when the node started, and ended with entry 9 of term 2 when it asked',
    ).toMatchObject({ type: 'MsgVote', index: 9, logTerm: 2 });
    log.end = { lastIndex: 7, lastTerm: 3 };
    expect(
      give(node, ...pass(patience)).flat()[0],
      'Before its next election, the log became shorter: it ends with entry 7 of term 3, rule 2',
    ).toMatchObject({ type: 'MsgVote', index: 7, logTerm: 3 });
  });

  it('the timeout is a number of ticks from electionTick up to, not including, twice as many (rule 3)', () => {
    const seeds = Array.from({ length: 40 }, (_, i) => i + 1);
    const first = leaveAlone(seeds, patience + 1).map((gave) => ticksOf(gave)[0] ?? 0);
    const what = `Ticks at which ${seeds.length} nodes with different seeds first asked for votes (electionTick is 5; 0 is not within ${patience + 1} ticks)`;
    const seen = inOrder(first);
    // Chance may leave out one or two of the five: the next test sees to it that none is missing.
    const right = seen.length >= 3 && seen.every((tick) => spread.includes(tick));
    expect(right ? spread : seen, what).toEqual(spread);
  });

  it('each configuration has its own electionTick (rule 3)', () => {
    const node = start({ electionTick: 20 });
    expect(give(node, ...pass(19)).flat(), 'Sent in 19 ticks, with electionTick 20').toEqual([]);
    const asked = give(node, ...pass(20)).flat().length;
    expect(asked, 'Requests for votes in the 20 ticks after that').toBe(2);
    const seeds = Array.from({ length: 20 }, (_, i) => i + 1);
    const lives = live(
      seeds.map((seed) => ({ options: { seed, electionTick: 20 }, calls: pass(29) })),
    );
    const patient = lives.some(({ gave }) => gave.flat().length === 0);
    const what = 'Has one of 20 such nodes sent nothing in 29 ticks? A timeout can be up to 39';
    expect(patient, what).toBe(true);
  });

  it('each election has a new timeout (rule 3)', () => {
    const [gave] = leaveAlone([8], 560);
    const what =
      'Ticks that one node waited before its elections, of which there were many in 560 ticks';
    expect(inOrder(waitsBetween(ticksOf(gave!))), what).toEqual(spread);
  });

  it('the same seed gives the same timeouts, and another seed gives others (rule 3)', () => {
    const [one, same, ...others] = leaveAlone([41, 41, 42, 43, 44], 60).map(ticksOf);
    const ticks = 'Ticks at which a node asked for votes, in its first 60';
    expect(same, `${ticks}. Another node with the same seed asked at the expected ones`).toEqual(
      one,
    );
    for (const other of others)
      expect(other, `${ticks}: the same as those of a node with another seed`).not.toEqual(one);
  });
}
