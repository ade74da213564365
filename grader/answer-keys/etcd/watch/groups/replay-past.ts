import { it } from 'vitest';
import { expectEvents, expectNoEvents } from '../expectations.ts';
import { createHub, expectDrain, putTimes } from './harness.ts';

export function testReplay(): void {
  it('delivers the events from startRevision on, and none before', () => {
    const { hub, store } = createHub();
    putTimes(store, 'a', 3);
    const id = hub.watch('a', { startRevision: 3 });
    expectDrain(
      hub,
      id,
      ['PUT a=2 at 3', 'PUT a=3 at 4'],
      'Rule 6: The watcher has startRevision 3.',
    );
  });

  it("replays every event, not just each key's last one", () => {
    const { hub, store } = createHub();
    store.put('a', 'x');
    store.deleteRange('a');
    store.put('b', 'x');
    store.put('a', 'y');
    const id = hub.watch('a', { startRevision: 1 });
    const expectedEvents = ['PUT a=x at 2', 'DELETE a at 3', 'PUT a=y at 5'];
    const responses = hub.drain(id);
    const rule = responses?.[0]?.canceled ? 12 : 6;
    expectEvents(
      responses,
      expectedEvents,
      `Rule ${rule}: The watcher has startRevision 1, and nothing has been compacted.`,
    );
  });

  it('follows past events with new ones, with no gaps or duplicates (rules 3 and 6)', () => {
    const { hub, store } = createHub();
    putTimes(store, 'a', 2);
    const id = hub.watch('a', { startRevision: 2 });
    store.put('a', '3');
    const past = ['PUT a=1 at 2', 'PUT a=2 at 3', 'PUT a=3 at 4'];
    expectDrain(hub, id, past, 'Rule 6: The watcher has startRevision 2.');
    store.put('a', '4');
    expectDrain(
      hub,
      id,
      ['PUT a=4 at 5'],
      'Rule 3: The watcher has already received revisions 2 to 4.',
    );
  });

  it('accepts the current or next revision as startRevision', () => {
    const { hub, store } = createHub();
    putTimes(store, 'a', 2);
    const [present, next] = [3, 4].map((startRevision) => hub.watch('a', { startRevision }));
    store.put('a', '3');
    expectDrain(
      hub,
      present!,
      ['PUT a=2 at 3', 'PUT a=3 at 4'],
      'Rule 6: The watcher has startRevision 3.',
    );
    expectDrain(hub, next!, ['PUT a=3 at 4'], 'Rule 6: The watcher has startRevision 4.');
  });

  it('treats a startRevision of 0 like no startRevision', () => {
    const { hub, store } = createHub();
    store.put('a', 'x');
    const id = hub.watch('a', { startRevision: 0 });
    store.put('a', 'y');
    expectDrain(
      hub,
      id,
      ['PUT a=y at 3'],
      'Rule 6: The watcher has startRevision 0, and started after revision 2.',
    );
  });

  it('honors a future startRevision, however often the watcher drains before it', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a', { startRevision: 5 });
    for (const value of ['w', 'x', 'y']) {
      const { revision } = store.put('a', value);
      expectNoEvents(
        hub.drain(id),
        `Rule 7: The test calls watch("a", { startRevision: 5 }) at revision 1, and drains after each put. The store is only at ${revision}, so the watcher should still be waiting for 5.`,
      );
    }
    store.put('a', 'z');
    expectDrain(
      hub,
      id,
      ['PUT a=z at 5'],
      'Rule 7: The watcher has startRevision 5, and drained at 2, 3 and 4.',
    );
  });

  it('accepts a startRevision far in the future', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a', { startRevision: 1_000_000 });
    for (const value of ['x', 'y']) {
      const { revision } = store.put('a', value);
      expectNoEvents(
        hub.drain(id),
        `Rule 7: The watcher has startRevision 1000000, and the store is at ${revision}.`,
      );
    }
  });

  it('honors a future startRevision when the first drain comes after it', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a', { startRevision: 4 });
    putTimes(store, 'a', 4);
    expectDrain(
      hub,
      id,
      ['PUT a=3 at 4', 'PUT a=4 at 5'],
      'Rule 7: The watcher has startRevision 4.',
    );
  });
}
