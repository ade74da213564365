import { manualClock, type SyncResult } from 'course/kit';
import { expect, it } from 'vitest';
import { processNextWorkItem } from '#exercise/controllers/informer-workqueue';
import { RateLimitingQueue } from '#reference/controllers/informer-workqueue';
import { attachCalls, runBeside } from '#suite';
import { createApiError } from '../fake-server.ts';

const backoff = "Compared: the key's addRateLimited calls since the last forget";
const synced = { hasSynced: () => true };
const unsynced = { hasSynced: () => false };

/** Creates a reference queue, with its clock, to pass to the learner's code. */
export function createReferenceQueue(...keys: string[]) {
  const clock = manualClock(0);
  const queue = new RateLimitingQueue(clock);
  for (const key of keys) queue.add(key);
  return { queue, clock };
}

/** Takes all waiting keys from the queue. */
export function takeKeys(queue: RateLimitingQueue): string[] {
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
    expect(result, 'Rule 15').toEqual({ key: 'd/a' });
    expect(keys, 'Rule 15. Compared: the keys passed to sync').toEqual(['d/a']);
    queue.add('d/a');
    const message =
      'Rule 17: The test then adds d/a again, which only queues it if done was called. Compared: the keys in the queue';
    expect(takeKeys(queue), message).toEqual(['d/b', 'd/a']);
  });

  it('does nothing when the queue is empty', () => {
    const { controller, keys } = createController(() => undefined);
    const { queue } = createReferenceQueue();
    expect(
      processNextWorkItem(queue, controller, [synced]),
      'Rule 14: The queue is empty',
    ).toBeUndefined();
    expect(keys, 'Rule 14: The queue is empty. Compared: the keys passed to sync').toEqual([]);
  });

  it('takes no key until every informer has synced', () => {
    const { controller, keys } = createController(() => undefined);
    const { queue } = createReferenceQueue('d/a');
    const note = "Rule 14: The key d/a is waiting, but one of the two informers hasn't synced";
    for (const informers of [
      [synced, unsynced],
      [unsynced, synced],
    ])
      expect(processNextWorkItem(queue, controller, informers), note).toBeUndefined();
    expect(keys, `${note}. Compared: the keys passed to sync`).toEqual([]);
    expect(queue.length(), `${note}. Compared: queue.length() afterward`).toBe(1);
  });

  it('requeues a key that is added during sync once sync finishes', () => {
    const { queue } = createReferenceQueue('d/a');
    const { controller } = createController(() => {
      queue.add('d/a');
      expect(
        queue.get(),
        'Rule 17: The key is added again during sync. Compared: what a second worker gets before sync returns',
      ).toBeUndefined();
    });
    processNextWorkItem(queue, controller, [synced]);
    expect(
      takeKeys(queue),
      'Rule 17: The key is added again during sync, so it must stay held until sync returns. Compared: the keys in the queue afterward',
    ).toEqual(['d/a']);
  });

  it('requeues the key after the delay that sync asks for', () => {
    const { queue, clock } = createReferenceQueue('d/a');
    const { controller } = createController(() => ({ requeueAfterMs: 500 }));

    const result = processNextWorkItem(queue, controller, [synced]);
    expect(
      result,
      "Rule 15: The result is the ordinary one, because asking for a delay doesn't change it",
    ).toEqual({ key: 'd/a' });
    clock.advance(499);
    expect(
      queue.length(),
      'Rule 15: The sync asks for a delay of 500 ms. Compared: queue.length() after 499 ms',
    ).toBe(0);
    clock.advance(1);
    expect(
      queue.length(),
      'Rules 15 and 17: The sync asks for a delay of 500 ms. Compared: queue.length() after 500 ms',
    ).toBe(1);
    expect(
      queue.numRequeues('d/a'),
      `Rule 15: Asking for a delay isn't a failure. ${backoff}`,
    ).toBe(0);
  });

  it('requeues the key when sync asks for a delay of a month', () => {
    const { queue, clock } = createReferenceQueue('d/a');
    const monthMs = 30 * 24 * 3_600_000;
    const { controller } = createController(() => ({ requeueAfterMs: monthMs }));
    processNextWorkItem(queue, controller, [synced]);
    clock.advance(monthMs - 1);
    expect(
      queue.length(),
      'Rule 15: The sync asks for a delay of 30 days. Compared: queue.length() 1 ms before then',
    ).toBe(0);
    clock.advance(1);
    expect(
      queue.length(),
      'Rule 15: The sync asks for a delay of 30 days. Compared: queue.length() after 30 days',
    ).toBe(1);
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
    expect(
      result,
      "Rule 15: This controller's sync uses this.keys. Compared: the result of processNextWorkItem",
    ).toEqual({ key: 'd/a' });
  });

  it('requeues the key with back-off, whatever sync throws', () => {
    const thrown = [createApiError(409), createApiError(404), createApiError(500)];
    for (const error of thrown) {
      const { queue } = createReferenceQueue('d/a');
      const { controller } = createController(() => {
        throw error;
      });
      const message = `Rule 16: The sync throws an ApiError ${error.code}`;
      let result: ReturnType<typeof processNextWorkItem>;
      try {
        result = processNextWorkItem(queue, controller, [synced]);
      } catch (escaped) {
        if (String(escaped) === String(error))
          expect(String(escaped), `${message}. Compared: what processNextWorkItem threw`).toBe(
            'no error',
          );
        throw escaped;
      }
      expect(String(result?.error), `${message}. Compared: the result's error, as a string`).toBe(
        String(error),
      );
      expect(queue.numRequeues('d/a'), `${message}. ${backoff}`).toBe(1);
      expect(
        queue.length(),
        `${message}. Compared: queue.length() before the back-off has passed`,
      ).toBe(0);
    }
    const { queue } = createReferenceQueue('d/a');
    const controller = runBeside(processNextWorkItem, () => ({
      sync() {
        throw 'a string';
      },
    }));
    attachCalls(() => ['processNextWorkItem(queue, controller, [informer])']);
    const result = processNextWorkItem(queue, controller, [synced]);
    expect(result, 'Rule 16: The sync throws a string').toEqual({ key: 'd/a', error: 'a string' });
  });

  it('requeues the key even when sync throws because of a bug', () => {
    const { queue } = createReferenceQueue('d/a');
    const controller = runBeside(processNextWorkItem, () => ({
      sync() {
        throw new TypeError('pod.status is undefined');
      },
    }));
    attachCalls(() => [
      'processNextWorkItem(queue, controller, [informer]), and sync throws a TypeError',
    ]);
    processNextWorkItem(queue, controller, [synced]);
    expect(queue.numRequeues('d/a'), `Rule 16: The sync throws a TypeError. ${backoff}`).toBe(1);
  });

  it('returns the error and requeues the key with back-off when sync throws', () => {
    const { queue, clock } = createReferenceQueue('d/a');
    const { controller } = createController(() => {
      throw new RangeError('no');
    });
    const result = processNextWorkItem(queue, controller, [synced]);
    expect(result?.key, "Rule 16. Compared: the result's key").toBe('d/a');
    expect(String(result?.error), "Rule 16. Compared: the result's error, as a string").toBe(
      'RangeError: no',
    );
    const error = result?.error as Error | undefined;
    expect(
      error?.message,
      'Rule 16: The result must hold the error itself. Compared: error.message in the result',
    ).toBe('no');
    expect(queue.numRequeues('d/a'), `Rule 16: The sync throws once. ${backoff}`).toBe(1);
    clock.advance(4);
    expect(
      queue.length(),
      'Rule 16: The first back-off lasts 5 ms. Compared: queue.length() after 4 ms',
    ).toBe(0);
    clock.advance(1);
    expect(
      queue.get(),
      'Rule 17: The sync throws, and the key can only come back if done was called. Compared: queue.get() after the back-off of 5 ms',
    ).toBe('d/a');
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
      'Rules 16 and 17: Every sync throws. The test makes 20 calls, and waits out the back-off after each. Compared: the number of calls to sync',
    ).toBe(20);
  });

  it('requeues the key immediately when sync asks for a delay of 0', () => {
    const { queue } = createReferenceQueue('d/a');
    const { controller } = createController(() => ({ requeueAfterMs: 0 }));
    processNextWorkItem(queue, controller, [synced]);
    expect(
      queue.length(),
      'Rule 15: The queue holds only "d/a". Its sync returns { requeueAfterMs: 0 }, so it should be back in the queue right away. Compared: queue.length() afterward',
    ).toBe(1);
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
    expect(queue.numRequeues('d/a'), `Rule 16: The sync throws twice in a row. ${backoff}`).toBe(2);
    clock.advance(10);
    const third = processNextWorkItem(queue, controller, [synced]);
    expect(
      third,
      'Rule 15: The third sync is the ordinary case: it returns, after two that threw',
    ).toEqual({ key: 'd/a' });
    expect(
      queue.numRequeues('d/a'),
      `Rule 15: The sync throws twice, and then succeeds. ${backoff}`,
    ).toBe(0);
    expect(queue.length(), 'Rule 15. Compared: queue.length() after the sync that succeeds').toBe(
      0,
    );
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
    expect(
      queue.numRequeues('d/a'),
      `Rule 15: The sync throws once, and then returns a delay. ${backoff}`,
    ).toBe(0);
  });
}
