import type { Pod, Stored, WatchEvent } from 'course/kit';
import type { InformerMove as Move, InformerOutcome as Outcome } from '#scene';
import type { ClusterParts } from '../parts.ts';

/**
 * Creates the harness through which a scene drives the learner's informer and work queue. `play`
 * replays all moves from scratch, because the only way to inspect a queue is to drain it.
 */
export function createInformerRig(file: ClusterParts['controllers/informer-workqueue']): {
  play(moves: readonly Move[]): Outcome;
} {
  return {
    play(moves: readonly Move[]): Outcome {
      const outcome: Outcome = { cache: [], heard: [], queue: [], taken: [] };
      let now = 0;
      let listed = [] as Stored<Pod>[];
      let events = [] as WatchEvent<Pod>[];
      const clock = { now: () => now };
      const watch = { drain: () => events.splice(0), ended: () => true, stop() {} };
      const list = () => ({ metadata: { resourceVersion: '1' }, items: listed });
      const informer = new file.SharedInformer<Pod>({ list, watch: () => watch }, { clock });
      let queue: InstanceType<typeof file.RateLimitingQueue> | undefined;
      const versionOf = (pod?: Pod) => pod?.metadata?.labels?.version;
      const recordEvent = (verb: string, pod?: Pod, suffix = '') =>
        void outcome.heard.push(`${verb} ${pod?.metadata?.name}${suffix}`);
      const takeAll = () => {
        const keys: string[] = [];
        for (let key = queue?.get(); key && keys.length < 8; key = queue?.get()) keys.push(key);
        return keys;
      };

      const applyMove = (move: Move) => {
        if (move.do === 'list') {
          listed = move.pods;
          if (informer.hasSynced()) {
            events = [{ type: 'ERROR', object: { code: 410 } } as WatchEvent<Pod>];
            informer.poll();
          } else
            informer.addEventHandler({
              onAdd: (pod) => recordEvent('add', pod),
              onUpdate(before, after) {
                const from = versionOf(before);
                const to = versionOf(after);
                recordEvent('update', after, from === to ? '' : ` ${from} to ${to}`);
              },
              onDelete: (deleted) =>
                'lastKnown' in deleted
                  ? recordEvent('tombstone', deleted.lastKnown)
                  : recordEvent('delete', deleted),
            });
          return informer.poll();
        }
        if (move.do === 'event') {
          events = [move.event];
          return informer.poll();
        }
        if (move.do === 'poll') return informer.poll();
        if (move.do === 'join') {
          let isNew = true;
          informer.addEventHandler({ onAdd: (pod) => void (isNew && recordEvent('add', pod)) });
          isNew = false;
          return;
        }
        if (!queue || move.do === 'connect') queue = new file.RateLimitingQueue(clock);
        if (move.do === 'add' || move.do === 'done') queue[move.do](move.key);
        if (move.do === 'get') outcome.taken = [queue.get() ?? []].flat();
        if (move.do === 'connect') {
          informer.addEventHandler(file.enqueueKeys(queue));
          for (const key of takeAll()) queue.done(key);
        }
        if (move.do !== 'work') return;
        const sync = (key: string) => {
          outcome.taken.push(key);
          if (move.fails) throw new Error('the apiserver is busy');
          return undefined;
        };
        file.processNextWorkItem(queue, { sync }, [informer]);
        now += 1000;
      };

      for (const move of moves) {
        [outcome.heard, outcome.taken] = [[], []];
        applyMove(move);
      }
      outcome.queue = takeAll();
      // A controller can only find objects that are cached under the correct key.
      outcome.cache = informer
        .list()
        .filter(({ metadata }) => informer.get(metadata.namespace!, metadata.name))
        .map((pod) => `${pod.metadata.name} ${versionOf(pod)}`)
        .sort();
      return outcome;
    },
  };
}
