/** Long enough for the next of a row of jobs to come. */
const keptMs = 3000;

/** Keeps one thread that has done its work for a moment, because a new one takes a fifth of a second. */
export class Spare<Thread extends { stop(): Promise<void> }> {
  private kept: { readonly thread: Thread; readonly timer: NodeJS.Timeout } | undefined;

  /** Undefined when none is kept. */
  take(): Thread | undefined {
    const { kept } = this;
    this.kept = undefined;
    clearTimeout(kept?.timer);
    return kept?.thread;
  }

  /** The thread must be idle, and keep no program alive. */
  keep(thread: Thread): void {
    const stopKept = () => void this.take()?.stop();
    stopKept();
    this.kept = { thread, timer: setTimeout(stopKept, keptMs).unref() };
  }
}
