import { expect, it } from 'vitest';
import { describePods, type Server } from '../server.ts';
import { makeSyncedInformer, pollAfterBreak } from './make-parts.ts';

/** These changes happen while the connection is down, and no event will ever tell of them. */
function changeUnseen(server: Server, ...changes: (() => void)[]): void {
  server.disconnect();
  for (const change of changes) change();
  server.reconnect();
}

export function checkNewList(): void {
  it('an object that is no longer in the list is told as a Tombstone, with the last known state', () => {
    const { informer, server, heard } = makeSyncedInformer('d/a', 'd/b');
    changeUnseen(
      server,
      () => server.put('d/a'),
      () => server.remove('d/a'),
    );
    pollAfterBreak(informer);
    expect(
      heard.sort(),
      'The cache has d/a and d/b, and the new list has only d/b. So d/b is an update (rule 7), and d/a a Tombstone (rule 8)',
    ).toEqual([
      'onDelete({ key: d/a, lastKnown: d/a version 1 })',
      'onUpdate(d/b version 2, d/b version 2)',
    ]);
    expect(describePods(informer.list()), 'The cache, rule 8').toEqual(['d/b version 2']);
  });

  it('a known object is an update, changed or not; a new one is an add, not of the initial list', () => {
    const { informer, server, heard } = makeSyncedInformer('d/a', 'd/b');
    changeUnseen(
      server,
      () => server.put('d/b'),
      () => server.put('d/c'),
    );
    pollAfterBreak(informer);
    expect(heard.sort(), 'd/b was changed and d/c created, unseen. Rule 7').toEqual([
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

  it('an empty list is a Tombstone for each object', () => {
    const { informer, server, heard } = makeSyncedInformer('d/a', 'd/b');
    changeUnseen(
      server,
      () => server.remove('d/a'),
      () => server.remove('d/b'),
    );
    pollAfterBreak(informer);
    expect(heard.sort(), 'What the handler heard, rule 8').toEqual([
      'onDelete({ key: d/a, lastKnown: d/a version 1 })',
      'onDelete({ key: d/b, lastKnown: d/b version 2 })',
    ]);
    expect(informer.list(), 'The cache, rule 8').toEqual([]);
  });

  it('a new list is not the first one, even if the cache is empty', () => {
    const { informer, server, heard } = makeSyncedInformer();
    changeUnseen(server, () => server.put('d/a'));
    pollAfterBreak(informer);
    expect(heard, 'What the handler heard, rule 7').toEqual(['onAdd(d/a version 1, false)']);
  });

  it('a list that is as long as the cache can have other objects, with any names', () => {
    const { informer, server, heard } = makeSyncedInformer('constructor');
    changeUnseen(
      server,
      () => server.remove('constructor'),
      () => server.put('toString'),
    );
    pollAfterBreak(informer);
    expect(heard.sort(), 'What the handler heard, rules 7 and 8').toEqual([
      'onAdd(toString version 3, false)',
      'onDelete({ key: constructor, lastKnown: constructor version 1 })',
    ]);
  });

  it('the new list is compared with all that the watch has told', () => {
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
    expect(heard.sort(), 'What the handler heard of the new list, rule 8').toEqual([
      'onDelete({ key: d/b, lastKnown: d/b version 4 })',
      'onDelete({ key: d/c, lastKnown: d/c version 5 })',
    ]);
  });

  it('another object of the same name, not seen to go and come, is an update', () => {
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
    expect(heard, 'What the handler heard, rule 7').toEqual([
      'onUpdate(d/a version 1, d/a version 3), uid u1 to u2',
    ]);
  });

  it('an object of the same name in another namespace is another object', () => {
    const { informer, server, heard } = makeSyncedInformer('d/a', 'e/a');
    changeUnseen(server, () => server.remove('d/a'));
    pollAfterBreak(informer);
    expect(heard.sort(), 'd/a was deleted, unseen, and e/a is there. Rule 8').toEqual([
      'onDelete({ key: d/a, lastKnown: d/a version 1 })',
      'onUpdate(e/a version 2, e/a version 2)',
    ]);
  });

  it('an object whose name only begins like another one is another object', () => {
    const { informer, server } = makeSyncedInformer('d/a', 'd/a2', 'd/a22');
    changeUnseen(
      server,
      () => server.remove('d/a'),
      () => server.remove('d/a22'),
    );
    pollAfterBreak(informer);
    const why = 'd/a and d/a22 were deleted, unseen. The cache, rule 8';
    expect(describePods(informer.list()), why).toEqual(['d/a2 version 2']);
  });

  it('when a handler is called, the cache is as it hears', () => {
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

  it('each handler hears of what it has a method for', () => {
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

  it('the next events are compared with the new list', () => {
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
    expect(heard, 'd/b came with the list, d/a went with it. Rules 5 and 6').toEqual([
      'onAdd(d/a version 4, false)',
      'onDelete(d/b version 5)',
    ]);
  });

  it('the list after that tells no deletion again', () => {
    const { informer, server, heard } = makeSyncedInformer('d/a', 'd/b');
    changeUnseen(server, () => server.remove('d/a'));
    pollAfterBreak(informer);
    heard.length = 0;
    changeUnseen(server, () => server.remove('d/b'));
    pollAfterBreak(informer);
    expect(heard, 'What the handler heard of the second list, rule 8').toEqual([
      'onDelete({ key: d/b, lastKnown: d/b version 2 })',
    ]);
  });
}
