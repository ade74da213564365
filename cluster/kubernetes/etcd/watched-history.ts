import {
  type ChangeHistory,
  EtcdError,
  type KeyValueEvent,
  type RangeOptions,
  type RangeResponse,
} from 'course/kit';

/**
 * The store as the watch hub sees it. Requests for compacted changes are rejected here rather than
 * by the store, because the mistake is the hub's and the store's code shouldn't appear in the stack
 * trace.
 */
export class WatchedHistory implements ChangeHistory {
  readonly #store: ChangeHistory;

  constructor(store: ChangeHistory) {
    this.#store = store;
  }

  get revision(): number {
    return this.#store.revision;
  }

  get compactRevision(): number {
    return this.#store.compactRevision;
  }

  changes(fromRevision: number): readonly KeyValueEvent[] {
    if (fromRevision <= this.compactRevision) throw new EtcdError('Compacted');
    return this.#store.changes(fromRevision);
  }

  range(key: string, options?: RangeOptions): RangeResponse {
    return this.#store.range(key, options);
  }
}
