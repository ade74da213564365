import type { MultiVersionStore, TxnResponse } from 'course/kit';
import { type Assertion, expect } from 'vitest';
import type { Attempt } from '#reference/etcd/txn-cas-cad';
import type { FakeEtcd } from './fake-etcd.ts';
import { listKeys } from './requests.ts';

export function expectKeys(store: MultiVersionStore, keys: string[], note = ''): void {
  expect(listKeys(store), `${note} Compared: the keys in the store afterward`).toEqual(keys);
}

export function expectValue(server: FakeEtcd, key: string, value: string, note = ''): void {
  const [kv] = server.rawStore.range(key).kvs;
  expect(kv?.value, `${note} Compared: the value of "${key}" in etcd afterward`).toBe(value);
}

export function expectRequests(server: FakeEtcd, count: number, note = ''): void {
  expect(server.requests, `${note} Compared: the number of calls to etcd.txn`).toBe(count);
}

export function expectSucceeded(response: TxnResponse, succeeded: boolean, note: string): void {
  expect(response.succeeded, `${note} Compared: succeeded in the result of txn`).toBe(succeeded);
}

/** Starts an assertion on a write that must fail. `rule` is the one that defines its condition. */
export function expectFailedAttempt(attempt: Attempt, rule: number, note: string): Assertion {
  return expect(attempt, `Rule ${attempt?.succeeded ? rule : 7}: ${note}`);
}
