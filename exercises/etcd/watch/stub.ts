import {
  type ChangeHistory,
  compareBytes,
  fromKey,
  type KeyValueEvent,
  NotImplemented,
  type Watchable,
  type WatchOptions,
  type WatchResponse,
} from 'course/kit';

/**
 * Tells watchers what changes in a store: every change of their keys, in order, once.
 *
 * Upstream: etcd 3.4, mvcc/watchable_store.go, mvcc/watcher_group.go, etcdserver/api/v3rpc/watch.go.
 * https://github.com/etcd-io/etcd/blob/v3.4.23/mvcc/watchable_store.go
 * https://github.com/etcd-io/etcd/blob/v3.4.23/mvcc/watcher_group.go
 * https://github.com/etcd-io/etcd/blob/v3.4.23/etcdserver/api/v3rpc/watch.go
 */
export class WatchHub implements Watchable {
  readonly #history: ChangeHistory;
  // TODO step 1: What must the hub remember of a watcher? The history already keeps all events.

  constructor(history: ChangeHistory) {
    this.#history = history;
  }

  /** Starts to watch `key`, or the keys from `key` up to `options.rangeEnd`. Gives the id of the new watcher. */
  watch(key: string, options: WatchOptions = {}): number {
    // TODO step 1, Watching what comes (rules 1 and 2).
    // TODO step 2, Replaying the past (rules 6 and 7).
    throw new NotImplemented('step 1: watch');
  }

  /** Gives the watcher the events that it has not got yet. */
  drain(watchId: number): WatchResponse[] {
    // TODO step 1, Watching what comes (rules 2 to 5).
    // TODO step 3, Filters and previous values (rules 8 and 9).
    // TODO step 4, The end of a watcher (rules 12 and 13).
    throw new NotImplemented('step 1: drain');
  }

  /** Ends a watcher. */
  cancel(watchId: number): void {
    // TODO step 4, The end of a watcher (rules 10 and 11).
    throw new NotImplemented('step 4: cancel');
  }
}

/** Given: whether a key is one of those that a watcher watches. */
function isInRange(key: string, first: string, end: string | undefined): boolean {
  if (end === undefined) return key === first;
  return compareBytes(key, first) >= 0 && (end === fromKey || compareBytes(key, end) < 0);
}
