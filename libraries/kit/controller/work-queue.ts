/**
 * A queue of object keys. A key is queued once, however often it's added, and only one worker processes it at a time. If
 * it's added during processing, it's requeued afterward.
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
  /** Counts the key's `addRateLimited` calls since the last `forget`. */
  numRequeues(key: string): number;
  /** Takes the first key that is due, or returns undefined if there is none. You must call `done` afterward. */
  get(): string | undefined;
  /** Marks the key as no longer being processed. */
  done(key: string): void;
  /** Returns how many keys could be taken now. */
  length(): number;
}

/**
 * Moves the cluster toward the desired state of the object with a given key. It's idempotent and level-triggered: it acts
 * on the current state, not on what changed.
 */
export interface Controller {
  /**
   * Reconciles a key from the queue. The caller then calls `done`, plus `forget` (and `addAfter` if requested) on success,
   * or `addRateLimited` if it throws (usually an ApiError). A missing object isn't an error.
   */
  sync(key: string): SyncResult;
}

/** How many milliseconds until the next sync if nothing changes. Undefined waits for a change. */
export type SyncResult = { readonly requeueAfterMs: number } | undefined;
