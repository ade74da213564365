import { etcdArguments } from './arguments/etcd-arguments.ts';
import { bindMethods } from './bind-methods.ts';
import type {
  CompactionResponse,
  DeleteRangeOptions,
  DeleteRangeResponse,
  KeyValueStore,
  MultiVersionStore,
  PutOptions,
  PutResponse,
  RangeOptions,
  RangeResponse,
  TxnRequest,
  TxnResponse,
  Watchable,
  WatchOptions,
  WatchResponse,
} from './etcd.ts';

/** The components of an etcd member: the store (with or without leases), its watch hub and the transaction function. */
export interface EtcdParts {
  readonly store: MultiVersionStore;
  readonly watches: Watchable;
  readonly txn: (store: MultiVersionStore, request: TxnRequest) => TxnResponse;
}

/** The etcd server that the apiserver uses, assembled from the etcd exercises. */
export class EtcdServer implements KeyValueStore {
  readonly #parts: EtcdParts;

  constructor(parts: EtcdParts) {
    bindMethods(this, EtcdServer);
    this.#parts = parts;
  }

  put(key: string, value: string, options?: PutOptions): PutResponse {
    etcdArguments.put(key, value, options);
    return this.#parts.store.put(key, value, options);
  }

  range(key: string, options?: RangeOptions): RangeResponse {
    etcdArguments.range(key, options);
    return this.#parts.store.range(key, options);
  }

  deleteRange(key: string, options?: DeleteRangeOptions): DeleteRangeResponse {
    etcdArguments.deleteRange(key, options);
    return this.#parts.store.deleteRange(key, options);
  }

  txn(request: TxnRequest): TxnResponse {
    etcdArguments.txn(request);
    return this.#parts.txn(this.#parts.store, request);
  }

  compact(revision: number): CompactionResponse {
    return this.#parts.store.compact(revision);
  }

  watch(key: string, options?: WatchOptions): number {
    etcdArguments.watch(key, options);
    return this.#parts.watches.watch(key, options);
  }

  drain(watchId: number): readonly WatchResponse[] {
    etcdArguments.drain(watchId);
    return this.#parts.watches.drain(watchId);
  }

  cancel(watchId: number): void {
    etcdArguments.cancel(watchId);
    this.#parts.watches.cancel(watchId);
  }
}
