import type { WatchResponse } from 'course/kit';
import type { EtcdCall, EtcdResponse, EtcdWatchCall } from '../../kubernetes/live/etcd-call.ts';

/** The etcd implementation that the gRPC server forwards requests to. */
export interface EtcdBackend {
  call(request: Exclude<EtcdCall, EtcdWatchCall>): Promise<EtcdResponse>;
  /** Opens a watch, which ends when `signal` is aborted. */
  watch(request: EtcdWatchCall, signal: AbortSignal): Promise<OpenedWatch>;
}

/** The result of a watch request (`response`), and the stream of responses that follows it. */
export interface OpenedWatch {
  readonly response: EtcdResponse;
  /**
   * If this ends without a `canceled` response, the client is told to resume the watch where it
   * left off.
   */
  readonly responses: AsyncIterable<WatchResponse>;
}
