import {
  compareBytes,
  EtcdError,
  type EtcdErrorCode,
  type KeyValue,
  type KeyValueEvent,
} from 'course/kit';
import { expect } from 'vitest';

interface Found {
  readonly kvs: readonly KeyValue[];
}

/** Compares the keys that a range gave, in its order. */
export function expectKeys(found: Found, keys: string[], what = 'Keys found, in order'): void {
  expect(
    found.kvs.map(({ key }) => key),
    what,
  ).toEqual(keys);
}

/** Compares the values that a range gave, in its order. */
export function expectValues(found: Found, values: string[], what = 'Values found'): void {
  expect(
    found.kvs.map(({ value }) => value),
    what,
  ).toEqual(values);
}

/** The same events, with the deletions of one revision sorted by key: the brief leaves their order open. */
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

/** Expects a refusal and compares codes, because that is what the learner writes. */
export function expectRefused(request: () => unknown, code: EtcdErrorCode, what: string): void {
  expect(refusal(request), `${what} must throw EtcdError ${code}`).toBe(code);
}

/** The code of the refusal, or `no error`. Other errors are the learner's to see. */
function refusal(request: () => unknown): string {
  try {
    request();
  } catch (error) {
    if (error instanceof EtcdError) return error.code;
    throw error;
  }
  return 'no error';
}
