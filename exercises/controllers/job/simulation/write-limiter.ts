import { ApiError, type Client, deepEqual, type Job } from 'course/kit';
import { RelayClient } from '#small-cluster';

const writeLimitError = new ApiError({
  code: 503,
  reason: 'ServiceUnavailable',
  message: 'only one write in each step',
});

/** Wraps a client to allow a single write. Further writes fail until `allowNext` is called. */
export class WriteLimiter {
  readonly client: Client;
  #hasWritten = false;

  constructor(server: Client) {
    this.client = new RelayClient(server, (request, forward) => {
      const { verb, body } = request;
      if (verb === 'get' || verb === 'list' || verb === 'watch') return forward();
      // Counters such as `active` are only informational, so updating them doesn't count as a
      // write.
      if (verb === 'updateStatus' && !isSignificantUpdate(server, body as Job)) return forward();
      if (this.#hasWritten) throw writeLimitError;
      this.#hasWritten = true;
      return forward();
    });
  }

  allowNext(): void {
    this.#hasWritten = false;
  }
}

/**
 * Checks whether a status update changes the accounting of finished Pods or the Job's conditions.
 */
function isSignificantUpdate(server: Client, { metadata, status = {} }: Job): boolean {
  const { status: before = {} } = server.get('jobs', 'default', metadata?.name ?? '');
  const pickSignificant = ({
    succeeded,
    failed,
    uncountedTerminatedPods: uids,
    conditions,
  }: typeof status) => {
    return [succeeded, failed, uids?.succeeded, uids?.failed, conditions];
  };
  return !deepEqual(pickSignificant(before), pickSignificant(status));
}
