import type {
  Container,
  Pod,
  ResourceRequirements,
  RuntimeContainer,
  RuntimePodStatus,
  RuntimeSandbox,
  Stored,
} from 'course/kit';
import type { PodEvent } from './kubelet-event.ts';
import type { ContainerFiles, Eviction, LoadedImageInfo, SharedFolders } from './machine.ts';

/**
 * The `specHash` of a container whose resize requires a restart. It matches no spec, so
 * `computePodActions` replaces the container without having to know about resizing.
 */
export const resizedSpecHash = 'resized';

/**
 * A container always gets at least this long to exit after its signal.
 * Upstream: kuberuntime_container.go, killContainer.
 */
export const minGraceSeconds = 2;

/**
 * The files and directories to mount into a container. Its environment variables are in the
 * Container itself, already resolved.
 */
export interface Mounts extends ContainerFiles, SharedFolders {}

/**
 * A RuntimePodStatus with the termination messages of exited containers and the image IDs of
 * started ones.
 */
export interface DetailedPodStatus extends RuntimePodStatus {
  readonly containers: readonly (RuntimeContainer & {
    readonly message?: string;
    readonly imageID?: string;
  })[];
  /** Set once the Pod has been evicted. */
  readonly eviction?: Eviction;
}

/**
 * The interface between a kubelet and its node's container runtime. Calls return immediately. Slow
 * operations continue in the background, and `podStatus` reports their progress.
 * Upstream: the subset of cri-api runtime/v1, RuntimeService, that the course needs.
 */
export interface ContainerRuntime {
  /** Returns the uids of all known Pods. */
  pods(): string[];
  /** Returns a Pod's current status, which is empty for an unknown Pod. */
  podStatus(uid: string): DetailedPodStatus;
  /**
   * Returns a Pod's ephemeral containers, which no other call reports. A runtime without real
   * containers doesn't implement this.
   */
  ephemeralContainers?(uid: string): DetailedPodStatus['containers'];
  /**
   * Creates a sandbox for a Pod. Init containers from the previous sandbox are forgotten, so that
   * they rerun.
   */
  runSandbox(pod: Stored<Pod>, attempt: number): RuntimeSandbox;
  /** Starts a new run of a container in the newest sandbox. It may stay `Created` for a while. */
  startContainer(
    pod: Stored<Pod>,
    container: Container,
    mounts?: Mounts,
    loadedImage?: LoadedImageInfo,
  ): RuntimeContainer;
  /**
   * Returns why a `Created` run never started: its image doesn't exist, or a volume is invalid.
   * Optional for a runtime that always has the image.
   */
  startFailure?(id: string): string | undefined;
  /**
   * Updates the files mounted in a running container. A runtime without real containers doesn't
   * implement this.
   */
  refreshFiles?(id: string, files: ContainerFiles): void;
  /**
   * Returns and clears a Pod's Events about hooks and probes. A runtime without real containers
   * doesn't implement this.
   */
  takeEvents?(uid: string): PodEvent[];
  /** Resizes a running container. A runtime without real containers doesn't implement this. */
  updateResources?(id: string, resources: ResourceRequirements): void;
  /**
   * Runs a container's preStop hook, waits for the containers with the IDs in `after` to exit, and
   * then signals it. All of that counts against the grace period, at the end of which the container
   * is killed. A repeated call can only shorten the grace period.
   */
  stopContainer(id: string, gracePeriodSeconds: number, after?: readonly string[]): void;
  /** Tears down a Pod's network. Its containers must already be stopped. */
  stopSandboxes(uid: string): void;
  /** Stops everything in a Pod and forgets it. */
  removePod(uid: string): void;
}
