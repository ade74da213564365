import type { Pod } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { pickNode } from '#exercise/scheduler/preemption';
import { attachCalls, batch, copyBack } from '#suite';
import { anyCases, leastDisruptive, withUniqueVictimNames } from '../any-candidates.ts';
import { candidate, pod, startedPod } from '../objects.ts';
import { podVariants } from '../pod-variants.ts';
import { expectEach } from './expect-each.ts';
import { expectPick, expectSecondWins, preferSecond } from './expect-pick.ts';

/**
 * Tests which node is picked for preemption. A candidate is a node, its victims (the Pods to evict,
 * most important first) and how many of them violate a disruption budget. The first difference
 * decides: fewest violations, lowest top priority, smallest sum of priorities, then the most
 * recently started top victim.
 *
 * The numbers after a Pod's name are its priority and, for `startedPod`, the minute at which it
 * started.
 */
export function testNodeChoice(): void {
  it('picks the candidate with the fewest violations (rule 11)', () => {
    const one = candidate('n1', [pod('a', 10)], 1);
    const none = candidate('n2', [pod('b', 90), pod('c', 90)], 0);
    for (const candidates of [
      [one, none],
      [none, one],
    ])
      expectPick(candidates, 'n2', 'Node n1 has one violation, and n2 has none');
    const two = candidate('n3', [pod('d', 10), pod('e', 10)], 2);
    expectPick([two, one], one.nodeName, 'Node n3 has two violations, and n1 has one');
  });

  it('picks the candidate whose most important victim has the lowest priority (rule 12)', () => {
    const high = candidate('n1', [pod('a', 50)]);
    const low = candidate('n2', [pod('b', 10), pod('c', 10), pod('d', 10)]);
    for (const candidates of [
      [high, low],
      [low, high],
    ])
      expectPick(
        candidates,
        'n2',
        'The violations are equal. Node n1 has one victim with priority 50, and n2 has three with priority 10',
      );
  });

  it('breaks a tie by the smallest sum of priorities (rule 13)', () => {
    const more = candidate('n1', [pod('a', 50), pod('b', 40)]);
    const less = candidate('n2', [pod('c', 50), pod('d', 10)]);
    expectPick(
      [more, less],
      less.nodeName,
      'The violations are equal. The victims have the priorities 50 and 40 on n1, and 50 and 10 on n2',
    );
  });

  it('increases the sum even for a victim with a negative priority (rule 13)', () => {
    const two = candidate('n1', [pod('a', 50), pod('b', -10)]);
    const one = candidate('n2', [pod('c', 50)]);
    expectPick(
      [two, one],
      one.nodeName,
      'Rules 13 and 12: The first victims tie at priority 50, so the sums decide: 50 − 10 + 2 · 2 ** 31 on n1, and 50 + 2 ** 31 on n2',
    );
    const lowest = candidate('n3', [pod('d', 50), pod('e', -2_000_000_000)]);
    expectPick(
      [lowest, one],
      one.nodeName,
      'Both nodes have a victim with priority 50. n3 has a second one, which adds 2 ** 31 − 2000000000 to its sum',
    );
  });

  it('includes every kind of victim in the sum (rule 13)', () => {
    const cases = podVariants(pod('b', 10)).map(([description, b]) =>
      preferSecond(
        `Both nodes have a victim with priority 50. n1 has a second one, a Pod ${description}`,
        candidate('n1', [pod('a', 50), b]),
        candidate('n2', [pod('c', 50)]),
      ),
    );
    expectEach(pickNode, cases);
  });

  it('finds the best candidate at the end of a long array (rule 12)', () => {
    const many = Array.from({ length: 110 }, (_, i) =>
      candidate(`n${i + 1}`, [pod(`a${i + 1}`, 110 - i)]),
    );
    attachCalls(() => [
      'pickNode(candidates)\n  n1 to n110 have one victim each, with priorities from 110 down to 1.',
    ]);
    expectPick(many, 'n110', "The last candidate's victim has the lowest priority");
  });

  it('breaks a remaining tie by the most recently started victim (rule 14)', () => {
    const old = candidate('n1', [startedPod('a', 10, 5)]);
    const recent = candidate('n2', [startedPod('b', 10, 30)]);
    expectPick(
      [old, recent],
      recent.nodeName,
      "The violations and priorities are equal. n1's victim started at 10:05, and n2's at 10:30",
    );
    const waiting = candidate('n3', [pod('c', 10)]);
    expectPick(
      [recent, waiting],
      waiting.nodeName,
      "The violations and priorities are equal. n3's victim hasn't started yet, which startOf treats as the most recent",
    );
  });

  it('compares the start times of only the most important victims (rule 14)', () => {
    const one = candidate('n1', [startedPod('a', 10, 20), startedPod('b', 5, 21)]);
    const two = candidate('n2', [startedPod('c', 10, 10), startedPod('d', 5, 59)]);
    expectPick(
      [two, one],
      one.nodeName,
      "The violations and priorities are equal. n1's most important victim started at 10:20, and n2's at 10:10",
    );
  });

  it('respects every difference, however small or large (rules 11 to 14)', () => {
    const [low, high] = [-2_000_000_000, 1_000_000_000];
    const withPriorities = (...all: number[]) => all.map((each, i) => pod(`web${i}`, each));
    const victimStartedAt = (startTime: string, creationTimestamp: string) => [
      { ...pod('web', 10, { startTime }), metadata: { name: 'web', creationTimestamp } },
    ];
    const pairs: Record<string, [worse: Pod[], better: Pod[]]> = {
      'Rule 12: The victim has priority 1000000000 on n1, and -2000000000 on n2': [
        withPriorities(high),
        withPriorities(low),
      ],
      'Rule 13: The priorities are 50 and 11 on n1, and 50 and 10 on n2': [
        withPriorities(50, 11),
        withPriorities(50, 10),
      ],
      "Rule 13: n2's three victims (priorities 1000000000, -2000000000 and -2000000000) have a smaller sum than n1's two (1000000000 each)":
        [withPriorities(high, high), withPriorities(high, low, low)],
      "Rule 14: n2's victim started 30 days after n1's, though it was created earlier": [
        victimStartedAt('2026-01-01T00:00:00Z', '2026-01-01T00:00:00Z'),
        victimStartedAt('2026-01-31T00:00:00Z', '2025-12-31T00:00:00Z'),
      ],
    };
    expectEach(pickNode, [
      ...Object.entries(pairs).map(([message, [worse, better]]) =>
        preferSecond(
          message,
          withUniqueVictimNames(candidate('n1', worse)),
          withUniqueVictimNames(candidate('n2', better)),
        ),
      ),
      preferSecond(
        'Rule 11: Node n1 has two violations, and n2 has one',
        withUniqueVictimNames(candidate('n1', withPriorities(10, 10), 2)),
        withUniqueVictimNames(candidate('n2', withPriorities(50), 1)),
      ),
    ]);
  });

  it('handles priorities that are 0, negative or absent (rules 12 and 13)', () => {
    expectSecondWins([
      [
        'Rule 12: The highest priority is -5 on n1, and -10 on n2',
        [pod('a', -5)],
        [pod('b', -10), pod('c', -10)],
      ],
      [
        'Rule 12: The highest priority is 0 on n1, and -1 on n2',
        [pod('a', 0)],
        [pod('b', -1), pod('c', -1)],
      ],
      [
        "Rule 12: n1's victim has priority 1. Those on n2 have none, which counts as 0",
        [pod('a', 1)],
        [pod('b'), pod('c')],
      ],
      [
        'Rule 12: The highest priority is 10 on n1, and 9 on n2',
        [pod('a', 10)],
        [pod('b', 9), pod('c', 9)],
      ],
      [
        'Rule 13: Every priority is 0, but n1 has two victims and n2 has one',
        [pod('a', 0), pod('b', 0)],
        [pod('c', 0)],
      ],
      [
        'Rule 13: The priorities are -5 and -6 on n1, and -5 and -9 on n2',
        [pod('a', -5), pod('b', -6)],
        [pod('c', -5), pod('d', -9)],
      ],
      [
        'Rule 13: The priorities are 9, 9 and 2 on n1, and 9, 9 and 1 on n2',
        [pod('a', 9), pod('b', 9), pod('c', 2)],
        [pod('d', 9), pod('e', 9), pod('f', 1)],
      ],
    ]);
  });

  it('applies a later rule only if the earlier ones tie (rules 12 to 14)', () => {
    expectSecondWins([
      [
        "Rule 12: n2's victim has the lower priority, so the start times don't matter",
        [startedPod('a', 50, 30)],
        [startedPod('b', 10, 5)],
      ],
      [
        "Rule 13: Node n2 has the smaller sum, so the start times don't matter",
        [startedPod('a', 50, 30), startedPod('b', 10, 30)],
        [startedPod('c', 50, 5)],
      ],
      [
        'Rule 14: The sums are equal. The first victim started at 10:05 on n1, and at 10:30 on n2',
        [startedPod('a', 50, 5), pod('b', 20), pod('c', 20)],
        [startedPod('d', 50, 30), pod('e', 30), pod('f', 10)],
      ],
      [
        'Rule 14: Every priority is 10. The first victim started at 10:05 on n1, and at 10:20 on n2',
        [startedPod('a', 10, 5), startedPod('b', 10, 50)],
        [startedPod('c', 10, 20), startedPod('d', 10, 21)],
      ],
      [
        'Rule 14: The sums are equal. The first victim started at 10:10 on n1, and at 10:20 on n2',
        [startedPod('a', 10, 10), startedPod('b', 5, 9)],
        [startedPod('c', 10, 20), startedPod('d', 5, 1)],
      ],
    ]);
  });

  it('falls back to the other rules when the violations are equal (rules 11 and 12)', () => {
    const [high, low] = [candidate('n1', [pod('a', 50)], 1), candidate('n2', [pod('b', 10)], 1)];
    expectPick(
      [high, low],
      low.nodeName,
      'Rule 12: Both have one violation. The victim has priority 50 on n1, and 10 on n2',
    );
  });

  it("doesn't let a candidate that lost on one rule win on a later one (rules 11 and 12)", () => {
    const all = [
      candidate('n1', [pod('a', 50)]),
      candidate('n2', [pod('b', 10)], 1),
      candidate('n3', [pod('c', 30)]),
    ];
    expectPick(
      all,
      'n3',
      "Only n2 has a violation. Of the other two, n3's victim (30) has a lower priority than n1's (50)",
    );
  });

  it('picks the first candidate if they all tie (rule 15)', () => {
    const [one, two] = [candidate('n2', [pod('a', 10)]), candidate('n1', [pod('b', 10)])];
    expectPick([one, two], one.nodeName, 'The candidates tie, and n2 comes first in the array');
    expectPick([two, one], two.nodeName, 'The candidates tie, and n1 comes first in the array');
  });

  it('compares each candidate with the best one so far (rules 11 to 15)', () => {
    const withPriorities = (...priorities: number[]) =>
      priorities.map((each, i) => candidate(`n${i + 1}`, [pod(`a${i + 1}`, each)]));
    expectPick(withPriorities(30, 10, 20), 'n2', 'Rule 12: The priorities are 30, 10 and 20');
    expectPick(withPriorities(10, 30, 20), 'n1', 'Rule 12: The priorities are 10, 30 and 20');
    expectPick(withPriorities(30, 10, 10), 'n2', 'Rule 15: n2 and n3 tie, and both beat n1');
    expectPick(withPriorities(30), 'n1', 'Rule 15: There is only one candidate');
  });

  it('returns undefined if there are no candidates (rule 15)', () => {
    expect(pickNode([])).toBeUndefined();
  });

  it("doesn't modify the array of candidates", () => {
    const victims = [pod('a', 20), pod('b', 50), pod('c', 10)];
    const before = [[candidate('n1', victims), candidate('n2', [pod('d', 10)])]];
    expect(copyBack(pickNode, ...before).args, 'Your code modified its arguments').toEqual(before);
  });

  it('handles random candidates', async () => {
    const property = fc.property(anyCases, (cases) => {
      const outcomes = batch(
        pickNode,
        cases.map((candidates) => [candidates]),
      );
      for (const [i, candidates] of cases.entries()) {
        const outcome = outcomes[i]!;
        if ('error' in outcome) throw outcome.error;
        expect(outcome.value, 'Compared: the result of pickNode').toEqual(
          leastDisruptive(candidates),
        );
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });
}
