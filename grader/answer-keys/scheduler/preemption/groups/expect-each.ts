import { deepEqual } from 'course/kit';
import { expect } from 'vitest';
import { batch } from '#suite';

/** A call of the graded code, what is special about it, and what it must give. */
interface Case<Args> {
  readonly why: string;
  readonly args: Args;
  readonly expected: unknown;
}

/** Sends all calls together. A call that goes wrong is made again alone, so that a learner reads one small case. */
export function expectEach<Args extends unknown[]>(
  graded: (...args: Args) => unknown,
  cases: readonly Case<NoInfer<Args>>[],
): void {
  const answers = batch(
    graded,
    cases.map(({ args }) => args),
  );
  for (const [i, { why, args, expected }] of cases.entries()) {
    if (deepEqual(answers[i], { value: expected })) continue;
    expect(graded(...args), why).toEqual(expected);
    expect(answers[i], why).toEqual({ value: expected });
  }
}
