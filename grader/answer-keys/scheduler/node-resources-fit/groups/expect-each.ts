import { deepEqual } from 'course/kit';
import { expect } from 'vitest';
import { batch } from '#suite';

/**
 * Sends all calls in one batch and expects the same result from each. A failing call is repeated on
 * its own, so that the learner sees one small case.
 */
export function expectEach<Fn extends (...args: never[]) => unknown>(
  fn: Fn,
  calls: readonly (readonly [message: string, ...args: Parameters<Fn>])[],
  expected: unknown,
): void {
  const outcomes = batch(
    fn,
    calls.map((call) => call.slice(1)),
  );
  for (const [i, [message, ...args]] of calls.entries()) {
    if (deepEqual(outcomes[i], { value: expected })) continue;
    expect(fn(...(args as never[])), message).toEqual(expected);
    expect(outcomes[i], `${message}. Compared: the outcome of an earlier, identical call`).toEqual({
      value: expected,
    });
  }
}
