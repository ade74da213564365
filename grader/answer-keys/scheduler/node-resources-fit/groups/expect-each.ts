import { deepEqual } from 'course/kit';
import { expect } from 'vitest';
import { batch } from '#suite';

/**
 * Expects the same answer to all calls, which are sent together. A call that goes wrong is made again alone, so that a
 * learner reads one small case.
 */
export function expectEach<Graded extends (...args: never[]) => unknown>(
  graded: Graded,
  calls: readonly (readonly [why: string, ...args: Parameters<Graded>])[],
  expected: unknown,
): void {
  const answers = batch(
    graded,
    calls.map((call) => call.slice(1)),
  );
  for (const [i, [why, ...args]] of calls.entries()) {
    if (deepEqual(answers[i], { value: expected })) continue;
    expect(graded(...(args as never[])), why).toEqual(expected);
    expect(answers[i], why).toEqual({ value: expected });
  }
}
