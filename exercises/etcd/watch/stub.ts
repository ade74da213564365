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
 * Notifies watchers of every change to their keys, in order and exactly once.
 *
 * Upstream: etcd 3.4, mvcc/watchable_store.go, mvcc/watcher_group.go, etcdserver/api/v3rpc/watch.go.
 */
export class WatchHub implements Watchable {
  readonly #history: ChangeHistory;
  // TODO step 1: What does the hub need to remember about a watcher? The history already keeps every event.

  constructor(history: ChangeHistory) {
    this.#history = history;
  }

  /** Starts watching `key`, or the keys from `key` up to `options.rangeEnd`. Returns the new watcher's id. */
  watch(key: string, options: WatchOptions = {}): number {
    // TODO step 1, Watching new changes (rules 1 and 2).
    // TODO step 2, Replaying the past (rules 6 and 7).
    throw new NotImplemented('step 1: watch');
  }

  /** Returns the events that the watcher hasn't received yet. */
  drain(watchId: number): WatchResponse[] {
    // TODO step 1, Watching new changes (rules 2 to 5).
    // TODO step 3, Filters and previous values (rules 8 and 9).
    // TODO step 4, Canceling and compaction (rules 12 and 13).
    throw new NotImplemented('step 1: drain');
  }

  /** Ends a watcher. */
  cancel(watchId: number): void {
    // TODO step 4, Canceling and compaction (rules 10 and 11).
    throw new NotImplemented('step 4: cancel');
  }
}

/** Provided: whether a key is in a watcher's range. */
function isInRange(key: string, first: string, end: string | undefined): boolean {
  if (end === undefined) return key === first;
  return compareBytes(key, first) >= 0 && (end === fromKey || compareBytes(key, end) < 0);
}
