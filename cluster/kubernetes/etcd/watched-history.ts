import {
  type ChangeHistory,
  EtcdError,
  type KeyValueEvent,
  type RangeOptions,
  type RangeResponse,
} from 'course/kit';

/**
 * A store as a watch hub sees it. Who asks for changes that are compacted is refused here, and not by the store: the mistake is
 * the hub's, so the store's lines must not stand in the error.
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
