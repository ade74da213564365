import type {
  CompactionResponse,
  DeleteRangeOptions,
  DeleteRangeResponse,
  KeyValue,
  KeyValueEvent,
  KeyValueStore,
  PutOptions,
  PutResponse,
  RangeOptions,
  RangeResponse,
  RequestOp,
  TxnRequest,
  TxnResponse,
  Unstructured,
  WatchOptions,
  WatchResponse,
} from 'course/kit';
import { ignoreApiError } from '../../../ignore-api-error.ts';

/**
 * Converts objects between API versions. `read` and `write` can throw ApiError, with code 504 while
 * a webhook call is pending.
 */
export interface Converter {
  /** Returns false if objects are the same in every version. */
  readonly isNeeded: () => boolean;
  /** Converts stored objects to the version that clients see. */
  read(objects: readonly Unstructured[]): readonly Unstructured[];
  /** Converts an object to the storage version. */
  write(object: Unstructured): Unstructured;
}

/** The fields of an etcd response that contain key-values. */
interface KeyValueFields {
  readonly prevKv?: KeyValue;
  readonly kvs?: readonly KeyValue[];
  readonly prevKvs?: readonly KeyValue[];
}

/**
 * Wraps etcd so that all objects appear to be stored in one version, whichever version they're
 * actually in.
 */
export class ConvertingStore implements KeyValueStore {
  readonly #store: KeyValueStore;
  readonly #converter: Converter;
  /** Watch responses that are held back until they can be converted, by watch id. */
  readonly #waiting = new Map<number, readonly WatchResponse[]>();

  constructor(store: KeyValueStore, converter: Converter) {
    this.#store = store;
    this.#converter = converter;
  }

  range(key: string, options?: RangeOptions): RangeResponse {
    return this.#convertResponse(this.#store.range(key, options));
  }

  put(key: string, value: string, options?: PutOptions): PutResponse {
    return this.#convertResponse(this.#store.put(key, this.#toStorage(value), options));
  }

  deleteRange(key: string, options?: DeleteRangeOptions): DeleteRangeResponse {
    return this.#convertResponse(this.#store.deleteRange(key, options));
  }

  txn({ compare, success, failure }: TxnRequest): TxnResponse {
    const write = (each: RequestOp) =>
      each.op === 'put' ? { ...each, value: this.#toStorage(each.value) } : each;
    const response = this.#store.txn({
      compare,
      success: success.map(write),
      failure: failure.map(write),
    });
    return {
      ...response,
      responses: response.responses.map((each) => this.#convertResponse(each)),
    };
  }

  compact(revision: number): CompactionResponse {
    return this.#store.compact(revision);
  }

  watch(key: string, options?: WatchOptions): number {
    return this.#store.watch(key, options);
  }

  /** Preserves order: once a response has to wait for conversion, so do all later ones. */
  drain(watchId: number): readonly WatchResponse[] {
    const responses = [...(this.#waiting.get(watchId) ?? []), ...this.#store.drain(watchId)];
    const ready: WatchResponse[] = [];
    ignoreApiError(() => {
      for (const each of responses)
        ready.push({ ...each, events: this.#convertEvents(each.events) });
    });
    const rest = responses.slice(ready.length);
    if (rest.length > 0) this.#waiting.set(watchId, rest);
    else this.#waiting.delete(watchId);
    return ready;
  }

  cancel(watchId: number): void {
    this.#waiting.delete(watchId);
    this.#store.cancel(watchId);
  }

  #toStorage(value: string): string {
    if (!this.#converter.isNeeded()) return value;
    return JSON.stringify(this.#converter.write(JSON.parse(value)));
  }

  #convertResponse<T extends KeyValueFields>(response: T): T {
    const { prevKv, kvs, prevKvs } = response;
    return {
      ...response,
      ...(prevKv && { prevKv: this.#convertKeyValues([prevKv])[0]! }),
      ...(kvs && { kvs: this.#convertKeyValues(kvs) }),
      ...(prevKvs && { prevKvs: this.#convertKeyValues(prevKvs) }),
    };
  }

  #convertEvents(events: readonly KeyValueEvent[]): KeyValueEvent[] {
    const keyValues = this.#convertKeyValues(
      events.flatMap(({ kv, prevKv }) => (prevKv ? [kv, prevKv] : [kv])),
    )[Symbol.iterator]();
    const next = () => keyValues.next().value as KeyValue;
    return events.map((each) => {
      const kv = next();
      return { ...each, kv, ...(each.prevKv && { prevKv: next() }) };
    });
  }

  /** Converts the values, skipping the empty ones that deletions leave. */
  #convertKeyValues(keyValues: readonly KeyValue[]): readonly KeyValue[] {
    if (!this.#converter.isNeeded()) return keyValues;
    const nonEmpty = keyValues.filter(({ value }) => value !== '');
    const objects = this.#converter.read(nonEmpty.map(({ value }) => JSON.parse(value)));
    const values = new Map(nonEmpty.map((each, index) => [each, JSON.stringify(objects[index])]));
    return keyValues.map((each) => ({ ...each, value: values.get(each) ?? '' }));
  }
}
