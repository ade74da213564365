import type { Pod } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { type Candidate, pickNode } from '#exercise/scheduler/preemption';
import { oneOf } from '#lifelike';
import { attachCalls, batch, copyBack } from '#suite';
import { candidate, pod, startedPod } from '../objects.ts';
import { podVariants } from '../pod-variants.ts';
import { expectEach } from './expect-each.ts';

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
    expect(pickNode([one, none])?.nodeName).toBe(none.nodeName);
    expect(pickNode([none, one])?.nodeName).toBe(none.nodeName);
    const two = candidate('n3', [pod('d', 10), pod('e', 10)], 2);
    expect(pickNode([two, one])?.nodeName).toBe(one.nodeName);
  });

  it('picks the candidate whose most important victim has the lowest priority (rule 12)', () => {
    const high = candidate('n1', [pod('a', 50)]);
    const low = candidate('n2', [pod('b', 10), pod('c', 10), pod('d', 10)]);
    expect(pickNode([high, low])?.nodeName, 'Three unimportant victims are better').toBe(
      low.nodeName,
    );
    expect(pickNode([low, high])?.nodeName).toBe(low.nodeName);
  });

  it('breaks a tie by the smallest sum of priorities (rule 13)', () => {
    const more = candidate('n1', [pod('a', 50), pod('b', 40)]);
    const less = candidate('n2', [pod('c', 50), pod('d', 10)]);
    expect(pickNode([more, less])?.nodeName).toBe(less.nodeName);
  });

  it('increases the sum even for a victim with a negative priority (rule 13)', () => {
    const two = candidate('n1', [pod('a', 50), pod('b', -10)]);
    const one = candidate('n2', [pod('c', 50)]);
    expect(pickNode([two, one])?.nodeName, 'Fewer victims are better').toBe(one.nodeName);
    const lowest = candidate('n3', [pod('d', 50), pod('e', -2_000_000_000)]);
    expect(pickNode([lowest, one])?.nodeName).toBe(one.nodeName);
  });

  it('includes every kind of victim in the sum (rule 13)', () => {
    const cases = podVariants(pod('b', 10)).map(([description, b]) =>
      preferSecond(
        `b is a Pod ${description}`,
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
    expect(pickNode(many)?.nodeName).toBe('n110');
  });

  it('breaks a remaining tie by the most recently started victim (rule 14)', () => {
    const old = candidate('n1', [startedPod('a', 10, 5)]);
    const recent = candidate('n2', [startedPod('b', 10, 30)]);
    expect(pickNode([old, recent])?.nodeName).toBe(recent.nodeName);
    const waiting = candidate('n3', [pod('c', 10)]);
    expect(pickNode([recent, waiting])?.nodeName, 'A Pod that has not started yet').toBe(
      waiting.nodeName,
    );
  });

  it('compares the start times of only the most important victims (rule 14)', () => {
    const one = candidate('n1', [startedPod('a', 10, 20), startedPod('b', 5, 21)]);
    const two = candidate('n2', [startedPod('c', 10, 10), startedPod('d', 5, 59)]);
    expect(pickNode([two, one])?.nodeName).toBe(one.nodeName);
  });

  it('respects every difference, however small or large (rules 11 to 14)', () => {
    const [low, high] = [-2_000_000_000, 1_000_000_000];
    const withPriorities = (...all: number[]) => all.map((each, i) => pod(`web${i}`, each));
    const victimStartedAt = (startTime: string, creationTimestamp: string) => [
      { ...pod('web', 10, { startTime }), metadata: { name: 'web', creationTimestamp } },
    ];
    const pairs: Record<string, [worse: Pod[], better: Pod[]]> = {
      'Rule 12: the priorities are far apart': [withPriorities(high), withPriorities(low)],
      'Rule 13: the sums differ by 1': [withPriorities(50, 11), withPriorities(50, 10)],
      'Rule 13: three victims have a smaller sum than two': [
        withPriorities(high, high),
        withPriorities(high, low, low),
      ],
      'Rule 14: one victim has been running 30 days longer, though it was created later': [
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
        'Rule 11: two violations versus one',
        withUniqueVictimNames(candidate('n1', withPriorities(10, 10), 2)),
        withUniqueVictimNames(candidate('n2', withPriorities(50), 1)),
      ),
    ]);
  });

  it('handles priorities that are 0, negative or absent (rules 12 and 13)', () => {
    expectSecondWins([
      ['Rule 12: -10 is lower than -5', [pod('a', -5)], [pod('b', -10), pod('c', -10)]],
      ['Rule 12: -1 is lower than 0', [pod('a', 0)], [pod('b', -1), pod('c', -1)]],
      ['Rule 12: a Pod with no priority counts as 0', [pod('a', 1)], [pod('b'), pod('c')]],
      ['Rule 12: 9 is lower than 10', [pod('a', 10)], [pod('b', 9), pod('c', 9)]],
      [
        'Rule 13: a victim with priority 0 still increases the sum',
        [pod('a', 0), pod('b', 0)],
        [pod('c', 0)],
      ],
      [
        'Rule 13: all priorities are negative',
        [pod('a', -5), pod('b', -6)],
        [pod('c', -5), pod('d', -9)],
      ],
      [
        'Rule 13: the third victims differ',
        [pod('a', 9), pod('b', 9), pod('c', 2)],
        [pod('d', 9), pod('e', 9), pod('f', 1)],
      ],
    ]);
  });

  it('applies a later rule only if the earlier ones tie (rules 12 to 14)', () => {
    expectSecondWins([
      ['Rule 12 comes before rule 14', [startedPod('a', 50, 30)], [startedPod('b', 10, 5)]],
      [
        'Rule 13 comes before rule 14',
        [startedPod('a', 50, 30), startedPod('b', 10, 30)],
        [startedPod('c', 50, 5)],
      ],
      [
        'Rule 14: the sums are equal',
        [startedPod('a', 50, 5), pod('b', 20), pod('c', 20)],
        [startedPod('d', 50, 30), pod('e', 30), pod('f', 10)],
      ],
      [
        'Rule 14: only the first victim counts, even if the second has the same priority',
        [startedPod('a', 10, 5), startedPod('b', 10, 50)],
        [startedPod('c', 10, 20), startedPod('d', 10, 21)],
      ],
      [
        'Rule 14: a less important victim has been running the longest',
        [startedPod('a', 10, 10), startedPod('b', 5, 9)],
        [startedPod('c', 10, 20), startedPod('d', 5, 1)],
      ],
    ]);
  });

  it('falls back to the other rules when the violations are equal (rules 11 and 12)', () => {
    const [high, low] = [candidate('n1', [pod('a', 50)], 1), candidate('n2', [pod('b', 10)], 1)];
    expect(pickNode([high, low])?.nodeName).toBe(low.nodeName);
  });

  it('compares each candidate with the best one so far (rules 11 to 15)', () => {
    const pickByPriority = (...priorities: number[]) =>
      pickNode(priorities.map((each, i) => candidate(`n${i + 1}`, [pod(`a${i + 1}`, each)])))
        ?.nodeName;
    expect(pickByPriority(30, 10, 20), 'The best one is in the middle').toBe('n2');
    expect(pickByPriority(10, 30, 20), 'The best one is first').toBe('n1');
    expect(pickByPriority(30, 10, 10), 'The last two are tied').toBe('n2');
    expect(pickByPriority(30), 'There is only one candidate').toBe('n1');
  });

  it("doesn't let a candidate that lost on one rule win on a later one (rules 11 and 12)", () => {
    const all = [
      candidate('n1', [pod('a', 50)]),
      candidate('n2', [pod('b', 10)], 1),
      candidate('n3', [pod('c', 30)]),
    ];
    expect(pickNode(all)?.nodeName).toBe('n3');
  });

  it('picks the first candidate if they all tie (rule 15)', () => {
    const [one, two] = [candidate('n2', [pod('a', 10)]), candidate('n1', [pod('b', 10)])];
    expect(pickNode([one, two])?.nodeName).toBe(one.nodeName);
    expect(pickNode([two, one])?.nodeName).toBe(two.nodeName);
  });

  it('returns undefined if there are no candidates (rule 15)', () => {
    expect(pickNode([])).toBeUndefined();
  });

  it("doesn't modify the array of candidates", () => {
    const victims = [pod('a', 20), pod('b', 50), pod('c', 10)];
    const before = [[candidate('n1', victims), candidate('n2', [pod('d', 10)])]];
    expect(copyBack(pickNode, ...before).args, 'Your code modified its arguments').toEqual(before);
  });

  it('handles random candidates', () => {
    const property = fc.property(anyCases, (cases) => {
      const outcomes = batch(
        pickNode,
        cases.map((candidates) => [candidates]),
      );
      for (const [i, candidates] of cases.entries()) {
        const outcome = outcomes[i]!;
        if ('error' in outcome) throw outcome.error;
        expect(outcome.value, 'The least disruptive candidate').toEqual(
          leastDisruptive(candidates),
        );
      }
    });
    fc.assert(property, { numRuns: 1 });
  });
}

/** Creates a case in which the second candidate is less disruptive. */
function preferSecond(message: string, worse: Candidate, better: Candidate) {
  return { message, args: [[worse, better]] as [Candidate[]], expected: better };
}

/** Checks that the second set of victims wins, in either order of the candidates. */
function expectSecondWins(pairs: readonly [message: string, worse: Pod[], better: Pod[]][]): void {
  for (const [message, worse, better] of pairs) {
    const both = [candidate('n1', worse), candidate('n2', better)];
    for (const candidates of [both, both.toReversed()])
      expect(pickNode(candidates)?.nodeName, message).toBe('n2');
  }
}

/** Gives each victim a name that is unique across all nodes. */
function withUniqueVictimNames(input: Candidate): Candidate {
  const victims = input.victims.map((victim, i) => ({
    ...victim,
    metadata: { ...victim.metadata, name: `${input.nodeName}-web${i}` },
  }));
  return { ...input, victims };
}

const anyVictim = fc
  .record({
    priority: oneOf([10, 9, 100, -10, 0, 2_000_000_000]),
    minute: fc.integer({ min: 1, max: 4 }),
  })
  .map(({ priority, minute }) => startedPod('web', priority, minute));
const anyCandidate = fc.record({
  victims: fc
    .array(anyVictim, { minLength: 1, maxLength: 3 })
    .map((pods) => pods.sort((a, b) => importanceOf(b) - importanceOf(a))),
  violations: fc.nat(1),
});
const anyCases = casesOf(
  fc
    .array(anyCandidate, { maxLength: 5 })
    .map((all): Candidate[] =>
      all.map((each, i) => withUniqueVictimNames({ nodeName: `n${i + 1}`, ...each })),
    ),
  100,
);

/**
 * Ranks a victim by priority, then by earlier start. `slice(14, 16)` is the minute of the
 * timestamp.
 */
function importanceOf({ spec, status }: Candidate['victims'][number]): number {
  return (spec?.priority ?? 0) * 10 - Number(status?.startTime?.slice(14, 16));
}

/**
 * Finds the expected candidate by keeping, rule by rule, only the best ones. The first that remains
 * wins.
 */
function leastDisruptive(candidates: readonly Candidate[]): Candidate | undefined {
  const priorities = ({ victims }: Candidate) => victims.map(({ spec }) => spec?.priority ?? 0);
  const rules: ((each: Candidate) => number)[] = [
    ({ violations }) => violations,
    (each) => Math.max(...priorities(each)),
    (each) => priorities(each).reduce((sum, one) => sum + one + 2 ** 31, 0),
    ({ victims }) => -Number(victims[0]?.status?.startTime?.slice(14, 16)),
  ];
  let remaining = candidates;
  for (const rule of rules) {
    const best = Math.min(...remaining.map(rule));
    remaining = remaining.filter((each) => rule(each) === best);
  }
  return remaining[0];
}
