/**
 * A queue of the keys of objects to process. A key is queued only once, no matter how often it's
 * added, and only one worker processes it at a time. If it's added during processing, it's requeued
 * when that worker is done.
 * Upstream: client-go util/workqueue (queue.go, delaying_queue.go, rate_limiting_queue.go).
 */
export interface WorkQueue {
  /** Adds a key to the back of the queue. */
  add(key: string): void;
  /** Adds a key after `ms` milliseconds, or immediately if `ms` is 0 or less. */
  addAfter(key: string, ms: number): void;
  /** Adds a key after a delay that grows with each failure since the last `forget`. */
  addRateLimited(key: string): void;
  /** Resets a key's backoff, so its next failure counts as the first. Doesn't remove the key from the queue. */
  forget(key: string): void;
  /** Returns the number of `addRateLimited` calls for the key since the last `forget`. */
  numRequeues(key: string): number;
  /** Takes the first key that is due, or returns undefined if there is none. You must call `done` afterward. */
  get(): string | undefined;
  /** Marks the key as no longer being processed. */
  done(key: string): void;
  /** Returns the number of waiting keys that could be taken now. */
  length(): number;
}

/**
 * Moves the cluster one step closer to the desired state of the object with a given key. It's
 * level-triggered, meaning that it acts on the current state rather than on what changed, and it's
 * idempotent.
 */
export interface Controller {
  /**
   * Reconciles one object. The caller takes a key from the queue, calls `sync`, and then calls
   * `done`. If `sync` returns, the caller calls `forget`, plus `addAfter` if requested. If it
   * throws (usually an ApiError), the caller calls `addRateLimited`. A missing object isn't an
   * error.
   */
  sync(key: string): SyncResult;
}

/**
 * When to sync the key again even if nothing changes, in milliseconds from now. If undefined, the
 * key is synced again only after a change.
 */
export type SyncResult = { readonly requeueAfterMs: number } | undefined;
