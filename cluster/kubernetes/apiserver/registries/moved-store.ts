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

/** What a request can name: a key, and where its range ends. */
interface Named {
  readonly key?: string;
  readonly rangeEnd?: string;
}

/** What an answer can hold: one version of a key, or several. */
interface Held {
  readonly kv?: KeyValue;
  readonly prevKv?: KeyValue;
  readonly kvs?: readonly KeyValue[];
  readonly prevKvs?: readonly KeyValue[];
}

/** An etcd in which all keys that seem to begin with one prefix really begin with another one. */
export class MovedStore implements KeyValueStore {
  readonly #store: KeyValueStore;
  readonly #seen: string;
  readonly #real: string;

  /** `seen` is the prefix for those who use this store, `real` that in `store`. */
  constructor(store: KeyValueStore, seen: string, real: string) {
    this.#store = store;
    this.#seen = seen;
    this.#real = real;
  }

  range(key: string, options: RangeOptions = {}): RangeResponse {
    return this.#show(this.#store.range(this.#place(key), this.#name(options)));
  }

  put(key: string, value: string, options?: PutOptions): PutResponse {
    return this.#show(this.#store.put(this.#place(key), value, options));
  }

  deleteRange(key: string, options: DeleteRangeOptions = {}): DeleteRangeResponse {
    return this.#show(this.#store.deleteRange(this.#place(key), this.#name(options)));
  }

  txn({ compare, success, failure }: TxnRequest): TxnResponse {
    const answer = this.#store.txn({
      compare: compare.map((each) => this.#name(each)),
      success: success.map((each) => this.#name(each)),
      failure: failure.map((each) => this.#name(each)),
    });
    return { ...answer, responses: answer.responses.map((each) => this.#show(each)) };
  }

  compact(revision: number): CompactionResponse {
    return this.#store.compact(revision);
  }

  watch(key: string, options: WatchOptions = {}): number {
    return this.#store.watch(this.#place(key), this.#name(options));
  }

  drain(watchId: number): readonly WatchResponse[] {
    const told = this.#store.drain(watchId);
    return told.map((each) => ({
      ...each,
      events: each.events.map((event) => this.#show(event)),
    }));
  }

  cancel(watchId: number): void {
    this.#store.cancel(watchId);
  }

  /** The request with the names of the real keys. */
  #name<T extends Named>(request: T): T {
    const { key, rangeEnd } = request;
    return {
      ...request,
      ...(key !== undefined && { key: this.#place(key) }),
      ...(rangeEnd !== undefined && { rangeEnd: this.#placeEnd(rangeEnd) }),
    };
  }

  #place(key: string): string {
    return key.startsWith(this.#seen) ? this.#real + key.slice(this.#seen.length) : key;
  }

  #placeEnd(end: string): string {
    return end === prefixEnd(this.#seen) ? prefixEnd(this.#real) : this.#place(end);
  }

  /** The answer with the keys that its reader knows. */
  #show<T extends Held>(answer: T): T {
    const { kv, prevKv, kvs, prevKvs } = answer;
    const show = (each: KeyValue) => ({ ...each, key: this.#seenKey(each.key) });
    return {
      ...answer,
      ...(kv && { kv: show(kv) }),
      ...(prevKv && { prevKv: show(prevKv) }),
      ...(kvs && { kvs: kvs.map(show) }),
      ...(prevKvs && { prevKvs: prevKvs.map(show) }),
    };
  }

  #seenKey(key: string): string {
    return key.startsWith(this.#real) ? this.#seen + key.slice(this.#real.length) : key;
  }
}
