import { keyOf, parseTime, type SyncResult, splitKey } from 'course/kit';
import { findObject, onAnyChange } from '#kubernetes-logic';
import { defineController } from '../../component.ts';
import { findFinishedCondition } from '../../objects/conditions.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';

/**
 * Deletes finished Jobs once their `ttlSecondsAfterFinished` has passed.
 * Upstream: kubernetes pkg/controller/ttlafterfinished.
 */
export const component = defineController({
  name: 'ttl-after-finished controller',
  parts: [],
  rank: 24,
  queueName: 'ttl_jobs_to_delete',
  role: controllerRole(
    'ttl-after-finished-controller',
    allow([...readVerbs, 'delete'], 'batch', 'jobs'),
  ),
  start({ client, clock, queue, informer }) {
    onAnyChange(informer('jobs'), (job) => {
      if (job.spec?.ttlSecondsAfterFinished !== undefined) queue.add(keyOf(job));
    });
    const sync = (key: string): SyncResult => {
      const { namespace, name } = splitKey(key);
      const job = findObject(client, 'jobs', namespace, name);
      const finishTime = job && findFinishedCondition(job)?.lastTransitionTime;
      const ttlSeconds = job?.spec?.ttlSecondsAfterFinished;
      if (!finishTime || ttlSeconds === undefined || job.metadata.deletionTimestamp)
        return undefined;
      const remainingMs = parseTime(finishTime) + ttlSeconds * 1000 - clock.now();
      if (remainingMs > 0) return { requeueAfterMs: remainingMs };
      const preconditions = { uid: job.metadata.uid };
      client.delete('jobs', namespace, name, { preconditions, propagationPolicy: 'Background' });
      return undefined;
    };
    return { controller: { sync } };
  },
});
