import type { WatchResponse } from 'course/kit';
import type { EtcdCall, EtcdResponse, EtcdWatchCall } from '../../kubernetes/live/etcd-call.ts';

/** The etcd behind the door. */
export interface EtcdCalls {
  call(request: Exclude<EtcdCall, EtcdWatchCall>): Promise<EtcdResponse>;
  /** Opens a watch, which ends when `signal` is aborted. */
  watch(request: EtcdWatchCall, signal: AbortSignal): Promise<OpenedWatch>;
}

export interface OpenedWatch {
  readonly answer: EtcdResponse;
  /** If it ends without a `canceled`, the client is told to watch again from where it was. */
  readonly responses: AsyncIterable<WatchResponse>;
}
