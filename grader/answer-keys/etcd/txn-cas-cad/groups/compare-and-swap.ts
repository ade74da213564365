import { beforeEach, expect, it } from 'vitest';
import { acquire, compareAndDelete, compareAndSwap } from '#exercise/etcd/txn-cas-cad';
import { expectFailedAttempt, expectKeys, expectRequests, expectValue } from '../expectations.ts';
import { FakeEtcd } from '../fake-etcd.ts';

/**
 * Tests `compareAndSwap(etcd, key, modRevision, value)` and `compareAndDelete(etcd, key, value)`
 * (rules 5 to 8 of the exercise's brief). The code under test uses `server.etcd`, while
 * `server.store` is direct access for other clients. The store's first put is revision 2.
 */
export function testCompareAndSwap(): void {
  let server: FakeEtcd;
  beforeEach(() => {
    server = new FakeEtcd(acquire);
  });

  it("swaps the value if the key hasn't changed since the given modRevision (rule 5)", () => {
    server.store.put('a', 'x');
    expect(
      compareAndSwap(server.etcd, 'a', 2, 'y'),
      '"a" has modRevision 2, so the condition holds',
    ).toEqual({ succeeded: true, revision: 3 });
    expect(
      server.rawStore.range('a').kvs,
      'Compared: the key-values stored for "a" afterward',
    ).toMatchObject([{ value: 'y', version: 2 }]);
  });

  it('attaches no lease to a swapped key (rule 5)', () => {
    server.store.put('a', 'x', { lease: 7 });
    compareAndSwap(server.etcd, 'a', 2, 'y');
    expect(
      server.rawStore.range('a').kvs,
      '"a" had lease 7 before the swap. Compared: the key-values stored for "a" afterward',
    ).toMatchObject([{ value: 'y', lease: 0 }]);
  });

  it('writes nothing and returns the current key-value when a swap is stale (rules 5 and 7)', () => {
    server.store.put('a', 'x');
    server.store.put('a', 'theirs');
    server.store.put('b', 'x');
    expectFailedAttempt(
      compareAndSwap(server.etcd, 'a', 2, 'mine'),
      5,
      '"a" has modRevision 3, not 2',
    ).toEqual({
      succeeded: false,
      revision: 4,
      current: {
        key: 'a',
        value: 'theirs',
        createRevision: 2,
        modRevision: 3,
        version: 2,
        lease: 0,
      },
    });
    expectValue(server, 'a', 'theirs', 'Rule 7.');
  });

  it('rejects a swap after the value changed and changed back (ABA) (rule 5)', () => {
    for (const value of ['A', 'B', 'A']) server.store.put('a', value);
    expectFailedAttempt(
      compareAndSwap(server.etcd, 'a', 2, 'C'),
      5,
      '"a" has modRevision 4, not 2',
    ).toMatchObject({
      succeeded: false,
      current: { value: 'A', modRevision: 4 },
    });
  });

  it('rejects a swap on a recreated key, even with the same value and version (rule 5)', () => {
    server.store.put('a', 'x');
    server.store.deleteRange('a');
    server.store.put('a', 'x');
    expectFailedAttempt(
      compareAndSwap(server.etcd, 'a', 2, 'y'),
      5,
      '"a" has modRevision 4, not 2',
    ).toMatchObject({
      succeeded: false,
      current: { version: 1, modRevision: 4 },
    });
  });

  it("creates the key with modRevision 0, but only if it doesn't exist (rule 5)", () => {
    expect(
      compareAndSwap(server.etcd, 'a', 0, 'mine'),
      `"a" doesn't exist, so its modRevision counts as 0`,
    ).toEqual({ succeeded: true, revision: 2 });
    expectFailedAttempt(
      compareAndSwap(server.etcd, 'a', 0, 'again'),
      5,
      'The first call created "a", so its modRevision is 2, not 0',
    ).toMatchObject({
      succeeded: false,
      current: { value: 'mine' },
    });
  });

  it('fails a swap on a deleted key, with no current key-value (rules 5 and 7)', () => {
    server.store.put('a', 'x');
    server.store.deleteRange('a');
    expectFailedAttempt(
      compareAndSwap(server.etcd, 'a', 2, 'y'),
      5,
      '"a" was deleted, so its modRevision counts as 0, not 2',
    ).toEqual({ succeeded: false, revision: 3 });
    expect(
      server.rawStore.range('a').count,
      'Rule 7. Compared: the number of keys named "a" afterward',
    ).toBe(0);
  });

  it('returns current even if its value is empty, and never for another key (rule 7)', () => {
    server.store.put('a', '');
    server.store.put('web-2', 'x');
    expectFailedAttempt(
      compareAndSwap(server.etcd, 'a', 9, 'mine'),
      5,
      '"a" has modRevision 2, not 9, and an empty value',
    ).toMatchObject({
      succeeded: false,
      current: { key: 'a', value: '', modRevision: 2 },
    });
    expectFailedAttempt(
      compareAndSwap(server.etcd, 'web', 3, 'mine'),
      5,
      'There is a key "web-2", but no key "web"',
    ).toEqual({ succeeded: false, revision: 3 });
  });

  it('deletes a key that holds the given value (rule 6)', () => {
    server.store.put('a', 'mine');
    server.store.put('b', 'mine');
    expect(compareAndDelete(server.etcd, 'a', 'mine')).toEqual({ succeeded: true, revision: 4 });
    expectKeys(server.rawStore, ['b'], 'Only "a" should be deleted.');
  });

  it('deletes only the given key, not others with the same prefix (rule 6)', () => {
    for (const key of ['a', 'a/', 'a/b', 'ab']) server.store.put(key, 'mine');
    expect(
      compareAndDelete(server.etcd, 'a', 'mine').succeeded,
      'Compared: succeeded in the result of compareAndDelete',
    ).toBe(true);
    expectKeys(server.rawStore, ['a/', 'a/b', 'ab'], 'Only "a" should be deleted.');
    compareAndDelete(server.etcd, 'a/', 'mine');
    expectKeys(server.rawStore, ['a/b', 'ab'], 'Only "a" and "a/" should be deleted.');
  });

  it('keeps and returns a key that holds a different value (rules 6 and 7)', () => {
    server.store.put('a', 'theirs');
    expectFailedAttempt(
      compareAndDelete(server.etcd, 'a', 'mine'),
      6,
      '"a" holds "theirs", not "mine"',
    ).toMatchObject({
      succeeded: false,
      revision: 2,
      current: { value: 'theirs', modRevision: 2 },
    });
    expect(
      compareAndDelete(server.etcd, 'a', 'theirs\n').succeeded,
      'Rule 6: The values differ by a line break. Compared: succeeded in the result of compareAndDelete',
    ).toBe(false);
    expectKeys(server.rawStore, ['a'], 'Rule 7.');
  });

  it("doesn't treat a missing key as holding an empty value (rules 6 and 7)", () => {
    expectFailedAttempt(
      compareAndDelete(server.etcd, 'a', ''),
      6,
      'There is no key "a", so it has no value to match',
    ).toEqual({ succeeded: false, revision: 1 });
    server.store.put('a', '');
    expect(
      compareAndDelete(server.etcd, 'a', ''),
      'Rule 6: "a" now exists with an empty value',
    ).toEqual({ succeeded: true, revision: 3 });
  });

  it('sends a single request per call, so nobody can act in between (rule 8)', () => {
    server.store.put('a', 'x');
    server.interleave(() => server.store.put('a', 'theirs'));
    expect(
      compareAndSwap(server.etcd, 'a', 2, 'mine'),
      'Another client changes "a" just before your first request arrives',
    ).toMatchObject({ succeeded: false, current: { value: 'theirs' } });
    compareAndDelete(server.etcd, 'a', 'x');
    compareAndDelete(server.etcd, 'a', 'theirs');
    expectRequests(server, 3, 'The test called compareAndSwap once and compareAndDelete twice.');
  });
}
