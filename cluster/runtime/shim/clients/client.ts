/** A program for networks that images bring along. */
export interface Client {
  /** What `--help` prints. */
  readonly usage: string;
  /** Its exit code for a wrong command line. */
  readonly usageCode: number;
  /** Gives the exit code. Throws Unsupported and BadUsage before it does anything. */
  run(words: readonly string[]): Promise<number>;
}
