// Tests an etcd watcher's `filters` and `prevKv` options. The hub holds the watchers, and `drain`
// returns one's pending events. The store starts at revision 1, and `PUT a=x at 2` is an event at
// revision 2. `writeTogether` makes several changes in one revision, where null deletes the key.
import type { WatchOptions } from 'course/kit';
import { expect, it } from 'vitest';
import type { WatchHub } from '#exercise/etcd/watch';
import { expectNoEtcdError } from '../../mvcc-store/expectations.ts';
import {
  allEvents,
  expectEvents,
  expectNoEvents,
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
    expectDrain(hub, id, ['DELETE a at 3'], 'Rule 8: The watcher has noput.');
  });

  it('skips deletions with nodelete', () => {
    const { hub, id } = watchThreeChanges(['nodelete']);
    expectDrain(hub, id, ['PUT a=x at 2', 'PUT a=y at 4'], 'Rule 8: The watcher has nodelete.');
  });

  it('skips everything with both noput and nodelete', () => {
    const { hub, id } = watchThreeChanges(['noput', 'nodelete']);
    const responses = hub.drain(id);
    expectNoEvents(responses, 'Rule 8: The watcher has both filters.');
    expectNoResponses(responses, "Rule 5: The watcher's filters skip every event");
  });

  it('treats a put of an empty value as a put, even in a replay', () => {
    const { hub, store } = createHub();
    store.put('a', '');
    const id = hub.watch('a', { startRevision: 2, filters: ['nodelete'] });
    expectDrain(
      hub,
      id,
      ['PUT a= at 2'],
      'Rule 8: The watcher has nodelete, and the only change is a put of an empty value.',
    );
  });

  it('skips nothing when filters is empty', () => {
    const { hub, id } = watchThreeChanges([]);
    expectDrain(
      hub,
      id,
      ['PUT a=x at 2', 'DELETE a at 3', 'PUT a=y at 4'],
      'Rule 8: The watcher has filters: [].',
    );
  });
}

export function testPreviousValues(): void {
  const expectPrevious = (hub: WatchHub, id: number, lines: string[], description: string) =>
    expectEvents(
      expectNoEtcdError(() => hub.drain(id), description),
      lines,
      description,
      formatEventWithPrevKv,
    );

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
      'Rule 9: The watcher has prevKv: true. "a" is created at revision 2, changed at 3, deleted at 4 and recreated at 5.',
    );
  });

  it('returns a complete key-value as prevKv', () => {
    const { hub, store } = createHub();
    store.put('a', 'x', { lease: 7 });
    const id = hub.watch('a', { prevKv: true });
    store.put('a', 'y');
    const [event] = allEvents(hub.drain(id));
    expect(event?.prevKv, 'Rule 9. Compared: prevKv in the event for the put of "y"').toEqual({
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
    expectPrevious(hub, id, expectedEvents, 'Rule 9: Revision 5 changes both "a" and "b".');
  });

  it('omits prevKv for a new key, even if other keys exist', () => {
    const { hub, store } = createHub();
    store.put('b', 'other');
    const id = hub.watch('a', { ...allFromKey, prevKv: true });
    store.put('a', 'x');
    expectPrevious(hub, id, ['PUT a=x at 3'], 'Rule 9: At revision 2, there was a "b" but no "a".');
  });

  it('returns an empty value as a previous value', () => {
    const { hub, store } = createHub();
    store.put('a', '');
    const id = hub.watch('a', { prevKv: true });
    store.deleteRange('a');
    const [event] = allEvents(hub.drain(id));
    expect(event?.prevKv, 'Rule 9. Compared: prevKv in the event for the deletion').toMatchObject({
      key: 'a',
      value: '',
    });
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
    expectPrevious(hub, id, expectedEvents, 'Rule 9: Revisions 4 to 11 changed another key.');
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
      'Rules 9 and 6: The watcher starts at revision 4. The store is compacted at 3, so changes works only from revision 4 on, and range from 3 on.',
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
      'This watcher is the ordinary case: it asks for prevKv, though a second one does not.',
    );
    expectPrevious(hub, withoutPrevKv, ['PUT a=y at 3'], "This watcher doesn't ask for prevKv.");
  });

  it('treats prevKv: false like no prevKv', () => {
    const { hub, store } = createHub();
    store.put('a', 'x');
    const id = hub.watch('a', { prevKv: false });
    store.put('a', 'y');
    expectPrevious(hub, id, ['PUT a=y at 3'], 'Rule 9: This watcher has prevKv: false.');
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
      'Rule 9: Revision 3 deletes both "a" and "b".',
    );
  });

  it('combines filters and prevKv', () => {
    const { hub, store } = createHub();
    const other = hub.watch('a', { prevKv: true });
    const id = hub.watch('a', { prevKv: true, filters: ['noput'] });
    store.put('a', 'x');
    expectPrevious(
      hub,
      other,
      ['PUT a=x at 2'],
      'Rules 9 and 8: This watcher is the ordinary case: it has prevKv, and only a second one has filters.',
    );
    store.put('a', 'y');
    store.deleteRange('a');
    expectPrevious(
      hub,
      id,
      ['DELETE a at 4, with prevKv a=y at 3'],
      'Rules 9 and 8: This watcher has both prevKv and noput.',
    );
  });
}
