import type { KeyValueEvent, Leases, LeaseTimeToLiveResponse } from 'course/kit';
import { expect } from 'vitest';

export { expectEtcdError, expectNoEtcdError } from '../mvcc-store/expectations.ts';

export function expectTtl(response: LeaseTimeToLiveResponse, ttl: number, note: string): void {
  expect(response.ttl, `${note} Compared: the ttl that timeToLive returned`).toBe(ttl);
}

export function expectKeysOnLease(lessor: Leases, id: number, keys: string[], note = ''): void {
  const message = `${note} Compared: the keys that timeToLive lists for lease ${id}`;
  expect(lessor.timeToLive(id, 0).keys, message).toEqual(keys);
}

/**
 * Compares the events of a revoke in a short form, such as `DELETE a at 4`. `orderNote` is shown if
 * only their order is wrong.
 */
export function expectEvents(
  events: readonly KeyValueEvent[],
  expected: string[],
  orderNote?: string,
): void {
  const actual = events.map(({ type, kv }) => `${type} ${kv.key} at ${kv.modRevision}`);
  const isSameSet = `${actual.toSorted()}` === `${expected.toSorted()}`;
  const compared = 'Compared: the changes that revoke made, with their revisions';
  const note = isSameSet ? `Rule 8${orderNote ? `: ${orderNote}` : ''}` : 'Rule 7';
  expect(actual, `${note}. ${compared}`).toEqual(expected);
}
