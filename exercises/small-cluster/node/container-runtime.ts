import type {
  Container,
  Pod,
  RuntimeContainer,
  RuntimePodStatus,
  RuntimeSandbox,
  Stored,
} from 'course/kit';
import type { ContainerFiles, SharedFolders } from './machine.ts';

/** What a container finds when it starts, besides its image. Its environment stands in the container, as plain values. */
export interface Mounts extends ContainerFiles, SharedFolders {}

/** As RuntimePodStatus, with what ended containers have said, and the images of those that have started. */
export interface SeenPod extends RuntimePodStatus {
  readonly containers: readonly (RuntimeContainer & {
    readonly message?: string;
    readonly imageID?: string;
  })[];
}

/**
 * What a kubelet asks of the container runtime of its node. Calls return at once: what takes time has begun, and `podStatus`
 * tells how far it is. Upstream: cri-api runtime/v1, RuntimeService, as far as the course needs it.
 */
export interface ContainerRuntime {
  /** The uids of all Pods of which it knows anything. */
  pods(): string[];
  /** What it knows of a Pod at this moment; nothing of one that it never had. */
  podStatus(uid: string): SeenPod;
  /** Its ephemeral containers, which no other call tells of. A runtime without real containers has none. */
  guests?(uid: string): SeenPod['containers'];
  /** Makes a sandbox for a Pod. Init containers that ran in the one before are forgotten, so that they run again. */
  runSandbox(pod: Stored<Pod>, attempt: number): RuntimeSandbox;
  /** Starts a new run of a container in the newest sandbox. It can be `Created` for a while. */
  startContainer(pod: Stored<Pod>, container: Container, outfit?: Mounts): RuntimeContainer;
  /** Why a run that was `Created` never came to be: its image does not exist, or a volume is not as it must be. A runtime that always has the image need not say. */
  refusal?(id: string): string | undefined;
  /** Gives a container that runs other files. A runtime without real containers has none. */
  refreshFiles?(id: string, files: ContainerFiles): void;
  /** Tells a container to end, and kills it when the grace period is over. Telling it again changes nothing. */
  stopContainer(id: string, gracePeriodSeconds: number): void;
  /** Takes down the network of a Pod. What runs in it was stopped before. */
  stopSandboxes(uid: string): void;
  /** Ends and forgets a Pod with all that runs in it. */
  removePod(uid: string): void;
}
