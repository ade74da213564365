/**
 * Estimates another process's CPU time where the kernel doesn't report it, as on macOS. While that
 * process is presumed to be computing, this one spins too. A busy machine gives both about the same
 * share, and we can measure our own.
 */
export class CpuEstimator {
  private usedMs = readOwnCpuMs();
  private immediate: NodeJS.Immediate | undefined;

  /** Returns the CPU milliseconds that this process has used since the previous sample. */
  sample(): number {
    const before = this.usedMs;
    this.usedMs = readOwnCpuMs();
    return this.usedMs - before;
  }

  /** Spins via the event loop, so other callbacks still run. */
  spin(): void {
    this.immediate ??= setImmediate(() => {
      this.immediate = undefined;
      this.spin();
    });
  }

  stop(): void {
    clearImmediate(this.immediate);
    this.immediate = undefined;
  }
}

function readOwnCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
