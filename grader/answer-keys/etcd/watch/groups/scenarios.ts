import { prefixEnd, type RangeResponse } from 'course/kit';
import { expect, it } from 'vitest';
import type { WatchHub } from '#exercise/etcd/watch';
import { allEvents, expectCompacted } from '../expectations.ts';
import { createHub } from './harness.ts';

const prefix = '/registry/pods/';
const podRange = { rangeEnd: prefixEnd(prefix) };

const copyKeys = ({ kvs }: RangeResponse) => new Map(kvs.map(({ key, value }) => [key, value]));

/** Drains the watcher and applies its events to a client's copy of the keys. */
function applyEvents(copy: Map<string, string>, hub: WatchHub, watchId: number): void {
  for (const { type, kv } of allEvents(hub.drain(watchId)))
    if (type === 'PUT') copy.set(kv.key, kv.value);
    else copy.delete(kv.key);
}

/** Runs list-then-watch scenarios, as a Kubernetes client would. */
export function testScenarios(): void {
  it('gives a client that lists and then watches every Pod, even if others write in between', () => {
    const { hub, store } = createHub();
    for (const name of ['a', 'b']) store.put(prefix + name, '1');
    const list = store.range(prefix, podRange);
    const copy = copyKeys(list);
    store.deleteRange(`${prefix}a`);
    store.put('/registry/nodes/n', 'not a Pod');
    store.put(`${prefix}c`, '1');
    const id = hub.watch(prefix, { ...podRange, startRevision: list.revision + 1 });
    store.put(`${prefix}b`, '2');
    applyEvents(copy, hub, id);
    const present = copyKeys(store.range(prefix, podRange));
    expect(
      copy,
      "Rules 6 and 2. Compared: the client's list of Pods, after it applied your events",
    ).toEqual(present);
  });

  it('lets a client that fell too far behind relist and watch from there', () => {
    const { hub, store } = createHub();
    const lagging = hub.watch(prefix, podRange);
    for (const name of ['a', 'b', 'c', 'd']) store.put(prefix + name, '1');
    store.compact(4);
    expectCompacted(
      hub,
      { watchId: lagging, revision: 5, compactRevision: 4 },
      'Rule 12: The watcher needs revision 2 next, and the store is compacted at 4',
    );
    const list = store.range(prefix, podRange);
    const copy = copyKeys(list);
    const id = hub.watch(prefix, { ...podRange, startRevision: list.revision + 1 });
    store.deleteRange(`${prefix}b`);
    applyEvents(copy, hub, id);
    const present = copyKeys(store.range(prefix, podRange));
    expect(
      copy,
      "Rules 6 and 2. Compared: the client's list of Pods, after it applied your events",
    ).toEqual(present);
  });
}
