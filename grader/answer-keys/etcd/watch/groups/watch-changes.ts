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
    const responses = hub.drain(id);
    const note = 'The only put came before the call to watch.';
    if (Array.isArray(responses)) expectNoEvents(responses, `Rule 2: ${note}`);
    expectNoResponses(responses, `Rules 5 and 2: ${note}`);
    store.put('a', 'new');
    expectDrain(
      hub,
      id,
      ['PUT a=new at 3'],
      'Rules 2 and 3: The watcher started and drained at revision 2, and "new" was put at 3.',
    );
  });

  it("doesn't lose writes between the call to watch and the first drain", () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    store.put('a', 'x');
    store.put('a', 'y');
    expectDrain(
      hub,
      id,
      ['PUT a=x at 2', 'PUT a=y at 3'],
      'Rules 2 and 3: Both puts came after the call to watch.',
    );
  });

  it('delivers each event exactly once across drains', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    store.put('a', 'x');
    expectDrain(
      hub,
      id,
      ['PUT a=x at 2'],
      'Rule 2: The first drain is the ordinary case, with one put since the call to watch.',
    );
    expectNoResponses(hub.drain(id), 'Rule 3: The first drain already returned the only event');
    store.put('a', 'y');
    expectDrain(
      hub,
      id,
      ['PUT a=y at 3'],
      'Rule 3: The watcher has already received the put of "x".',
    );
  });

  it('tracks a separate position for each watcher', () => {
    const { hub, store } = createHub();
    const [quick, slow] = [hub.watch('a'), hub.watch('a')];
    store.put('a', 'x');
    expectDrain(
      hub,
      quick,
      ['PUT a=x at 2'],
      'Rules 3 and 1: Two watchers on "a" started before the put.',
    );
    store.put('a', 'y');
    expectDrain(
      hub,
      quick,
      ['PUT a=y at 3'],
      'Rule 3: The watcher has already received the put of "x".',
    );
    const expectedEvents = ['PUT a=x at 2', 'PUT a=y at 3'];
    const note =
      quick === slow
        ? `Rule 1: Both calls to watch returned the id ${slow}.`
        : 'Rule 3: Only the other watcher has drained before.';
    expectDrain(hub, slow, expectedEvents, note);
  });

  it('sends a single-key watcher only the events for that key', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    for (const key of ['aa', 'A', 'b', 'a', 'a\0']) store.put(key, 'x');
    expectDrain(hub, id, ['PUT a=x at 5'], 'Rule 2: The watcher has the key "a" and no rangeEnd.');
    const folder = hub.watch('a/');
    store.put('a/b', 'x');
    const responses = hub.drain(folder);
    const rule = responses?.[0]?.events?.length ? 2 : 5;
    expectNoResponses(
      responses,
      `Rule ${rule}: The watcher has the key "a/" and no rangeEnd, and only "a/b" has changed`,
    );
  });

  it('sends a range watcher the events for its keys, in order', () => {
    const { hub, store } = createHub();
    const range = hub.watch('b', { rangeEnd: 'd' });
    const open = hub.watch('b', allFromKey);
    for (const key of ['a', 'c', 'd', 'b']) store.put(key, 'x');
    store.deleteRange('c');
    const expectedEvents = ['PUT c=x at 3', 'PUT b=x at 5', 'DELETE c at 6'];
    expectDrain(
      hub,
      range,
      expectedEvents,
      `Rule 2: The watcher's range is from "b" up to, but not including, "d".`,
    );
    const openRangeEvents = ['PUT c=x at 3', 'PUT d=x at 4', 'PUT b=x at 5', 'DELETE c at 6'];
    expectDrain(
      hub,
      open,
      openRangeEvents,
      `Rule 2: The watcher's range is every key from "b" on.`,
    );
  });

  it("includes the watcher's id and the store's revision in a response", () => {
    const { hub, store } = createHub();
    hub.watch('z');
    const id = hub.watch('a');
    store.put('a', 'x');
    store.put('b', 'not watched');
    const responses = hub.drain(id);
    expectEvents(
      responses,
      ['PUT a=x at 2'],
      'Rule 2: This is the ordinary check of the events. Of two watchers, this one is on "a", and both "a" and "b" were put.',
    );
    expectValidResponses(responses, { watchId: id, revision: 3 });
  });

  it('includes the key-value in an event exactly as it was put', () => {
    const { hub, store } = createHub();
    store.put('a', 'x');
    const id = hub.watch('a');
    store.put('a', 'y', { lease: 7 });
    const kv = { key: 'a', value: 'y', createRevision: 2, modRevision: 3, version: 2, lease: 7 };
    expect(
      allEvents(hub.drain(id)),
      "Rules 9 and 3: The watcher doesn't ask for prevKv. Compared: the events from drain",
    ).toEqual([{ type: 'PUT', kv }]);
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
    expectEvents(
      responses,
      expectedEvents,
      'Rule 3: Revision 2 has two changes, and revision 3 has three.',
    );
    expectWholeRevisions(responses);
  });

  it("delivers all of a write's events once the write ends", () => {
    const { hub, store } = createHub();
    const early = hub.watch('a', allFromKey);
    const txn = store.write();
    txn.put('a', 'x');
    expectNoEvents(hub.drain(early), "Rule 2: The write hasn't ended yet.");
    const late = hub.watch('a', allFromKey);
    txn.put('b', 'y');
    txn.end();
    const expectedEvents = ['PUT a=x at 2', 'PUT b=y at 2'];
    expectDrain(
      hub,
      early,
      expectedEvents,
      'Rule 2: This watcher drained while the write was open.',
    );
    expectDrain(
      hub,
      late,
      expectedEvents,
      'Rule 2: This watcher started while the write was open.',
    );
  });
}

export function testManyWatchers(): void {
  it("keeps each hub's watchers separate", () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    createHub().hub.watch('b');
    store.put('a', 'x');
    expectDrain(
      hub,
      id,
      ['PUT a=x at 2'],
      'Rule 2: The watcher on "b" belongs to a different hub.',
    );
  });

  it('watches a key whatever its name', () => {
    const { hub, store } = createHub();
    const id = hub.watch('__proto__');
    store.put('constructor', 'x');
    store.put('__proto__', 'y');
    expectDrain(
      hub,
      id,
      ['PUT __proto__=y at 3'],
      'Rule 2: The watcher is on the key "__proto__".',
    );
  });
}
