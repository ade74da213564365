import { type Clock, type ListWatcher, manualClock, type Pod, type Stored } from 'course/kit';
import { expect } from 'vitest';
import { RateLimitingQueue, SharedInformer } from '#exercise/controllers/informer-workqueue';
import { attachCalls, quiet, runBeside, shown } from '#suite';
import { describePod, FakeServer } from '../fake-server.ts';
import { recordCalls } from '../record-calls.ts';

/**
 * Creates the learner's informer on a fake server that holds these keys at revisions 1, 2, 3 and so
 * on. `handlerCalls` records the calls to its handler.
 */
export function createInformer(...keys: string[]) {
  const unloggedServer = new FakeServer();
  for (const key of keys) unloggedServer.put(key);
  const log: string[] = [];
  attachCalls(() => log);
  const informer = new SharedInformer<Pod>(logResponses(unloggedServer, log), {
    clock: quiet(manualClock(0)),
  });
  const handlerCalls: string[] = [];
  informer.addEventHandler(recordCalls(handlerCalls));
  const server = shown(unloggedServer, 'server', informer);
  return { informer, server, handlerCalls };
}

/** Logs the lists and events that the informer receives, which are the learner's input. */
function logResponses(server: FakeServer, log: string[]): ListWatcher<Pod> {
  const describe = (pod: Stored<Pod>) =>
    `${describePod(pod)}${pod.metadata.uid ? ` with uid ${pod.metadata.uid}` : ''}`;
  return {
    list: () => {
      const list = server.list();
      log.push(
        `${log.length === 0 ? '#fill' : '#replace'}([${list.items.map(describe).join(', ')}])`,
      );
      return list;
    },
    watch: (options) => {
      const watch = server.watch(options);
      const drain = () => {
        const events = watch.drain();
        for (const { type, object } of events)
          if (type !== 'ERROR' && type !== 'BOOKMARK')
            log.push(`the watch delivers ${type} for ${describe(object)}`);
        return events;
      };
      return quiet({ drain, ended: () => watch.ended(), stop: () => watch.stop() });
    },
  };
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

/** Checks the handler's calls for watch events. */
export function expectEventCalls(calls: readonly string[], expected: readonly string[]): void {
  const rule = isDeletionWrong(calls, expected) ? 6 : 5;
  expect(calls, `Rule ${rule}. Compared: the handler's calls for the watch events`).toEqual(
    expected,
  );
}

/** Checks the handler's calls for a new list, which may come in any order. */
export function expectRelistCalls(calls: readonly string[], expected: readonly string[]): void {
  const note = isDeletionWrong(calls, expected)
    ? 'Rule 8: Each cached object that is missing from the new list gets one Tombstone'
    : 'Rule 7: This is the ordinary case of an object that is in the new list, whether or not it changed';
  expect(
    calls.toSorted(),
    `${note}. Compared: the handler's calls for the last list, sorted`,
  ).toEqual(expected);
}

function isDeletionWrong(calls: readonly string[], expected: readonly string[]): boolean {
  const wrong =
    expected.find((call) => !calls.includes(call)) ??
    calls.find((call, i) => !expected.includes(call) || calls.indexOf(call) < i);
  return wrong?.startsWith('onDelete') ?? false;
}
