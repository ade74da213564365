import {
  manualClock,
  type Pod,
  type ResourceEventHandler,
  type Stored,
  type SyncResult,
} from 'course/kit';
import { expect, it } from 'vitest';
import { enqueueKeys, processNextWorkItem } from '#exercise/controllers/informer-workqueue';
import { RateLimitingQueue } from '#reference/controllers/informer-workqueue';
import { attachCalls, runBeside } from '#suite';
import { createApiError, createPod } from '../fake-server.ts';
import { createRunningPod, createTerminatingPod } from '../realistic-pods.ts';

const synced = { hasSynced: () => true };
const unsynced = { hasSynced: () => false };

/** Creates a reference queue, with its clock, to pass to the learner's code. */
function createReferenceQueue(...keys: string[]) {
  const clock = manualClock(0);
  const queue = new RateLimitingQueue(clock);
  for (const key of keys) queue.add(key);
  return { queue, clock };
}

/** Takes all waiting keys from the queue. */
function takeKeys(queue: RateLimitingQueue): string[] {
  const key = queue.get();
  return key === undefined ? [] : [key, ...takeKeys(queue)];
}

/** Creates a controller whose `sync` records the key and then calls `onSync`. */
function createController(onSync: () => SyncResult) {
  const keys: string[] = [];
  const sync = (key: string) => {
    keys.push(key);
    return onSync();
  };
  return { controller: { sync }, keys };
}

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
    expect(takeKeys(queue), 'Rule 13: the keys in the queue').toEqual(['d/a', 'd/b', 'd/c', 'n1']);
  });

  it('enqueues the key of an unchanged object', () => {
    const { queue } = createReferenceQueue();
    attachCalls(() => ['enqueueKeys(queue).onUpdate(pod, pod), as on a resync']);
    runBeside(enqueueKeys, resyncPod, enqueueKeys(queue), createPod('d/a', 1));
    expect(takeKeys(queue), 'Rule 13: the keys in the queue after this onUpdate').toEqual(['d/a']);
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
    expect(takeKeys(queue), 'Rule 13: the keys in the queue').toEqual(keys);
  });

  it('enqueues the key of an object whose deletion was missed', () => {
    const { queue } = createReferenceQueue();
    enqueueKeys(queue).onDelete?.({ key: 'd/a', lastKnown: createPod('d/a', 1) });
    expect(takeKeys(queue), 'Rule 13: the keys in the queue').toEqual(['d/a']);
  });
}

/**
 * Tests `processNextWorkItem(queue, controller, informers)`, one iteration of a controller's worker
 * loop. Rule numbers refer to the exercise's brief.md.
 * `runBeside` creates a controller inside the learner's sandbox, so that `this` and thrown values
 * don't cross the boundary. `attachCalls` sets the calls that a failure message lists.
 */
export function testProcessNextWorkItem(): void {
  it('takes one key, passes it to sync and marks it done', () => {
    const { controller, keys } = createController(() => undefined);
    const { queue } = createReferenceQueue('d/a', 'd/b');
    const result = processNextWorkItem(queue, controller, [synced, synced]);
    expect(result, 'rule 15').toEqual({ key: 'd/a' });
    expect(keys, 'Keys that sync was called with, rule 15').toEqual(['d/a']);
    queue.add('d/a');
    const message =
      'Rule 17: d/a should be done by now, and the test adds it again. The keys in the queue';
    expect(takeKeys(queue), message).toEqual(['d/b', 'd/a']);
  });

  it('does nothing when the queue is empty', () => {
    const { controller, keys } = createController(() => undefined);
    const { queue } = createReferenceQueue();
    expect(processNextWorkItem(queue, controller, [synced]), 'rule 14').toBeUndefined();
    expect(keys, 'Keys that sync was called with, rule 14').toEqual([]);
  });

  it('takes no key until every informer has synced', () => {
    const { controller, keys } = createController(() => undefined);
    const { queue } = createReferenceQueue('d/a');
    for (const informers of [
      [synced, unsynced],
      [unsynced, synced],
    ])
      expect(processNextWorkItem(queue, controller, informers), 'rule 14').toBeUndefined();
    expect({ keys, length: queue.length() }, 'The key must still be waiting, rule 14').toEqual({
      keys: [],
      length: 1,
    });
  });

  it('requeues a key that is added during sync once sync finishes', () => {
    const { queue } = createReferenceQueue('d/a');
    const { controller } = createController(() => {
      queue.add('d/a');
      expect(queue.get(), 'A second worker, during sync: rule 17').toBeUndefined();
    });
    processNextWorkItem(queue, controller, [synced]);
    expect(takeKeys(queue), 'Rule 17: the keys in the queue after sync').toEqual(['d/a']);
  });

  it('requeues the key after the delay that sync asks for', () => {
    const { queue, clock } = createReferenceQueue('d/a');
    const { controller } = createController(() => ({ requeueAfterMs: 500 }));
    const result = processNextWorkItem(queue, controller, [synced]);
    expect(result, 'rule 15').toEqual({ key: 'd/a' });
    clock.advance(499);
    expect(queue.length(), 'length after 499 of 500 ms, rule 15').toBe(0);
    clock.advance(1);
    expect(queue.length(), 'length after 500 ms, rule 15').toBe(1);
    expect(queue.numRequeues('d/a'), 'This does not count as a failure, rule 15').toBe(0);
  });

  it('requeues the key when sync asks for a delay of a month', () => {
    const { queue, clock } = createReferenceQueue('d/a');
    const monthMs = 30 * 24 * 3_600_000;
    const { controller } = createController(() => ({ requeueAfterMs: monthMs }));
    processNextWorkItem(queue, controller, [synced]);
    clock.advance(monthMs - 1);
    expect(queue.length(), 'length after 30 days minus a millisecond, rule 15').toBe(0);
    clock.advance(1);
    expect(queue.length(), 'length after 30 days, rule 15').toBe(1);
  });

  it('calls sync as a method, so that it can use `this`', () => {
    const { queue } = createReferenceQueue('d/a');
    const controller = runBeside(processNextWorkItem, () => ({
      keys: [] as string[],
      sync(key: string): undefined {
        this.keys.push(key);
      },
    }));
    attachCalls(() => ['processNextWorkItem(queue, controller, [informer])']);
    const result = processNextWorkItem(queue, controller, [synced]);
    expect(result, "This controller's sync uses this.keys, rule 15").toEqual({ key: 'd/a' });
  });

  it('requeues the key with back-off, whatever sync throws', () => {
    const thrown = [createApiError(409), createApiError(404), createApiError(500)];
    for (const error of thrown) {
      const { queue } = createReferenceQueue('d/a');
      const { controller } = createController(() => {
        throw error;
      });
      const result = processNextWorkItem(queue, controller, [synced]);
      const message = `sync throws an ApiError ${error.code}, rule 16`;
      expect(String(result?.error), message).toBe(String(error));
      expect(queue.numRequeues('d/a'), `numRequeues after ${message}`).toBe(1);
      expect(queue.length(), `length right after ${message}`).toBe(0);
    }
    const { queue } = createReferenceQueue('d/a');
    const controller = runBeside(processNextWorkItem, () => ({
      sync() {
        throw 'a string';
      },
    }));
    attachCalls(() => ['processNextWorkItem(queue, controller, [informer])']);
    const result = processNextWorkItem(queue, controller, [synced]);
    expect(result, 'sync throws a string, rule 16').toEqual({ key: 'd/a', error: 'a string' });
  });

  it('requeues the key even when sync throws because of a bug', () => {
    const { queue } = createReferenceQueue('d/a');
    const controller = runBeside(processNextWorkItem, () => ({
      sync() {
        throw new TypeError('pod.status is undefined');
      },
    }));
    attachCalls(() => ['processNextWorkItem(queue, controller, [informer]), and sync throws']);
    processNextWorkItem(queue, controller, [synced]);
    expect(queue.numRequeues('d/a'), 'numRequeues after a TypeError, rule 16').toBe(1);
  });

  it('keeps requeuing the key, however often sync throws', () => {
    const { queue, clock } = createReferenceQueue('d/a');
    const { controller, keys } = createController(() => {
      throw new Error('not yet');
    });
    for (let i = 0; i < 20; i++) {
      processNextWorkItem(queue, controller, [synced]);
      clock.advance(1_000_000);
    }
    expect(
      keys.length,
      'How many times sync was called. The key only comes back after addRateLimited (rule 16) and done (rule 17)',
    ).toBe(20);
  });

  it('requeues the key immediately when sync asks for a delay of 0', () => {
    const { queue } = createReferenceQueue('d/a');
    const { controller } = createController(() => ({ requeueAfterMs: 0 }));
    processNextWorkItem(queue, controller, [synced]);
    expect(queue.length(), 'length after requeueAfterMs 0, rule 15').toBe(1);
  });

  it('returns the error and requeues the key with back-off when sync throws', () => {
    const { queue, clock } = createReferenceQueue('d/a');
    const { controller } = createController(() => {
      throw new RangeError('no');
    });
    const result = processNextWorkItem(queue, controller, [synced]);
    expect(result?.key, 'rule 16').toBe('d/a');
    expect(String(result?.error), 'The error in the result, rule 16').toBe('RangeError: no');
    const error = result?.error as Error | undefined;
    expect(error?.message, 'Its message (return the error itself, not a string). Rule 16').toBe(
      'no',
    );
    expect(queue.numRequeues('d/a'), 'Requeues, rule 16').toBe(1);
    clock.advance(4);
    expect(queue.length(), 'length after 4 of 5 ms, rule 16').toBe(0);
    clock.advance(1);
    expect(queue.get(), 'After 5 ms, rules 16 and 17').toBe('d/a');
  });

  it('counts consecutive failures, and resets the count on success', () => {
    const { queue, clock } = createReferenceQueue('d/a');
    const successes = [false, false, true];
    const { controller } = createController(() => {
      if (!successes.shift()) throw new Error('not yet');
    });
    processNextWorkItem(queue, controller, [synced]);
    clock.advance(5);
    processNextWorkItem(queue, controller, [synced]);
    expect(queue.numRequeues('d/a'), 'Requeues after two failures, rule 16').toBe(2);
    clock.advance(10);
    const third = processNextWorkItem(queue, controller, [synced]);
    expect(third, 'rule 15').toEqual({ key: 'd/a' });
    expect(queue.numRequeues('d/a'), 'Requeues after the success, rule 15').toBe(0);
    expect(queue.length(), 'length after the success, rule 15').toBe(0);
  });

  it('also resets the count on a success that asks to be requeued', () => {
    const { queue, clock } = createReferenceQueue('d/a');
    const successes = [false, true];
    const { controller } = createController(() => {
      if (!successes.shift()) throw new Error('not yet');
      return { requeueAfterMs: 500 };
    });
    processNextWorkItem(queue, controller, [synced]);
    clock.advance(5);
    processNextWorkItem(queue, controller, [synced]);
    expect(queue.numRequeues('d/a'), 'Requeues after a failure and a success, rule 15').toBe(0);
  });
}
