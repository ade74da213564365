// Tests how an etcd watcher ends: by `cancel`, or because compaction discarded a revision that it
// still needs. The hub holds the watchers, and `drain` returns one's pending events and moves it up
// to the current revision. The store starts at revision 1, `putTimes` puts the values 1 to n, and
// `PUT a=x at 2` is an event at revision 2.
import { expect, it } from 'vitest';
import { attachCalls } from '#suite';
import { expectNoEtcdError } from '../../mvcc-store/expectations.ts';
import { expectCompacted, expectNoEvents, expectNoResponses } from '../expectations.ts';
import { createHub, expectDrain, putTimes } from './harness.ts';

export function testCanceledByCompaction(): void {
  it("cancels a watcher that didn't drain before a compaction (rule 12)", () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    putTimes(store, 'a', 4);
    store.compact(4);
    expectCompacted(
      hub,
      { watchId: id, revision: 5, compactRevision: 4 },
      'The watcher needs revision 2 next. The store is at revision 5, and compacted at 4',
    );
  });

  it('cancels a watcher that has drained before but then falls behind (rule 12)', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    store.put('a', 'x');
    expectDrain(
      hub,
      id,
      ['PUT a=x at 2'],
      'Rule 2: This drain is the ordinary case, before any compaction.',
    );
    putTimes(store, 'a', 3);
    store.compact(4);
    expectCompacted(
      hub,
      { watchId: id, revision: 5, compactRevision: 4 },
      'The watcher last drained at revision 2, so it needs 3 next. The store is at revision 5, and compacted at 4',
    );
  });

  it('accepts a compacted startRevision in watch, and cancels it on drain (rule 12)', () => {
    const { hub, store } = createHub();
    putTimes(store, 'a', 5);
    store.compact(3);
    store.compact(4);
    const id = expectNoEtcdError(
      () => hub.watch('a', { startRevision: 3 }),
      'Revision 3 has been compacted, but only drain reports that. watch must still return an id.',
    );
    store.put('b', 'x');
    expectCompacted(
      hub,
      { watchId: id, revision: 7, compactRevision: 4 },
      'The watcher has startRevision 3. The store is at revision 7, and compacted at 4',
    );
  });

  it("cancels a watcher that is too far behind even if its key hasn't changed (rule 12)", () => {
    const { hub, store } = createHub();
    const id = hub.watch('quiet');
    putTimes(store, 'busy', 4);
    store.compact(4);
    expectCompacted(
      hub,
      { watchId: id, revision: 5, compactRevision: 4 },
      'The watcher on "quiet" has never drained, and needs revision 2 next. The store is at revision 5, and compacted at 4',
    );
  });

  it('cancels a watcher that needs exactly the compacted revision (rule 12)', () => {
    const { hub, store } = createHub();
    const waiting = hub.watch('a');
    putTimes(store, 'a', 3);
    store.compact(2);
    const replaying = hub.watch('a', { startRevision: 2 });
    const history = ['store.put("a", ...), at revisions 2, 3 and 4', 'store.compact(2)'];
    for (const [id, calls] of [
      [waiting, [`watchHub.watch("a") -> ${waiting}`, ...history]],
      [replaying, [...history, `watchHub.watch("a", { startRevision: 2 }) -> ${replaying}`]],
    ] as const) {
      attachCalls(() => [...calls, `watchHub.drain(${id})`]);
      expectCompacted(
        hub,
        { watchId: id, revision: 4, compactRevision: 2 },
        'The watcher needs revision 2 next. The store is at revision 4, and compacted at 2',
      );
    }
  });

  it('cancels a watcher whose future startRevision has since been compacted (rule 12)', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a', { startRevision: 3, filters: ['noput'], prevKv: true });
    putTimes(store, 'a', 3);
    store.compact(4);
    expectCompacted(
      hub,
      { watchId: id, revision: 4, compactRevision: 4 },
      'The watcher has startRevision 3. The store is at revision 4, and compacted at 4',
    );
  });

  it('serves a startRevision just after the compacted revision (rule 12)', () => {
    const { hub, store } = createHub();
    putTimes(store, 'a', 5);
    store.compact(4);
    const id = hub.watch('a', { startRevision: 5 });
    expectDrain(
      hub,
      id,
      ['PUT a=4 at 5', 'PUT a=5 at 6'],
      'The watcher needs revision 5 next, and the store is only compacted at 4.',
    );
  });
}

const drainedInTime =
  "It drained at revision 6, so it needs 7 next, and the later compact(5) doesn't affect it.";

export function testSurvivingCompaction(): void {
  it("keeps a watcher that drains, even if its key doesn't change for a long time (rule 13)", () => {
    const { hub, store } = createHub();
    const id = hub.watch('quiet');
    putTimes(store, 'busy', 5);
    expectNoEvents(
      hub.drain(id),
      'Rule 2: This drain is the ordinary case, before any compaction. Only another key has changed.',
    );
    store.compact(5);
    store.put('quiet', 'new');
    expectDrain(
      hub,
      id,
      ['PUT quiet=new at 7'],
      `The watcher is on "quiet", and revisions 2 to 6 only changed "busy". ${drainedInTime}`,
    );
  });

  it('keeps a watcher that drains, even if its last event is old (rule 13)', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    store.put('a', 'x');
    putTimes(store, 'busy', 4);
    expectDrain(
      hub,
      id,
      ['PUT a=x at 2'],
      'Rule 2: This drain is the ordinary case, before any compaction.',
    );
    store.compact(5);
    store.put('a', 'y');
    expectDrain(
      hub,
      id,
      ['PUT a=y at 7'],
      `The watcher is on "a", and revisions 3 to 6 only changed "busy". ${drainedInTime}`,
    );
  });

  it('keeps a watcher that drains, even if its filters skip every event (rule 13)', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a', { filters: ['noput'] });
    putTimes(store, 'a', 5);
    expectNoEvents(
      hub.drain(id),
      'Rule 8: This drain is the ordinary case, before any compaction. The watcher has noput, and all the changes are puts.',
    );
    store.compact(5);
    store.deleteRange('a');
    expectDrain(
      hub,
      id,
      ['DELETE a at 7'],
      `The watcher has noput, and revisions 2 to 6 were all puts. ${drainedInTime}`,
    );
  });

  it('keeps an up-to-date watcher when the current revision is compacted (rule 13)', () => {
    const { hub, store } = createHub();
    const old = hub.watch('a');
    store.put('a', 'x');
    hub.drain(old);
    store.compact(2);
    const ids = [old, hub.watch('a'), hub.watch('a', { startRevision: 0 })];
    for (const id of ids)
      expectNoEvents(
        hub.drain(id),
        'Rules 12 and 13: The watcher needs revision 3 next, and the store is only compacted at 2.',
      );
    store.put('a', 'y');
    for (const id of ids)
      expectDrain(
        hub,
        id,
        ['PUT a=y at 3'],
        'Rules 12 and 13: The watcher needs revision 3 next, and the store is only compacted at 2.',
      );
  });

  it('keeps a watcher with a future startRevision through a compaction (rule 7)', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a', { startRevision: 6 });
    putTimes(store, 'a', 3);
    store.compact(3);
    expectNoEvents(
      hub.drain(id),
      'Rules 7 and 12: The watcher starts at revision 6, and the store is only compacted at 3.',
    );
    const later = hub.watch('a', { startRevision: 10 });
    expectNoEvents(
      hub.drain(later),
      'Rule 12: The watcher starts at revision 10, and the store is only compacted at 3.',
    );
    putTimes(store, 'a', 2);
    expectDrain(
      hub,
      id,
      ['PUT a=2 at 6'],
      'Rules 7 and 12: The watcher starts at revision 6, and the store is only compacted at 3.',
    );
  });
}

export function testCancel(): void {
  it('sends a watcher nothing after cancel (rule 10)', () => {
    const { hub, store } = createHub();
    const [id, other] = [hub.watch('a'), hub.watch('a')];
    store.put('a', 'x');
    hub.cancel(id);
    expectNoResponses(hub.drain(id), 'The watcher was canceled');
    store.put('a', 'y');
    expectNoResponses(hub.drain(id), 'The watcher was canceled');
    expectDrain(
      hub,
      other,
      ['PUT a=x at 2', 'PUT a=y at 3'],
      'Rules 2 and 10: This watcher is the ordinary case, because the test canceled a different one.',
    );
  });

  it("doesn't report a compaction to a watcher after cancel (rule 10)", () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    putTimes(store, 'a', 3);
    store.compact(4);
    hub.cancel(id);
    expectNoResponses(hub.drain(id), 'The watcher was canceled');
  });

  it('cancels one watcher without changing the ids of later ones (rule 10)', () => {
    const { hub, store } = createHub();
    const [first, second, third] = [hub.watch('a'), hub.watch('b'), hub.watch('c')];
    hub.cancel(first);
    for (const key of ['b', 'c']) store.put(key, 'x');
    expectDrain(hub, second, ['PUT b=x at 2'], 'The test canceled a different watcher.');
    expectDrain(hub, third, ['PUT c=x at 3'], 'The test canceled a different watcher.');
  });

  it('does nothing when drain or cancel gets an unknown id (rule 11)', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a');
    for (const other of [id - 1, id + 1000])
      expectNoResponses(hub.drain(other), 'No watcher has this id');
    hub.cancel(id + 1000);
    store.put('a', 'x');
    expectDrain(hub, id, ['PUT a=x at 2'], 'The test only canceled an unknown id.');
    hub.cancel(id);
    hub.cancel(id);
    expectNoResponses(hub.drain(id), 'Rules 10 and 11: The watcher was canceled twice');
  });

  it('sends nothing more after canceling a watcher that fell behind (rule 12)', () => {
    const { hub, store } = createHub();
    putTimes(store, 'a', 5);
    store.compact(4);
    const id = hub.watch('a', { startRevision: 1 });
    const other = hub.watch('a');
    hub.drain(id);
    expectNoResponses(
      hub.drain(id),
      'The watcher fell behind a compaction, so its first drain should have ended it',
    );
    store.put('a', 'new');
    expectNoResponses(
      hub.drain(id),
      'The watcher fell behind a compaction, so its first drain should have ended it',
    );
    expectDrain(
      hub,
      other,
      ['PUT a=new at 7'],
      "Rules 2 and 12: This watcher is the ordinary case. It started after the compaction, so it hasn't missed anything.",
    );
  });

  it("doesn't end a later watcher when an unused id is canceled (rule 11)", () => {
    const { hub, store } = createHub();
    hub.cancel(hub.watch('a') + 1);
    const id = hub.watch('a');
    store.put('a', 'x');
    expectDrain(hub, id, ['PUT a=x at 2'], 'This watcher started after the call to cancel.');
  });

  it('never reuses the id of a watcher that has ended (rule 1)', () => {
    const { hub } = createHub();
    const ids = [hub.watch('a'), hub.watch('a'), hub.watch('b')];
    for (const id of [ids[2], ids[0]]) hub.cancel(id as number);
    ids.push(hub.watch('a'), hub.watch('c'));
    expect(
      new Set(ids).size,
      `The calls to watch returned ${ids.join(', ')}. Compared: the number of distinct ids`,
    ).toBe(5);
    for (const id of ids) hub.cancel(id);
    ids.push(hub.watch('a'));
    expect(
      new Set(ids).size,
      `The calls to watch returned ${ids.join(', ')}. Compared: the number of distinct ids`,
    ).toBe(6);
  });
}
