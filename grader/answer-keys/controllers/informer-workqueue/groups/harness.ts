import { type Clock, manualClock, type Pod } from 'course/kit';
import { RateLimitingQueue, SharedInformer } from '#exercise/controllers/informer-workqueue';
import { quiet, runBeside, shown } from '#suite';
import { FakeServer } from '../fake-server.ts';
import { recordCalls } from '../record-calls.ts';

/**
 * Creates the learner's informer on a fake server that holds these keys at revisions 1, 2, 3 and so
 * on. `handlerCalls` records the calls to its handler.
 */
export function createInformer(...keys: string[]) {
  const unloggedServer = new FakeServer();
  for (const key of keys) unloggedServer.put(key);
  const informer = new SharedInformer<Pod>(
    { list: () => unloggedServer.list(), watch: (options) => quiet(unloggedServer.watch(options)) },
    { clock: quiet(manualClock(0)) },
  );
  const handlerCalls: string[] = [];
  informer.addEventHandler(recordCalls(handlerCalls));
  const server = shown(unloggedServer, 'server', informer);
  return { informer, server, handlerCalls };
}

/** Creates an informer that has finished its initial list, with `handlerCalls` cleared. */
export function createSyncedInformer(...keys: string[]) {
  const harness = createInformer(...keys);
  harness.informer.poll();
  harness.handlerCalls.length = 0;
  return harness;
}

/**
 * Polls three times to recover from a disconnect: one poll sees the watch end, one gets its new
 * watch rejected, and one relists.
 */
export function pollAfterDisconnect(informer: SharedInformer<Pod>): void {
  for (const _ of [1, 2, 3]) informer.poll();
}

export function createQueue(): RateLimitingQueue {
  return new RateLimitingQueue(quiet(manualClock(0)));
}

/** Creates a frozen clock inside the learner's sandbox, so reading it doesn't cost a round trip. */
export function createFrozenClock(): Clock {
  return runBeside(RateLimitingQueue, () => ({ now: () => 0 }));
}

/** Creates a queue that's fast enough for thousands of calls. */
export function createFastQueue(): RateLimitingQueue {
  return new RateLimitingQueue(createFrozenClock());
}
