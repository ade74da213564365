import { batch } from '#suite';

/**
 * Calls `fn` with each argument list in one sandbox round trip. Returns the results, or rethrows
 * the first error.
 */
export function callEach<T>(
  fn: (...args: never[]) => T,
  inputs: readonly (readonly unknown[])[],
): T[] {
  return batch(fn, inputs).map((outcome) => {
    if ('error' in outcome) throw outcome.error;
    return outcome.value as T;
  });
}
