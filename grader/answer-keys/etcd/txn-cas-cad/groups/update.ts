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
    const what = `Value of ${key}: ${why}, but update gave a revision, rule 9`;
    expect(valueIn(server, key), what).toBe('new');
  }

  it('update writes what the change makes of the value, and gives the revision (rules 9 and 11)', () => {
    server.store.put('a', 'x');
    expect(updated('a', appending('+\n'))).toBe(3);
    expect(valueIn(server, 'a'), 'Value of a afterwards').toBe('x+\n');
    expect(server.requests, 'Requests: one to read, one to write').toBe(2);
  });

  it('a key that does not exist is created; the change is given undefined (rule 9)', () => {
    const change = appending('+');
    expect(updated('a', change)).toBe(2);
    expect(change.given, 'Given to the change').toEqual([undefined]);
    expect(valueIn(server, 'a'), 'Value of a afterwards').toBe('+');
  });

  it('update attaches the key to no lease, as a swap does (rule 9)', () => {
    server.store.put('a', 'x', { lease: 7 });
    updated('a', appending('+'));
    expect(server.store.range('a').kvs, 'The key afterwards').toMatchObject([
      { value: 'x+', lease: 0 },
    ]);
  });

  it('whoever wrote in between loses nothing: the change is made anew on what they wrote (rule 9)', () => {
    server.store.put('a', 'x');
    const change = appending('+');
    server.meanwhile(nothing, () => server.store.put('a', 'theirs'));
    expect(updated('a', change)).toBe(4);
    expect(valueIn(server, 'a'), 'Value of a afterwards').toBe('theirs+');
    expect(change.given, 'Given to the change, one after the other').toEqual(['x', 'theirs']);
  });

  it('each further attempt costs one request, for the refusal brings the value along (rule 10)', () => {
    server.store.put('a', 'x');
    const interrupt = (value: string) => () => server.store.put('a', value);
    server.meanwhile(nothing, interrupt('1'), interrupt('2'), interrupt('3'));
    expect(updated('a', appending('+'))).toBe(6);
    expect(valueIn(server, 'a'), 'Value of a afterwards').toBe('3+');
    expect(server.requests, 'Requests: one to read, four attempts to write').toBe(5);
  });

  it('update goes on until it succeeds, however often others are quicker (rule 9)', () => {
    const others = Array.from({ length: 120 }, (_, index) => () => {
      server.store.put('a', String(index));
    });
    server.meanwhile(...others);
    updated('a', appending('+'));
    expect(valueIn(server, 'a'), 'Value of a, which others wrote 120 times').toBe('119+');
  });

  it('after an error, update gives no revision unless it has written (rules 9 and 11)', () => {
    const fail = (): never => {
      throw new EtcdError('NoSpace');
    };
    server.meanwhile(nothing, fail);
    expectWrittenOrThrown('a', () => 'new', 'etcd refused the first write');
    let calls = 0;
    const change = () => (calls++ === 0 ? fail() : 'new');
    expectWrittenOrThrown('b', change, 'the first call of change threw');
  });

  it('a value that came back is a change all the same (rule 9)', () => {
    server.store.put('a', 'x');
    const change = appending('+');
    server.meanwhile(nothing, () => {
      server.store.put('a', 'other');
      server.store.put('a', 'x');
    });
    expect(updated('a', change)).toBe(5);
    expect(change.given, 'Given to the change, one after the other').toEqual(['x', 'x']);
  });

  it('a key that is deleted or created meanwhile is noticed (rule 9)', () => {
    server.store.put('a', 'x');
    const change = appending('+');
    server.meanwhile(
      nothing,
      () => server.store.deleteRange('a'),
      () => server.store.put('a', 'y'),
    );
    updated('a', change);
    expect(change.given, 'Given to the change, one after the other').toEqual(['x', undefined, 'y']);
    expect(valueIn(server, 'a'), 'Value of a afterwards').toBe('y+');
  });

  it('a change that changes nothing writes nothing (rule 11)', () => {
    for (const value of ['old', 'x']) server.store.put('a', value);
    server.store.put('b', 'x');
    expect(
      updated('a', () => 'x'),
      'Revision at which a got its value; it was created at 2',
    ).toBe(3);
    expect(server.store.revision, "The store's revision afterwards").toBe(4);
  });

  it('if another client has just written the same value, nothing is left to write (rule 11)', () => {
    server.store.put('a', 'old');
    server.meanwhile(nothing, () => {
      server.store.put('a', 'new');
      server.store.put('b', 'x');
    });
    expect(
      updated('a', () => 'new'),
      'Revision at which the other client wrote a, rule 11',
    ).toBe(3);
    expect(server.store.revision, "The store's revision afterwards, rule 11").toBe(4);
  });

  it('the value that was read first is written if another client has replaced it (rules 9 and 11)', () => {
    server.store.put('a', 'x');
    server.meanwhile(nothing, () => server.store.put('a', 'theirs'));
    updated('a', (value) => (value === 'x' ? 'y' : 'x'));
    expect(valueIn(server, 'a'), 'Value of a afterwards, rules 9 and 11').toBe('x');
  });

  it('update reads one key, not those that begin alike (rule 9)', () => {
    server.store.put('web-2', 'x');
    updated('web', appending('+'));
    expect(valueIn(server, 'web'), 'Value of web, which did not exist, rule 9').toBe('+');
  });

  it('a value that only looks like the old one is written (rule 11)', () => {
    server.store.put('a', '1e3');
    for (const value of ['1E3', '1E3\n', '1000']) {
      updated('a', () => value);
      expect(valueIn(server, 'a'), 'Value of a afterwards, rules 9 and 11').toBe(value);
    }
  });

  it('an empty value is not a missing key (rules 9 and 11)', () => {
    const change = () => '';
    expect(updated('a', change), 'Revision at which a was created').toBe(2);
    expect(updated('a', change), 'Revision at which a got its value').toBe(2);
    expect(server.store.range('a').kvs, 'The key afterwards').toMatchObject([
      { value: '', version: 1 },
    ]);
  });

  it('the change is given an empty value as it is (rule 9)', () => {
    server.store.put('a', '');
    const change = appending('+');
    updated('a', change);
    expect(change.given, 'Given to the change; the key exists').toEqual(['']);
  });

  it('two controllers count in one key, and no count is lost (rule 9)', () => {
    const plusOne = (value: string | undefined) => String(Number(value ?? 0) + 1);
    server.meanwhile(
      () => reference.update(server.etcd, 'count', plusOne),
      nothing,
      nothing,
      () => reference.update(server.etcd, 'count', plusOne),
    );
    update(server.etcd, 'count', plusOne);
    update(server.etcd, 'count', plusOne);
    expect(valueIn(server, 'count'), 'Count after two of yours and two of theirs').toBe('4');
  });
}
