// The messages between the command and the process that it starts in a network namespace.

/** An IPv4 address and a TCP port. */
export interface Address {
  readonly ip: string;
  readonly port: number;
}

/** The job that the process reads from stdin. It prints one `StageResult` per stage, as JSON. */
export interface NamespaceJob {
  /** The result of `getNamespaceIds` in the command's own process. */
  readonly hostNamespaces: readonly string[];
  /** The paths of the two programs. */
  readonly programs: { readonly ip: string; readonly nft: string };
  /** Where to listen. Each server responds with its own address, as `ip:port`. */
  readonly servers: readonly Address[];
  readonly stages: readonly Stage[];
}

/** A script for `nft -f`, and the connections to open once it's loaded. */
export interface Stage {
  readonly script: string;
  readonly targets: readonly (Address & { readonly connections: number })[];
}

/** Connection counts by outcome: a server's `ip:port`, `refused`, `timeout` or an error code. */
export type OutcomeCounts = Readonly<Record<string, number>>;

/** The counts for each target, or nft's error message. No stage runs after an error. */
export type StageResult =
  { readonly counts: readonly OutcomeCounts[] } | { readonly error: string };
