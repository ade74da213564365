// No field of an object but its name and namespace has a meaning for the informer.
import { expect, it } from 'vitest';
import { attachCalls } from '#suite';
import { recordCalls } from '../record-calls.ts';
import { makePod } from '../server.ts';
import { makeEndingPod, makeRunningPod } from '../whole-pods.ts';
import { makeInformer, makeSyncedInformer, pollAfterBreak } from './make-parts.ts';

export function checkWholeList(): void {
  it('an object that is being deleted is like any other, and keeps all of its fields', () => {
    const { informer, server, heard } = makeInformer();
    const pod = makeEndingPod('d/a', 1);
    attachCalls(() => ['informer.poll(), with a list of d/a, which has a deletionTimestamp']);
    server.putObject(pod);
    informer.poll();
    expect(heard, 'What the handler heard, rule 1').toEqual(['onAdd(d/a version 1, true)']);
    expect(informer.get('d', 'a'), "get('d', 'a'), rule 1").toEqual(pod);
    const late: string[] = [];
    informer.addEventHandler(recordCalls(late));
    expect(late, 'What a handler heard that came after the list, rule 3').toEqual([
      'onAdd(d/a version 1, true)',
    ]);
  });
}

export function checkWholeEvents(): void {
  it('an object that is being deleted stays until the event DELETED', () => {
    const { informer, server, heard } = makeSyncedInformer();
    attachCalls(() => [
      'the watch tells ADDED of d/a version 1',
      'the watch tells MODIFIED of d/a version 2, with a deletionTimestamp and a finalizer',
      'the watch tells DELETED of d/a version 3, with a deletionTimestamp and a finalizer',
      'informer.poll()',
    ]);
    server.tell(
      { type: 'ADDED', object: makeRunningPod('d/a', 1) },
      { type: 'MODIFIED', object: makeEndingPod('d/a', 2) },
      { type: 'DELETED', object: makeEndingPod('d/a', 3) },
    );
    informer.poll();
    const why = 'What the handler heard, rules 5 and 6';
    expect(heard, why).toEqual([
      'onAdd(d/a version 1, false)',
      'onUpdate(d/a version 1, d/a version 2)',
      'onDelete(d/a version 3)',
    ]);
  });

  it('a field that the object has lost is gone from the cache, too', () => {
    const { informer, server } = makeSyncedInformer();
    const bare = makePod('d/a', 2, 'u1');
    attachCalls(() => [
      'the watch tells ADDED of d/a version 1, with labels, a spec and a status',
      'the watch tells MODIFIED of d/a version 2, without them',
      'informer.poll()',
    ]);
    server.putObject(makeRunningPod('d/a', 1));
    server.putObject(bare);
    informer.poll();
    expect(informer.get('d', 'a'), "get('d', 'a'), rule 5").toEqual(bare);
  });

  it('the last event counts, whatever its resourceVersion is', () => {
    const { informer, server, heard } = makeSyncedInformer();
    for (const revision of [9, 10, 4])
      server.tell({ type: 'MODIFIED', object: makePod('d/a', revision) });
    informer.poll();
    expect(heard, 'What the handler heard, rule 5').toEqual([
      'onAdd(d/a version 9, false)',
      'onUpdate(d/a version 9, d/a version 10)',
      'onUpdate(d/a version 10, d/a version 4)',
    ]);
  });
}

export function checkWholeTombstones(): void {
  it('an object that was being deleted gets a Tombstone, too, with all of its fields', () => {
    const { informer, server } = makeInformer();
    const lastKnown = makeEndingPod('d/a', 1);
    const told: unknown[] = [];
    informer.addEventHandler({ onDelete: (object) => void told.push(object) });
    attachCalls(() => [
      'informer.poll(), with a list of d/a, which has a deletionTimestamp',
      'informer.poll(), with a new list that is empty',
    ]);
    server.putObject(lastKnown);
    informer.poll();
    server.disconnect();
    server.remove('d/a');
    server.reconnect();
    pollAfterBreak(informer);
    expect(told, 'What onDelete was given, rule 8').toEqual([{ key: 'd/a', lastKnown }]);
  });
}
