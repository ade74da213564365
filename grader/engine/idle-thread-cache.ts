/** Long enough for the next job of a batch to arrive. */
const idleTimeoutMs = 3000;

/** Briefly caches one idle thread for reuse, because starting a new one takes 200 ms. */
export class IdleThreadCache<Thread extends { stop(): Promise<void> }> {
  private cached: { readonly thread: Thread; readonly timer: NodeJS.Timeout } | undefined;

  /** Removes and returns the cached thread, if there is one. */
  take(): Thread | undefined {
    const { cached } = this;
    this.cached = undefined;
    clearTimeout(cached?.timer);
    return cached?.thread;
  }

  /**
   * Caches a thread, and stops any previous one. The thread must be idle and must not keep the
   * process alive.
   */
  put(thread: Thread): void {
    const stopCached = () => void this.take()?.stop();
    stopCached();
    this.cached = { thread, timer: setTimeout(stopCached, idleTimeoutMs).unref() };
  }
}
