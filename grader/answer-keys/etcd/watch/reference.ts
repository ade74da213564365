import {
  type ChangeHistory,
  compareBytes,
  fromKey,
  type KeyValueEvent,
  type Watchable,
  type WatchOptions,
  type WatchResponse,
} from 'course/kit';

/** What the hub remembers of a watcher: a position in the history, and no events. */
interface Watcher {
  readonly key: string;
  readonly options: WatchOptions;
  /** The revision that it needs next. */
  next: number;
}

/**
 * Tells watchers what changes in a store: every change of their keys, in order, once.
 *
 * Upstream: etcd 3.4, mvcc/watchable_store.go, mvcc/watcher_group.go, etcdserver/api/v3rpc/watch.go.
 */
export class WatchHub implements Watchable {
  readonly #history: ChangeHistory;
  readonly #watchers = new Map<number, Watcher>();
  #nextId = 0;

  constructor(history: ChangeHistory) {
    this.#history = history;
  }

  /** Starts to watch `key`, or the keys from `key` up to `options.rangeEnd`. Gives the id of the new watcher. */
  watch(key: string, options: WatchOptions = {}): number {
    const id = this.#nextId++;
    // At the first drain, "now" would be too late.
    const next = options.startRevision || this.#history.revision + 1;
    this.#watchers.set(id, { key, options, next });
    return id;
  }

  /** Gives the watcher the events that it has not got yet. */
  drain(watchId: number): WatchResponse[] {
    const watcher = this.#watchers.get(watchId);
    if (!watcher) return [];
    const { revision, compactRevision } = this.#history;
    if (watcher.next <= compactRevision) {
      this.cancel(watchId);
      return [{ watchId, revision, events: [], canceled: true, compactRevision }];
    }
    const events = this.#readNews(watcher);
    // The watcher has seen everything up to now, even if none of it was for it.
    watcher.next = Math.max(watcher.next, revision + 1);
    return events.length === 0 ? [] : [{ watchId, revision, events }];
  }

  /** Ends a watcher. */
  cancel(watchId: number): void {
    this.#watchers.delete(watchId);
  }

  #readNews({ key, options, next }: Watcher): KeyValueEvent[] {
    const events = this.#history
      .changes(next)
      .filter(({ kv }) => isInRange(kv.key, key, options.rangeEnd))
      .filter(({ type }) => !options.filters?.includes(type === 'PUT' ? 'noput' : 'nodelete'));
    return options.prevKv ? events.map((event) => this.#addPrevious(event)) : events;
  }

  #addPrevious(event: KeyValueEvent): KeyValueEvent {
    const { key, modRevision } = event.kv;
    const [prevKv] = this.#history.range(key, { revision: modRevision - 1 }).kvs;
    return prevKv ? { ...event, prevKv } : event;
  }
}

/** Given: whether a key is one of those that a watcher watches. */
function isInRange(key: string, first: string, end: string | undefined): boolean {
  if (end === undefined) return key === first;
  return compareBytes(key, first) >= 0 && (end === fromKey || compareBytes(key, end) < 0);
}
