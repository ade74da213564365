import { it } from 'vitest';
import { expectNoEvents } from '../expectations.ts';
import { createHub, expectDrain, putTimes } from './harness.ts';

export function testReplay(): void {
  it('delivers the events from startRevision on, and none before', () => {
    const { hub, store } = createHub();
    putTimes(store, 'a', 3);
    const id = hub.watch('a', { startRevision: 3 });
    expectDrain(hub, id, ['PUT a=2 at 3', 'PUT a=3 at 4'], 'startRevision 3, rule 6');
  });

  it("replays every event, not just each key's last one", () => {
    const { hub, store } = createHub();
    store.put('a', 'x');
    store.deleteRange('a');
    store.put('b', 'x');
    store.put('a', 'y');
    const id = hub.watch('a', { startRevision: 1 });
    const expectedEvents = ['PUT a=x at 2', 'DELETE a at 3', 'PUT a=y at 5'];
    expectDrain(hub, id, expectedEvents, 'startRevision 1, rule 6');
  });

  it('follows past events with new ones, with no gaps or duplicates (rules 3 and 6)', () => {
    const { hub, store } = createHub();
    putTimes(store, 'a', 2);
    const id = hub.watch('a', { startRevision: 2 });
    store.put('a', '3');
    const past = ['PUT a=1 at 2', 'PUT a=2 at 3', 'PUT a=3 at 4'];
    expectDrain(hub, id, past, 'The first drain, one put after the call to watch');
    store.put('a', '4');
    expectDrain(hub, id, ['PUT a=4 at 5'], 'The second drain');
  });

  it('accepts the current or next revision as startRevision', () => {
    const { hub, store } = createHub();
    putTimes(store, 'a', 2);
    const [present, next] = [3, 4].map((startRevision) => hub.watch('a', { startRevision }));
    store.put('a', '3');
    expectDrain(hub, present!, ['PUT a=2 at 3', 'PUT a=3 at 4'], 'startRevision 3, rule 6');
    expectDrain(hub, next!, ['PUT a=3 at 4'], 'startRevision 4, rule 6');
  });

  it('treats a startRevision of 0 like no startRevision', () => {
    const { hub, store } = createHub();
    store.put('a', 'x');
    const id = hub.watch('a', { startRevision: 0 });
    store.put('a', 'y');
    expectDrain(hub, id, ['PUT a=y at 3'], 'startRevision 0, rule 6');
  });

  it('honors a future startRevision, however often the watcher drains before it', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a', { startRevision: 5 });
    for (const value of ['w', 'x', 'y']) {
      const { revision } = store.put('a', value);
      expectNoEvents(hub.drain(id), `At revision ${revision}, with startRevision 5, rule 7`);
    }
    store.put('a', 'z');
    expectDrain(hub, id, ['PUT a=z at 5'], 'At revision 5, with startRevision 5, rule 7');
  });

  it('accepts a startRevision far in the future', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a', { startRevision: 1_000_000 });
    for (const value of ['x', 'y']) {
      const { revision } = store.put('a', value);
      expectNoEvents(hub.drain(id), `At revision ${revision}, with startRevision 1000000, rule 7`);
    }
  });

  it('honors a future startRevision when the first drain comes after it', () => {
    const { hub, store } = createHub();
    const id = hub.watch('a', { startRevision: 4 });
    putTimes(store, 'a', 4);
    expectDrain(hub, id, ['PUT a=3 at 4', 'PUT a=4 at 5'], 'startRevision 4, rule 7');
  });
}
