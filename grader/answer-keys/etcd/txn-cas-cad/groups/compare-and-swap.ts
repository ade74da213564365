import { beforeEach, expect, it } from 'vitest';
import { acquire, compareAndDelete, compareAndSwap } from '#exercise/etcd/txn-cas-cad';
import { FakeEtcd } from '../fake-etcd.ts';
import { getValue, listKeys } from '../requests.ts';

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
    expect(compareAndSwap(server.etcd, 'a', 2, 'y')).toEqual({ succeeded: true, revision: 3 });
    expect(server.store.range('a').kvs).toMatchObject([{ value: 'y', version: 2 }]);
  });

  it('attaches no lease to a swapped key (rule 5)', () => {
    server.store.put('a', 'x', { lease: 7 });
    compareAndSwap(server.etcd, 'a', 2, 'y');
    expect(server.store.range('a').kvs, 'The key afterward').toMatchObject([
      { value: 'y', lease: 0 },
    ]);
  });

  it('writes nothing and returns the current key-value when a swap is stale (rules 5 and 7)', () => {
    server.store.put('a', 'x');
    server.store.put('a', 'theirs');
    server.store.put('b', 'x');
    expect(compareAndSwap(server.etcd, 'a', 2, 'mine')).toEqual({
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
    expect(getValue(server, 'a'), 'Value of "a" afterward').toBe('theirs');
  });

  it('rejects a swap after the value changed and changed back (ABA) (rule 5)', () => {
    for (const value of ['A', 'B', 'A']) server.store.put('a', value);
    expect(compareAndSwap(server.etcd, 'a', 2, 'C')).toMatchObject({
      succeeded: false,
      current: { value: 'A', modRevision: 4 },
    });
  });

  it('rejects a swap on a recreated key, even with the same value and version (rule 5)', () => {
    server.store.put('a', 'x');
    server.store.deleteRange('a');
    server.store.put('a', 'x');
    expect(compareAndSwap(server.etcd, 'a', 2, 'y')).toMatchObject({
      succeeded: false,
      current: { version: 1, modRevision: 4 },
    });
  });

  it("creates the key with modRevision 0, but only if it doesn't exist (rule 5)", () => {
    expect(compareAndSwap(server.etcd, 'a', 0, 'mine')).toEqual({ succeeded: true, revision: 2 });
    expect(compareAndSwap(server.etcd, 'a', 0, 'again')).toMatchObject({
      succeeded: false,
      current: { value: 'mine' },
    });
  });

  it('fails a swap on a deleted key, with no current key-value (rules 5 and 7)', () => {
    server.store.put('a', 'x');
    server.store.deleteRange('a');
    expect(compareAndSwap(server.etcd, 'a', 2, 'y')).toEqual({ succeeded: false, revision: 3 });
    expect(server.store.range('a').count, 'Number of "a" keys afterward').toBe(0);
  });

  it('returns current even if its value is empty, and never for another key (rule 7)', () => {
    server.store.put('a', '');
    server.store.put('web-2', 'x');
    expect(compareAndSwap(server.etcd, 'a', 9, 'mine'), 'A swap on "a"').toMatchObject({
      succeeded: false,
      current: { key: 'a', value: '', modRevision: 2 },
    });
    expect(
      compareAndSwap(server.etcd, 'web', 3, 'mine'),
      'A swap on "web", which doesn\'t exist',
    ).toEqual({ succeeded: false, revision: 3 });
  });

  it('deletes a key that holds the given value (rule 6)', () => {
    server.store.put('a', 'mine');
    server.store.put('b', 'mine');
    expect(compareAndDelete(server.etcd, 'a', 'mine')).toEqual({ succeeded: true, revision: 4 });
    expect(listKeys(server.store), 'Keys afterward').toEqual(['b']);
  });

  it('deletes only the given key, not others with the same prefix (rule 6)', () => {
    for (const key of ['a', 'a/', 'a/b', 'ab']) server.store.put(key, 'mine');
    expect(compareAndDelete(server.etcd, 'a', 'mine').succeeded).toBe(true);
    expect(listKeys(server.store), 'Keys afterward').toEqual(['a/', 'a/b', 'ab']);
    compareAndDelete(server.etcd, 'a/', 'mine');
    expect(listKeys(server.store), 'Keys after deleting a/, rule 6').toEqual(['a/b', 'ab']);
  });

  it('keeps and returns a key that holds a different value (rules 6 and 7)', () => {
    server.store.put('a', 'theirs');
    expect(compareAndDelete(server.etcd, 'a', 'mine')).toMatchObject({
      succeeded: false,
      revision: 2,
      current: { value: 'theirs', modRevision: 2 },
    });
    expect(
      compareAndDelete(server.etcd, 'a', 'theirs\n').succeeded,
      'A value that differs only by a line break',
    ).toBe(false);
    expect(listKeys(server.store), 'Keys afterward').toEqual(['a']);
  });

  it("doesn't treat a missing key as holding an empty value (rules 6 and 7)", () => {
    expect(compareAndDelete(server.etcd, 'a', '')).toEqual({ succeeded: false, revision: 1 });
    server.store.put('a', '');
    expect(compareAndDelete(server.etcd, 'a', '')).toEqual({ succeeded: true, revision: 3 });
  });

  it('sends a single request per call, so nobody can act in between (rule 8)', () => {
    server.store.put('a', 'x');
    server.interleave(() => server.store.put('a', 'theirs'));
    expect(
      compareAndSwap(server.etcd, 'a', 2, 'mine'),
      'A swap whose key changes just before the request arrives',
    ).toMatchObject({ succeeded: false, current: { value: 'theirs' } });
    compareAndDelete(server.etcd, 'a', 'x');
    compareAndDelete(server.etcd, 'a', 'theirs');
    expect(server.requests, 'Requests sent for one swap and two deletions').toBe(3);
  });
}
