// Objects are copied when they cross the sandbox boundary. These tests run code inside the sandbox
// instead, where two calls can share an object and many calls need no round trips.
import type { ChangeHistory, KeyValueEvent } from 'course/kit';
import { it } from 'vitest';
import { WatchHub } from '#exercise/etcd/watch';
import { attachCalls, runBeside } from '#suite';
import { expectEvents, formatEventWithPrevKv } from '../expectations.ts';
import { createHub, expectDrain } from './harness.ts';

export function testSharedOptions(): void {
  it('lets two watchers share the same options object', () => {
    const { hub, store } = createHub();
    attachCalls(() => [
      'const options = { rangeEnd: "c" }',
      'watchHub.watch("a", options), twice',
      'store.put("a", "x")',
      'watchHub.drain, for the first watcher and then the second',
    ]);
    const [first, second] = runBeside(hub, watchTwice, hub);
    store.put('a', 'x');
    expectDrain(
      hub,
      first,
      ['PUT a=x at 2'],
      'Rule 2: This is the first of two watchers that share an options object.',
    );
    expectDrain(
      hub,
      second,
      ['PUT a=x at 2'],
      'Rule 3: Two watchers share an options object, and the other one has just drained.',
    );
  });
}

export function testSharedEvents(): void {
  it("doesn't leak prevKv to other watchers when changes returns the same objects", () => {
    const hub = new WatchHub(runBeside(WatchHub, createHistory));
    attachCalls(() => [
      'store.put("a", "x"), store.put("a", "y"); this store reuses its event objects',
      'watchHub.watch("a", { startRevision: 3, prevKv: true }), then drain',
      'watchHub.watch("a", { startRevision: 3 }), then drain',
    ]);
    hub.drain(hub.watch('a', { startRevision: 3, prevKv: true }));
    const responses = hub.drain(hub.watch('a', { startRevision: 3 }));
    expectEvents(
      responses,
      ['PUT a=y at 3'],
      'Rules 9 and 3: Only the first watcher asks for prevKv, but changes returns the same event objects for both.',
      formatEventWithPrevKv,
    );
  });
}

export function testManyEmptyDrains(): void {
  it('keeps a watcher however often it drains without getting an event', () => {
    const history = runBeside(WatchHub, createHistory);
    const hub = new WatchHub(history);
    attachCalls(() => [
      'store.put("a", "x")',
      'watchHub.watch("a"), and 1,100 drains',
      'store.put("a", "y")',
      'watchHub.drain',
    ]);
    const id = runBeside(hub, watchAndDrainRepeatedly, hub, history);
    expectDrain(
      hub,
      id,
      ['PUT a=y at 3'],
      'Rules 13 and 2: The watcher drained 1,100 times before "a" changed.',
    );
  });
}

function watchAndDrainRepeatedly(hub: WatchHub, history: { revision: number }): number {
  history.revision = 2;
  const id = hub.watch('a');
  for (let i = 0; i < 1100; i++) hub.drain(id);
  history.revision = 3;
  return id;
}

function watchTwice(hub: WatchHub): [number, number] {
  const options = { rangeEnd: 'c' };
  return [hub.watch('a', options), hub.watch('a', options)];
}

/**
 * Creates a history with a=x at revision 2 and a=y at revision 3. Lowering its `revision` hides the
 * later changes.
 */
function createHistory(): ChangeHistory {
  const x = { key: 'a', value: 'x', createRevision: 2, modRevision: 2, version: 1, lease: 0 };
  const y = { ...x, value: 'y', modRevision: 3, version: 2 };
  const events = [x, y].map((kv): KeyValueEvent => ({ type: 'PUT', kv }));
  return {
    revision: 3,
    compactRevision: 0,
    changes(from) {
      return events.slice(0, this.revision - 1).filter(({ kv }) => kv.modRevision >= from);
    },
    range: (_key, options) => {
      const kvs = [x, y].filter((kv) => kv.modRevision === (options?.revision || 3));
      return { revision: 3, kvs, count: kvs.length, more: false };
    },
  };
}
