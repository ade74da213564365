/**
 * A worker thread's current status. It lives in shared memory, so the main thread can poll it
 * without sending messages.
 */
export class ThreadStatus {
  private readonly slots: Int32Array<SharedArrayBuffer>;

  constructor(readonly memory: SharedArrayBuffer = new SharedArrayBuffer(4 * slotCount)) {
    this.slots = new Int32Array(memory);
  }

  /** The number of tests started so far, across all gradings. */
  get testCount(): number {
    return Atomics.load(this.slots, slot.test);
  }

  nextTest(): void {
    Atomics.add(this.slots, slot.test, 1);
  }

  /** True while the suite is waiting for the learner's code. */
  get waiting(): boolean {
    return Atomics.load(this.slots, slot.waiting) === 1;
  }

  set waiting(isWaiting: boolean) {
    if (isWaiting) Atomics.add(this.slots, slot.waits, 1);
    Atomics.store(this.slots, slot.waiting, isWaiting ? 1 : 0);
  }

  /** The number of times the suite has started waiting. */
  get waitCount(): number {
    return Atomics.load(this.slots, slot.waits);
  }

  /** The time that the watchdog has charged to the learner's code in this grading. */
  get usedMs(): number {
    return Atomics.load(this.slots, slot.usedMs);
  }

  set usedMs(ms: number) {
    Atomics.store(this.slots, slot.usedMs, Math.round(ms));
  }

  /** The suite thread's kernel id, or 0 if unknown. */
  get threadId(): number {
    return Atomics.load(this.slots, slot.threadId);
  }

  set threadId(id: number) {
    Atomics.store(this.slots, slot.threadId, id);
  }

  /**
   * Blocks until the other thread calls `wake`. It loops because the notify of an earlier `wake`
   * can arrive late.
   */
  sleep(): void {
    while (Atomics.load(this.slots, slot.wakeFlag) === 0)
      Atomics.wait(this.slots, slot.wakeFlag, 0);
    Atomics.store(this.slots, slot.wakeFlag, 0);
  }

  wake(): void {
    Atomics.store(this.slots, slot.wakeFlag, 1);
    Atomics.notify(this.slots, slot.wakeFlag);
  }
}

const slot = { wakeFlag: 0, test: 1, waiting: 2, threadId: 3, waits: 4, usedMs: 5 } as const;
const slotCount = Object.keys(slot).length;
