// Runs a scripted server and a handler inside the learner's sandbox, where polling needs no round
// trips.
import type { KubernetesList, Pod, Stored, WatchEvent } from 'course/kit';
import type { SharedInformer } from '#exercise/controllers/informer-workqueue';
import { attachCalls, runBeside } from '#suite';
import { describePods } from '../fake-server.ts';
import { recordCalls } from '../record-calls.ts';
import { createInformer } from './harness.ts';

/** The server's list and watch events at the time of one poll. An ERROR event ends the watch. */
export interface PollStep {
  readonly list: KubernetesList<Stored<Pod>>;
  readonly events: readonly WatchEvent<Pod>[];
}

/** The final cache and the handler calls, as formatted by `describePods` and `recordCalls`. */
export interface HistoryResult {
  readonly cache: string[];
  readonly handlerCalls: string[];
}

type Method = 'onAdd' | 'onUpdate' | 'onDelete';

/**
 * Runs each history on its own informer, all in one round trip. Each history starts with the
 * initial list.
 */
export function runHistories(
  histories: readonly (readonly PollStep[])[],
  describeCalls: () => string[],
): HistoryResult[] {
  const { informer } = createInformer();
  attachCalls(describeCalls);
  const results = runBeside(informer, runInSandbox, informer, histories);
  return results.map(({ objects, calls }) => {
    const handlerCalls: string[] = [];
    const handler = recordCalls(handlerCalls);
    for (const [method, ...args] of calls) Reflect.apply(handler[method]!, handler, args);
    return { cache: describePods(objects), handlerCalls };
  });
}

/**
 * Runs inside the sandbox. A class can't cross the boundary, so the informer's constructor is taken
 * from `sample`.
 */
function runInSandbox(sample: SharedInformer<Pod>, histories: readonly (readonly PollStep[])[]) {
  const Informer = sample.constructor as typeof SharedInformer<Pod>;
  return histories.map((steps) => {
    let list: PollStep['list'];
    let pending: WatchEvent<Pod>[] = [];
    const watch = () => {
      let ended = false;
      const drain = () => {
        const events = pending.splice(0);
        ended ||= events.some(({ type }) => type === 'ERROR');
        return events;
      };
      return { drain, ended: () => ended, stop: () => {} };
    };
    const informer = new Informer({ list: () => list, watch }, { clock: { now: () => 0 } });
    const calls: [Method, ...unknown[]][] = [];
    informer.addEventHandler({
      onAdd: (...args) => void calls.push(['onAdd', ...args]),
      onUpdate: (...args) => void calls.push(['onUpdate', ...args]),
      onDelete: (...args) => void calls.push(['onDelete', ...args]),
    });
    for (const step of steps) {
      list = step.list;
      pending = [...step.events];
      informer.poll();
      if (step.events.some(({ type }) => type === 'ERROR')) informer.poll();
    }
    return { objects: informer.list(), calls };
  });
}
