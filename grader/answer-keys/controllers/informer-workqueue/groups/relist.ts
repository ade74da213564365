import { expect, it } from 'vitest';
import { describePods, type FakeServer } from '../fake-server.ts';
import { createSyncedInformer, expectRelistCalls, pollAfterDisconnect } from './harness.ts';

/** Applies changes while the connection is down, so that no watch event ever reports them. */
function changeWhileDisconnected(server: FakeServer, ...changes: (() => void)[]): void {
  server.disconnect();
  for (const change of changes) change();
  server.reconnect();
}

/**
 * Tests how the informer reconciles its cache with a new list after missing events. A missed
 * deletion is reported as a Tombstone, which holds the object's key and last known state. Objects
 * are written as `namespace/name`, and each write gets the next version. Rule numbers refer to the
 * exercise's brief.md.
 */
export function testRelist(): void {
  it('reports an object missing from the list as a Tombstone with its last known state', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a', 'd/b');
    changeWhileDisconnected(
      server,
      () => server.put('d/a'),
      () => server.remove('d/a'),
    );
    pollAfterDisconnect(informer);
    expectRelistCalls(handlerCalls, [
      'onDelete({ key: d/a, lastKnown: d/a version 1 })',
      'onUpdate(d/b version 2, d/b version 2)',
    ]);
    expect(
      describePods(informer.list()),
      "Rule 8: The Tombstone is right. But d/a isn't in the new list, so it must also leave the cache, while d/b stays. Compared: the objects in the cache afterward, sorted",
    ).toEqual(['d/b version 2']);
  });

  it('reports known objects as updates, changed or not, and new ones as non-initial adds', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a', 'd/b');
    changeWhileDisconnected(
      server,
      () => server.put('d/b'),
      () => server.put('d/c'),
    );
    pollAfterDisconnect(informer);
    expectRelistCalls(handlerCalls, [
      'onAdd(d/c version 4, false)',
      'onUpdate(d/a version 1, d/a version 1)',
      'onUpdate(d/b version 2, d/b version 3)',
    ]);
    expect(
      describePods(informer.list()),
      'Rule 7. Compared: the objects in the cache afterward, sorted',
    ).toEqual(['d/a version 1', 'd/b version 3', 'd/c version 4']);
  });

  it('sends a Tombstone for every object if the new list is empty', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a', 'd/b');
    changeWhileDisconnected(
      server,
      () => server.remove('d/a'),
      () => server.remove('d/b'),
    );
    pollAfterDisconnect(informer);
    expectRelistCalls(handlerCalls, [
      'onDelete({ key: d/a, lastKnown: d/a version 1 })',
      'onDelete({ key: d/b, lastKnown: d/b version 2 })',
    ]);
    expect(informer.list(), 'Rule 8. Compared: the objects in the cache afterward, sorted').toEqual(
      [],
    );
  });

  it("doesn't treat a relist as the initial list, even if the cache is empty", () => {
    const { informer, server, handlerCalls } = createSyncedInformer();
    changeWhileDisconnected(server, () => server.put('d/a'));
    pollAfterDisconnect(informer);
    expectRelistCalls(handlerCalls, ['onAdd(d/a version 1, false)']);
  });

  it('detects different objects, with any names, in a list the same size as the cache', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('constructor');
    changeWhileDisconnected(
      server,
      () => server.remove('constructor'),
      () => server.put('toString'),
    );
    pollAfterDisconnect(informer);
    expectRelistCalls(handlerCalls, [
      'onAdd(toString version 3, false)',
      'onDelete({ key: constructor, lastKnown: constructor version 1 })',
    ]);
  });

  it('compares the new list with everything the watch has delivered', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a', 'd/b');
    server.remove('d/a');
    server.put('d/b');
    server.put('d/c');
    informer.poll();
    handlerCalls.length = 0;
    changeWhileDisconnected(
      server,
      () => server.remove('d/b'),
      () => server.remove('d/c'),
    );
    pollAfterDisconnect(informer);
    expectRelistCalls(handlerCalls, [
      'onDelete({ key: d/b, lastKnown: d/b version 4 })',
      'onDelete({ key: d/c, lastKnown: d/c version 5 })',
    ]);
  });

  it('reports an object that was recreated during the outage as an update', () => {
    const { informer, server, handlerCalls } = createSyncedInformer();
    server.put('d/a', 'u1');
    informer.poll();
    handlerCalls.length = 0;
    changeWhileDisconnected(
      server,
      () => server.remove('d/a'),
      () => server.put('d/a', 'u2'),
    );
    pollAfterDisconnect(informer);
    expectRelistCalls(handlerCalls, ['onUpdate(d/a version 1, d/a version 3), uid u1 to u2']);
  });

  it('distinguishes objects with the same name in different namespaces', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a', 'e/a');
    changeWhileDisconnected(server, () => server.remove('d/a'));
    pollAfterDisconnect(informer);
    expectRelistCalls(handlerCalls, [
      'onDelete({ key: d/a, lastKnown: d/a version 1 })',
      'onUpdate(e/a version 2, e/a version 2)',
    ]);
  });

  it('distinguishes objects whose names share a prefix', () => {
    const { informer, server } = createSyncedInformer('d/a', 'd/a2', 'd/a22');
    changeWhileDisconnected(
      server,
      () => server.remove('d/a'),
      () => server.remove('d/a22'),
    );
    pollAfterDisconnect(informer);
    const message = 'Rule 8. Compared: the objects in the cache afterward, sorted';
    expect(describePods(informer.list()), message).toEqual(['d/a2 version 2']);
  });

  it('updates the cache before calling a handler', () => {
    const { informer, server } = createSyncedInformer('d/a', 'd/b');
    const found: string[] = [];
    const readCache = (name: string) =>
      void found.push(`${name} ${informer.get('d', name)?.metadata.resourceVersion ?? 'gone'}`);
    informer.addEventHandler({ onUpdate: () => readCache('b'), onDelete: () => readCache('a') });
    changeWhileDisconnected(
      server,
      () => server.remove('d/a'),
      () => server.put('d/b'),
    );
    pollAfterDisconnect(informer);
    expect(
      found.sort(),
      found.length < 2
        ? 'Rules 7 and 8: This is the ordinary case: every handler must receive the changes, but a second one missed a call. Compared: the version of each object that it found in the cache, sorted'
        : 'Rule 2: A second handler reads the cache in onUpdate and onDelete. Compared: the version of each object that it found, sorted',
    ).toEqual(['a gone', 'b 4']);
  });

  it('calls only the methods that a handler has', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a', 'd/b');
    informer.addEventHandler({});
    changeWhileDisconnected(
      server,
      () => server.remove('d/a'),
      () => server.put('d/c'),
    );
    pollAfterDisconnect(informer);
    expect(
      handlerCalls.sort(),
      "Rule 4: A second handler has no methods. Compared: the first handler's calls for the last list, sorted",
    ).toEqual([
      'onAdd(d/c version 4, false)',
      'onDelete({ key: d/a, lastKnown: d/a version 1 })',
      'onUpdate(d/b version 2, d/b version 2)',
    ]);
  });

  it('compares later events with the new list', () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a');
    changeWhileDisconnected(
      server,
      () => server.remove('d/a'),
      () => server.put('d/b'),
    );
    pollAfterDisconnect(informer);
    handlerCalls.length = 0;
    server.put('d/a');
    server.remove('d/b');
    informer.poll();
    expect(
      handlerCalls,
      "Rules 7 and 8: The new list adds d/b to the cache and removes d/a. Compared: the handler's calls for the watch events",
    ).toEqual(['onAdd(d/a version 4, false)', 'onDelete(d/b version 5)']);
  });

  it("doesn't report a deletion again on the next relist", () => {
    const { informer, server, handlerCalls } = createSyncedInformer('d/a', 'd/b');
    changeWhileDisconnected(server, () => server.remove('d/a'));
    pollAfterDisconnect(informer);
    handlerCalls.length = 0;
    changeWhileDisconnected(server, () => server.remove('d/b'));
    pollAfterDisconnect(informer);
    expectRelistCalls(handlerCalls, ['onDelete({ key: d/b, lastKnown: d/b version 2 })']);
  });
}
