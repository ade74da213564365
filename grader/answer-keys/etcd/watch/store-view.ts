import type { ChangeHistory, KeyValueEvent, RangeOptions, RangeResponse } from 'course/kit';

/**
 * Exposes only the `ChangeHistory` part of a store to the hub. Everything else stays outside the
 * sandbox.
 *
 * This can't detect a hub that modifies the events it receives, because each call gets its own
 * copies, which neither the store nor another watcher sees. groups/in-sandbox.ts tests for that.
 */
export class StoreView implements ChangeHistory {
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
    return this.#store.changes(fromRevision);
  }

  range(key: string, options?: RangeOptions): RangeResponse {
    return this.#store.range(key, options);
  }
}
