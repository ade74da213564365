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
    ).toEqual(['tombstone d/a, last known d/a@1', 'update d/b@2 to 2']);
    expect(describePods(informer.list()), 'The cache, rule 8').toEqual(['d/b@2']);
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
      'add d/c@4',
      'update d/a@1 to 1',
      'update d/b@2 to 3',
    ]);
    expect(describePods(informer.list()), 'The cache, rule 7').toEqual(['d/a@1', 'd/b@3', 'd/c@4']);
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
      'tombstone d/a, last known d/a@1',
      'tombstone d/b, last known d/b@2',
    ]);
    expect(informer.list(), 'The cache, rule 8').toEqual([]);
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
    expect(heard, 'What the handler heard, rule 7').toEqual(['update d/a@1 to 3, uid u1 to u2']);
  });

  it('an object of the same name in another namespace is another object', () => {
    const { informer, server, heard } = makeSyncedInformer('d/a', 'e/a');
    changeUnseen(server, () => server.remove('d/a'));
    pollAfterBreak(informer);
    expect(heard.sort(), 'd/a was deleted, unseen, and e/a is there. Rule 8').toEqual([
      'tombstone d/a, last known d/a@1',
      'update e/a@2 to 2',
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
    expect(describePods(informer.list()), why).toEqual(['d/a2@2']);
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
      'add d/c@4',
      'tombstone d/a, last known d/a@1',
      'update d/b@2 to 2',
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
      'add d/a@4',
      'gone d/b@5',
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
      'tombstone d/b, last known d/b@2',
    ]);
  });
}
