import type { Clock, WatchResponse } from 'course/kit';
import type { EtcdCluster } from '../../../kubernetes/etcd/etcd-cluster.ts';
import { createReferenceEtcd } from '../../../kubernetes/etcd/testing/reference-etcd.ts';
import { EtcdStream } from '../../../kubernetes/live/etcd-stream.ts';
import { handleEtcdCall } from '../../../kubernetes/live/handle-etcd-call.ts';
import type { EtcdBackend } from '../etcd-backend.ts';

/** An etcd of references on the wall clock. End it with `close`. */
export class LivingEtcd implements EtcdBackend {
  readonly cluster: EtcdCluster;
  readonly #timer: NodeJS.Timeout;
  readonly #watchers = new Map<number, () => void>();

  constructor(clock: Clock = { now: () => Date.now() }) {
    this.cluster = createReferenceEtcd(clock);
    this.#timer = setInterval(() => this.#passTime(), 100);
  }

  /** How many watches are open. */
  get watchers(): number {
    return this.#watchers.size;
  }

  close(): void {
    clearInterval(this.#timer);
  }

  async call(request: Parameters<EtcdBackend['call']>[0]) {
    const answer = handleEtcdCall(this.cluster, request, () => {});
    this.#tellWatchers();
    return answer;
  }

  async watch(request: Parameters<EtcdBackend['watch']>[0], signal: AbortSignal) {
    const ids: number[] = [];
    const answer = handleEtcdCall(this.cluster, request, (id) => ids.push(id));
    const stream = new EtcdStream(this.cluster, ids[0]!, request.reportsProgress);
    return { answer, responses: this.#responses(ids[0]!, stream, signal) };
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
    const waiting = read();
    let wake = () => {};
    this.#watchers.set(id, () => {
      waiting.push(...read());
      wake();
    });
    signal.addEventListener('abort', () => wake());
    while (!signal.aborted) {
      yield* waiting.splice(0);
      if (!signal.aborted && waiting.length === 0)
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
    }
    this.#watchers.delete(id);
    this.cluster.cancel(id);
  }

  #passTime(): void {
    this.cluster.tick();
    this.cluster.expireLeases();
    this.#tellWatchers();
  }

  #tellWatchers(): void {
    for (const tell of this.#watchers.values()) tell();
  }
}
