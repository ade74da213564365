/**
 * The kubelet's next actions for a Pod, from comparing its spec with the runtime's state. The kubelet kills, creates the
 * sandbox and starts containers, in that order, then checks again.
 * Upstream: kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go (podActions, SyncPod).
 */
export interface PodActions {
  /**
   * Whether to stop all of the Pod's containers and sandboxes. If true, listing containers in
   * `kill` has no further effect.
   */
  readonly killPod: boolean;
  /** Whether to create a sandbox, after `killPod`. The old one's init containers are removed so that they rerun. */
  readonly createSandbox: boolean;
  /** The attempt number of the sandbox that the containers run in, or will run in. */
  readonly attempt: number;
  /** Containers to stop, each once, in any order. */
  readonly kill: readonly ContainerToKill[];
  /** The names of the containers to start, in spec order with init containers first. Each may have to wait for its backoff. */
  readonly start: readonly string[];
}

/** A container to stop, and why. */
export interface ContainerToKill {
  /** Its ID in the runtime. */
  readonly id: string;
  readonly reason: KillReason;
}

/** `Unknown` means that it may still be running, and there must never be two copies. */
export type KillReason = 'SpecChanged' | 'LivenessProbe' | 'StartupProbe' | 'Unknown';
