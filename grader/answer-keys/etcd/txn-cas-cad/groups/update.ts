import { EtcdError } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import { acquire, update } from '#exercise/etcd/txn-cas-cad';
import * as reference from '#reference/etcd/txn-cas-cad';
import { FakeEtcd } from '../fake-etcd.ts';
import { getValue } from '../requests.ts';

function noop(): void {}

/**
 * Tests `update`, a read-modify-write loop that retries its compare-and-swap on a conflict (rules 9
 * to 11 of the exercise's brief). `server.interleave` queues one action by another client before
 * each request, so `interleave(noop, action)` runs `action` between the read and the first write.
 */
export function testUpdate(): void {
  let server: FakeEtcd;
  beforeEach(() => {
    server = new FakeEtcd(acquire);
  });

  /** Returns a change function that appends `suffix` and records its arguments. */
  function createAppender(suffix: string): {
    (value: string | undefined): string;
    received: unknown[];
  } {
    const received: unknown[] = [];
    const change = (value: string | undefined) => {
      received.push(value);
      return `${value ?? ''}${suffix}`;
    };
    return Object.assign(change, { received });
  }

  /**
   * Calls `update`, wrapping the callback because only functions without properties can be passed
   * into the sandbox.
   */
  function callUpdate(key: string, callback: (value: string | undefined) => string): number {
    const change = (value: string | undefined) => callback(value);
    return update(server.etcd, key, change);
  }

  /**
   * Accepts either outcome, because the brief doesn't specify whether an error ends the update or
   * causes a retry.
   */
  function expectWrittenOrThrown(key: string, change: () => string, reason: string): void {
    try {
      callUpdate(key, change);
    } catch (error) {
      if (error instanceof EtcdError) return;
      throw error;
    }
    const description = `Value of ${key}: ${reason}, but update returned a revision, rule 9`;
    expect(getValue(server, key), description).toBe('new');
  }

  it('writes the result of change, and returns the revision (rules 9 and 11)', () => {
    server.store.put('a', 'x');
    expect(callUpdate('a', createAppender('+\n'))).toBe(3);
    expect(getValue(server, 'a'), 'Value of "a" afterward').toBe('x+\n');
    expect(server.requests, 'Requests: one to read, one to write').toBe(2);
  });

  it('creates a missing key, passing undefined to change (rule 9)', () => {
    const change = createAppender('+');
    expect(callUpdate('a', change)).toBe(2);
    expect(change.received, 'Passed to change').toEqual([undefined]);
    expect(getValue(server, 'a'), 'Value of "a" afterward').toBe('+');
  });

  it('attaches no lease to the key, just like a swap (rule 9)', () => {
    server.store.put('a', 'x', { lease: 7 });
    callUpdate('a', createAppender('+'));
    expect(server.store.range('a').kvs, 'The key afterward').toMatchObject([
      { value: 'x+', lease: 0 },
    ]);
  });

  it('reapplies change to a concurrent write instead of overwriting it (rule 9)', () => {
    server.store.put('a', 'x');
    const change = createAppender('+');
    server.interleave(noop, () => server.store.put('a', 'theirs'));
    expect(callUpdate('a', change)).toBe(4);
    expect(getValue(server, 'a'), 'Value of "a" afterward').toBe('theirs+');
    expect(change.received, 'Passed to change, in order').toEqual(['x', 'theirs']);
  });

  it('sends one request per retry, because a failed swap returns the current value (rule 10)', () => {
    server.store.put('a', 'x');
    const interrupt = (value: string) => () => server.store.put('a', value);
    server.interleave(noop, interrupt('1'), interrupt('2'), interrupt('3'));
    expect(callUpdate('a', createAppender('+'))).toBe(6);
    expect(getValue(server, 'a'), 'Value of "a" afterward').toBe('3+');
    expect(server.requests, 'Requests: one read and four write attempts').toBe(5);
  });

  it('retries until it succeeds, however often it loses the race (rule 9)', () => {
    const others = Array.from({ length: 120 }, (_, index) => () => {
      server.store.put('a', String(index));
    });
    server.interleave(...others);
    callUpdate('a', createAppender('+'));
    expect(getValue(server, 'a'), 'Value of "a", which other clients wrote 120 times').toBe('119+');
  });

  it('returns no revision after an error unless it has written (rules 9 and 11)', () => {
    const fail = (): never => {
      throw new EtcdError('NoSpace');
    };
    server.interleave(noop, fail);
    expectWrittenOrThrown('a', () => 'new', 'etcd rejected the first write');
    let calls = 0;
    const change = () => (calls++ === 0 ? fail() : 'new');
    expectWrittenOrThrown('b', change, 'the first call to change threw');
  });

  it('notices a concurrent change that restored the old value (rule 9)', () => {
    server.store.put('a', 'x');
    const change = createAppender('+');
    server.interleave(noop, () => {
      server.store.put('a', 'other');
      server.store.put('a', 'x');
    });
    expect(callUpdate('a', change)).toBe(5);
    expect(change.received, 'Passed to change, in order').toEqual(['x', 'x']);
  });

  it('notices a key being deleted or created concurrently (rule 9)', () => {
    server.store.put('a', 'x');
    const change = createAppender('+');
    server.interleave(
      noop,
      () => server.store.deleteRange('a'),
      () => server.store.put('a', 'y'),
    );
    callUpdate('a', change);
    expect(change.received, 'Passed to change, in order').toEqual(['x', undefined, 'y']);
    expect(getValue(server, 'a'), 'Value of "a" afterward').toBe('y+');
  });

  it('writes nothing if change returns the same value (rule 11)', () => {
    for (const value of ['old', 'x']) server.store.put('a', value);
    server.store.put('b', 'x');
    expect(
      callUpdate('a', () => 'x'),
      'Revision at which "a" got its value (it was created at 2)',
    ).toBe(3);
    expect(server.store.revision, "The store's revision afterward").toBe(4);
  });

  it('writes nothing if another client has just written the same value (rule 11)', () => {
    server.store.put('a', 'old');
    server.interleave(noop, () => {
      server.store.put('a', 'new');
      server.store.put('b', 'x');
    });
    expect(
      callUpdate('a', () => 'new'),
      'Revision at which the other client wrote "a", rule 11',
    ).toBe(3);
    expect(server.store.revision, "The store's revision afterward, rule 11").toBe(4);
  });

  it('writes the originally read value if another client has since replaced it (rules 9 and 11)', () => {
    server.store.put('a', 'x');
    server.interleave(noop, () => server.store.put('a', 'theirs'));
    callUpdate('a', (value) => (value === 'x' ? 'y' : 'x'));
    expect(getValue(server, 'a'), 'Value of "a" afterward, rules 9 and 11').toBe('x');
  });

  it('reads only the given key, not others with the same prefix (rule 9)', () => {
    server.store.put('web-2', 'x');
    callUpdate('web', createAppender('+'));
    expect(getValue(server, 'web'), 'Value of "web", which didn\'t exist, rule 9').toBe('+');
  });

  it('writes a value that only resembles the old one (rule 11)', () => {
    server.store.put('a', '1e3');
    for (const value of ['1E3', '1E3\n', '1000']) {
      callUpdate('a', () => value);
      expect(getValue(server, 'a'), 'Value of "a" afterward, rules 9 and 11').toBe(value);
    }
  });

  it('distinguishes an empty value from a missing key (rules 9 and 11)', () => {
    const change = () => '';
    expect(callUpdate('a', change), 'Revision at which "a" was created').toBe(2);
    expect(callUpdate('a', change), 'Revision at which "a" got its value').toBe(2);
    expect(server.store.range('a').kvs, 'The key afterward').toMatchObject([
      { value: '', version: 1 },
    ]);
  });

  it('passes an empty value to change as is (rule 9)', () => {
    server.store.put('a', '');
    const change = createAppender('+');
    callUpdate('a', change);
    expect(change.received, 'Passed to change (the key exists)').toEqual(['']);
  });

  it('loses no increments when two controllers share a counter (rule 9)', () => {
    const plusOne = (value: string | undefined) => String(Number(value ?? 0) + 1);
    server.interleave(
      () => reference.update(server.etcd, 'count', plusOne),
      noop,
      noop,
      () => reference.update(server.etcd, 'count', plusOne),
    );
    update(server.etcd, 'count', plusOne);
    update(server.etcd, 'count', plusOne);
    expect(
      getValue(server, 'count'),
      'The count after two of your increments and two of theirs',
    ).toBe('4');
  });
}
