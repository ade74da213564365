import type { FieldError } from 'course/kit';
import { type Assertion, expect } from 'vitest';

/** Expects `call` to throw an InvalidSelectorError for exactly these fields. */
export function expectInvalidSelector(call: () => unknown, fields: string[], note: string): void {
  let result: unknown;
  try {
    result = call();
  } catch (error) {
    expect(
      getErrorFields(error),
      `${note}. Compared: the paths in the InvalidSelectorError's errors`,
    ).toEqual(fields);
    return;
  }
  expect(`returns ${JSON.stringify(result)}`, `${note}. Compared: what the call does`).toBe(
    'throws an InvalidSelectorError',
  );
}

/**
 * Starts an assertion about a call that must return despite a malformed term. If its error
 * propagated, the failure would have no rule and would point at a `throw` that may be correct.
 */
export function expectResult(call: () => unknown, note: string): Assertion {
  try {
    return expect(call(), note);
  } catch (error) {
    return expect(
      `throws an InvalidSelectorError for ${getErrorFields(error).join(', ')}`,
      `${note}. Compared: what the call returns or throws`,
    );
  }
}

/** Returns the fields named by an InvalidSelectorError. Rethrows any other error. */
export function getErrorFields(error: unknown): string[] {
  const { name, errors } = error as Error & { errors?: FieldError[] };
  if (name !== 'InvalidSelectorError' || !Array.isArray(errors)) throw error;
  return errors.map(({ field }) => field);
}
