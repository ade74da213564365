import { type KubernetesObject, keyOf, manualClock, type Pod, type Stored } from 'course/kit';
import { expect, it } from 'vitest';
import { SharedInformer } from '#exercise/controllers/informer-workqueue';
import { attachCalls, runBeside } from '#suite';
import { createPod, describePods, FakeServer } from '../fake-server.ts';
import { recordCalls } from '../record-calls.ts';
import { createInformer, createSyncedInformer, expectEventCalls } from './harness.ts';

/**
 * Tests how the informer handles its initial list. Objects are written as `namespace/name`, and
 * each write gets the next version. `poll` makes the informer fetch from the server, and
 * `handlerCalls` logs the resulting callbacks. Rule numbers refer to the exercise's brief.md.
 */
export function testFirstList(): void {
  it('calls onAdd for every object, marked as part of the initial list', () => {
    const { informer, handlerCalls } = createInformer('d/a', 'd/b');
    informer.poll();
    expect(
      handlerCalls.sort(),
      'Rule 1. Compared: the calls that the handler received, sorted',
    ).toEqual(['onAdd(d/a version 1, true)', 'onAdd(d/b version 2, true)']);
  });

  it('stores the objects in the cache unchanged', () => {
    const { informer } = createInformer('d/a', 'd/b', 'n1');
    informer.poll();
    expect(
      describePods(informer.list()),
      'Rule 1. Compared: the objects in the cache, sorted',
    ).toEqual(['d/a version 1', 'd/b version 2', 'n1 version 3']);
    expect(
      informer.get('d', 'b'),
      'Rule 1: The cache has all three objects, and get looks them up by keyOf(object). Compared: the object that is cached under the key d/b',
    ).toEqual(createPod('d/b', 2));
    expect(
      informer.get('', 'n1'),
      'Rule 1: The object n1 has no namespace. Compared: the object that is cached under the key n1',
    ).toEqual(createPod('n1', 3));
  });

  it('notifies every handler of the list, and skips one without onAdd', () => {
    const { informer, handlerCalls } = createInformer('d/a');
    const third: string[] = [];
    informer.addEventHandler({});
    informer.addEventHandler(recordCalls(third));
    informer.poll();
    informer.addEventHandler({});
    expect(
      { first: handlerCalls, third },
      'Rules 1 and 4: Three handlers are added before the list, and the second has no methods. Compared: the calls that the first and third handlers received',
    ).toEqual({
      first: ['onAdd(d/a version 1, true)'],
      third: ['onAdd(d/a version 1, true)'],
    });
  });

  it('stores an object in the cache before calling the handler', () => {
    const { informer } = createInformer('d/a', 'd/b');
    const found: unknown[] = [];
    const readCache = (object: Stored<Pod>) => informer.get('d', object.metadata.name ?? '');
    informer.addEventHandler({
      onAdd: (object) => void found.push(readCache(object) !== undefined),
    });
    informer.poll();
    expect(
      found.length,
      "Rule 1: This is the ordinary case: every handler receives the list, and two are added before it. Compared: the number of calls to the second handler's onAdd",
    ).toBe(2);
    const message =
      'Rule 2: The handler looks up each object with informer.get during onAdd. Compared: the number of objects that it found';
    expect(found.filter(Boolean).length, message).toBe(2);
  });

  it('immediately notifies a late handler of everything in the cache', () => {
    const { informer, handlerCalls } = createSyncedInformer('d/a', 'd/b');
    const late: string[] = [];
    informer.addEventHandler(recordCalls(late));
    expect(
      late.sort(),
      'Rule 3: A second handler is added after the list. Compared: the calls that it received, sorted',
    ).toEqual(['onAdd(d/a version 1, true)', 'onAdd(d/b version 2, true)']);
    expect(
      handlerCalls,
      'Rule 3: A second handler is added after the list. Compared: the calls that the first handler received then',
    ).toEqual([]);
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
    expect(
      counter.count(),
      'Rule 1: The list has 2 objects. Compared: the number of onAdd calls with the handler as `this`',
    ).toBe(2);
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
    expectEventCalls(handlerCalls, [
      'onAdd(d/c version 3, false)',
      'onUpdate(d/a version 1, d/a version 4)',
      'onDelete(d/b version 5)',
    ]);
    const cached = describePods(informer.list());
    const rule = cached.some((each) => each.startsWith('d/b')) ? 6 : 5;
    expect(cached, `Rule ${rule}. Compared: the objects in the cache afterward, sorted`).toEqual([
      'd/a version 4',
      'd/c version 3',
    ]);
  });

  it('treats ADDED as an update if the object is already cached', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a');
    server.tell({ type: 'ADDED', object: createPod('d/a', 4) });
    informer.poll();
    expect(handlerCalls, "Rule 5. Compared: the handler's calls for the watch events").toEqual([
      'onUpdate(d/a version 1, d/a version 4)',
    ]);
  });

  it('treats an object that comes back after its deletion as an add', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a');
    server.remove('d/a');
    server.put('d/a');
    informer.poll();
    expectEventCalls(handlerCalls, ['onDelete(d/a version 2)', 'onAdd(d/a version 3, false)']);
  });

  it('applies an event only to the object with that exact key', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a', 'd/a2');
    server.put('d2/a');
    server.put('constructor');
    server.remove('d/a');
    informer.poll();
    expectEventCalls(handlerCalls, [
      'onAdd(d2/a version 3, false)',
      'onAdd(constructor version 4, false)',
      'onDelete(d/a version 5)',
    ]);
    expect(
      describePods(informer.list()),
      'Rules 5 and 6. Compared: the objects in the cache afterward, sorted',
    ).toEqual(['constructor version 4', 'd/a2 version 2', 'd2/a version 3']);
  });

  it("treats MODIFIED as an add if the object isn't cached", () => {
    const { informer, server, handlerCalls } = createSyncedInformer();
    server.tell({ type: 'MODIFIED', object: createPod('d/x', 4) });
    informer.poll();
    expect(handlerCalls, "Rule 5. Compared: the handler's calls for the watch events").toEqual([
      'onAdd(d/x version 4, false)',
    ]);
    expect(
      describePods(informer.list()),
      'Rule 5. Compared: the objects in the cache afterward, sorted',
    ).toEqual(['d/x version 4']);
  });

  it('treats a duplicate event as an update to the same state', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a');
    const event = { type: 'MODIFIED', object: createPod('d/a', 4) } as const;
    server.tell(event, event);
    informer.poll();
    expect(handlerCalls, "Rule 5. Compared: the handler's calls for the watch events").toEqual([
      'onUpdate(d/a version 1, d/a version 4)',
      'onUpdate(d/a version 4, d/a version 4)',
    ]);
  });

  it('ignores a duplicate deletion, and the deletion of an unknown object', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a');
    for (const key of ['d/a', 'd/a', 'd/x'])
      server.tell({ type: 'DELETED', object: createPod(key, 4) });
    informer.poll();
    expect(handlerCalls, "Rule 6. Compared: the handler's calls for the watch events").toEqual([
      'onDelete(d/a version 4)',
    ]);
  });

  it('treats a new uid under the same key as an update if no deletion was seen', () => {
    const { informer, server, handlerCalls } = createSyncedInformer();
    server.put('d/a', 'u1');
    server.tell({ type: 'ADDED', object: createPod('d/a', 4, 'u2') });
    informer.poll();
    expect(handlerCalls, "Rule 5. Compared: the handler's calls for the watch events").toEqual([
      'onAdd(d/a version 1, false)',
      'onUpdate(d/a version 1, d/a version 4), uid u1 to u2',
    ]);
  });

  it('applies a deletion even if it never saw that uid created', () => {
    const { informer, server, handlerCalls } = createSyncedInformer();
    server.put('d/a', 'u1');
    server.tell({ type: 'DELETED', object: createPod('d/a', 4, 'u2') });
    informer.poll();
    expect(handlerCalls, "Rule 6. Compared: the handler's calls for the watch events").toEqual([
      'onAdd(d/a version 1, false)',
      'onDelete(d/a version 4)',
    ]);
    expect(informer.list(), 'Rule 6. Compared: the objects in the cache afterward, sorted').toEqual(
      [],
    );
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
    expect(
      handlerCalls,
      'Rule 5: After the list, a resync passes the unchanged d/a to #apply. Compared: the calls that the handler received',
    ).toEqual(['onAdd(d/a version 1, true)', 'onUpdate(d/a version 1, d/a version 1)']);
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
    expect(
      found,
      found.length === 0
        ? 'Rules 5 and 6: This is the ordinary case: every handler must receive the events, but a second one, added after the list, was never called. Compared: the cached version of d/a during each of its calls'
        : 'Rule 2: A second handler reads the cache in onUpdate and onDelete. Compared: the version of d/a that it found in each call',
    ).toEqual(['2', '3', 'gone']);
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
    expect(
      deleted,
      'Rules 4 and 6: The second of three handlers has only onDelete. Compared: the keys of the objects that it received',
    ).toEqual(['d/a']);
    expect(
      handlerCalls,
      'Rule 4: Of three handlers, only the first has every method. Compared: its calls for the watch events',
    ).toEqual([
      'onUpdate(d/a version 1, d/a version 2)',
      'onAdd(d/b version 3, false)',
      'onDelete(d/a version 4)',
    ]);
  });
}

function describeDeleted(object: object): string {
  return 'lastKnown' in object ? 'a Tombstone' : keyOf(object as KubernetesObject);
}
