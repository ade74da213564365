import { EtcdError } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import { acquire, update } from '#exercise/etcd/txn-cas-cad';
import * as reference from '#reference/etcd/txn-cas-cad';
import { expectRequests, expectValue } from '../expectations.ts';
import { FakeEtcd } from '../fake-etcd.ts';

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
    expectValue(server, key, 'new', `Rule 9: ${reason}, but update returned as if it had written.`);
  }

  it('writes the result of change, and returns the revision (rules 9 and 11)', () => {
    server.store.put('a', 'x');
    expect(
      callUpdate('a', createAppender('+\n')),
      'Rules 11 and 9: The store is at revision 2, so the new value gets modRevision 3. Compared: the result of update',
    ).toBe(3);
    expectValue(server, 'a', 'x+\n', 'Rule 9.');
    expectRequests(server, 2, 'Rule 10: It takes one request to read and one to write.');
  });

  it('creates a missing key, passing undefined to change (rule 9)', () => {
    const change = createAppender('+');
    expect(
      callUpdate('a', change),
      `Rules 9 and 11: "a" doesn't exist, so update should create it at revision 2. Compared: the result of update`,
    ).toBe(2);
    expectChangeCalls(change, [undefined], `"a" doesn't exist.`);
    expectValue(server, 'a', '+');
  });

  it('attaches no lease to the key, just like a swap (rule 9)', () => {
    server.store.put('a', 'x', { lease: 7 });
    callUpdate('a', createAppender('+'));
    expect(
      server.rawStore.range('a').kvs,
      'Rules 9 and 5: "a" had lease 7 before the update. Compared: the key-values stored for "a" afterward',
    ).toMatchObject([{ value: 'x+', lease: 0 }]);
  });

  it('reapplies change to a concurrent write instead of overwriting it (rule 9)', () => {
    server.store.put('a', 'x');
    const change = createAppender('+');
    server.interleave(noop, () => server.store.put('a', 'theirs'));
    const note =
      'Another client changes "a" from "x" to "theirs" just before your second request, and change appends "+".';
    const revision = callUpdate('a', change);
    expectValue(server, 'a', 'theirs+', note);
    expectChangeCalls(change, ['x', 'theirs'], note);
    expect(revision, `Rule 11: ${note} Compared: the result of update`).toBe(4);
  });

  it('sends one request per retry, because a failed swap returns the current value (rule 10)', () => {
    server.store.put('a', 'x');
    const interrupt = (value: string) => () => server.store.put('a', value);
    server.interleave(noop, interrupt('1'), interrupt('2'), interrupt('3'));
    expect(
      callUpdate('a', createAppender('+')),
      'Rules 9 and 10: Another client writes "a" at revisions 3, 4 and 5, so only the fourth attempt can succeed. Compared: the result of update',
    ).toBe(6);
    expectValue(
      server,
      'a',
      '3+',
      'Rule 9: Another client sets "a" to "1", "2" and "3", and change appends "+".',
    );
    expectRequests(
      server,
      5,
      'Another client interferes three times, so it takes 1 read and 4 attempts to write.',
    );
  });

  it('retries until it succeeds, however often it loses the race (rule 9)', () => {
    const others = Array.from({ length: 120 }, (_, index) => () => {
      server.store.put('a', String(index));
    });
    server.interleave(...others);
    callUpdate('a', createAppender('+'));
    expectValue(
      server,
      'a',
      '119+',
      'Another client writes "a" before each of your first 120 requests, and change appends "+".',
    );
  });

  it('returns no revision after an error unless it has written (rules 9 and 11)', () => {
    const fail = (): never => {
      throw new EtcdError('NoSpace');
    };
    server.interleave(noop, fail);
    expectWrittenOrThrown('a', () => 'new', 'The second request fails with NoSpace');
    let calls = 0;
    const change = () => (calls++ === 0 ? fail() : 'new');
    expectWrittenOrThrown('b', change, 'The first call to change throws');
  });

  it('notices a concurrent change that restored the old value (rule 9)', () => {
    server.store.put('a', 'x');
    const change = createAppender('+');
    server.interleave(noop, () => {
      server.store.put('a', 'other');
      server.store.put('a', 'x');
    });
    expect(
      callUpdate('a', change),
      'Before your second request, another client changes "a" and changes it back, at revisions 3 and 4. Compared: the result of update',
    ).toBe(5);
    expectChangeCalls(
      change,
      ['x', 'x'],
      'Before your second request, another client changes "a" and changes it back.',
    );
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
    expectChangeCalls(
      change,
      ['x', undefined, 'y'],
      'Another client deletes "a" before your second request, and puts "y" before your third.',
    );
    expectValue(
      server,
      'a',
      'y+',
      'Another client deletes "a" before your second request, and puts "y" before your third.',
    );
  });

  it('writes nothing if change returns the same value (rule 11)', () => {
    for (const value of ['old', 'x']) server.store.put('a', value);
    server.store.put('b', 'x');
    expect(
      callUpdate('a', () => 'x'),
      '"a" already holds "x", with modRevision 3. Compared: the result of update',
    ).toBe(3);
    expect(
      server.store.revision,
      `"a" already holds the value that change returns. Compared: the store's revision`,
    ).toBe(4);
  });

  it('writes nothing if another client has just written the same value (rule 11)', () => {
    server.store.put('a', 'old');
    server.interleave(noop, () => {
      server.store.put('a', 'new');
      server.store.put('b', 'x');
    });
    expect(
      callUpdate('a', () => 'new'),
      'Another client sets "a" to "new" at revision 3, just before your second request. Compared: the result of update',
    ).toBe(3);
    expect(
      server.store.revision,
      `"a" already holds the value that change returns. Compared: the store's revision`,
    ).toBe(4);
  });

  it('writes the originally read value if another client has since replaced it (rules 9 and 11)', () => {
    server.store.put('a', 'x');
    server.interleave(noop, () => server.store.put('a', 'theirs'));
    callUpdate('a', (value) => (value === 'x' ? 'y' : 'x'));
    expectValue(
      server,
      'a',
      'x',
      'Rules 11 and 9: Another client replaces "x" with "theirs", which change turns back into "x".',
    );
  });

  it('reads only the given key, not others with the same prefix (rule 9)', () => {
    server.store.put('web-2', 'x');
    callUpdate('web', createAppender('+'));
    expectValue(server, 'web', '+', `"web" didn't exist, and change appends "+".`);
  });

  it('writes a value that only resembles the old one (rule 11)', () => {
    server.store.put('a', '1e3');
    for (const value of ['1E3', '1E3\n', '1000']) {
      callUpdate('a', () => value);
      expectValue(
        server,
        'a',
        value,
        `The last change returns ${JSON.stringify(value)}, which differs from the old value.`,
      );
    }
  });

  it('distinguishes an empty value from a missing key (rules 9 and 11)', () => {
    const change = () => '';
    expect(
      callUpdate('a', change),
      `Rules 11 and 9: "a" doesn't exist, so update should create it with an empty value at revision 2. Compared: the result of update`,
    ).toBe(2);
    expect(
      callUpdate('a', change),
      'Rule 11: "a" already holds the empty value, with modRevision 2. Compared: the result of update',
    ).toBe(2);
    expect(
      server.rawStore.range('a').kvs,
      'Compared: the key-values stored for "a" afterward',
    ).toMatchObject([{ value: '', version: 1 }]);
  });

  it('passes an empty value to change as is (rule 9)', () => {
    server.store.put('a', '');
    const change = createAppender('+');
    callUpdate('a', change);
    expectChangeCalls(change, [''], '"a" exists with an empty value.');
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
    expectValue(server, 'count', '4', 'Your update adds 1 twice, and so does another client.');
  });
}

function expectChangeCalls(change: { received: unknown[] }, values: unknown[], note: string): void {
  expect(change.received, `${note} Compared: the values passed to change`).toEqual(values);
}
