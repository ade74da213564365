import { type Controller, manualClock, type Pod } from 'course/kit';
import { expect, it } from 'vitest';
import {
  enqueueKeys,
  processNextWorkItem,
  RateLimitingQueue,
  SharedInformer,
} from '#exercise/controllers/informer-workqueue';
import { attachCalls, quiet, shown } from '#suite';
import { createApiError, FakeServer } from '../fake-server.ts';
import { createFastQueue, createInformer, createQueue, pollAfterDisconnect } from './harness.ts';

const synced = 'Compared: what each sync found in the cache, sorted';

/**
 * Processes items until the queue is empty. Stops after 10, because a buggy queue could return the
 * same key forever.
 */
function drainQueue(
  queue: RateLimitingQueue,
  controller: Controller,
  informers: readonly Pick<SharedInformer, 'hasSynced'>[],
): void {
  for (let remaining = 10; remaining > 0; remaining--)
    if (!processNextWorkItem(queue, controller, informers)) return;
}

/**
 * Wires the learner's informer, queue and worker together as a controller would. `work` drains the
 * queue and returns what each sync found in the cache.
 */
function createController() {
  const { informer, server } = createInformer('d/a', 'd/b');
  const queue = createQueue();
  informer.addEventHandler(enqueueKeys(queue));
  const found: string[] = [];
  const sync = (key: string) => {
    const pod = informer.get('d', key.slice(2));
    found.push(`${key} ${pod ? `version ${pod.metadata.resourceVersion}` : 'is gone'}`);
    return undefined;
  };
  const work = () => {
    drainQueue(queue, { sync }, [informer]);
    return found.splice(0).sort();
  };
  return { informer, server, work };
}

/** Runs end-to-end scenarios that combine the informer, the queue and the worker. */
export function testScenarios(): void {
  it('scenario: a missed event does no harm, because sync reads the current state', () => {
    const { informer, server, work } = createController();
    expect(work(), `Rule 14: The first list hasn't arrived yet. ${synced}`).toEqual([]);
    informer.poll();
    expect(
      work(),
      `Rules 13 and 15: A worker empties the queue after the first list. ${synced}`,
    ).toEqual(['d/a version 1', 'd/b version 2']);
    server.disconnect();
    server.put('d/b');
    server.put('d/b');
    server.remove('d/a');
    server.reconnect();
    pollAfterDisconnect(informer);
    expect(
      work(),
      `Rules 13 and 15: A worker empties the queue after the new list. ${synced}`,
    ).toEqual(['d/a is gone', 'd/b version 4']);
  });

  it('scenario: many events for one object lead to a single sync of its latest state', () => {
    const { informer, server, work } = createController();
    informer.poll();
    work();
    for (let i = 0; i < 20; i++) server.put('d/a');
    informer.poll();
    expect(
      work(),
      `Rules 10 and 13: A worker empties the queue after 20 changes to d/a. ${synced}`,
    ).toEqual(['d/a version 22']);
  });

  it('scenario: a controller that starts late gets the keys of all 1,200 objects', () => {
    const server = new FakeServer();
    for (let i = 0; i < 1200; i++) server.put(`d/a${i}`);
    const informer = new SharedInformer<Pod>(server, { clock: quiet(manualClock(0)) });
    informer.poll();
    const queue = createFastQueue();
    attachCalls(() => ['informer.poll()', 'informer.addEventHandler(enqueueKeys(queue))']);
    informer.addEventHandler(enqueueKeys(queue));
    expect(
      queue.length(),
      'Rules 3 and 13: The list has 1,200 objects. Compared: queue.length() afterward',
    ).toBe(1200);
  });

  it('scenario: while a server is failing, a key is retried after 5, 10 and 20 ms without blocking others', () => {
    const unloggedClock = quiet(manualClock(0));
    const queue = new RateLimitingQueue(unloggedClock);
    const clock = shown(unloggedClock, 'clock', queue);
    const attempts: string[] = [];
    const sync = (key: string) => {
      attempts.push(`${key} at ${clock.now()} ms`);
      if (key === 'd/a' && clock.now() < 30) throw createApiError(500);
      return undefined;
    };
    queue.add('d/a');
    queue.add('d/b');
    for (const ms of [0, 5, 10, 15, 20, 100]) {
      clock.advance(ms);
      drainQueue(queue, { sync }, []);
    }
    expect(
      attempts,
      'Rules 15 to 17: Syncing d/a throws until 30 ms. A worker with no informers empties the queue at 0, 5, 15, 30, 50 and 150 ms. Compared: the key and time of each sync',
    ).toEqual(['d/a at 0 ms', 'd/b at 0 ms', 'd/a at 5 ms', 'd/a at 15 ms', 'd/a at 50 ms']);
  });
}
