// Tests which events an etcd watcher receives. The hub holds the watchers, and `drain` returns
// one's pending events. The store starts at revision 1, and `PUT a=x at 2` is an event at revision
// 2. `writeTogether` makes several changes in one revision, where null deletes the key.
import { expect, it } from 'vitest';
import {
  allEvents,
  expectEvents,
  expectNoEvents,
  expectNoResponses,
  expectValidResponses,
  expectWholeRevisions,
} from '../expectations.ts';
import { allFromKey, createHub, expectDrain, writeTogether } from './harness.ts';

export function testNewChanges(): void {
  it('delivers what is written after the call to watch, and nothing from before', () => {
    const { hub, store } = createHub();
    store.put('a', 'old');
    const id = hub.watch('a');
    expectNoResponses(hub.drain(id), 'The put of "old" came before the call to watch, rule 2');
    store.put('a', 'new');
    expectDrain(hub, id, ['PUT a=new at 3'], 'After the put of "new", rule 2');
  });

  it("doesn't lose writes between the call to watch and the first drain", () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    store.put('a', 'x');
    store.put('a', 'y');
    expectDrain(hub, id, ['PUT a=x at 2', 'PUT a=y at 3'], 'The first drain, rule 2');
  });

  it('delivers each event exactly once across drains', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    store.put('a', 'x');
    expectDrain(hub, id, ['PUT a=x at 2'], 'The first drain, rule 3');
    expectNoResponses(hub.drain(id), 'A second drain right after the first, rules 3 and 5');
    store.put('a', 'y');
    expectDrain(hub, id, ['PUT a=y at 3'], 'After one more put, rule 3');
  });

  it('sends a single-key watcher only the events for that key', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    for (const key of ['aa', 'A', 'b', 'a', 'a\0']) store.put(key, 'x');
    expectDrain(hub, id, ['PUT a=x at 5'], 'Five keys were put, rule 2');
    const folder = hub.watch('a/');
    store.put('a/b', 'x');
    expectNoResponses(hub.drain(folder), "A put to a/b isn't an event for the key a/, rule 2");
  });

  it('sends a range watcher the events for its keys, in order', () => {
    const { hub, store } = createHub();
    const range = hub.watch('b', { rangeEnd: 'd' });
    const open = hub.watch('b', allFromKey);
    for (const key of ['a', 'c', 'd', 'b']) store.put(key, 'x');
    store.deleteRange('c');
    const expectedEvents = ['PUT c=x at 3', 'PUT b=x at 5', 'DELETE c at 6'];
    expectDrain(hub, range, expectedEvents, 'From b up to d, rules 2 and 3');
    const openRangeEvents = ['PUT c=x at 3', 'PUT d=x at 4', 'PUT b=x at 5', 'DELETE c at 6'];
    expectDrain(hub, open, openRangeEvents, 'From b on, with no end');
  });

  it("includes the watcher's id and the store's revision in a response", () => {
    const { hub, store } = createHub();
    hub.watch('z');
    const id = hub.watch('a');
    store.put('a', 'x');
    store.put('b', 'not watched');
    const responses = hub.drain(id);
    expectEvents(responses, ['PUT a=x at 2'], 'rule 3');
    expectValidResponses(responses, { watchId: id, revision: 3 });
  });

  it('includes the key-value in an event exactly as it was put', () => {
    const { hub, store } = createHub();
    store.put('a', 'x');
    const id = hub.watch('a');
    store.put('a', 'y', { lease: 7 });
    const kv = { key: 'a', value: 'y', createRevision: 2, modRevision: 3, version: 2, lease: 7 };
    expect(allEvents(hub.drain(id)), 'The event for the put of y').toEqual([{ type: 'PUT', kv }]);
  });
}

export function testWholeRevisions(): void {
  it('delivers all the events of a revision in one response', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a', allFromKey);
    writeTogether(store, ['b', '1'], ['a', '1']);
    writeTogether(store, ['a', '2'], ['b', null], ['c', '2']);
    const responses = hub.drain(id);
    const expectedEvents = [
      'PUT b=1 at 2',
      'PUT a=1 at 2',
      'PUT a=2 at 3',
      'DELETE b at 3',
      'PUT c=2 at 3',
    ];
    expectEvents(responses, expectedEvents, 'Two writes with several changes each, rule 3');
    expectWholeRevisions(responses);
  });

  it("delivers all of a write's events once the write ends", () => {
    const { hub, store } = createHub();
    const early = hub.watch('a', allFromKey);
    const txn = store.write();
    txn.put('a', 'x');
    expectNoEvents(hub.drain(early), 'While the write is open, rule 2');
    const late = hub.watch('a', allFromKey);
    txn.put('b', 'y');
    txn.end();
    const expectedEvents = ['PUT a=x at 2', 'PUT b=y at 2'];
    expectDrain(
      hub,
      early,
      expectedEvents,
      'This watcher drained while the write was open, rule 2',
    );
    expectDrain(hub, late, expectedEvents, 'This watcher started while the write was open, rule 2');
  });
}

export function testManyWatchers(): void {
  it('tracks a separate position for each watcher', () => {
    const { hub, store } = createHub();
    const [quick, slow] = [hub.watch('a'), hub.watch('a')];
    store.put('a', 'x');
    expectDrain(hub, quick, ['PUT a=x at 2'], 'The first watcher');
    store.put('a', 'y');
    expectDrain(hub, quick, ['PUT a=y at 3'], 'The first watcher again');
    const expectedEvents = ['PUT a=x at 2', 'PUT a=y at 3'];
    expectDrain(hub, slow, expectedEvents, 'The second watcher, on its first drain, rule 3');
  });

  it("keeps each hub's watchers separate", () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    createHub().hub.watch('b');
    store.put('a', 'x');
    expectDrain(hub, id, ['PUT a=x at 2'], "The first hub's watcher, rule 2");
  });

  it('watches a key whatever its name', () => {
    const { hub, store } = createHub();
    const id = hub.watch('__proto__');
    store.put('constructor', 'x');
    store.put('__proto__', 'y');
    expectDrain(hub, id, ['PUT __proto__=y at 3'], 'rule 2');
  });
}
