import {
  compareBytes,
  EtcdError,
  type EtcdErrorCode,
  type KeyValue,
  type KeyValueEvent,
} from 'course/kit';
import { expect } from 'vitest';

interface RangeResult {
  readonly kvs: readonly KeyValue[];
}

/** Compares the keys in a range response, in order. */
export function expectKeys(
  result: RangeResult,
  keys: string[],
  description = 'Keys found, in order',
): void {
  expect(
    result.kvs.map(({ key }) => key),
    description,
  ).toEqual(keys);
}

/** Compares the values in a range response, in order. */
export function expectValues(
  result: RangeResult,
  values: string[],
  description = 'Values found',
): void {
  expect(
    result.kvs.map(({ value }) => value),
    description,
  ).toEqual(values);
}

/**
 * Sorts consecutive deletions within a revision by key, because the brief doesn't specify their
 * order.
 */
export function sortDeletions(events: readonly KeyValueEvent[]): KeyValueEvent[] {
  const runs: KeyValueEvent[][] = [];
  for (const event of events) {
    const run = runs.at(-1);
    if (
      event.type === 'DELETE' &&
      run?.[0]?.type === 'DELETE' &&
      run[0].kv.modRevision === event.kv.modRevision
    )
      run.push(event);
    else runs.push([event]);
  }
  return runs.flatMap((run) => run.sort((a, b) => compareBytes(a.kv.key, b.kv.key)));
}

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
