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
import { makeInformer, makeQueue, makeQuickQueue, pollAfterBreak } from './make-parts.ts';

/** Works until nothing is left, but no more than 10 items: a queue could give the same key for ever. */
function workOff(
  queue: RateLimitingQueue,
  controller: Controller,
  informers: readonly Pick<SharedInformer, 'hasSynced'>[],
): void {
  for (let left = 10; left > 0; left--)
    if (!processNextWorkItem(queue, controller, informers)) return;
}

/** All parts of a learner, joined as a controller joins them. `work` says what `sync` found in the cache. */
function makeController() {
  const { informer, server } = makeInformer('d/a', 'd/b');
  const queue = makeQueue();
  informer.addEventHandler(enqueueKeys(queue));
  const found: string[] = [];
  const sync = (key: string) => {
    const pod = informer.get('d', key.slice(2));
    found.push(`${key} ${pod ? `at ${pod.metadata.resourceVersion}` : 'is gone'}`);
    return undefined;
  };
  const work = () => {
    workOff(queue, { sync }, [informer]);
    return found.splice(0).sort();
  };
  return { informer, server, work };
}

export function checkStories(): void {
  it('scenario: a missed event does no harm, because sync reads the current state', () => {
    const { informer, server, work } = makeController();
    expect(work(), 'Before the first list, rule 14').toEqual([]);
    informer.poll();
    expect(work(), 'After the first list').toEqual(['d/a at 1', 'd/b at 2']);
    server.disconnect();
    server.put('d/b');
    server.put('d/b');
    server.remove('d/a');
    server.reconnect();
    pollAfterBreak(informer);
    expect(work(), 'After the new list: one sync per object, in its current state').toEqual([
      'd/a is gone',
      'd/b at 4',
    ]);
  });

  it('scenario: many events for one object lead to a single sync of its latest state', () => {
    const { informer, server, work } = makeController();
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
    const queue = makeQuickQueue();
    attachCalls(() => ['informer.poll()', 'informer.addEventHandler(enqueueKeys(queue))']);
    informer.addEventHandler(enqueueKeys(queue));
    expect(queue.length(), 'The length of its queue, rules 3 and 13').toBe(1200);
  });

  it('scenario: while a server is failing, a key is retried after 5, 10 and 20 ms without blocking others', () => {
    const time = quiet(manualClock(0));
    const queue = new RateLimitingQueue(time);
    const clock = shown(time, 'clock', queue);
    const tried: string[] = [];
    const sync = (key: string) => {
      tried.push(`${key} at ${clock.now()}`);
      if (key === 'd/a' && clock.now() < 30) throw createApiError(500);
      return undefined;
    };
    queue.add('d/a');
    queue.add('d/b');
    for (const ms of [0, 5, 10, 15, 20, 100]) {
      clock.advance(ms);
      workOff(queue, { sync }, []);
    }
    expect(tried, 'rules 15 to 17').toEqual([
      'd/a at 0',
      'd/b at 0',
      'd/a at 5',
      'd/a at 15',
      'd/a at 50',
    ]);
  });
}
