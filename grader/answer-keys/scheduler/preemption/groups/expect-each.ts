import { deepEqual } from 'course/kit';
import { expect } from 'vitest';
import { batch } from '#suite';

/** The arguments and expected result of a call, and the message to show if it fails. */
interface Case<Args> {
  readonly message: string;
  readonly args: Args;
  readonly expected: unknown;
}

/**
 * Sends all calls in one batch. A failing call is repeated on its own, so that the learner sees one
 * small case.
 */
export function expectEach<Args extends unknown[]>(
  fn: (...args: Args) => unknown,
  cases: readonly Case<NoInfer<Args>>[],
): void {
  const outcomes = batch(
    fn,
    cases.map(({ args }) => args),
  );
  for (const [i, { message, args, expected }] of cases.entries()) {
    if (deepEqual(outcomes[i], { value: expected })) continue;
    expect(fn(...args), `${message}. Compared: the result of the call`).toEqual(expected);
    expect(outcomes[i], `${message}. Compared: the outcome of an earlier, identical call`).toEqual({
      value: expected,
    });
  }
}
