import { expect } from 'vitest';
import { expectLives, type Life, type Lived, live } from './lives.ts';
import { type Call, electionTick, pass, patience } from './nodes.ts';
import { kindsOf, requestsOf } from './sent.ts';

/** Different seeds draw different timeouts; among these are the shortest and the longest. */
const seeds = [1, 2, 3, 4, 5, 6];

/** A life that ends with what should start a new wait: then no timeout is over for 4 more ticks, and each is after 9. */
export function expectNewWait({ options, calls }: Life, when: string): void {
  const livesOf = (ticks: number) =>
    seeds.map((seed) => ({ options: { ...options, seed }, calls: [...calls, ...pass(ticks)] }));
  const requests = ({ gave }: Lived) => requestsOf(gave.slice(calls.length));
  const early = `Vote requests in the 4 ticks after ${when} (electionTick is 5)`;
  expectLives(livesOf(electionTick - 1), (lived) => {
    expect(kindsOf(requests(lived)), early).toEqual([]);
  });
  const late = `Does the node request votes within 9 ticks after ${when} (electionTick is 5)?`;
  expectLives(livesOf(patience), (lived) => {
    expect(requests(lived).length > 0, late).toBe(true);
  });
}

/** Each of these lives asks for votes, although messages arrive all the time. */
export function expectOldWait(lives: readonly (readonly [string, Life])[], wanted: string): void {
  expectLives(
    lives.map(([, life]) => life),
    ({ gave }, i) => {
      const what = `Vote requests from ${lives[i]![0]} before each of ${patience} ticks`;
      const asked = kindsOf(requestsOf(gave)).includes(wanted) ? wanted : 'nothing';
      expect(asked, what).toBe(wanted);
    },
  );
}

/** What nodes with these seeds, left alone, sent at each tick. */
export function leaveAlone(seeds: readonly number[], ticks: number) {
  const calls: Call[] = pass(ticks);
  return live(seeds.map((seed) => ({ options: { seed }, calls }))).map(({ gave }) => [...gave]);
}
