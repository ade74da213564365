import { type KubernetesObject, keyOf, manualClock, type Pod, type Stored } from 'course/kit';
import { expect, it } from 'vitest';
import { SharedInformer } from '#exercise/controllers/informer-workqueue';
import { attachCalls, runBeside } from '#suite';
import { createPod, describePods, FakeServer } from '../fake-server.ts';
import { recordCalls } from '../record-calls.ts';
import { createInformer, createSyncedInformer } from './harness.ts';

/**
 * Tests how the informer handles its initial list. Objects are written as `namespace/name`, and
 * each write gets the next version. `poll` makes the informer fetch from the server, and
 * `handlerCalls` logs the resulting callbacks. Rule numbers refer to the exercise's brief.md.
 */
export function testFirstList(): void {
  it('calls onAdd for every object, marked as part of the initial list', () => {
    const { informer, handlerCalls } = createInformer('d/a', 'd/b');
    informer.poll();
    expect(handlerCalls.sort(), 'Calls to the handler, rule 1').toEqual([
      'onAdd(d/a version 1, true)',
      'onAdd(d/b version 2, true)',
    ]);
  });

  it('stores the objects in the cache unchanged', () => {
    const { informer } = createInformer('d/a', 'd/b', 'n1');
    informer.poll();
    expect(describePods(informer.list()), 'list(), rule 1').toEqual([
      'd/a version 1',
      'd/b version 2',
      'n1 version 3',
    ]);
    expect(informer.get('d', 'b'), "get('d', 'b'), rule 1").toEqual(createPod('d/b', 2));
    expect(informer.get('', 'n1'), "get('', 'n1'), rule 1").toEqual(createPod('n1', 3));
  });

  it('stores an object in the cache before calling the handler', () => {
    const { informer } = createInformer('d/a', 'd/b');
    const found: unknown[] = [];
    const readCache = (object: Stored<Pod>) => informer.get('d', object.metadata.name ?? '');
    informer.addEventHandler({
      onAdd: (object) => void found.push(readCache(object) !== undefined),
    });
    informer.poll();
    expect(found.length, 'Rule 1: how many times onAdd was called for two objects').toBe(2);
    const message = 'Rule 2: the handler calls informer.get in onAdd. Does it find the new object?';
    expect(found.every(Boolean), message).toBe(true);
  });

  it('immediately notifies a late handler of everything in the cache', () => {
    const { informer, handlerCalls } = createSyncedInformer('d/a', 'd/b');
    const late: string[] = [];
    informer.addEventHandler(recordCalls(late));
    expect(late.sort(), 'Calls to the late handler, rule 3').toEqual([
      'onAdd(d/a version 1, true)',
      'onAdd(d/b version 2, true)',
    ]);
    expect(handlerCalls, 'The first handler must not be called again, rule 3').toEqual([]);
  });

  it('lets a handler use `this`', () => {
    const { informer } = createInformer('d/a', 'd/b');
    const counter = runBeside(informer, () => ({
      calls: 0,
      onAdd() {
        this.calls += 1;
      },
      count() {
        return this.calls;
      },
    }));
    attachCalls(() => ['informer.addEventHandler(handler)', 'informer.poll()']);
    informer.addEventHandler(counter);
    informer.poll();
    expect(counter.count(), 'How many times onAdd was called as `handler.onAdd(...)`').toBe(2);
  });

  it('notifies every handler of the list, and skips one without onAdd', () => {
    const { informer, handlerCalls } = createInformer('d/a');
    const second: string[] = [];
    informer.addEventHandler({});
    informer.addEventHandler(recordCalls(second));
    informer.poll();
    informer.addEventHandler({});
    expect({ heard: handlerCalls, second }, 'Calls to both handlers, rules 1 and 4').toEqual({
      heard: ['onAdd(d/a version 1, true)'],
      second: ['onAdd(d/a version 1, true)'],
    });
  });
}

/**
 * Tests how the informer applies watch events. `server.put` and `remove` change an object, while
 * `server.tell` sends raw events.
 */
export function testWatch(): void {
  it('applies events to the cache and notifies the handler', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a', 'd/b');
    server.put('d/c');
    server.put('d/a');
    server.remove('d/b');
    informer.poll();
    expect(handlerCalls, 'Calls to the handler, rules 5 and 6').toEqual([
      'onAdd(d/c version 3, false)',
      'onUpdate(d/a version 1, d/a version 4)',
      'onDelete(d/b version 5)',
    ]);
    expect(describePods(informer.list()), 'The cache, rules 5 and 6').toEqual([
      'd/a version 4',
      'd/c version 3',
    ]);
  });

  it('treats ADDED as an update if the object is already cached', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a');
    server.tell({ type: 'ADDED', object: createPod('d/a', 4) });
    informer.poll();
    expect(handlerCalls, 'Calls to the handler, rule 5').toEqual([
      'onUpdate(d/a version 1, d/a version 4)',
    ]);
  });

  it('treats an object that comes back after its deletion as an add', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a');
    server.remove('d/a');
    server.put('d/a');
    informer.poll();
    expect(handlerCalls, 'Calls to the handler, rules 5 and 6').toEqual([
      'onDelete(d/a version 2)',
      'onAdd(d/a version 3, false)',
    ]);
  });

  it('applies an event only to the object with that exact key', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a', 'd/a2');
    server.put('d2/a');
    server.put('constructor');
    server.remove('d/a');
    informer.poll();
    expect(handlerCalls, 'Calls to the handler, rules 5 and 6').toEqual([
      'onAdd(d2/a version 3, false)',
      'onAdd(constructor version 4, false)',
      'onDelete(d/a version 5)',
    ]);
    expect(describePods(informer.list()), 'The cache, rules 5 and 6').toEqual([
      'constructor version 4',
      'd/a2 version 2',
      'd2/a version 3',
    ]);
  });

  it("treats MODIFIED as an add if the object isn't cached", () => {
    const { informer, server, handlerCalls } = createSyncedInformer();
    server.tell({ type: 'MODIFIED', object: createPod('d/x', 4) });
    informer.poll();
    expect(handlerCalls, 'Calls to the handler, rule 5').toEqual(['onAdd(d/x version 4, false)']);
    expect(describePods(informer.list()), 'The cache, rule 5').toEqual(['d/x version 4']);
  });

  it('treats a duplicate event as an update to the same state', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a');
    const event = { type: 'MODIFIED', object: createPod('d/a', 4) } as const;
    server.tell(event, event);
    informer.poll();
    expect(handlerCalls, 'Calls to the handler, rule 5').toEqual([
      'onUpdate(d/a version 1, d/a version 4)',
      'onUpdate(d/a version 4, d/a version 4)',
    ]);
  });

  it('ignores a duplicate deletion, and the deletion of an unknown object', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a');
    for (const key of ['d/a', 'd/a', 'd/x'])
      server.tell({ type: 'DELETED', object: createPod(key, 4) });
    informer.poll();
    expect(handlerCalls, 'Calls to the handler, rule 6').toEqual(['onDelete(d/a version 4)']);
  });

  it('treats a new uid under the same key as an update if no deletion was seen', () => {
    const { informer, server, handlerCalls } = createSyncedInformer();
    server.put('d/a', 'u1');
    server.tell({ type: 'ADDED', object: createPod('d/a', 4, 'u2') });
    informer.poll();
    expect(handlerCalls, 'Calls to the handler, rule 5').toEqual([
      'onAdd(d/a version 1, false)',
      'onUpdate(d/a version 1, d/a version 4), uid u1 to u2',
    ]);
  });

  it('applies a deletion even if it never saw that uid created', () => {
    const { informer, server, handlerCalls } = createSyncedInformer();
    server.put('d/a', 'u1');
    server.tell({ type: 'DELETED', object: createPod('d/a', 4, 'u2') });
    informer.poll();
    expect(handlerCalls, 'Calls to the handler, rule 6').toEqual([
      'onAdd(d/a version 1, false)',
      'onDelete(d/a version 4)',
    ]);
    expect(informer.list(), 'The cache, rule 6').toEqual([]);
  });

  it('reports an unchanged object again, as on every resync', () => {
    const clock = manualClock(0);
    const server = new FakeServer();
    server.put('d/a');
    const informer = new SharedInformer<Pod>(server, { clock, resyncMs: 1000 });
    const handlerCalls: string[] = [];
    informer.addEventHandler(recordCalls(handlerCalls));
    informer.poll();
    clock.advance(1000);
    informer.poll();
    expect(handlerCalls, 'A list, then a resync after 1000 ms: rule 5').toEqual([
      'onAdd(d/a version 1, true)',
      'onUpdate(d/a version 1, d/a version 1)',
    ]);
  });

  it('updates the cache before calling a handler', () => {
    const { informer, server } = createSyncedInformer('d/a');
    const found: string[] = [];
    const readCache = () =>
      void found.push(informer.get('d', 'a')?.metadata.resourceVersion ?? 'gone');
    informer.addEventHandler({ onUpdate: readCache, onDelete: readCache });
    server.put('d/a');
    server.put('d/a');
    server.remove('d/a');
    informer.poll();
    expect(found, 'Revision of d/a in the cache at each call, rule 2').toEqual(['2', '3', 'gone']);
  });

  it('calls only the methods that a handler has', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a');
    const deleted: string[] = [];
    informer.addEventHandler({ onDelete: (object) => void deleted.push(describeDeleted(object)) });
    informer.addEventHandler({});
    server.put('d/a');
    server.put('d/b');
    server.remove('d/a');
    informer.poll();
    expect(deleted, 'A handler with only onDelete, rule 4').toEqual(['d/a']);
    expect(handlerCalls, 'A handler with all methods').toEqual([
      'onUpdate(d/a version 1, d/a version 2)',
      'onAdd(d/b version 3, false)',
      'onDelete(d/a version 4)',
    ]);
  });
}

function describeDeleted(object: object): string {
  return 'lastKnown' in object ? 'a Tombstone' : keyOf(object as KubernetesObject);
}
