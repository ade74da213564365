// Tests that the informer treats objects as opaque: it interprets only the name and namespace.
import { expect, it } from 'vitest';
import { attachCalls } from '#suite';
import { createPod } from '../fake-server.ts';
import { createRunningPod, createTerminatingPod } from '../realistic-pods.ts';
import { recordCalls } from '../record-calls.ts';
import {
  createInformer,
  createSyncedInformer,
  expectEventCalls,
  pollAfterDisconnect,
} from './harness.ts';

export function testOpaqueList(): void {
  it('treats an object that is being deleted like any other, and keeps all its fields', () => {
    const { informer, server, handlerCalls } = createInformer();
    const pod = createTerminatingPod('d/a', 1);
    attachCalls(() => [
      'informer.poll(), with a list containing d/a, which has a deletionTimestamp',
    ]);
    server.putObject(pod);
    informer.poll();
    expect(handlerCalls, 'Rule 1. Compared: the calls that the handler received').toEqual([
      'onAdd(d/a version 1, true)',
    ]);
    expect(
      informer.get('d', 'a'),
      'Rule 1. Compared: the object that is cached under the key d/a',
    ).toEqual(pod);
    const late: string[] = [];
    informer.addEventHandler(recordCalls(late));
    expect(
      late,
      'Rule 3: A second handler is added after the list. Compared: the calls that it received',
    ).toEqual(['onAdd(d/a version 1, true)']);
  });
}

/** Tests that watch events are applied regardless of the object's contents. */
export function testOpaqueEvents(): void {
  it('keeps an object that is being deleted until the DELETED event', () => {
    const { informer, server, handlerCalls } = createSyncedInformer();
    attachCalls(() => [
      'the watch delivers ADDED for d/a version 1',
      'the watch delivers MODIFIED for d/a version 2, with a deletionTimestamp and a finalizer',
      'the watch delivers DELETED for d/a version 3, with a deletionTimestamp and a finalizer',
      'informer.poll()',
    ]);
    server.tell(
      { type: 'ADDED', object: createRunningPod('d/a', 1) },
      { type: 'MODIFIED', object: createTerminatingPod('d/a', 2) },
      { type: 'DELETED', object: createTerminatingPod('d/a', 3) },
    );
    informer.poll();
    expectEventCalls(handlerCalls, [
      'onAdd(d/a version 1, false)',
      'onUpdate(d/a version 1, d/a version 2)',
      'onDelete(d/a version 3)',
    ]);
  });

  it('drops a field from the cache when the object no longer has it', () => {
    const { informer, server } = createSyncedInformer();
    const minimal = createPod('d/a', 2, 'u1');
    attachCalls(() => [
      'the watch delivers ADDED for d/a version 1, with labels, a spec and a status',
      'the watch delivers MODIFIED for d/a version 2, without them',
      'informer.poll()',
    ]);
    server.putObject(createRunningPod('d/a', 1));
    server.putObject(minimal);
    informer.poll();
    expect(
      informer.get('d', 'a'),
      'Rule 5. Compared: the object that is cached under the key d/a',
    ).toEqual(minimal);
  });

  it('applies the last event, whatever its resourceVersion', () => {
    const { informer, server, handlerCalls } = createSyncedInformer();
    for (const revision of [9, 10, 4])
      server.tell({ type: 'MODIFIED', object: createPod('d/a', revision) });
    informer.poll();
    expect(handlerCalls, 'Rule 5. Compared: the calls that the handler received').toEqual([
      'onAdd(d/a version 9, false)',
      'onUpdate(d/a version 9, d/a version 10)',
      'onUpdate(d/a version 10, d/a version 4)',
    ]);
  });
}

/** Tests that a Tombstone carries the complete last known object. */
export function testOpaqueTombstones(): void {
  it('sends a Tombstone with all its fields for an object that was being deleted', () => {
    const { informer, server } = createInformer();
    const lastKnown = createTerminatingPod('d/a', 1);
    const deleted: unknown[] = [];
    informer.addEventHandler({ onDelete: (object) => void deleted.push(object) });
    attachCalls(() => [
      'informer.poll(), with a list containing d/a, which has a deletionTimestamp',
      'informer.poll(), with a new, empty list',
    ]);
    server.putObject(lastKnown);
    informer.poll();
    server.disconnect();
    server.remove('d/a');
    server.reconnect();
    pollAfterDisconnect(informer);
    expect(deleted, 'Rule 8. Compared: the argument of each call to onDelete').toEqual([
      { key: 'd/a', lastKnown },
    ]);
  });
}
