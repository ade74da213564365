import type { Container, Pod, Stored } from 'course/kit';
import { type ContainerRuntime, resizedSpecHash } from '../container-runtime.ts';
import { type KubeletEvent, kubeletEvents } from '../kubelet-event.ts';
import type { PodActionsPart } from '../kubelet-parts.ts';
import { consentMessage, mountFailurePrefix } from '../machine.ts';
import type { PreparedContainer } from '../mounts-and-environment/container-preparer.ts';
import {
  describeRootImage,
  rootImageMessage,
  wouldRunAsRoot,
} from '../mounts-and-environment/security-context.ts';
import { MissingSource } from '../mounts-and-environment/sources.ts';
import { type NodeOptions, withAddresses } from '../node-options.ts';
import { ImageBackOff } from './image-back-off.ts';
import { describeImageError } from './image-gate.ts';
import type { WaitReason } from './wait-reason.ts';

/** How soon to retry when a ConfigMap or an image is missing. */
const retryDelayMs = 1000;

/**
 * Starts one Pod's containers, and tracks why any of them are waiting. A start is checked against
 * the image, the volumes, the configuration and the crash loop backoff, in that order. The runtime
 * may start a container asynchronously: it then stays `Created` until `takeStartEvents` picks up
 * the outcome.
 */
export class ContainerStarter {
  /** Why each container is waiting, by name. */
  readonly waitReasons = new Map<string, WaitReason>();
  readonly #runtime: ContainerRuntime;
  readonly #backOff: InstanceType<PodActionsPart['CrashLoopBackOff']>;
  readonly #images = new ImageBackOff();
  /** The images that the machine has, but has rejected because of `runAsNonRoot`. */
  readonly #rootImages = new Set<string | undefined>();
  readonly #nodeOptions: NodeOptions;
  /** The names of the containers whose process hasn't started yet, by run ID. */
  #starting = new Map<string, string>();
  /** The error from the last attempt to set up the volumes and devices, and when to retry. */
  #setupError: { readonly message: string; readonly until: number } | undefined;

  constructor(
    runtime: ContainerRuntime,
    backOff: InstanceType<PodActionsPart['CrashLoopBackOff']>,
    nodeOptions: NodeOptions,
  ) {
    this.#runtime = runtime;
    this.#backOff = backOff;
    this.#nodeOptions = nodeOptions;
  }

  /** When each container in crash loop backoff will restart, by name. */
  get startsAt(): ReadonlyMap<string, number> {
    const crashed = [...this.waitReasons].filter(([, { reason }]) => reason === 'CrashLoopBackOff');
    return new Map(crashed.map(([name, { until }]) => [name, until]));
  }

  /** The time of the next retry. */
  get dueAt(): number {
    const times = [...this.waitReasons.values()].map(({ until }) => until);
    return Math.min(this.#setupError?.until ?? Number.POSITIVE_INFINITY, ...times);
  }

  /** Drops all pending retries, because the Pod has been stopped for good. */
  cancel(): void {
    this.waitReasons.clear();
    this.#setupError = undefined;
  }

  /**
   * Reports whether a container is still starting. A real kubelet waits for that before deciding
   * what to do next.
   */
  isStarting({ metadata }: Stored<Pod>): boolean {
    const { containers } = this.#runtime.podStatus(metadata.uid);
    return containers.some(({ state }) => state === 'Created');
  }

  /**
   * Returns events for the containers that have started, or failed to start, since the last call.
   */
  takeStartEvents(pod: Stored<Pod>, now: number): KubeletEvent[] {
    const { containers } = this.#runtime.podStatus(pod.metadata.uid);
    // A container stays `Created` during its postStart hook, but its Events come before the hook's.
    const created = containers.filter(
      ({ state, startedAt }) => state === 'Created' && startedAt === undefined,
    );
    const wasStarting = this.#starting;
    this.#starting = new Map(created.map(({ id, name }) => [id, name]));
    return [...wasStarting]
      .filter(([id]) => !this.#starting.has(id))
      .flatMap(([id, name]) => this.#handleStartResult(pod, name, id, now));
  }

  /**
   * Reports whether one of the Pod's volumes or devices can't be set up, which blocks all starts.
   * Adds an event to `events` if the error is new.
   */
  isBlocked(pod: Pod, now: number, events: KubeletEvent[]): boolean {
    const previous = this.#setupError?.message;
    this.#setupError = undefined;
    const { preparer } = this.#nodeOptions;
    const volumeError = catchMissingSource(() => preparer?.checkVolumes(pod));
    const message = volumeError ?? catchMissingSource(() => preparer?.checkDevices(pod));
    if (message === undefined) return false;
    this.#setupError = { message, until: now + retryDelayMs };
    const toEvent = volumeError ? kubeletEvents.failedMount : kubeletEvents.failedDevices;
    if (message !== previous) events.push(toEvent(message));
    return true;
  }

  /** Starts a container, unless it has to wait. */
  start(pod: Stored<Pod>, name: string, now: number): KubeletEvent[] {
    const container = findContainer(pod, name);
    if (!container) return [];
    const imageEvents = this.#awaitImage(pod, container, now);
    if (imageEvents) return imageEvents;
    const previous = this.waitReasons.get(name);
    const awaitsConsent = previous?.message === consentMessage;
    const awaitsMachine = awaitsConsent || previous?.reason === 'ContainerCreating';
    if (awaitsMachine && now < previous.until) return [];
    const prepared = catchMissingSource(() => this.#prepare(pod, container));
    if (typeof prepared === 'string') return this.#awaitConfig(name, prepared, now);
    const { mounts, loadedImage } = prepared;
    if (!loadedImage && this.#rootImages.has(container.image) && wouldRunAsRoot(prepared.container))
      return this.#awaitConfig(name, describeRootImage(pod, container), now);
    const status = this.#runtime.podStatus(pod.metadata.uid);
    const lastRun = status.containers.find((each) => each.name === name);
    const isResize = lastRun?.specHash === resizedSpecHash;
    const ms =
      isResize || awaitsConsent
        ? 0
        : this.#backOff.tryStart(pod, toBackOffKey(container), status, now);
    if (ms > 0) {
      const waitReason = { reason: 'CrashLoopBackOff', until: now + ms } as const;
      return this.#setWaiting(name, waitReason, kubeletEvents.backOff(pod, name, ms));
    }
    const run = this.#runtime.startContainer(pod, prepared.container, mounts, loadedImage);
    if (run.state === 'Created') {
      this.#starting.set(run.id, name);
      return [];
    }
    this.waitReasons.delete(name);
    return [kubeletEvents.started(name, run.restartCount)];
  }

  /**
   * Returns the events for a container that must wait for its image, or undefined if it doesn't
   * have to.
   */
  #awaitImage(pod: Pod, container: Container, now: number): KubeletEvent[] | undefined {
    const { name, image = '' } = container;
    const { images } = this.#nodeOptions;
    const missingTag = images?.explainMissingTag(pod, container);
    const backOff = this.#images.check(container, now, missingTag);
    if (backOff && !images?.isLoaded(pod, container)) {
      // Look again soon, because loading or removing an image may end the back-off.
      const until = Math.min(backOff.until, now + retryDelayMs);
      const event = kubeletEvents.imageBackOff(container, backOff.until - now);
      return this.#setWaiting(name, { ...backOff, until }, event);
    }
    const reason = images?.findError(pod, container);
    if (!reason) return undefined;
    if (missingTag && reason === 'ErrImagePull') {
      const waitReason = this.#images.recordFailure(container, missingTag, now, missingTag);
      this.waitReasons.set(name, waitReason);
      return [kubeletEvents.noImage(container, missingTag)];
    }
    const { message } = describeImageError(reason, image, missingTag);
    const waitReason = { reason, message, until: now + retryDelayMs };
    return this.#setWaiting(
      name,
      waitReason,
      kubeletEvents.imageFailed(container, reason, missingTag),
    );
  }

  #awaitConfig(name: string, message: string, now: number): KubeletEvent[] {
    const reason = 'CreateContainerConfigError';
    const event = kubeletEvents.cannotStart(name, message);
    return this.#setWaiting(name, { reason, message, until: now + retryDelayMs }, event);
  }

  #prepare(pod: Stored<Pod>, container: Container): PreparedContainer {
    const { preparer } = this.#nodeOptions;
    if (!preparer) return { container, mounts: { files: [], shared: {} } };
    const [sandbox] = this.#runtime.podStatus(pod.metadata.uid).sandboxes;
    return preparer.prepare(withAddresses(pod, sandbox?.ip, this.#nodeOptions), container);
  }

  /** Marks a container as waiting. Returns the event only if the reason or the message is new. */
  #setWaiting(name: string, waitReason: WaitReason, event: KubeletEvent): KubeletEvent[] {
    const previous = this.waitReasons.get(name);
    this.waitReasons.set(name, waitReason);
    const isNew = previous?.reason !== waitReason.reason || previous.message !== waitReason.message;
    return isNew ? [event] : [];
  }

  #handleStartResult(pod: Stored<Pod>, name: string, id: string, now: number): KubeletEvent[] {
    const container = findContainer(pod, name) ?? { name };
    const run = this.#runtime.podStatus(pod.metadata.uid).containers.find((each) => each.id === id);
    if (run) this.waitReasons.delete(name);
    if (run?.reason === 'StartError')
      return [kubeletEvents.created(container), kubeletEvents.cannotStart(name, run.message ?? '')];
    if (run)
      return [kubeletEvents.created(container), kubeletEvents.started(name, run.restartCount)];
    const message = this.#runtime.startFailure?.(id);
    if (message === undefined) return [];
    if (message.startsWith(mountFailurePrefix)) return this.#awaitVolume(name, message, now);
    if (message === consentMessage) return this.#awaitConfig(name, message, now);
    if (message === rootImageMessage) {
      this.#rootImages.add(container.image);
      return this.#awaitConfig(name, describeRootImage(pod, container), now);
    }
    this.waitReasons.set(name, this.#images.recordFailure(container, message, now));
    return [kubeletEvents.noImage(container, message)];
  }

  /**
   * Handles a missing path on the machine's disk. As in a real cluster, the container's status
   * doesn't mention it.
   */
  #awaitVolume(name: string, message: string, now: number): KubeletEvent[] {
    const isNew = !this.waitReasons.has(name);
    this.waitReasons.set(name, { reason: 'ContainerCreating', until: now + retryDelayMs });
    return isNew ? [kubeletEvents.failedMount(message)] : [];
  }
}

/** Finds a regular or init container by name. */
export function findContainer({ spec }: Pod, name: string): Container | undefined {
  const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
  return containers.find((each) => each.name === name);
}

/**
 * A resize resets the crash loop backoff, just as a new image does. CrashLoopBackOff only compares
 * images, so the resources become part of the image's name.
 */
function toBackOffKey(container: Container): Container {
  const { requests, limits } = container.resources ?? {};
  const parts = [container.image, requests?.cpu, requests?.memory, limits?.cpu, limits?.memory];
  return requests || limits ? { ...container, image: parts.join(' ') } : container;
}

/** Returns the result of `attempt`, or the message if it throws MissingSource. */
function catchMissingSource<T>(attempt: () => T): T | string {
  try {
    return attempt();
  } catch (error) {
    if (error instanceof MissingSource) return error.message;
    throw error;
  }
}
