import type { Clock, Container, ContainerStatus, Pod, PodStatus, Stored } from 'course/kit';
import type { ContainerPreparer, ContainerRuntime } from '#kubernetes-logic';
import {
  consentMessage,
  containerStatus,
  describeImageError,
  MissingSource,
  type NodeOptions,
  rootImageMessage,
  withAddresses,
} from '#kubernetes-logic';

const consentRetryMs = 1000;

/**
 * Runs the ephemeral containers that `kubectl debug` adds to a Pod. Each is started once and
 * doesn't affect the Pod's lifecycle, so the exercises' kubelet code never sees them.
 */
export class EphemeralContainerManager {
  readonly #runtime: ContainerRuntime;
  readonly #nodeOptions: NodeOptions & { readonly preparer: ContainerPreparer };

  /**
   * Container ids by Pod and name. A container whose image can't be pulled leaves no other trace.
   */
  readonly #started = new Map<string, string>();
  /** When to try again to start the containers that await consent, by Pod and name. */
  readonly #retryAt = new Map<string, number>();
  readonly #clock: Clock;

  constructor(
    runtime: ContainerRuntime,
    nodeOptions: NodeOptions & { readonly preparer: ContainerPreparer },
    clock: Clock,
  ) {
    this.#clock = clock;
    this.#runtime = runtime;
    this.#nodeOptions = nodeOptions;
  }

  /**
   * Starts new ephemeral containers and returns the Pod status with all of their statuses added.
   */
  sync(pod: Stored<Pod>, status: PodStatus): PodStatus {
    const ephemeralContainers = pod.spec?.ephemeralContainers ?? [];
    if (ephemeralContainers.length === 0) return status;
    const statuses = status.ephemeralContainerStatuses ?? [];
    if (status.phase === 'Running' && pod.metadata.deletionTimestamp === undefined) {
      for (const ephemeral of ephemeralContainers) {
        if (!this.#isStarted(pod, ephemeral, statuses) || this.#isRetryDue(pod, ephemeral))
          this.#start(pod, ephemeral);
      }
    }
    const containers = this.#runtime.ephemeralContainers?.(pod.metadata.uid) ?? [];
    const getStatus = (ephemeral: Container) => {
      const runtimeStatus = { sandboxes: [], containers };
      return containerStatus(
        pod,
        ephemeral,
        runtimeStatus,
        this.#findImageError(pod, ephemeral, statuses),
      );
    };
    return { ...status, ephemeralContainerStatuses: ephemeralContainers.map(getStatus) };
  }

  /**
   * Returns the container's image error, if any. The node detects some before the start, and the
   * machine reports others afterwards.
   */
  #findImageError(pod: Stored<Pod>, ephemeral: Container, statuses: readonly ContainerStatus[]) {
    const key = getContainerKey(pod, ephemeral);
    const runs = this.#runtime.ephemeralContainers?.(pod.metadata.uid) ?? [];
    if (runs.some(({ name, state }) => name === ephemeral.name && state !== 'Created'))
      this.#retryAt.delete(key);
    const message = this.#findFailure(key) ?? (this.#retryAt.has(key) ? consentMessage : undefined);
    if (message === rootImageMessage || message === consentMessage)
      return { reason: 'CreateContainerConfigError', message, until: 0 } as const;
    if (message !== undefined) return { reason: 'ErrImagePull', message, until: 0 } as const;
    const reason =
      !this.#isStarted(pod, ephemeral, statuses) &&
      this.#nodeOptions.images?.findError(pod, ephemeral);
    if (!reason) return undefined;
    const advice = this.#nodeOptions.images?.explainMissingTag(pod, ephemeral);
    const error = describeImageError(reason, ephemeral.image ?? '', advice);
    return { reason, message: error.message, until: 0 };
  }

  #findFailure(key: string): string | undefined {
    return this.#runtime.startFailure?.(this.#started.get(key) ?? '');
  }

  #isRetryDue(pod: Stored<Pod>, ephemeral: Container): boolean {
    const key = getContainerKey(pod, ephemeral);
    const now = this.#clock.now();
    if (this.#findFailure(key) !== consentMessage || now < (this.#retryAt.get(key) ?? 0))
      return false;
    this.#retryAt.set(key, now + consentRetryMs);
    return true;
  }

  #isStarted({ metadata }: Stored<Pod>, { name }: Container, statuses: readonly ContainerStatus[]) {
    const runs = this.#runtime.ephemeralContainers?.(metadata.uid) ?? [];
    return (
      this.#started.has(getContainerKey({ metadata }, { name })) ||
      runs.some((run) => run.name === name) ||
      statuses.some((each) => each.name === name && each.containerID !== undefined)
    );
  }

  #start(pod: Stored<Pod>, ephemeral: Container): void {
    if (this.#nodeOptions.images?.findError(pod, ephemeral)) return;
    const [sandbox] = this.#runtime.podStatus(pod.metadata.uid).sandboxes;
    const podWithAddresses = withAddresses(pod, sandbox?.ip, this.#nodeOptions);
    try {
      const { container, mounts, loadedImage } = this.#nodeOptions.preparer.prepare(
        podWithAddresses,
        ephemeral,
      );
      const { id } = this.#runtime.startContainer(pod, container, mounts, loadedImage);
      this.#started.set(getContainerKey(pod, ephemeral), id);
    } catch (error) {
      // An object that it refers to doesn't exist yet.
      if (!(error instanceof MissingSource)) throw error;
    }
  }
}

function getContainerKey({ metadata }: Pick<Stored<Pod>, 'metadata'>, { name }: Container): string {
  return `${metadata.uid}/${name}`;
}
