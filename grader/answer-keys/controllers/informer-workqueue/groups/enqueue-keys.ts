import type { Pod, ResourceEventHandler, Stored } from 'course/kit';
import { expect, it } from 'vitest';
import { enqueueKeys } from '#exercise/controllers/informer-workqueue';
import { attachCalls, runBeside } from '#suite';
import { createPod } from '../fake-server.ts';
import { createRunningPod, createTerminatingPod } from '../realistic-pods.ts';
import { createReferenceQueue, takeKeys } from './processing-keys.ts';

/** Runs inside the learner's sandbox, where `before` and `after` can be the same object. */
function resyncPod(handler: ResourceEventHandler, pod: Stored<Pod>): void {
  handler.onUpdate?.(pod, pod);
}

/** Tests `enqueueKeys`, the event handler that adds an object's key to the queue. */
export function testEnqueueKeys(): void {
  it('enqueues the key for every kind of event', () => {
    const { queue } = createReferenceQueue();
    const handler = enqueueKeys(queue);
    handler.onAdd?.(createPod('d/a', 1), false);
    handler.onUpdate?.(createPod('d/b', 1), createPod('d/b', 2));
    handler.onDelete?.(createPod('d/c', 3));
    handler.onAdd?.(createPod('n1', 4), true);
    expect(
      takeKeys(queue),
      'Rule 13: The handler gets onAdd for d/a, onUpdate for d/b, onDelete for d/c, and an initial onAdd for n1, which has no namespace. Compared: the keys in the queue afterward',
    ).toEqual(['d/a', 'd/b', 'd/c', 'n1']);
  });

  it('enqueues the key of an unchanged object', () => {
    const { queue } = createReferenceQueue();
    attachCalls(() => ['enqueueKeys(queue).onUpdate(pod, pod), as on a resync']);
    runBeside(enqueueKeys, resyncPod, enqueueKeys(queue), createPod('d/a', 1));
    expect(takeKeys(queue), 'Rule 13. Compared: the keys in the queue afterward').toEqual(['d/a']);
  });

  it('enqueues the key of an object that has an owner, is being deleted or has no namespace', () => {
    const { queue } = createReferenceQueue();
    const handler = enqueueKeys(queue);
    attachCalls(() => [
      'handler.onAdd for d/a, which has an owner and a deletionTimestamp',
      'handler.onUpdate for d/b, which gets a deletionTimestamp and keeps its generation',
      'handler.onDelete for d/c, which has an owner and a deletionTimestamp',
      'handler.onUpdate for n1 and handler.onDelete for n2, which have no namespace',
    ]);
    handler.onAdd?.(createTerminatingPod('d/a', 1), true);
    handler.onUpdate?.(createRunningPod('d/b', 2), createTerminatingPod('d/b', 3));
    handler.onDelete?.(createTerminatingPod('d/c', 4));
    handler.onUpdate?.(createPod('n1', 5), createPod('n1', 6));
    handler.onDelete?.(createPod('n2', 7));
    const keys = ['d/a', 'd/b', 'd/c', 'n1', 'n2'];
    expect(takeKeys(queue), 'Rule 13. Compared: the keys in the queue afterward').toEqual(keys);
  });

  it('enqueues the key of an object whose deletion was missed', () => {
    const { queue } = createReferenceQueue();
    enqueueKeys(queue).onDelete?.({ key: 'd/a', lastKnown: createPod('d/a', 1) });
    expect(takeKeys(queue), 'Rule 13. Compared: the keys in the queue afterward').toEqual(['d/a']);
  });
}
