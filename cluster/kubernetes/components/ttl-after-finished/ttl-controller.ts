import {
  type Client,
  type Clock,
  type Controller,
  type Job,
  parseTime,
  type SyncResult,
  splitKey,
} from 'course/kit';
import { findObject } from '#small-cluster';

/** Deletes Jobs a while after their end, if they ask for it. Upstream: kubernetes pkg/controller/ttlafterfinished. */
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
    const end = job && findEnd(job);
    const seconds = job?.spec?.ttlSecondsAfterFinished;
    if (!end || seconds === undefined || job.metadata.deletionTimestamp) return undefined;
    const left = parseTime(end) + seconds * 1000 - this.#clock.now();
    if (left > 0) return { requeueAfterMs: left };
    const { uid } = job.metadata;
    this.#client.delete('jobs', namespace, name, {
      preconditions: { uid },
      propagationPolicy: 'Background',
    });
    return undefined;
  }
}

function findEnd({ status }: Job): string | undefined {
  const isEnd = (type: string) => type === 'Complete' || type === 'Failed';
  return status?.conditions?.find(({ type, status: is }) => isEnd(type) && is === 'True')
    ?.lastTransitionTime;
}
