// A server and a handler that stand beside the informer, where a poll costs no crossing.
import type { KubernetesList, Pod, Stored, WatchEvent } from 'course/kit';
import type { SharedInformer } from '#exercise/controllers/informer-workqueue';
import { runBeside } from '#suite';
import { describePods } from '../fake-server.ts';
import { recordCalls } from '../record-calls.ts';
import { makeInformer } from './make-parts.ts';

/** What the server has at one time, and what its watch tells then. An ERROR ends the watch. */
export interface Turn {
  readonly list: KubernetesList<Stored<Pod>>;
  readonly events: readonly WatchEvent<Pod>[];
}

/** How a history has ended, in the words of `describePods` and `recordCalls`. */
export interface Ending {
  readonly cache: string[];
  readonly heard: string[];
}

type Method = 'onAdd' | 'onUpdate' | 'onDelete';

/** Plays each history with an informer of its own, all in one crossing. The first turn of each is the first list. */
export function playHistories(histories: readonly (readonly Turn[])[]): Ending[] {
  const { informer } = makeInformer();
  const played = runBeside(informer, playTurns, informer, histories);
  return played.map(({ objects, calls }) => {
    const heard: string[] = [];
    const handler = recordCalls(heard);
    for (const [method, ...args] of calls) Reflect.apply(handler[method]!, handler, args);
    return { cache: describePods(objects), heard };
  });
}

/** A class cannot be sent along, so `sample` brings it. */
function playTurns(sample: SharedInformer<Pod>, histories: readonly (readonly Turn[])[]) {
  const Informer = sample.constructor as typeof SharedInformer<Pod>;
  return histories.map((turns) => {
    let list: Turn['list'];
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
    for (const turn of turns) {
      list = turn.list;
      pending = [...turn.events];
      informer.poll();
      if (turn.events.some(({ type }) => type === 'ERROR')) informer.poll();
    }
    return { objects: informer.list(), calls };
  });
}
