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
    found.push(`${key} ${pod ? `at ${pod.metadata.resourceVersion}` : 'is gone'}`);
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
    expect(work(), 'Before the first list, rule 14').toEqual([]);
    informer.poll();
    expect(work(), 'After the first list').toEqual(['d/a at 1', 'd/b at 2']);
    server.disconnect();
    server.put('d/b');
    server.put('d/b');
    server.remove('d/a');
    server.reconnect();
    pollAfterDisconnect(informer);
    expect(work(), 'After the new list: one sync per object, in its current state').toEqual([
      'd/a is gone',
      'd/b at 4',
    ]);
  });

  it('scenario: many events for one object lead to a single sync of its latest state', () => {
    const { informer, server, work } = createController();
    informer.poll();
    work();
    for (let i = 0; i < 20; i++) server.put('d/a');
    informer.poll();
    expect(work(), 'What sync found after 20 changes to d/a').toEqual(['d/a at 22']);
  });

  it('scenario: a controller that starts late gets the keys of all 1,200 objects', () => {
    const server = new FakeServer();
    for (let i = 0; i < 1200; i++) server.put(`d/a${i}`);
    const informer = new SharedInformer<Pod>(server, { clock: quiet(manualClock(0)) });
    informer.poll();
    const queue = createFastQueue();
    attachCalls(() => ['informer.poll()', 'informer.addEventHandler(enqueueKeys(queue))']);
    informer.addEventHandler(enqueueKeys(queue));
    expect(queue.length(), 'The length of its queue, rules 3 and 13').toBe(1200);
  });

  it('scenario: while a server is failing, a key is retried after 5, 10 and 20 ms without blocking others', () => {
    const unloggedClock = quiet(manualClock(0));
    const queue = new RateLimitingQueue(unloggedClock);
    const clock = shown(unloggedClock, 'clock', queue);
    const attempts: string[] = [];
    const sync = (key: string) => {
      attempts.push(`${key} at ${clock.now()}`);
      if (key === 'd/a' && clock.now() < 30) throw createApiError(500);
      return undefined;
    };
    queue.add('d/a');
    queue.add('d/b');
    for (const ms of [0, 5, 10, 15, 20, 100]) {
      clock.advance(ms);
      drainQueue(queue, { sync }, []);
    }
    expect(attempts, 'rules 15 to 17').toEqual([
      'd/a at 0',
      'd/b at 0',
      'd/a at 5',
      'd/a at 15',
      'd/a at 50',
    ]);
  });
}
