import type { Clock, WatchResponse } from 'course/kit';
import type { EtcdCluster } from '../../../kubernetes/etcd/etcd-cluster.ts';
import { createReferenceEtcd } from '../../../kubernetes/etcd/testing/reference-etcd.ts';
import { EtcdStream } from '../../../kubernetes/live/etcd-stream.ts';
import { handleEtcdCall } from '../../../kubernetes/live/handle-etcd-call.ts';
import type { EtcdBackend } from '../etcd-backend.ts';

/**
 * An etcd backend for tests that runs the reference solutions in real time. Call `close` when done.
 */
export class ReferenceEtcd implements EtcdBackend {
  readonly cluster: EtcdCluster;
  readonly #timer: NodeJS.Timeout;
  readonly #watchers = new Map<number, () => void>();

  constructor(clock: Clock = { now: () => Date.now() }) {
    this.cluster = createReferenceEtcd(clock);
    this.#timer = setInterval(() => this.#tick(), 100);
  }

  /** The number of open watches. */
  get watchers(): number {
    return this.#watchers.size;
  }

  close(): void {
    clearInterval(this.#timer);
  }

  async call(request: Parameters<EtcdBackend['call']>[0]) {
    const response = handleEtcdCall(this.cluster, request, () => {});
    this.#notifyWatchers();
    return response;
  }

  async watch(request: Parameters<EtcdBackend['watch']>[0], signal: AbortSignal) {
    const ids: number[] = [];
    const response = handleEtcdCall(this.cluster, request, (id) => ids.push(id));
    const stream = new EtcdStream(this.cluster, ids[0]!, request.reportsProgress);
    return { response, responses: this.#responses(ids[0]!, stream, signal) };
  }

  async *#responses(
    id: number,
    stream: EtcdStream,
    signal: AbortSignal,
  ): AsyncGenerator<WatchResponse> {
    const read = (): WatchResponse[] =>
      stream
        .read()
        .split('\n')
        .filter(Boolean)
        .map((line) => JSON.parse(line));
    const pending = read();
    let wake = () => {};
    this.#watchers.set(id, () => {
      pending.push(...read());
      wake();
    });
    signal.addEventListener('abort', () => wake());
    while (!signal.aborted) {
      yield* pending.splice(0);
      if (!signal.aborted && pending.length === 0)
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
    }
    this.#watchers.delete(id);
    this.cluster.cancel(id);
  }

  #tick(): void {
    this.cluster.tick();
    this.cluster.expireLeases();
    this.#notifyWatchers();
  }

  #notifyWatchers(): void {
    for (const notify of this.#watchers.values()) notify();
  }
}
