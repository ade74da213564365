import { EtcdError } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import { acquire, update } from '#exercise/etcd/txn-cas-cad';
import * as reference from '#reference/etcd/txn-cas-cad';
import { valueIn } from '../requests.ts';
import { Server } from '../server.ts';

function nothing(): void {}

/** Rules 9 to 11. */
export function testUpdate(): void {
  let server: Server;
  beforeEach(() => {
    server = new Server(acquire);
  });

  /** Appends a sign; what it was given can be looked at afterwards. */
  function appending(sign: string): { (value: string | undefined): string; given: unknown[] } {
    const given: unknown[] = [];
    const change = (value: string | undefined) => {
      given.push(value);
      return `${value ?? ''}${sign}`;
    };
    return Object.assign(change, { given });
  }

  /** Passes the change alone: only functions without properties cross. */
  function updated(key: string, made: (value: string | undefined) => string): number {
    const change = (value: string | undefined) => made(value);
    return update(server.etcd, key, change);
  }

  /** The brief leaves open whether an error ends the update or leads to another attempt. */
  function expectWrittenOrThrown(key: string, change: () => string, why: string): void {
    try {
      updated(key, change);
    } catch (error) {
      if (error instanceof EtcdError) return;
      throw error;
    }
    const what = `Value of ${key}: ${why}, but update returned a revision, rule 9`;
    expect(valueIn(server, key), what).toBe('new');
  }

  it('writes the result of change, and returns the revision (rules 9 and 11)', () => {
    server.store.put('a', 'x');
    expect(updated('a', appending('+\n'))).toBe(3);
    expect(valueIn(server, 'a'), 'Value of "a" afterward').toBe('x+\n');
    expect(server.requests, 'Requests: one to read, one to write').toBe(2);
  });

  it('creates a missing key, passing undefined to change (rule 9)', () => {
    const change = appending('+');
    expect(updated('a', change)).toBe(2);
    expect(change.given, 'Passed to change').toEqual([undefined]);
    expect(valueIn(server, 'a'), 'Value of "a" afterward').toBe('+');
  });

  it('attaches no lease to the key, just like a swap (rule 9)', () => {
    server.store.put('a', 'x', { lease: 7 });
    updated('a', appending('+'));
    expect(server.store.range('a').kvs, 'The key afterward').toMatchObject([
      { value: 'x+', lease: 0 },
    ]);
  });

  it('reapplies change to a concurrent write instead of overwriting it (rule 9)', () => {
    server.store.put('a', 'x');
    const change = appending('+');
    server.meanwhile(nothing, () => server.store.put('a', 'theirs'));
    expect(updated('a', change)).toBe(4);
    expect(valueIn(server, 'a'), 'Value of "a" afterward').toBe('theirs+');
    expect(change.given, 'Passed to change, in order').toEqual(['x', 'theirs']);
  });

  it('sends one request per retry, because a failed swap returns the current value (rule 10)', () => {
    server.store.put('a', 'x');
    const interrupt = (value: string) => () => server.store.put('a', value);
    server.meanwhile(nothing, interrupt('1'), interrupt('2'), interrupt('3'));
    expect(updated('a', appending('+'))).toBe(6);
    expect(valueIn(server, 'a'), 'Value of "a" afterward').toBe('3+');
    expect(server.requests, 'Requests: one read and four write attempts').toBe(5);
  });

  it('retries until it succeeds, however often it loses the race (rule 9)', () => {
    const others = Array.from({ length: 120 }, (_, index) => () => {
      server.store.put('a', String(index));
    });
    server.meanwhile(...others);
    updated('a', appending('+'));
    expect(valueIn(server, 'a'), 'Value of "a", which other clients wrote 120 times').toBe('119+');
  });

  it('returns no revision after an error unless it has written (rules 9 and 11)', () => {
    const fail = (): never => {
      throw new EtcdError('NoSpace');
    };
    server.meanwhile(nothing, fail);
    expectWrittenOrThrown('a', () => 'new', 'etcd rejected the first write');
    let calls = 0;
    const change = () => (calls++ === 0 ? fail() : 'new');
    expectWrittenOrThrown('b', change, 'the first call to change threw');
  });

  it('notices a concurrent change that restored the old value (rule 9)', () => {
    server.store.put('a', 'x');
    const change = appending('+');
    server.meanwhile(nothing, () => {
      server.store.put('a', 'other');
      server.store.put('a', 'x');
    });
    expect(updated('a', change)).toBe(5);
    expect(change.given, 'Passed to change, in order').toEqual(['x', 'x']);
  });

  it('notices a key being deleted or created concurrently (rule 9)', () => {
    server.store.put('a', 'x');
    const change = appending('+');
    server.meanwhile(
      nothing,
      () => server.store.deleteRange('a'),
      () => server.store.put('a', 'y'),
    );
    updated('a', change);
    expect(change.given, 'Passed to change, in order').toEqual(['x', undefined, 'y']);
    expect(valueIn(server, 'a'), 'Value of "a" afterward').toBe('y+');
  });

  it('writes nothing if change returns the same value (rule 11)', () => {
    for (const value of ['old', 'x']) server.store.put('a', value);
    server.store.put('b', 'x');
    expect(
      updated('a', () => 'x'),
      'Revision at which "a" got its value (it was created at 2)',
    ).toBe(3);
    expect(server.store.revision, "The store's revision afterward").toBe(4);
  });

  it('writes nothing if another client has just written the same value (rule 11)', () => {
    server.store.put('a', 'old');
    server.meanwhile(nothing, () => {
      server.store.put('a', 'new');
      server.store.put('b', 'x');
    });
    expect(
      updated('a', () => 'new'),
      'Revision at which the other client wrote "a", rule 11',
    ).toBe(3);
    expect(server.store.revision, "The store's revision afterward, rule 11").toBe(4);
  });

  it('writes the originally read value if another client has since replaced it (rules 9 and 11)', () => {
    server.store.put('a', 'x');
    server.meanwhile(nothing, () => server.store.put('a', 'theirs'));
    updated('a', (value) => (value === 'x' ? 'y' : 'x'));
    expect(valueIn(server, 'a'), 'Value of "a" afterward, rules 9 and 11').toBe('x');
  });

  it('reads only the given key, not others with the same prefix (rule 9)', () => {
    server.store.put('web-2', 'x');
    updated('web', appending('+'));
    expect(valueIn(server, 'web'), 'Value of "web", which didn\'t exist, rule 9').toBe('+');
  });

  it('writes a value that only resembles the old one (rule 11)', () => {
    server.store.put('a', '1e3');
    for (const value of ['1E3', '1E3\n', '1000']) {
      updated('a', () => value);
      expect(valueIn(server, 'a'), 'Value of "a" afterward, rules 9 and 11').toBe(value);
    }
  });

  it('distinguishes an empty value from a missing key (rules 9 and 11)', () => {
    const change = () => '';
    expect(updated('a', change), 'Revision at which "a" was created').toBe(2);
    expect(updated('a', change), 'Revision at which "a" got its value').toBe(2);
    expect(server.store.range('a').kvs, 'The key afterward').toMatchObject([
      { value: '', version: 1 },
    ]);
  });

  it('passes an empty value to change as is (rule 9)', () => {
    server.store.put('a', '');
    const change = appending('+');
    updated('a', change);
    expect(change.given, 'Passed to change (the key exists)').toEqual(['']);
  });

  it('loses no increments when two controllers share a counter (rule 9)', () => {
    const plusOne = (value: string | undefined) => String(Number(value ?? 0) + 1);
    server.meanwhile(
      () => reference.update(server.etcd, 'count', plusOne),
      nothing,
      nothing,
      () => reference.update(server.etcd, 'count', plusOne),
    );
    update(server.etcd, 'count', plusOne);
    update(server.etcd, 'count', plusOne);
    expect(
      valueIn(server, 'count'),
      'The count after two of your increments and two of theirs',
    ).toBe('4');
  });
}
