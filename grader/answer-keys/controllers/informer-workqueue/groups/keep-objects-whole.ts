// No field of an object but its name and namespace has a meaning for the informer.
import { expect, it } from 'vitest';
import { attachCalls } from '#suite';
import { createPod } from '../fake-server.ts';
import { recordCalls } from '../record-calls.ts';
import { makeEndingPod, makeRunningPod } from '../whole-pods.ts';
import { makeInformer, makeSyncedInformer, pollAfterBreak } from './make-parts.ts';

export function checkWholeList(): void {
  it('treats an object that is being deleted like any other, and keeps all its fields', () => {
    const { informer, server, heard } = makeInformer();
    const pod = makeEndingPod('d/a', 1);
    attachCalls(() => [
      'informer.poll(), with a list containing d/a, which has a deletionTimestamp',
    ]);
    server.putObject(pod);
    informer.poll();
    expect(heard, 'Calls to the handler, rule 1').toEqual(['onAdd(d/a version 1, true)']);
    expect(informer.get('d', 'a'), "get('d', 'a'), rule 1").toEqual(pod);
    const late: string[] = [];
    informer.addEventHandler(recordCalls(late));
    expect(late, 'Calls to a handler added after the list, rule 3').toEqual([
      'onAdd(d/a version 1, true)',
    ]);
  });
}

export function checkWholeEvents(): void {
  it('keeps an object that is being deleted until the DELETED event', () => {
    const { informer, server, heard } = makeSyncedInformer();
    attachCalls(() => [
      'the watch delivers ADDED for d/a version 1',
      'the watch delivers MODIFIED for d/a version 2, with a deletionTimestamp and a finalizer',
      'the watch delivers DELETED for d/a version 3, with a deletionTimestamp and a finalizer',
      'informer.poll()',
    ]);
    server.emit(
      { type: 'ADDED', object: makeRunningPod('d/a', 1) },
      { type: 'MODIFIED', object: makeEndingPod('d/a', 2) },
      { type: 'DELETED', object: makeEndingPod('d/a', 3) },
    );
    informer.poll();
    const why = 'Calls to the handler, rules 5 and 6';
    expect(heard, why).toEqual([
      'onAdd(d/a version 1, false)',
      'onUpdate(d/a version 1, d/a version 2)',
      'onDelete(d/a version 3)',
    ]);
  });

  it('drops a field from the cache when the object no longer has it', () => {
    const { informer, server } = makeSyncedInformer();
    const bare = createPod('d/a', 2, 'u1');
    attachCalls(() => [
      'the watch delivers ADDED for d/a version 1, with labels, a spec and a status',
      'the watch delivers MODIFIED for d/a version 2, without them',
      'informer.poll()',
    ]);
    server.putObject(makeRunningPod('d/a', 1));
    server.putObject(bare);
    informer.poll();
    expect(informer.get('d', 'a'), "get('d', 'a'), rule 5").toEqual(bare);
  });

  it('applies the last event, whatever its resourceVersion', () => {
    const { informer, server, heard } = makeSyncedInformer();
    for (const revision of [9, 10, 4])
      server.emit({ type: 'MODIFIED', object: createPod('d/a', revision) });
    informer.poll();
    expect(heard, 'Calls to the handler, rule 5').toEqual([
      'onAdd(d/a version 9, false)',
      'onUpdate(d/a version 9, d/a version 10)',
      'onUpdate(d/a version 10, d/a version 4)',
    ]);
  });
}

export function checkWholeTombstones(): void {
  it('sends a Tombstone with all its fields for an object that was being deleted', () => {
    const { informer, server } = makeInformer();
    const lastKnown = makeEndingPod('d/a', 1);
    const told: unknown[] = [];
    informer.addEventHandler({ onDelete: (object) => void told.push(object) });
    attachCalls(() => [
      'informer.poll(), with a list containing d/a, which has a deletionTimestamp',
      'informer.poll(), with a new, empty list',
    ]);
    server.putObject(lastKnown);
    informer.poll();
    server.disconnect();
    server.remove('d/a');
    server.reconnect();
    pollAfterBreak(informer);
    expect(told, 'The argument passed to onDelete, rule 8').toEqual([{ key: 'd/a', lastKnown }]);
  });
}
