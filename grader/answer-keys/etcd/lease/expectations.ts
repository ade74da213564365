import { EtcdError, type EtcdErrorCode, type KeyValueEvent } from 'course/kit';
import { expect } from 'vitest';

/**
 * Expects `request` to throw an EtcdError. Compares only the code, because that's what the learner
 * writes.
 */
export function expectEtcdError(
  request: () => unknown,
  code: EtcdErrorCode,
  description: string,
): void {
  expect(catchErrorCode(request), `${description} must throw EtcdError ${code}`).toBe(code);
}

/**
 * Returns the code of the EtcdError thrown, or `no error`. Other errors propagate so that the
 * learner sees them.
 */
function catchErrorCode(request: () => unknown): string {
  try {
    request();
  } catch (error) {
    if (error instanceof EtcdError) return error.code;
    throw error;
  }
  return 'no error';
}

/** Compares watch events in a short form, such as `DELETE a at 4`. */
export function expectEvents(
  events: readonly KeyValueEvent[],
  expected: string[],
  description: string,
): void {
  expect(
    events.map(({ type, kv }) => `${type} ${kv.key} at ${kv.modRevision}`),
    description,
  ).toEqual(expected);
}
