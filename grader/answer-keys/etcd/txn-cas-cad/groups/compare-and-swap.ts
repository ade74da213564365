import { beforeEach, expect, it } from 'vitest';
import { acquire, compareAndDelete, compareAndSwap } from '#exercise/etcd/txn-cas-cad';
import { keysOf, valueIn } from '../requests.ts';
import { Server } from '../server.ts';

/** Rules 5 to 8. */
export function testCompareAndSwap(): void {
  let server: Server;
  beforeEach(() => {
    server = new Server(acquire);
  });

  it('a swap writes if the key has not changed since the given modRevision (rule 5)', () => {
    server.store.put('a', 'x');
    expect(compareAndSwap(server.etcd, 'a', 2, 'y')).toEqual({ succeeded: true, revision: 3 });
    expect(server.store.range('a').kvs).toMatchObject([{ value: 'y', version: 2 }]);
  });

  it('what a swap writes is attached to no lease (rule 5)', () => {
    server.store.put('a', 'x', { lease: 7 });
    compareAndSwap(server.etcd, 'a', 2, 'y');
    expect(server.store.range('a').kvs, 'The key afterwards').toMatchObject([
      { value: 'y', lease: 0 },
    ]);
  });

  it('a swap that comes too late writes nothing, and gives what is there instead (rules 5 and 7)', () => {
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
    expect(valueIn(server, 'a'), 'Value of a afterwards').toBe('theirs');
  });

  it('the same value again is not the same version: A, B, A has changed (rule 5)', () => {
    for (const value of ['A', 'B', 'A']) server.store.put('a', value);
    expect(compareAndSwap(server.etcd, 'a', 2, 'C')).toMatchObject({
      succeeded: false,
      current: { value: 'A', modRevision: 4 },
    });
  });

  it('a key deleted and made again is not the same, though value and version are (rule 5)', () => {
    server.store.put('a', 'x');
    server.store.deleteRange('a');
    server.store.put('a', 'x');
    expect(compareAndSwap(server.etcd, 'a', 2, 'y')).toMatchObject({
      succeeded: false,
      current: { version: 1, modRevision: 4 },
    });
  });

  it('with modRevision 0 a swap creates the key, and only if it does not exist (rule 5)', () => {
    expect(compareAndSwap(server.etcd, 'a', 0, 'mine')).toEqual({ succeeded: true, revision: 2 });
    expect(compareAndSwap(server.etcd, 'a', 0, 'again')).toMatchObject({
      succeeded: false,
      current: { value: 'mine' },
    });
  });

  it('a swap of a key that is gone fails and has nothing to show (rules 5 and 7)', () => {
    server.store.put('a', 'x');
    server.store.deleteRange('a');
    expect(compareAndSwap(server.etcd, 'a', 2, 'y')).toEqual({ succeeded: false, revision: 3 });
    expect(server.store.range('a').count, 'Count of a afterwards').toBe(0);
  });

  it('what is there can have an empty value, and is never another key (rule 7)', () => {
    server.store.put('a', '');
    server.store.put('web-2', 'x');
    expect(compareAndSwap(server.etcd, 'a', 9, 'mine'), 'A swap of a').toMatchObject({
      succeeded: false,
      current: { key: 'a', value: '', modRevision: 2 },
    });
    expect(
      compareAndSwap(server.etcd, 'web', 3, 'mine'),
      'A swap of web, which does not exist',
    ).toEqual({ succeeded: false, revision: 3 });
  });

  it('compareAndDelete deletes a key that holds the given value (rule 6)', () => {
    server.store.put('a', 'mine');
    server.store.put('b', 'mine');
    expect(compareAndDelete(server.etcd, 'a', 'mine')).toEqual({ succeeded: true, revision: 4 });
    expect(keysOf(server.store), 'Keys afterwards').toEqual(['b']);
  });

  it('compareAndDelete deletes one key, not those that begin alike (rule 6)', () => {
    for (const key of ['a', 'a/', 'a/b', 'ab']) server.store.put(key, 'mine');
    expect(compareAndDelete(server.etcd, 'a', 'mine').succeeded).toBe(true);
    expect(keysOf(server.store), 'Keys afterwards').toEqual(['a/', 'a/b', 'ab']);
    compareAndDelete(server.etcd, 'a/', 'mine');
    expect(keysOf(server.store), 'Keys after the deletion of a/, rule 6').toEqual(['a/b', 'ab']);
  });

  it('compareAndDelete leaves a key that holds another value, and gives it (rules 6 and 7)', () => {
    server.store.put('a', 'theirs');
    expect(compareAndDelete(server.etcd, 'a', 'mine')).toMatchObject({
      succeeded: false,
      revision: 2,
      current: { value: 'theirs', modRevision: 2 },
    });
    expect(
      compareAndDelete(server.etcd, 'a', 'theirs\n').succeeded,
      'A value that differs only in a line break',
    ).toBe(false);
    expect(keysOf(server.store), 'Keys afterwards').toEqual(['a']);
  });

  it('a key that does not exist holds no value, not even the empty one (rules 6 and 7)', () => {
    expect(compareAndDelete(server.etcd, 'a', '')).toEqual({ succeeded: false, revision: 1 });
    server.store.put('a', '');
    expect(compareAndDelete(server.etcd, 'a', '')).toEqual({ succeeded: true, revision: 3 });
  });

  it('each is a single request, so that nobody can come between (rule 8)', () => {
    server.store.put('a', 'x');
    server.meanwhile(() => server.store.put('a', 'theirs'));
    expect(
      compareAndSwap(server.etcd, 'a', 2, 'mine'),
      'A swap whose key is changed just before the request arrives',
    ).toMatchObject({ succeeded: false, current: { value: 'theirs' } });
    compareAndDelete(server.etcd, 'a', 'x');
    compareAndDelete(server.etcd, 'a', 'theirs');
    expect(server.requests, 'Requests made for one swap and two deletions').toBe(3);
  });
}
