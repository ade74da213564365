/** A built-in network client that containers can run, such as curl or dig. */
export interface Client {
  /** The text that `--help` prints. */
  readonly usage: string;
  /** The exit code for an invalid command line. */
  readonly usageCode: number;
  /**
   * Returns the exit code. Any UnsupportedError or UsageError is thrown before the client does
   * anything.
   */
  run(args: readonly string[]): Promise<number>;
}
