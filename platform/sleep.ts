/** Blocks the thread for `ms` milliseconds, for code that can't await. */
export function sleep(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}
