/**
 * Tracks the changes that a controller has requested but not yet seen. Its cache lags behind its own writes, so it would
 * otherwise count new Pods as missing and create them again.
 * `key` identifies the controller's object (`default/web`), and `child` an object it deletes (`default/web-x7k2p`).
 * Upstream: kubernetes pkg/controller/controller_utils.go, UIDTrackingControllerExpectations.
 */
export interface Expectations {
  /** Expects `count` creations for this key. Replaces all earlier expectations, including deletions. */
  expectCreations(key: string, count: number): void;
  /** Expects these objects to be deleted for this key. Replaces all earlier expectations, including creations. */
  expectDeletions(key: string, children: readonly string[]): void;
  /** Records that an expected object appeared, or that its creation failed. */
  creationObserved(key: string): void;
  /** Records that the deletion of `child` was observed or failed. Repeated calls and unexpected children have no effect. */
  deletionObserved(key: string, child: string): void;
  /**
   * Reports whether the controller can trust its cache for this key. It can if everything was observed, nothing was
   * expected, or the expectations are over five minutes old (an event was lost).
   */
  satisfied(key: string): boolean;
  /** Call this when the controller's object is gone. */
  forget(key: string): void;
}
