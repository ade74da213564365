import type { Container, Pod, Stored } from 'course/kit';
import type { ContainerRuntime } from '../container-runtime.ts';
import { type KubeletEvent, kubeletEvents } from '../kubelet-event.ts';
import type { PodActionsPart } from '../kubelet-parts.ts';
import { mountFailurePrefix } from '../machine.ts';
import type { DressedContainer } from '../mounts-and-environment/container-preparer.ts';
import { MissingSource } from '../mounts-and-environment/sources.ts';
import { type NodeOptions, withAddresses } from '../node-options.ts';
import { ImageBackOff } from './image-back-off.ts';
import { explainRefusal } from './image-gate.ts';
import type { Obstacle } from './obstacle.ts';

/** A ConfigMap or an image that was missing is looked for again so soon. */
const lookAgainMs = 1000;

/** Starts the containers of one Pod, and knows why some of them have to wait. */
export class ContainerStarter {
  /** By the name of the container. */
  readonly obstacles = new Map<string, Obstacle>();
  readonly #runtime: ContainerRuntime;
  readonly #backOff: InstanceType<PodActionsPart['CrashLoopBackOff']>;
  readonly #images = new ImageBackOff();
  readonly #provisions: NodeOptions;
  /** Runs that are `Created`, by id. */
  #awaited = new Map<string, string>();
  /** What a volume lacked when it was last tried to fill. */
  #lack: { readonly message: string; readonly until: number } | undefined;

  constructor(
    runtime: ContainerRuntime,
    backOff: InstanceType<PodActionsPart['CrashLoopBackOff']>,
    provisions: NodeOptions,
  ) {
    this.#runtime = runtime;
    this.#backOff = backOff;
    this.#provisions = provisions;
  }

  /** When containers that keep ending are started again, by name. */
  get startsAt(): ReadonlyMap<string, number> {
    const crashed = [...this.obstacles].filter(([, { reason }]) => reason === 'CrashLoopBackOff');
    return new Map(crashed.map(([name, { until }]) => [name, until]));
  }

  /** When something that waits is tried again. */
  get dueAt(): number {
    const times = [...this.obstacles.values()].map(({ until }) => until);
    return Math.min(this.#lack?.until ?? Number.POSITIVE_INFINITY, ...times);
  }

  /** Drops all pending retries, because the Pod has been stopped for good. */
  cancel(): void {
    this.obstacles.clear();
    this.#lack = undefined;
  }

  /** Whether a container is on its way. A real kubelet waits for it before it looks what to do next. */
  awaits({ metadata }: Stored<Pod>): boolean {
    const { containers } = this.#runtime.podStatus(metadata.uid);
    return containers.some(({ state }) => state === 'Created');
  }

  /** Who was started since it last looked, and who could not be. */
  arrivals(pod: Stored<Pod>, now: number): KubeletEvent[] {
    const { containers } = this.#runtime.podStatus(pod.metadata.uid);
    const created = containers.filter(({ state }) => state === 'Created');
    const awaited = this.#awaited;
    this.#awaited = new Map(created.map(({ id, name }) => [id, name]));
    return [...awaited]
      .filter(([id]) => !this.#awaited.has(id))
      .flatMap(([id, name]) => this.#arrive(pod, name, id, now));
  }

  /** True while a volume of the Pod cannot be filled: nothing new is started then. */
  lacksVolume(pod: Pod, now: number, told: KubeletEvent[]): boolean {
    const before = this.#lack?.message;
    this.#lack = undefined;
    const message = tryTo(() => this.#provisions.preparer?.checkVolumes(pod));
    if (message === undefined) return false;
    this.#lack = { message, until: now + lookAgainMs };
    if (message !== before) told.push(kubeletEvents.failedMount(message));
    return true;
  }

  /** Starts a container, unless it has to wait. */
  start(pod: Stored<Pod>, name: string, now: number): KubeletEvent[] {
    const container = findContainer(pod, name);
    if (!container) return [];
    const withoutImage = this.#awaitImage(container, now);
    if (withoutImage) return withoutImage;
    const before = this.obstacles.get(name);
    if (before?.reason === 'ContainerCreating' && now < before.until) return [];
    const dressed = tryTo(() => this.#dress(pod, container));
    if (typeof dressed === 'string') {
      const until = now + lookAgainMs;
      const obstacle = { reason: 'CreateContainerConfigError', message: dressed, until } as const;
      return this.#hinder(name, obstacle, kubeletEvents.cannotStart(name, dressed));
    }
    const status = this.#runtime.podStatus(pod.metadata.uid);
    const ms = this.#backOff.tryStart(pod, container, status, now);
    if (ms > 0) {
      const obstacle = { reason: 'CrashLoopBackOff', until: now + ms } as const;
      return this.#hinder(name, obstacle, kubeletEvents.backOff(pod, name, ms));
    }
    const run = this.#runtime.startContainer(pod, dressed.container, dressed.outfit);
    if (run.state === 'Created') {
      this.#awaited.set(run.id, name);
      return [];
    }
    this.obstacles.delete(name);
    return [kubeletEvents.started(name, run.restartCount)];
  }

  /** What is told of a container that has to wait for its image; undefined if it need not. */
  #awaitImage(container: Container, now: number): KubeletEvent[] | undefined {
    const { name, image = '' } = container;
    const waits = this.#images.check(container, now);
    if (waits)
      return this.#hinder(name, waits, kubeletEvents.imageBackOff(container, waits.until - now));
    const reason = this.#provisions.images?.refusal(container);
    if (!reason) return undefined;
    const { message } = explainRefusal(reason, image);
    const obstacle = { reason, message, until: now + lookAgainMs };
    return this.#hinder(name, obstacle, kubeletEvents.imageFailed(container, reason));
  }

  #dress(pod: Stored<Pod>, container: Container): DressedContainer {
    const { preparer } = this.#provisions;
    if (!preparer) return { container, outfit: { files: [], shared: {} } };
    const [sandbox] = this.#runtime.podStatus(pod.metadata.uid).sandboxes;
    return preparer.dress(withAddresses(pod, sandbox?.ip, this.#provisions), container);
  }

  /** The container waits. People are told of it once. */
  #hinder(name: string, obstacle: Obstacle, event: KubeletEvent): KubeletEvent[] {
    const before = this.obstacles.get(name);
    this.obstacles.set(name, obstacle);
    const isNew = before?.reason !== obstacle.reason || before.message !== obstacle.message;
    return isNew ? [event] : [];
  }

  #arrive(pod: Stored<Pod>, name: string, id: string, now: number): KubeletEvent[] {
    const container = findContainer(pod, name) ?? { name };
    const run = this.#runtime.podStatus(pod.metadata.uid).containers.find((each) => each.id === id);
    if (run) this.obstacles.delete(name);
    if (run?.reason === 'StartError')
      return [kubeletEvents.created(container), kubeletEvents.cannotStart(name, run.message ?? '')];
    if (run)
      return [kubeletEvents.created(container), kubeletEvents.started(name, run.restartCount)];
    const message = this.#runtime.startFailure?.(id);
    if (message === undefined) return [];
    if (message.startsWith(mountFailurePrefix)) return this.#awaitVolume(name, message, now);
    this.obstacles.set(name, this.#images.refuse(container, message, now));
    return [kubeletEvents.noImage(container, message)];
  }

  /** The machine's disk lacks something. The container's status does not say it, as in a real cluster. */
  #awaitVolume(name: string, message: string, now: number): KubeletEvent[] {
    const isNew = !this.obstacles.has(name);
    this.obstacles.set(name, { reason: 'ContainerCreating', until: now + lookAgainMs });
    return isNew ? [kubeletEvents.failedMount(message)] : [];
  }
}

function findContainer({ spec }: Pod, name: string): Container | undefined {
  const all = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
  return all.find((each) => each.name === name);
}

/** What was attempted, or what is missing for it. */
function tryTo<T>(attempt: () => T): T | string {
  try {
    return attempt();
  } catch (error) {
    if (error instanceof MissingSource) return error.message;
    throw error;
  }
}
