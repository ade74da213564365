import type { Container, ContainerStatus, Pod, PodStatus, Stored } from 'course/kit';
import type { ContainerPreparer, ContainerRuntime } from '#small-cluster';
import {
  containerStatus,
  describeImageError,
  MissingSource,
  type NodeOptions,
  withAddresses,
} from '#small-cluster';

/**
 * The ephemeral containers that people put into a Pod to look around (`kubectl debug`). Each is started once, and the Pod's own
 * fate does not depend on it, so the parts that look after the Pod do not hear of it.
 */
export class GuestContainers {
  readonly #runtime: ContainerRuntime;
  readonly #provisions: NodeOptions & { readonly preparer: ContainerPreparer };

  /** Their runs, by Pod and name: one without an image leaves no other trace. */
  readonly #started = new Map<string, string>();

  constructor(
    runtime: ContainerRuntime,
    provisions: NodeOptions & { readonly preparer: ContainerPreparer },
  ) {
    this.#runtime = runtime;
    this.#provisions = provisions;
  }

  /** Starts those that are new, and adds to the status what has become of all. */
  join(pod: Stored<Pod>, status: PodStatus): PodStatus {
    const guests = pod.spec?.ephemeralContainers ?? [];
    if (guests.length === 0) return status;
    const known = status.ephemeralContainerStatuses ?? [];
    if (status.phase === 'Running' && pod.metadata.deletionTimestamp === undefined)
      for (const guest of guests) if (!this.#isStarted(pod, guest, known)) this.#start(pod, guest);
    const containers = this.#runtime.ephemeralContainers?.(pod.metadata.uid) ?? [];
    const tell = (guest: Container) => {
      const seen = { sandboxes: [], containers };
      return containerStatus(pod, guest, seen, this.#findObstacle(pod, guest, known));
    };
    return { ...status, ephemeralContainerStatuses: guests.map(tell) };
  }

  /** What keeps it from its image: the node before the start, or the machine after it. */
  #findObstacle(pod: Stored<Pod>, guest: Container, known: readonly ContainerStatus[]) {
    const message = this.#runtime.startFailure?.(this.#started.get(keyOfGuest(pod, guest)) ?? '');
    if (message !== undefined) return { reason: 'ErrImagePull', message, until: 0 } as const;
    const reason = !this.#isStarted(pod, guest, known) && this.#provisions.images?.findError(guest);
    if (!reason) return undefined;
    return { reason, message: describeImageError(reason, guest.image ?? '').message, until: 0 };
  }

  #isStarted({ metadata }: Stored<Pod>, { name }: Container, known: readonly ContainerStatus[]) {
    const runs = this.#runtime.ephemeralContainers?.(metadata.uid) ?? [];
    return (
      this.#started.has(keyOfGuest({ metadata }, { name })) ||
      runs.some((run) => run.name === name) ||
      known.some((each) => each.name === name && each.containerID !== undefined)
    );
  }

  #start(pod: Stored<Pod>, guest: Container): void {
    if (this.#provisions.images?.findError(guest)) return;
    const [sandbox] = this.#runtime.podStatus(pod.metadata.uid).sandboxes;
    const placed = withAddresses(pod, sandbox?.ip, this.#provisions);
    try {
      const { container, mounts } = this.#provisions.preparer.prepare(placed, guest);
      const { id } = this.#runtime.startContainer(pod, container, mounts);
      this.#started.set(keyOfGuest(pod, guest), id);
    } catch (error) {
      // Something that it names does not exist yet.
      if (!(error instanceof MissingSource)) throw error;
    }
  }
}

function keyOfGuest({ metadata }: Pick<Stored<Pod>, 'metadata'>, { name }: Container): string {
  return `${metadata.uid}/${name}`;
}
