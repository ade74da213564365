/**
 * The actions that the kubelet must take next for a Pod. They close the gap between its spec and
 * the state reported by the runtime. The kubelet kills, creates the sandbox and starts containers,
 * in that order, and then checks again.
 * Upstream: kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go (podActions, SyncPod).
 */
export interface PodActions {
  /** Whether to stop all of the Pod's containers and sandboxes. If true, `kill` adds nothing. */
  readonly killPod: boolean;
  /**
   * Whether to create a new sandbox, after `killPod`. The old sandbox's init containers are removed
   * so that they run again.
   */
  readonly createSandbox: boolean;
  /** The attempt number of the sandbox that the containers run in, or will run in. */
  readonly attempt: number;
  /** The containers to stop, in any order and without duplicates. */
  readonly kill: readonly ContainerToKill[];
  /**
   * The names of the containers to start, in spec order with init containers first. Each may have
   * to wait for its backoff.
   */
  readonly start: readonly string[];
}

/** A container to stop, and why. */
export interface ContainerToKill {
  /** The container's ID in the runtime. */
  readonly id: string;
  readonly reason: KillReason;
}

/**
 * Why a container must be stopped. `Unknown` means that it may still be running, and there must
 * never be two copies.
 */
export type KillReason = 'SpecChanged' | 'LivenessProbe' | 'StartupProbe' | 'Unknown';
