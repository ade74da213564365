import { statfsSync } from 'node:fs';
import type { Container, EphemeralContainer } from 'course/kit';
import type {
  ContainerFiles,
  Eviction,
  MachineCommand,
  MachineEvent,
  PodIdentity,
  PodSandboxConfig,
} from '#kubernetes-logic';
import { consentMessage, rootImageMessage, wouldRunAsRoot } from '#kubernetes-logic';
import { removeTree } from '../../../platform/index.ts';
import { clusterNow } from '../../supervisor/steady-clock.ts';
import type { ClusterImages } from '../image-store/cluster-images.ts';
import { explainMissingImage, findImage } from '../images/find-image.ts';
import { isolatedHome } from '../isolation/pod-command.ts';
import type { PodEnvironment } from '../isolation/pod-environment.ts';
import type { LogFolder } from '../log/log-folder.ts';
import { LogWriter } from '../log/log-writer.ts';
import { getVolumePath } from '../shim/rootfs/pod-layout.ts';
import type { ContainerImage } from './container-image.ts';
import { ContainerRun } from './container-run.ts';
import { createLoadedImage } from './loaded-image.ts';
import { PodProcess, type PodProcessOptions } from './pod-process.ts';
import { createTreeReader, readOr } from './process-usage.ts';
import { createSuppliedImage } from './supplied-image.ts';

export type StartContainerCommand = Extract<MachineCommand, { type: 'start-container' }>;

export interface PodOptions {
  /** The sandbox ID. */
  readonly sandbox: string;
  readonly pod: PodIdentity;
  readonly ip: string;
  readonly config: PodSandboxConfig;
  readonly environment: PodEnvironment;
  readonly isolated: boolean;
  /** The host directory for those of the Pod's own files that are on disk. */
  readonly home: string;
  /** The host directories of its `emptyDir` volumes that are on disk, by name. */
  readonly diskVolumes: ReadonlyMap<string, string>;
  /** Deletes those volumes. */
  readonly removeVolumes: () => void;
  /** Absent if the Pod can run only supplied images. */
  readonly images?: ClusterImages | undefined;
  /** Returns false if the container has to wait for the learner's consent. */
  readonly mayStart?: ((command: StartContainerCommand) => boolean) | undefined;
  /** The path of the bundled program that runs inside Pods. */
  readonly program: string;
  readonly logs: LogFolder;
  /** The size at which a log file is rotated. */
  readonly maxLogFileBytes: () => number;
  readonly onConnection: PodProcessOptions['onConnection'];
  readonly onDatagrams: PodProcessOptions['onDatagrams'];
  /** Called when a running container turns out to listen on other ports. */
  readonly onPortsChange: () => void;
  readonly emit: (event: MachineEvent) => void;
}

/**
 * A Pod that runs as processes on this host: its sandbox, plus the current and previous run of each
 * container. Each restart is a new run.
 */
export class LocalPod {
  readonly #runs = new Map<string, ContainerRun[]>();
  readonly #options: PodOptions;
  /** The most recent run that mounts a shared volume. */
  #lastSharingRun: ContainerRun | undefined;
  /** Where the host sees an isolated Pod's tmpfs, once its shim is ready. */
  #tmpfsPath: string | undefined;
  #isEvicted = false;
  /** The shim process, which holds the sandbox. */
  readonly process: PodProcess;

  constructor(options: PodOptions) {
    this.#options = options;
    const { environment, program, onConnection, onDatagrams } = options;
    this.process = new PodProcess({
      command: environment.shimCommand,
      program,
      files: environment.shimFiles,
      onConnection,
      onDatagrams,
    });
    if (options.isolated) this.process.ready.then(() => this.#findTmpfs()).catch(() => {});
  }

  get home(): string {
    return this.#options.home;
  }

  get diskVolumes(): ReadonlyMap<string, string> {
    return this.#options.diskVolumes;
  }

  get isEvicted(): boolean {
    return this.#isEvicted;
  }

  get identity(): PodIdentity {
    return this.#options.pod;
  }

  get ip(): string {
    return this.#options.ip;
  }

  /** The sandbox's settings other than its network. */
  get config(): PodSandboxConfig {
    return this.#options.config;
  }

  /** The sandbox ID. */
  get sandbox(): string {
    return this.#options.sandbox;
  }

  /** Returns a container's runs, newest first. */
  getRuns(name: string): readonly ContainerRun[] {
    return this.#runs.get(name) ?? [];
  }

  /** All runs that still have a log. */
  get runs(): ContainerRun[] {
    return [...this.#runs.values()].flat();
  }

  /** Takes over the runs from this Pod's previous sandbox, so that their logs stay readable. */
  adoptRuns(previous: LocalPod): void {
    for (const [name, runs] of previous.#runs) this.#runs.set(name, runs);
  }

  /** Starts a container. The outcome is reported through events. */
  start(command: StartContainerCommand): void {
    const { id, container, restartCount, files, folders = [], shared } = command;
    const { readOnly = [], hostPathChecks = [] } = command;
    const image = this.#resolveImage(command);
    if (typeof image === 'string') {
      this.#options.emit({ type: 'no-image', id, at: clusterNow(), message: image });
      return;
    }
    const run = this.#createRun(id, container, image, restartCount);
    // Containers that share volumes start in order, so that a sidecar finds the log that a server
    // creates. A real kubelet starts all of them in order, but its servers start faster.
    const isSharing = Object.keys(shared).length > 0;
    const turn = isSharing ? this.#lastSharingRun?.started : undefined;
    if (isSharing) this.#lastSharingRun = run;
    const { sharesProcesses } = this.config;
    const { targetContainerName: targetContainer } = container as EphemeralContainer;
    const mounts = { files, folders, shared, readOnly, hostPathChecks };
    run.execute(this.process, { ...mounts, sharesProcesses, targetContainer }, turn);
  }

  /** Returns the container's image, or the reason why it can't have one. */
  #resolveImage(command: StartContainerCommand): ContainerImage | string {
    const { container, loadedImage } = command;
    const { environment, images, ip, onPortsChange, mayStart } = this.#options;
    const { image: reference = '' } = container;
    const context = {
      container,
      ip,
      onPortsChange,
      hostname: this.config.hostname ?? this.identity.name,
    };
    if (loadedImage) {
      const image = images?.list().find(({ id }) => id === loadedImage);
      return images && image
        ? createLoadedImage(image, context, images)
        : `the image "${reference}" has just been removed or replaced`;
    }
    const missing = explainMissingImage(reference, environment.hasProgram, container);
    const image = findImage(reference);
    if (missing || !image || wouldRunAsRoot(container)) return missing ?? rootImageMessage;
    if (mayStart && !mayStart(command)) return consentMessage;
    return createSuppliedImage(image, context, environment);
  }

  /** Updates the mounted files of a running container. */
  refreshFiles(container: string, files: ContainerFiles): void {
    this.process.refreshFiles(container, files);
  }

  /** Stops all containers and the sandbox. */
  stop(): Promise<void> {
    return this.process.stop();
  }

  /** Returns the size of the files that the Pod keeps in memory, without waking its shim. */
  measureMemoryFiles(): number {
    const path = this.#tmpfsPath;
    const stats = path && this.process.isAlive && readOr(() => statfsSync(path), undefined);
    return stats ? (stats.blocks - stats.bfree) * stats.bsize : 0;
  }

  /** Returns where the host sees a volume that isn't among `diskVolumes`. */
  getMemoryVolumePath(name: string): string {
    return getVolumePath({ home: this.#tmpfsPath ?? this.home }, name);
  }

  /** Kills the Pod for good and deletes its own files. Its logs and the nodes' disk are kept. */
  async evict(cause: Omit<Eviction, 'at'>): Promise<void> {
    if (this.#isEvicted) return;
    this.#isEvicted = true;
    const eviction = { ...cause, at: clusterNow() };
    this.#options.emit({ type: 'evicted', uid: this.identity.uid, eviction });
    await this.stop();
    this.#options.removeVolumes();
    try {
      removeTree(this.home);
    } catch {
      // Without isolation, a stray process may still be writing. Deleting the Pod tries again.
    }
  }

  /** Removes the logs of a stopped Pod. */
  removeLogs(): void {
    for (const { log } of this.runs) log.remove();
  }

  #findTmpfs(): void {
    // Bubblewrap has one process outside the sandbox, and one inside that starts the shim.
    const [, , shim] = createTreeReader()(this.process.pid!);
    this.#tmpfsPath = shim && `/proc/${shim.pid}/root${isolatedHome}`;
  }

  #createRun(
    id: string,
    container: Container,
    image: ContainerImage,
    restartCount: number,
  ): ContainerRun {
    const { pod, logs, maxLogFileBytes: maxFileBytes, emit } = this.#options;
    const log = new LogWriter(logs.claimFile(pod, container.name, restartCount), {
      maxFileBytes,
      discard: (path) => logs.discard(path),
    });
    const run = new ContainerRun(id, container, image, log, emit);
    const [previous, ...older] = this.getRuns(container.name);
    for (const { log } of older) log.remove();
    this.#runs.set(container.name, previous ? [run, previous] : [run]);
    return run;
  }
}
