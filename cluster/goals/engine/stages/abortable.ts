import { setMaxListeners } from 'node:events';
import { GoalCluster } from '../goal-cluster.ts';

/**
 * Returns a client whose requests and pauses reject as soon as the signal aborts, even if the
 * cluster never responds. Its connection's `signal` also covers any signal that it already had.
 * `beforeEach` can abort the signal just before a request or pause.
 */
export function makeAbortable(
  { namespace, connection }: GoalCluster,
  signal: AbortSignal,
  beforeEach: () => void = () => {},
): GoalCluster {
  // Each request listens while it's pending, and a check can send many at once.
  setMaxListeners(0, signal);
  const guard =
    <A extends unknown[], R>(send: (...args: A) => Promise<R>) =>
    (...args: A) =>
      new Promise<R>((resolve, reject) => {
        beforeEach();
        signal.throwIfAborted();
        const onAbort = () => reject(signal.reason);
        signal.addEventListener('abort', onAbort);
        void send(...args)
          .then(resolve, reject)
          .finally(() => signal.removeEventListener('abort', onAbort));
      });
  const { request, pause, accessContainer } = connection;
  return new GoalCluster(namespace, {
    ...connection,
    signal: connection.signal ? AbortSignal.any([connection.signal, signal]) : signal,
    request: guard(request),
    pause: guard(pause),
    ...(accessContainer && { accessContainer: guard(accessContainer) }),
  });
}
