/**
 * A Pod's status as the container runtime reports it to the kubelet over the Container Runtime Interface. It describes the
 * containers' past and present state. The desired state is in the Pod's spec.
 * Upstream: kubernetes pkg/kubelet/container/runtime.go (PodStatus, Status) and cri-api runtime/v1.
 */
export interface RuntimePodStatus {
  /** The Pod's sandboxes, if any, newest first. */
  readonly sandboxes: readonly RuntimeSandbox[];
  /** All of the Pod's known containers, of every type and attempt, newest first. Exited containers stay until they're removed. */
  readonly containers: readonly RuntimeContainer[];
}

/** The network namespace and IP address of a Pod's containers. In a real cluster, a `pause` process holds them. */
export interface RuntimeSandbox {
  readonly id: string;
  /** 0 for the Pod's first sandbox, increasing by 1 with each replacement. */
  readonly attempt: number;
  readonly state: 'Ready' | 'NotReady';
  /** '' until the network plugin assigns an address. The sandbox of a `hostNetwork` Pod never gets one. */
  readonly ip: string;
}

/** One run of a container. A restart creates a new container with a new ID. */
export interface RuntimeContainer {
  readonly id: string;
  /** Its name in the Pod's spec. */
  readonly name: string;
  /** `Created` means not started yet. `Unknown` means that the runtime lost track of it. */
  readonly state: 'Created' | 'Running' | 'Exited' | 'Unknown';
  /** In milliseconds since 1970, as returned by Clock. */
  readonly createdAt: number;
  /** Absent while the state is `Created`. */
  readonly startedAt?: number;
  /** Set only once `Exited`. */
  readonly finishedAt?: number;
  /** Set only once `Exited`. 0 means success. */
  readonly exitCode?: number;
  /** Machine-readable: `Completed`, `Error`, `OOMKilled`, or '' for none. */
  readonly reason: string;
  /** A hash of the spec fields that the container was created from. If the hash changes, it must be recreated. */
  readonly specHash: string;
  /** The number of times the container was started before this run. */
  readonly restartCount: number;
}
