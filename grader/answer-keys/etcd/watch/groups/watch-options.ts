// Tests an etcd watcher's `filters` and `prevKv` options. The hub holds the watchers, and `drain`
// returns one's pending events. The store starts at revision 1, and `PUT a=x at 2` is an event at
// revision 2. `writeTogether` makes several changes in one revision, where null deletes the key.
import type { WatchOptions } from 'course/kit';
import { expect, it } from 'vitest';
import type { WatchHub } from '#exercise/etcd/watch';
import {
  allEvents,
  expectEvents,
  expectNoResponses,
  formatEventWithPrevKv,
} from '../expectations.ts';
import { allFromKey, createHub, expectDrain, putTimes, writeTogether } from './harness.ts';

/** Opens a watcher with these filters, then puts, deletes and puts its key again. */
function watchThreeChanges(filters: WatchOptions['filters']) {
  const { hub, store } = createHub();
  const id = hub.watch('a', { filters });
  store.put('a', 'x');
  store.deleteRange('a');
  store.put('a', 'y');
  return { hub, id };
}

export function testFilters(): void {
  it('skips puts with noput', () => {
    const { hub, id } = watchThreeChanges(['noput']);
    expectDrain(hub, id, ['DELETE a at 3'], 'Two puts and a deletion, rule 8');
  });

  it('skips deletions with nodelete', () => {
    const { hub, id } = watchThreeChanges(['nodelete']);
    expectDrain(hub, id, ['PUT a=x at 2', 'PUT a=y at 4'], 'Two puts and a deletion, rule 8');
  });

  it('skips everything with both noput and nodelete', () => {
    const { hub, id } = watchThreeChanges(['noput', 'nodelete']);
    expectNoResponses(hub.drain(id), 'Two puts and a deletion, rules 5 and 8');
  });

  it('treats a put of an empty value as a put, even in a replay', () => {
    const { hub, store } = createHub();
    store.put('a', '');
    const id = hub.watch('a', { startRevision: 2, filters: ['nodelete'] });
    expectDrain(hub, id, ['PUT a= at 2'], 'The put of an empty value, rule 8');
  });

  it('skips nothing when filters is empty', () => {
    const { hub, id } = watchThreeChanges([]);
    expectDrain(hub, id, ['PUT a=x at 2', 'DELETE a at 3', 'PUT a=y at 4'], 'rule 8');
  });
}

export function testPreviousValues(): void {
  const expectPrevious = (hub: WatchHub, id: number, lines: string[], description: string) =>
    expectEvents(hub.drain(id), lines, description, formatEventWithPrevKv);

  it('includes the key-value that an event replaced or deleted', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a', { prevKv: true });
    store.put('a', 'x');
    store.put('a', 'y');
    store.deleteRange('a');
    store.put('a', 'z');
    const expectedEvents = [
      'PUT a=x at 2',
      'PUT a=y at 3, with prevKv a=x at 2',
      'DELETE a at 4, with prevKv a=y at 3',
    ];
    expectPrevious(
      hub,
      id,
      [...expectedEvents, 'PUT a=z at 5'],
      'Rule 9: the prevKv of an event at revision 3 is the key as it was at revision 2',
    );
  });

  it('returns a complete key-value as prevKv', () => {
    const { hub, store } = createHub();
    store.put('a', 'x', { lease: 7 });
    const id = hub.watch('a', { prevKv: true });
    store.put('a', 'y');
    const [event] = allEvents(hub.drain(id));
    expect(event?.prevKv, 'prevKv of the put of y, rule 9').toEqual({
      key: 'a',
      value: 'x',
      createRevision: 2,
      modRevision: 2,
      version: 1,
      lease: 7,
    });
  });

  it('reads prevKv one revision earlier, even if the key last changed long ago', () => {
    const { hub, store } = createHub();
    store.put('a', 'x');
    putTimes(store, 'b', 2);
    const id = hub.watch('a', { ...allFromKey, prevKv: true });
    writeTogether(store, ['b', '3'], ['a', null]);
    const expectedEvents = [
      'PUT b=3 at 5, with prevKv b=2 at 4',
      'DELETE a at 5, with prevKv a=x at 2',
    ];
    expectPrevious(hub, id, expectedEvents, 'One write changes a and b, rule 9');
  });

  it('omits prevKv for a new key, even if other keys exist', () => {
    const { hub, store } = createHub();
    store.put('b', 'other');
    const id = hub.watch('a', { ...allFromKey, prevKv: true });
    store.put('a', 'x');
    expectPrevious(hub, id, ['PUT a=x at 3'], 'There was a "b" but no "a", rule 9');
  });

  it('returns an empty value as a previous value', () => {
    const { hub, store } = createHub();
    store.put('a', '');
    const id = hub.watch('a', { prevKv: true });
    store.deleteRange('a');
    const [event] = allEvents(hub.drain(id));
    expect(event?.prevKv, 'prevKv of the deletion, rule 9').toMatchObject({ key: 'a', value: '' });
  });

  it("doesn't confuse key web1 at revision 3 with key web at revision 13", () => {
    const { hub, store, rawStore } = createHub();
    store.put('web1', 'x');
    const id = hub.watch('web', { ...allFromKey, prevKv: true });
    store.put('web1', 'y');
    putTimes(rawStore, 'other', 8);
    store.put('web', 'v');
    store.put('web', 'w');
    const expectedEvents = [
      'PUT web1=y at 3, with prevKv web1=x at 2',
      'PUT web=v at 12',
      'PUT web=w at 13, with prevKv web=v at 12',
    ];
    expectPrevious(hub, id, expectedEvents, 'Revisions 4 to 11 changed another key, rule 9');
  });

  it('reads prevKv at the compacted revision', () => {
    const { hub, store } = createHub();
    putTimes(store, 'a', 3);
    store.compact(3);
    const id = hub.watch('a', { prevKv: true, startRevision: 4 });
    expectPrevious(
      hub,
      id,
      ['PUT a=3 at 4, with prevKv a=2 at 3'],
      'The store is compacted at 3, rule 9',
    );
  });

  it("omits prevKv for a watcher that doesn't ask for it (rule 9)", () => {
    const { hub, store } = createHub();
    store.put('a', 'x');
    const withPrevKv = hub.watch('a', { prevKv: true });
    const withoutPrevKv = hub.watch('a');
    store.put('a', 'y');
    expectPrevious(
      hub,
      withPrevKv,
      ['PUT a=y at 3, with prevKv a=x at 2'],
      'This watcher asks for prevKv',
    );
    expectPrevious(hub, withoutPrevKv, ['PUT a=y at 3'], "This watcher doesn't ask for prevKv");
  });

  it('treats prevKv: false like no prevKv', () => {
    const { hub, store } = createHub();
    store.put('a', 'x');
    const id = hub.watch('a', { prevKv: false });
    store.put('a', 'y');
    expectPrevious(hub, id, ['PUT a=y at 3'], 'This watcher has prevKv: false, rule 9');
  });

  it("gives each deletion in a range its own key's prevKv", () => {
    const { hub, store } = createHub();
    writeTogether(store, ['a', 'x'], ['b', 'y']);
    store.deleteRange('a', allFromKey);
    const id = hub.watch('a', { ...allFromKey, prevKv: true, startRevision: 3 });
    expectPrevious(
      hub,
      id,
      ['DELETE a at 3, with prevKv a=x at 2', 'DELETE b at 3, with prevKv b=y at 2'],
      'rule 9',
    );
  });

  it('combines filters and prevKv', () => {
    const { hub, store } = createHub();
    const other = hub.watch('a', { prevKv: true });
    const id = hub.watch('a', { prevKv: true, filters: ['noput'] });
    store.put('a', 'x');
    expectPrevious(hub, other, ['PUT a=x at 2'], 'Another watcher, which drains in between');
    store.put('a', 'y');
    store.deleteRange('a');
    expectPrevious(
      hub,
      id,
      ['DELETE a at 4, with prevKv a=y at 3'],
      'noput and prevKv, rules 8 and 9',
    );
  });
}
