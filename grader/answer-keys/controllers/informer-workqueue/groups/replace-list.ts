import { expect, it } from 'vitest';
import { describePods, type FakeServer } from '../fake-server.ts';
import { makeSyncedInformer, pollAfterBreak } from './make-parts.ts';

/** These changes happen while the connection is down, and no event will ever tell of them. */
function changeUnseen(server: FakeServer, ...changes: (() => void)[]): void {
  server.disconnect();
  for (const change of changes) change();
  server.reconnect();
}

export function checkNewList(): void {
  it('reports an object missing from the list as a Tombstone with its last known state', () => {
    const { informer, server, heard } = makeSyncedInformer('d/a', 'd/b');
    changeUnseen(
      server,
      () => server.put('d/a'),
      () => server.remove('d/a'),
    );
    pollAfterBreak(informer);
    expect(
      heard.sort(),
      'The cache has d/a and d/b, and the new list has only d/b. That makes d/b an update (rule 7) and d/a a Tombstone (rule 8)',
    ).toEqual([
      'onDelete({ key: d/a, lastKnown: d/a version 1 })',
      'onUpdate(d/b version 2, d/b version 2)',
    ]);
    expect(describePods(informer.list()), 'The cache, rule 8').toEqual(['d/b version 2']);
  });

  it('reports known objects as updates, changed or not, and new ones as non-initial adds', () => {
    const { informer, server, heard } = makeSyncedInformer('d/a', 'd/b');
    changeUnseen(
      server,
      () => server.put('d/b'),
      () => server.put('d/c'),
    );
    pollAfterBreak(informer);
    expect(
      heard.sort(),
      'The watch missed a change to d/b and the creation of d/c. Rule 7',
    ).toEqual([
      'onAdd(d/c version 4, false)',
      'onUpdate(d/a version 1, d/a version 1)',
      'onUpdate(d/b version 2, d/b version 3)',
    ]);
    expect(describePods(informer.list()), 'The cache, rule 7').toEqual([
      'd/a version 1',
      'd/b version 3',
      'd/c version 4',
    ]);
  });

  it('sends a Tombstone for every object if the new list is empty', () => {
    const { informer, server, heard } = makeSyncedInformer('d/a', 'd/b');
    changeUnseen(
      server,
      () => server.remove('d/a'),
      () => server.remove('d/b'),
    );
    pollAfterBreak(informer);
    expect(heard.sort(), 'Calls to the handler, rule 8').toEqual([
      'onDelete({ key: d/a, lastKnown: d/a version 1 })',
      'onDelete({ key: d/b, lastKnown: d/b version 2 })',
    ]);
    expect(informer.list(), 'The cache, rule 8').toEqual([]);
  });

  it("doesn't treat a relist as the initial list, even if the cache is empty", () => {
    const { informer, server, heard } = makeSyncedInformer();
    changeUnseen(server, () => server.put('d/a'));
    pollAfterBreak(informer);
    expect(heard, 'Calls to the handler, rule 7').toEqual(['onAdd(d/a version 1, false)']);
  });

  it('detects different objects, with any names, in a list the same size as the cache', () => {
    const { informer, server, heard } = makeSyncedInformer('constructor');
    changeUnseen(
      server,
      () => server.remove('constructor'),
      () => server.put('toString'),
    );
    pollAfterBreak(informer);
    expect(heard.sort(), 'Calls to the handler, rules 7 and 8').toEqual([
      'onAdd(toString version 3, false)',
      'onDelete({ key: constructor, lastKnown: constructor version 1 })',
    ]);
  });

  it('compares the new list with everything the watch has delivered', () => {
    const { informer, server, heard } = makeSyncedInformer('d/a', 'd/b');
    server.remove('d/a');
    server.put('d/b');
    server.put('d/c');
    informer.poll();
    heard.length = 0;
    changeUnseen(
      server,
      () => server.remove('d/b'),
      () => server.remove('d/c'),
    );
    pollAfterBreak(informer);
    expect(heard.sort(), 'Calls to the handler for the new list, rule 8').toEqual([
      'onDelete({ key: d/b, lastKnown: d/b version 4 })',
      'onDelete({ key: d/c, lastKnown: d/c version 5 })',
    ]);
  });

  it('reports an object that was recreated during the outage as an update', () => {
    const { informer, server, heard } = makeSyncedInformer();
    server.put('d/a', 'u1');
    informer.poll();
    heard.length = 0;
    changeUnseen(
      server,
      () => server.remove('d/a'),
      () => server.put('d/a', 'u2'),
    );
    pollAfterBreak(informer);
    expect(heard, 'Calls to the handler, rule 7').toEqual([
      'onUpdate(d/a version 1, d/a version 3), uid u1 to u2',
    ]);
  });

  it('distinguishes objects with the same name in different namespaces', () => {
    const { informer, server, heard } = makeSyncedInformer('d/a', 'e/a');
    changeUnseen(server, () => server.remove('d/a'));
    pollAfterBreak(informer);
    expect(heard.sort(), 'The watch missed the deletion of d/a, and e/a exists. Rule 8').toEqual([
      'onDelete({ key: d/a, lastKnown: d/a version 1 })',
      'onUpdate(e/a version 2, e/a version 2)',
    ]);
  });

  it('distinguishes objects whose names share a prefix', () => {
    const { informer, server } = makeSyncedInformer('d/a', 'd/a2', 'd/a22');
    changeUnseen(
      server,
      () => server.remove('d/a'),
      () => server.remove('d/a22'),
    );
    pollAfterBreak(informer);
    const why = 'The watch missed the deletion of d/a and d/a22. The cache, rule 8';
    expect(describePods(informer.list()), why).toEqual(['d/a2 version 2']);
  });

  it('updates the cache before calling a handler', () => {
    const { informer, server } = makeSyncedInformer('d/a', 'd/b');
    const found: string[] = [];
    const look = (name: string) =>
      void found.push(`${name} ${informer.get('d', name)?.metadata.resourceVersion ?? 'gone'}`);
    informer.addEventHandler({ onUpdate: () => look('b'), onDelete: () => look('a') });
    changeUnseen(
      server,
      () => server.remove('d/a'),
      () => server.put('d/b'),
    );
    pollAfterBreak(informer);
    expect(found.sort(), 'Revisions in the cache at each call, rule 2').toEqual(['a gone', 'b 4']);
  });

  it('calls only the methods that a handler has', () => {
    const { informer, server, heard } = makeSyncedInformer('d/a', 'd/b');
    informer.addEventHandler({});
    changeUnseen(
      server,
      () => server.remove('d/a'),
      () => server.put('d/c'),
    );
    pollAfterBreak(informer);
    expect(heard.sort(), 'Another handler has no methods, rule 4').toEqual([
      'onAdd(d/c version 4, false)',
      'onDelete({ key: d/a, lastKnown: d/a version 1 })',
      'onUpdate(d/b version 2, d/b version 2)',
    ]);
  });

  it('compares later events with the new list', () => {
    const { informer, server, heard } = makeSyncedInformer('d/a');
    changeUnseen(
      server,
      () => server.remove('d/a'),
      () => server.put('d/b'),
    );
    pollAfterBreak(informer);
    heard.length = 0;
    server.put('d/a');
    server.remove('d/b');
    informer.poll();
    expect(heard, 'The new list added d/b and removed d/a. Rules 5 and 6').toEqual([
      'onAdd(d/a version 4, false)',
      'onDelete(d/b version 5)',
    ]);
  });

  it("doesn't report a deletion again on the next relist", () => {
    const { informer, server, heard } = makeSyncedInformer('d/a', 'd/b');
    changeUnseen(server, () => server.remove('d/a'));
    pollAfterBreak(informer);
    heard.length = 0;
    changeUnseen(server, () => server.remove('d/b'));
    pollAfterBreak(informer);
    expect(heard, 'Calls to the handler for the second list, rule 8').toEqual([
      'onDelete({ key: d/b, lastKnown: d/b version 2 })',
    ]);
  });
}
