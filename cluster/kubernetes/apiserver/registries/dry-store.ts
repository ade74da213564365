import type {
  CompactionResponse,
  DeleteRangeResponse,
  KeyValueStore,
  PutResponse,
  RangeOptions,
  RangeResponse,
  RequestOp,
  TxnRequest,
  TxnResponse,
  WatchOptions,
  WatchResponse,
} from 'course/kit';
import { readRevision } from '#small-cluster';

/**
 * An etcd whose writes leave no trace: reads are real, conditions are judged, and then nothing is changed. Registries on it
 * answer as if they had written. Upstream: apiserver pkg/registry/generic/registry/dryrun.go.
 */
export class DryStore implements KeyValueStore {
  readonly #store: KeyValueStore;

  constructor(store: KeyValueStore) {
    this.#store = store;
  }

  range(key: string, options?: RangeOptions): RangeResponse {
    return this.#store.range(key, options);
  }

  txn({ compare, success, failure }: TxnRequest): TxnResponse {
    const answer = this.#store.txn({ compare, success: [], failure: [] });
    const { succeeded } = answer;
    const revision = this.#lastWrite(success) ?? answer.revision;
    const responses = (succeeded ? success : failure).map((operation) => {
      if (operation.op === 'range') return this.#store.range(operation.key, operation);
      return operation.op === 'put' ? { revision } : { revision, deleted: 1 };
    });
    return { succeeded, revision, responses };
  }

  put(): PutResponse {
    return { revision: this.#revision };
  }

  deleteRange(): DeleteRangeResponse {
    return { revision: this.#revision, deleted: 0 };
  }

  compact(): CompactionResponse {
    return { revision: this.#revision };
  }

  watch(key: string, options?: WatchOptions): number {
    return this.#store.watch(key, options);
  }

  drain(watchId: number): readonly WatchResponse[] {
    return this.#store.drain(watchId);
  }

  cancel(watchId: number): void {
    this.#store.cancel(watchId);
  }

  /** What is not written keeps the revision that it has. */
  #lastWrite([operation]: readonly RequestOp[]): number | undefined {
    const [stored] = operation ? this.#store.range(operation.key).kvs : [];
    return stored?.modRevision;
  }

  get #revision(): number {
    return readRevision(this.#store);
  }
}
