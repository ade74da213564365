// Replaces `@vitest/utils/diff` and `@vitest/utils/error` in the build. The engine prints both values itself and
// never uses vitest's diffs, and loading them would add 2 ms to every first grading.
import { printBriefly } from '../../../verdict/print-briefly.ts';

/** Prints both values instead of a diff, for custom matchers that ask for one. */
export function diff(expected: unknown, received: unknown): string {
  return `expected ${printBriefly(expected)}, received ${printBriefly(received)}`;
}

export function printDiffOrStringify(received: unknown, expected: unknown): string {
  return diff(expected, received);
}

/** vitest serializes errors for another process here. We don't need that. */
export function processError<Thrown>(error: Thrown): Thrown {
  return error;
}

/** vitest hides the asymmetric matchers that matched from its diffs. We print them as they are. */
export function replaceAsymmetricMatcher(actual: unknown, expected: unknown): object {
  return { replacedActual: actual, replacedExpected: expected };
}
