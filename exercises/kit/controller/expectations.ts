/**
 * Tracks the changes that a controller has requested but not yet seen in its cache. The cache lags
 * behind the controller's own writes, so without this record, the controller would count newly
 * created Pods as missing and create them again.
 *
 * `key` identifies the controller's object (`default/web`), and `child` identifies an object that
 * it deletes (`default/web-x7k2p`).
 * Upstream: kubernetes pkg/controller/controller_utils.go, UIDTrackingControllerExpectations.
 */
export interface Expectations {
  /** Expects `count` creations for this key. Replaces all earlier expectations, including deletions. */
  expectCreations(key: string, count: number): void;
  /**
   * Expects these objects to be deleted for this key. Replaces all earlier expectations, including
   * creations.
   */
  expectDeletions(key: string, children: readonly string[]): void;
  /** Records that an expected object has appeared, or that its creation failed and it never will. */
  creationObserved(key: string): void;
  /**
   * Records that the deletion of `child` was observed or failed. Repeated calls and unexpected
   * children have no effect.
   */
  deletionObserved(key: string, child: string): void;
  /**
   * Reports whether the controller can trust its cache for this key. That's the case if everything
   * expected has been observed, if nothing was ever expected, or if the expectations are more than
   * five minutes old (an event was lost, and the wait would never end).
   */
  satisfied(key: string): boolean;
  /** Discards the expectations for a key. Call it when the controller's object is gone. */
  forget(key: string): void;
}
