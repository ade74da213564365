import {
  type ChangeHistory,
  compareBytes,
  fromKey,
  type KeyValueEvent,
  type Watchable,
  type WatchOptions,
  type WatchResponse,
} from 'course/kit';

/** A watcher's state. It holds a position in the history rather than events. */
interface Watcher {
  readonly key: string;
  readonly options: WatchOptions;
  /** The next revision that the watcher needs. */
  next: number;
}

/**
 * Notifies watchers of every change to their keys, in order and exactly once.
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

  /** Starts watching `key`, or the keys from `key` up to `options.rangeEnd`. Returns the new watcher's id. */
  watch(key: string, options: WatchOptions = {}): number {
    const id = this.#nextId++;
    // Record the position now. Waiting for the first drain would miss events.
    const next = options.startRevision || this.#history.revision + 1;
    this.#watchers.set(id, { key, options, next });
    return id;
  }

  /** Returns the events that the watcher hasn't received yet. */
  drain(watchId: number): WatchResponse[] {
    const watcher = this.#watchers.get(watchId);
    if (!watcher) return [];
    const { revision, compactRevision } = this.#history;
    if (watcher.next <= compactRevision) {
      this.cancel(watchId);
      return [{ watchId, revision, events: [], canceled: true, compactRevision }];
    }
    const events = this.#readEvents(watcher);
    // The watcher is now up to date, even if none of the events were for it.
    watcher.next = Math.max(watcher.next, revision + 1);
    return events.length === 0 ? [] : [{ watchId, revision, events }];
  }

  /** Ends a watcher. */
  cancel(watchId: number): void {
    this.#watchers.delete(watchId);
  }

  #readEvents({ key, options, next }: Watcher): KeyValueEvent[] {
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

/** Provided: whether a key is in a watcher's range. */
function isInRange(key: string, first: string, end: string | undefined): boolean {
  if (end === undefined) return key === first;
  return compareBytes(key, first) >= 0 && (end === fromKey || compareBytes(key, end) < 0);
}
