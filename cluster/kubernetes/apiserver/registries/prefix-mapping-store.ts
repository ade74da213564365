import {
  type CompactionResponse,
  type DeleteRangeOptions,
  type DeleteRangeResponse,
  type KeyValue,
  type KeyValueStore,
  type PutOptions,
  type PutResponse,
  prefixEnd,
  type RangeOptions,
  type RangeResponse,
  type TxnRequest,
  type TxnResponse,
  type WatchOptions,
  type WatchResponse,
} from 'course/kit';

/** The fields of a request that contain keys. */
interface RequestKeys {
  readonly key?: string;
  readonly rangeEnd?: string;
}

/** The fields of a response or watch event that contain keys. */
interface ResponseKeys {
  readonly kv?: KeyValue;
  readonly prevKv?: KeyValue;
  readonly kvs?: readonly KeyValue[];
  readonly prevKvs?: readonly KeyValue[];
}

/** An etcd wrapper that transparently stores the keys of one prefix under another. */
export class PrefixMappingStore implements KeyValueStore {
  readonly #store: KeyValueStore;
  readonly #virtualPrefix: string;
  readonly #realPrefix: string;

  /** Callers use `virtualPrefix`, and the underlying `store` uses `realPrefix`. */
  constructor(store: KeyValueStore, virtualPrefix: string, realPrefix: string) {
    this.#store = store;
    this.#virtualPrefix = virtualPrefix;
    this.#realPrefix = realPrefix;
  }

  range(key: string, options: RangeOptions = {}): RangeResponse {
    return this.#mapResponse(this.#store.range(this.#toRealKey(key), this.#mapRequest(options)));
  }

  put(key: string, value: string, options?: PutOptions): PutResponse {
    return this.#mapResponse(this.#store.put(this.#toRealKey(key), value, options));
  }

  deleteRange(key: string, options: DeleteRangeOptions = {}): DeleteRangeResponse {
    return this.#mapResponse(
      this.#store.deleteRange(this.#toRealKey(key), this.#mapRequest(options)),
    );
  }

  txn({ compare, success, failure }: TxnRequest): TxnResponse {
    const response = this.#store.txn({
      compare: compare.map((each) => this.#mapRequest(each)),
      success: success.map((each) => this.#mapRequest(each)),
      failure: failure.map((each) => this.#mapRequest(each)),
    });
    return { ...response, responses: response.responses.map((each) => this.#mapResponse(each)) };
  }

  compact(revision: number): CompactionResponse {
    return this.#store.compact(revision);
  }

  watch(key: string, options: WatchOptions = {}): number {
    return this.#store.watch(this.#toRealKey(key), this.#mapRequest(options));
  }

  drain(watchId: number): readonly WatchResponse[] {
    const responses = this.#store.drain(watchId);
    return responses.map((each) => ({
      ...each,
      events: each.events.map((event) => this.#mapResponse(event)),
    }));
  }

  cancel(watchId: number): void {
    this.#store.cancel(watchId);
  }

  /** Rewrites a request's keys to the real prefix. */
  #mapRequest<T extends RequestKeys>(request: T): T {
    const { key, rangeEnd } = request;
    return {
      ...request,
      ...(key !== undefined && { key: this.#toRealKey(key) }),
      ...(rangeEnd !== undefined && { rangeEnd: this.#toRealRangeEnd(rangeEnd) }),
    };
  }

  #toRealKey(key: string): string {
    return key.startsWith(this.#virtualPrefix)
      ? this.#realPrefix + key.slice(this.#virtualPrefix.length)
      : key;
  }

  #toRealRangeEnd(end: string): string {
    return end === prefixEnd(this.#virtualPrefix)
      ? prefixEnd(this.#realPrefix)
      : this.#toRealKey(end);
  }

  /** Rewrites a response's keys to the virtual prefix. */
  #mapResponse<T extends ResponseKeys>(response: T): T {
    const { kv, prevKv, kvs, prevKvs } = response;
    const mapKey = (each: KeyValue) => ({ ...each, key: this.#toVirtualKey(each.key) });
    return {
      ...response,
      ...(kv && { kv: mapKey(kv) }),
      ...(prevKv && { prevKv: mapKey(prevKv) }),
      ...(kvs && { kvs: kvs.map(mapKey) }),
      ...(prevKvs && { prevKvs: prevKvs.map(mapKey) }),
    };
  }

  #toVirtualKey(key: string): string {
    return key.startsWith(this.#realPrefix)
      ? this.#virtualPrefix + key.slice(this.#realPrefix.length)
      : key;
  }
}
