import { batch } from '#suite';

/**
 * Calls `fn` with each array of arguments in one round trip to the sandbox and returns the results.
 * Rethrows the first error.
 */
export function callEach<Result>(
  fn: (...args: never[]) => Result,
  argLists: readonly (readonly unknown[])[],
): Result[] {
  return batch(fn, argLists).map((outcome) => {
    if ('error' in outcome) throw outcome.error;
    return outcome.value as Result;
  });
}
