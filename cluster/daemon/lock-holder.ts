export interface StopOptions {
  /** Kills the containers without a grace period, because their volumes won't be kept. */
  readonly force?: boolean | undefined;
}

/** The daemon that holds a cluster's lock while it starts, runs or stops the cluster. */
export interface LockHolder {
  /**
   * Whether its control socket accepts commands. False while it's starting, or if it runs in
   * another container or on another host.
   */
  readonly isReachable: boolean;
  /** The explanation to show the user if it's unreachable. */
  readonly unreachableReason: string;
  /** Whether it still holds the lock. */
  isAlive(): boolean;
  /** Asks it to shut down. Resolves to the containers that it kills, if it can report them. */
  stop(options: StopOptions): Promise<readonly string[] | null>;
  /** Kills it immediately, if it runs on this host. */
  kill(): void;
}
