import {
  compareBytes,
  EtcdError,
  type EtcdErrorCode,
  type KeyValue,
  type KeyValueEvent,
} from 'course/kit';
import { type Assertion, expect } from 'vitest';

interface RangeResult {
  readonly kvs: readonly KeyValue[];
}

/** Starts an assertion on the key-values in a range response. */
export function expectKvs(result: RangeResult, note = ''): Assertion {
  return expect(result.kvs, `${note} Compared: the kvs that range returned`);
}

/** Compares the keys in a range response, in order. */
export function expectKeys(result: RangeResult, keys: string[], note = ''): void {
  expect(
    result.kvs.map(({ key }) => key),
    `${note} Compared: the keys that range found`,
  ).toEqual(keys);
}

/** Compares the values in a range response, in order. `revision` tells similar reads apart. */
export function expectValues(
  result: RangeResult,
  values: string[],
  note = '',
  revision?: number,
): void {
  expect(
    result.kvs.map(({ value }) => value),
    `${note} Compared: the values that range found${revision ? ` at revision ${revision}` : ''}`,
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
  const message = `${description} must throw. Compared: the error that the call threw`;
  expect(describeThrown(request), message).toBe(`EtcdError ${code}`);
}

/** Returns the result of `request`, or fails with `note` if it throws an EtcdError. */
export function expectNoEtcdError<T>(request: () => T, note: string): T {
  try {
    return request();
  } catch (error) {
    const message = `${note} Compared: the error that the call threw`;
    if (error instanceof EtcdError) expect(`EtcdError ${error.code}`, message).toBe('no error');
    throw error;
  }
}

/**
 * Describes the EtcdError thrown, or returns `no error`. Other errors propagate so that the
 * learner sees them.
 */
function describeThrown(request: () => unknown): string {
  try {
    request();
  } catch (error) {
    if (error instanceof EtcdError) return `EtcdError ${error.code}`;
    throw error;
  }
  return 'no error';
}
