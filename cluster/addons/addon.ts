import type { ClusterMachines } from '../daemon/cluster-machines.ts';

/** What an add-on receives when it's opened. */
export interface AddonContext {
  /**
   * Sends a request to a cluster component, which may include the learner's code. Rejects if the
   * component throws.
   */
  callComponent(component: string, request: unknown): Promise<unknown>;
  readonly machines: ClusterMachines;
  /** An existing directory for state that persists across restarts. */
  readonly folder: string;
}

/** A running add-on. */
export interface RunningAddon {
  /**
   * A one-line example of how to reach it from this machine, such as `dig @127.96.0.10
   * web.default.svc.cluster.local`.
   */
  readonly use: string;
  /** Its HTTPS port on 127.0.0.1, if it has one. */
  readonly httpsPort?: number;
  close(): Promise<void> | void;
}

/**
 * The host side of a cluster add-on such as DNS or ingress. It owns the sockets and files, and
 * forwards requests to its counterpart in the cluster's sandboxed core.
 */
export interface Addon {
  /** The display name, such as `Names`. */
  readonly name: string;
  /** The name of its state directory. */
  readonly id: string;
  open(context: AddonContext): Promise<RunningAddon>;
}
