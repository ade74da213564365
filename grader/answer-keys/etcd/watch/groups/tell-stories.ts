import { prefixEnd, type RangeResponse } from 'course/kit';
import { expect, it } from 'vitest';
import type { WatchHub } from '#exercise/etcd/watch';
import { allEvents, expectTooLate } from '../expectations.ts';
import { makeHub } from './make-hub.ts';

const prefix = '/registry/pods/';
const pods = { rangeEnd: prefixEnd(prefix) };

const copyKeys = ({ kvs }: RangeResponse) => new Map(kvs.map(({ key, value }) => [key, value]));

/** Changes a copy by the events that the watcher gets. */
function follow(copy: Map<string, string>, hub: WatchHub, watchId: number): void {
  for (const { type, kv } of allEvents(hub.drain(watchId)))
    if (type === 'PUT') copy.set(kv.key, kv.value);
    else copy.delete(kv.key);
}

export function checkStories(): void {
  it('gives a client that lists and then watches every Pod, even if others write in between', () => {
    const { hub, store } = makeHub();
    for (const name of ['a', 'b']) store.put(prefix + name, '1');
    const list = store.range(prefix, pods);
    const copy = copyKeys(list);
    store.deleteRange(`${prefix}a`);
    store.put('/registry/nodes/n', 'not a Pod');
    store.put(`${prefix}c`, '1');
    const id = hub.watch(prefix, { ...pods, startRevision: list.revision + 1 });
    store.put(`${prefix}b`, '2');
    follow(copy, hub, id);
    const present = copyKeys(store.range(prefix, pods));
    expect(copy, "The client's copy must match the store").toEqual(present);
  });

  it('lets a client that fell too far behind relist and watch from there', () => {
    const { hub, store } = makeHub();
    const away = hub.watch(prefix, pods);
    for (const name of ['a', 'b', 'c', 'd']) store.put(prefix + name, '1');
    store.compact(4);
    expectTooLate(
      hub.drain(away),
      { watchId: away, revision: 5, compactRevision: 4 },
      'The client needs revision 2 next, and the store is compacted at 4',
    );
    const list = store.range(prefix, pods);
    const copy = copyKeys(list);
    const id = hub.watch(prefix, { ...pods, startRevision: list.revision + 1 });
    store.deleteRange(`${prefix}b`);
    follow(copy, hub, id);
    const present = copyKeys(store.range(prefix, pods));
    expect(copy, "The client's copy must match the store").toEqual(present);
  });
}
