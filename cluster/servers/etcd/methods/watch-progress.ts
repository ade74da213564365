/**
 * Tracks how far each watcher on a stream has progressed, to decide which progress notifications
 * are safe to send.
 */
export class WatchProgress {
  /** By watcher: the revision up to which all its events have been written. */
  readonly #reached = new Map<number, number>();
  /** By watcher, for those that want notifications: the last revision sent to it. */
  readonly #lastSent = new Map<number, number>();
  /** The newest revision sent to any watcher. */
  #newest = 0;
  /** The store's revision at the time of each pending progress request. */
  readonly #requests: number[] = [];

  /** Adds a watcher that starts after `revision`. */
  add(watchId: number, revision: number, wantsNotifications: boolean): void {
    this.#reached.set(watchId, revision);
    if (wantsNotifications) this.#lastSent.set(watchId, revision);
  }

  remove(watchId: number): void {
    this.#reached.delete(watchId);
    this.#lastSent.delete(watchId);
  }

  recordReached(watchId: number, revision: number): void {
    this.#reached.set(watchId, revision);
  }

  recordSent(watchId: number, revision: number): void {
    this.#newest = Math.max(this.#newest, revision);
    if (this.#lastSent.has(watchId)) this.#lastSent.set(watchId, revision);
  }

  recordRequest(revision: number): void {
    this.#requests.push(revision);
  }

  /**
   * Returns the watchers that are ahead of the last revision sent to them, each with its current
   * revision.
   */
  takeNotifications(): [watchId: number, revision: number][] {
    const due = [...this.#reached].filter(
      ([id, revision]) => revision > (this.#lastSent.get(id) ?? revision),
    );
    for (const [watchId, revision] of due) this.recordSent(watchId, revision);
    return due;
  }

  /**
   * Returns a revision for each progress request that can be answered now. The client resumes all
   * its watchers after that revision, so every watcher must have reached it, and none may have been
   * sent a later one.
   */
  takeProgressResponses(): number[] {
    if (this.#requests.length === 0) return [];
    const revision = Math.max(this.#newest, ...this.#requests);
    if ([...this.#reached.values()].some((reached) => reached < revision)) return [];
    return this.#requests.splice(0).map(() => revision);
  }
}
