/**
 * Estimates the CPU time of another process where the kernel does not tell it, as on macOS. While that process is presumed to
 * compute, this one computes, too: a busy computer gives both about the same share, and each process knows its own time.
 */
export class Pacer {
  private used = readOwnMs();
  private turn: NodeJS.Immediate | undefined;

  /** Milliseconds of CPU that this process has used since the look before. */
  look(): number {
    const before = this.used;
    this.used = readOwnMs();
    return this.used - before;
  }

  /** Keeps the event loop turning, so that all else is still served. */
  run(): void {
    this.turn ??= setImmediate(() => {
      this.turn = undefined;
      this.run();
    });
  }

  rest(): void {
    clearImmediate(this.turn);
    this.turn = undefined;
  }
}

function readOwnMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
