import { type Clock, manualClock, type Pod } from 'course/kit';
import { RateLimitingQueue, SharedInformer } from '#exercise/controllers/informer-workqueue';
import { quiet, runBeside, shown } from '#suite';
import { FakeServer } from '../fake-server.ts';
import { recordCalls } from '../record-calls.ts';

/** An informer over a server with these objects, at revisions 1, 2, 3 ..., and the lines that its handler wrote. */
export function makeInformer(...keys: string[]) {
  const hidden = new FakeServer();
  for (const key of keys) hidden.put(key);
  const informer = new SharedInformer<Pod>(
    { list: () => hidden.list(), watch: (options) => quiet(hidden.watch(options)) },
    { clock: quiet(manualClock(0)) },
  );
  const heard: string[] = [];
  informer.addEventHandler(recordCalls(heard));
  const server = shown(hidden, 'server', informer);
  return { informer, server, heard };
}

/** The same after its first poll, with nothing written down. */
export function makeSyncedInformer(...keys: string[]) {
  const all = makeInformer(...keys);
  all.informer.poll();
  all.heard.length = 0;
  return all;
}

/** The polls that it takes after a broken connection: one reads that the watch has ended, one is refused, one lists. */
export function pollAfterBreak(informer: SharedInformer<Pod>): void {
  for (const _ of [1, 2, 3]) informer.poll();
}

export function makeQueue(): RateLimitingQueue {
  return new RateLimitingQueue(quiet(manualClock(0)));
}

/** A clock that never moves. It stands beside the learner's code, because each look at one of ours takes time. */
export function makeStillClock(): Clock {
  return runBeside(RateLimitingQueue, () => ({ now: () => 0 }));
}

/** A queue for thousands of calls. */
export function makeQuickQueue(): RateLimitingQueue {
  return new RateLimitingQueue(makeStillClock());
}
