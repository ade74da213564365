// Tests how an etcd watcher ends: by `cancel`, or because compaction discarded a revision that it
// still needs. The hub holds the watchers, and `drain` returns one's pending events and moves it up
// to the current revision. The store starts at revision 1, `putTimes` puts the values 1 to n, and
// `PUT a=x at 2` is an event at revision 2.
import { expect, it } from 'vitest';
import { expectCompacted, expectNoEvents, expectNoResponses } from '../expectations.ts';
import { createHub, expectDrain, putTimes } from './harness.ts';

export function testCanceledByCompaction(): void {
  it("cancels a watcher that didn't drain before a compaction (rule 12)", () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    putTimes(store, 'a', 4);
    store.compact(4);
    expectCompacted(
      hub.drain(id),
      { watchId: id, revision: 5, compactRevision: 4 },
      'The watcher needs revision 2 next, and the store is compacted at 4, rule 12',
    );
  });

  it('cancels a watcher that has drained before but then falls behind (rule 12)', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    store.put('a', 'x');
    expectDrain(hub, id, ['PUT a=x at 2'], 'The drain at revision 2');
    putTimes(store, 'a', 3);
    store.compact(4);
    expectCompacted(
      hub.drain(id),
      { watchId: id, revision: 5, compactRevision: 4 },
      'The watcher needs revision 3 next, and the store is compacted at 4, rule 12',
    );
  });

  it('accepts a compacted startRevision in watch, and cancels it on drain (rule 12)', () => {
    const { hub, store } = createHub();
    putTimes(store, 'a', 5);
    store.compact(3);
    store.compact(4);
    const id = hub.watch('a', { startRevision: 3 });
    store.put('b', 'x');
    expectCompacted(
      hub.drain(id),
      { watchId: id, revision: 7, compactRevision: 4 },
      'startRevision is 3, and the store is compacted at 4, rule 12',
    );
  });

  it("cancels a watcher that is too far behind even if its key hasn't changed (rule 12)", () => {
    const { hub, store } = createHub();
    const id = hub.watch('quiet');
    putTimes(store, 'busy', 4);
    store.compact(4);
    expectCompacted(
      hub.drain(id),
      { watchId: id, revision: 5, compactRevision: 4 },
      "The watcher needs revision 2 next, and there's no way to know what it contained, rule 12",
    );
  });

  it('sends nothing more after canceling a watcher that fell behind (rule 12)', () => {
    const { hub, store } = createHub();
    putTimes(store, 'a', 5);
    store.compact(4);
    const id = hub.watch('a', { startRevision: 1 });
    const other = hub.watch('a');
    hub.drain(id);
    expectNoResponses(hub.drain(id), 'The second drain, rule 12');
    store.put('a', 'new');
    expectNoResponses(hub.drain(id), 'After one more put, rule 12');
    expectDrain(hub, other, ['PUT a=new at 7'], 'Another watcher is unaffected');
  });

  it('cancels a watcher that needs exactly the compacted revision (rule 12)', () => {
    const { hub, store } = createHub();
    const waiting = hub.watch('a');
    putTimes(store, 'a', 3);
    store.compact(2);
    for (const id of [waiting, hub.watch('a', { startRevision: 2 })])
      expectCompacted(
        hub.drain(id),
        { watchId: id, revision: 4, compactRevision: 2 },
        'The watcher needs revision 2 next, and the store is compacted at 2, rule 12',
      );
  });

  it('cancels a watcher whose future startRevision has since been compacted (rule 12)', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a', { startRevision: 3, filters: ['noput'], prevKv: true });
    putTimes(store, 'a', 3);
    store.compact(4);
    expectCompacted(
      hub.drain(id),
      { watchId: id, revision: 4, compactRevision: 4 },
      'The watcher needs revision 3 next, and the store is compacted at 4, rule 12',
    );
  });

  it('serves a startRevision just after the compacted revision (rule 12)', () => {
    const { hub, store } = createHub();
    putTimes(store, 'a', 5);
    store.compact(4);
    const id = hub.watch('a', { startRevision: 5 });
    expectDrain(hub, id, ['PUT a=4 at 5', 'PUT a=5 at 6'], 'startRevision 5, compacted at 4');
  });
}

export function testSurvivingCompaction(): void {
  it("keeps a watcher that drains, even if its key doesn't change for a long time (rule 13)", () => {
    const { hub, store } = createHub();
    const id = hub.watch('quiet');
    putTimes(store, 'busy', 5);
    expectNoEvents(hub.drain(id), 'Only another key has changed');
    store.compact(5);
    store.put('quiet', 'new');
    expectDrain(
      hub,
      id,
      ['PUT quiet=new at 7'],
      'The watcher drained at 6, and the store is compacted at 5, rule 13',
    );
  });

  it('keeps a watcher that drains, even if its last event is old (rule 13)', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    store.put('a', 'x');
    putTimes(store, 'busy', 4);
    expectDrain(hub, id, ['PUT a=x at 2'], 'The drain at revision 6');
    store.compact(5);
    store.put('a', 'y');
    expectDrain(
      hub,
      id,
      ['PUT a=y at 7'],
      'The watcher drained at 6, and the store is compacted at 5, rule 13',
    );
  });

  it('keeps a watcher that drains, even if its filters skip every event (rule 13)', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a', { filters: ['noput'] });
    putTimes(store, 'a', 5);
    expectNoEvents(hub.drain(id), 'Only puts, with noput');
    store.compact(5);
    store.deleteRange('a');
    expectDrain(
      hub,
      id,
      ['DELETE a at 7'],
      'The watcher drained at 6, and the store is compacted at 5, rule 13',
    );
  });

  it('keeps an up-to-date watcher when the current revision is compacted (rule 13)', () => {
    const { hub, store } = createHub();
    const old = hub.watch('a');
    store.put('a', 'x');
    hub.drain(old);
    store.compact(2);
    const ids = [old, hub.watch('a'), hub.watch('a', { startRevision: 0 })];
    for (const id of ids) expectNoEvents(hub.drain(id), 'The watcher needs revision 3 next');
    store.put('a', 'y');
    for (const id of ids) expectDrain(hub, id, ['PUT a=y at 3'], 'After one more put, rule 13');
  });

  it('keeps a watcher with a future startRevision through a compaction (rule 7)', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a', { startRevision: 6 });
    putTimes(store, 'a', 3);
    store.compact(3);
    expectNoEvents(hub.drain(id), 'At revision 4, with startRevision 6');
    const later = hub.watch('a', { startRevision: 10 });
    expectNoEvents(hub.drain(later), 'With startRevision 10, compacted at 3, rule 12');
    putTimes(store, 'a', 2);
    expectDrain(hub, id, ['PUT a=2 at 6'], 'At revision 6, with startRevision 6');
  });
}

export function testCancel(): void {
  it('sends a watcher nothing after cancel (rule 10)', () => {
    const { hub, store } = createHub();
    const [id, other] = [hub.watch('a'), hub.watch('a')];
    store.put('a', 'x');
    hub.cancel(id);
    expectNoResponses(hub.drain(id), 'The put of x came before cancel, rule 10');
    store.put('a', 'y');
    expectNoResponses(hub.drain(id), 'After one more put, rule 10');
    expectDrain(hub, other, ['PUT a=x at 2', 'PUT a=y at 3'], 'Another watcher is unaffected');
  });

  it("doesn't report a compaction to a watcher after cancel (rule 10)", () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    putTimes(store, 'a', 3);
    store.compact(4);
    hub.cancel(id);
    expectNoResponses(hub.drain(id), 'The compaction came before cancel, rule 10');
  });

  it('cancels one watcher without changing the ids of later ones (rule 10)', () => {
    const { hub, store } = createHub();
    const [first, second, third] = [hub.watch('a'), hub.watch('b'), hub.watch('c')];
    hub.cancel(first);
    for (const key of ['b', 'c']) store.put(key, 'x');
    expectDrain(hub, second, ['PUT b=x at 2'], 'The watcher on b');
    expectDrain(hub, third, ['PUT c=x at 3'], 'The watcher on c');
  });

  it('does nothing when drain or cancel gets an unknown id (rule 11)', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    for (const other of [id - 1, id + 1000])
      expectNoResponses(hub.drain(other), 'No watcher has this id, rule 11');
    hub.cancel(id + 1000);
    store.put('a', 'x');
    expectDrain(hub, id, ['PUT a=x at 2'], 'The only watcher is unaffected');
    hub.cancel(id);
    hub.cancel(id);
    expectNoResponses(hub.drain(id), 'After two calls to cancel, rule 11');
  });

  it("doesn't end a later watcher when an unused id is canceled (rule 11)", () => {
    const { hub, store } = createHub();
    hub.cancel(hub.watch('a') + 1);
    const id = hub.watch('a');
    store.put('a', 'x');
    expectDrain(hub, id, ['PUT a=x at 2'], 'The watcher that started after the cancel, rule 11');
  });

  it('never reuses the id of a watcher that has ended (rule 1)', () => {
    const { hub } = createHub();
    const ids = [hub.watch('a'), hub.watch('a'), hub.watch('b')];
    for (const id of [ids[2], ids[0]]) hub.cancel(id as number);
    ids.push(hub.watch('a'), hub.watch('c'));
    expect(new Set(ids).size, 'Number of distinct ids among five watchers, rule 1').toBe(5);
    for (const id of ids) hub.cancel(id);
    ids.push(hub.watch('a'));
    expect(
      new Set(ids).size,
      'Number of distinct ids with a sixth watcher, started after the others ended',
    ).toBe(6);
  });
}
