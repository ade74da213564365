import {
  type Client,
  type Clock,
  type Controller,
  parseTime,
  type SyncResult,
  splitKey,
} from 'course/kit';
import { findObject } from '#kubernetes-logic';
import { findFinishedCondition } from '../../objects/conditions.ts';

/**
 * Deletes finished Jobs once their `ttlSecondsAfterFinished` has passed. Upstream: kubernetes
 * pkg/controller/ttlafterfinished.
 */
export class TtlController implements Controller {
  readonly #client: Client;
  readonly #clock: Clock;

  constructor(client: Client, clock: Clock) {
    this.#client = client;
    this.#clock = clock;
  }

  sync(key: string): SyncResult {
    const { namespace, name } = splitKey(key);
    const job = findObject(this.#client, 'jobs', namespace, name);
    const finishTime = job && findFinishedCondition(job)?.lastTransitionTime;
    const ttlSeconds = job?.spec?.ttlSecondsAfterFinished;
    if (!finishTime || ttlSeconds === undefined || job.metadata.deletionTimestamp) return undefined;
    const remainingMs = parseTime(finishTime) + ttlSeconds * 1000 - this.#clock.now();
    if (remainingMs > 0) return { requeueAfterMs: remainingMs };
    const { uid } = job.metadata;
    this.#client.delete('jobs', namespace, name, {
      preconditions: { uid },
      propagationPolicy: 'Background',
    });
    return undefined;
  }
}
