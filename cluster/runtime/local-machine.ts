import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Duplex, Readable } from 'node:stream';
import { badRequest } from 'course/kit';
import {
  type MachineCommand,
  type MachineEvent,
  mountFailurePrefix,
  type PodSandboxConfig,
} from '#kubernetes-logic';
import { removeTree } from '../../platform/index.ts';
import type {
  ContainerLocation,
  LogConnection,
  TerminalConnection,
} from '../kubernetes/http/pod-connection.ts';
import { clusterNow } from '../supervisor/steady-clock.ts';
import type { ClusterImages } from './image-store/cluster-images.ts';
import type { Disk } from './isolation/disk.ts';
import { EmptyDirs, linkEmptyDirs } from './isolation/empty-dirs.ts';
import { findIsolation } from './isolation/find-isolation.ts';
import { canMountHostFolders } from './isolation/host-folders.ts';
import { isolatedHome } from './isolation/pod-command.ts';
import { createHostEnvironment, createIsolatedEnvironment } from './isolation/pod-environment.ts';
import { PodPrograms } from './isolation/pod-programs.ts';
import { LogFolder } from './log/log-folder.ts';
import { readLog } from './log/read-log.ts';
import type { Machine, TerminalProcess, Usage } from './machine.ts';
import type { PodNetwork } from './network/pod-network.ts';
import { toNetworkPod } from './network/to-network-pod.ts';
import type { ContainerRun } from './pod/container-run.ts';
import { DiskMonitor } from './pod/disk-monitor.ts';
import { enforceFileLimit, pollFileLimit } from './pod/file-limits.ts';
import { LocalPod, type PodOptions } from './pod/local-pod.ts';
import { measurePods } from './pod/measure-pods.ts';
import { enforceMemoryLimits, updateMemoryLimit } from './pod/memory-limits.ts';
import { stopContainers } from './pod/stop-containers.ts';
import { runHook, runProbe } from './probe/run-probe.ts';
import { getVolumePath } from './shim/rootfs/pod-layout.ts';
import { attachToContainer } from './terminal/attach-to-container.ts';
import { execInContainer } from './terminal/exec-in-container.ts';

export interface MachineOptions {
  /** The name of the machine's node. */
  readonly node: string;
  /**
   * The machine stores its files in a subdirectory named after the node, and first removes anything
   * left there.
   */
  readonly folder: string;
  /** The Pod network, shared by all of the cluster's machines. */
  readonly network: PodNetwork;
  /** The node's IP address. */
  readonly address?: string;
  /** If false, Pods run as ordinary processes, as they do on a host without bubblewrap. */
  readonly isolated?: boolean;
  /** Decides which containers may start if Pods aren't isolated. By default, all may. */
  readonly mayStart?: PodOptions['mayStart'];
  /** Where logs are stored. By default they're under `folder` and are deleted with the machine. */
  readonly logs?: LogFolder;
  /** Where `emptyDir` volumes are stored, with the same default. */
  readonly emptyDirs?: EmptyDirs;
  /**
   * The host directory that backs `hostPath` and persistent volumes, shared by all machines.
   * Without it, they expose nothing of the host.
   */
  readonly disk?: string;
  /** Watches the disks that hold `folder` and `disk`. Shared by all machines. */
  readonly diskMonitor?: DiskMonitor;
  /** The loaded images, shared by all machines. Only isolated Pods can run them. */
  readonly images?: ClusterImages | undefined;
  /** The approximate size limit for all logs combined. */
  readonly logBytes?: number;
}

/**
 * Creates a machine, which runs one node's Pods as processes on this host. The kubelet's runtime
 * sends it commands through `execute`, and collects the results as events through `takeEvents`.
 * Logs, exec and port forwarding are direct calls.
 */
export function openMachine(options: MachineOptions): Machine {
  return new LocalMachine(options);
}

const maxLogFileBytes = 5_000_000;
/** How often the memory of containers, and of their files, is checked against its limits. */
const memoryCheckIntervalMs = 500;
const diskPressureMessage = `${mountFailurePrefix}: The node had condition: [DiskPressure]. A Pod with this container was evicted for filling the disk. Delete that Pod's volume or its files, or free up space on this computer.`;

class LocalMachine implements Machine {
  onEvents = (): void => {};
  readonly #address: string | undefined;
  readonly #folder: string;
  readonly #isolated: boolean;
  readonly #mayStart: PodOptions['mayStart'];
  readonly #network: PodNetwork;
  readonly #logs: LogFolder;
  readonly #emptyDirs: EmptyDirs;
  readonly #disk: Disk | undefined;
  readonly #diskMonitor: DiskMonitor;
  readonly #images: ClusterImages | undefined;
  readonly #logBytes: number;
  readonly #programs: PodPrograms;
  readonly #pods = new Map<string, LocalPod>();
  /** Sandboxes that failed to start, by Pod UID. */
  readonly #failedSandboxes = new Map<string, CommandOf<'run-sandbox'>>();
  readonly #memoryTimer = setInterval(() => {
    enforceMemoryLimits([...this.#pods.values()]);
    for (const pod of this.#pods.values()) pollFileLimit(pod);
  }, memoryCheckIntervalMs).unref();
  #events: MachineEvent[] = [];
  #isShuttingDown = false;

  constructor(options: MachineOptions) {
    const {
      node,
      folder,
      network,
      isolated = findIsolation().isAvailable,
      logBytes = 100_000_000,
    } = options;
    this.#folder = join(folder, node);
    this.#programs = new PodPrograms(this.#folder);
    this.#isolated = isolated;
    this.#mayStart = isolated ? undefined : options.mayStart;
    this.#address = options.address;
    this.#network = network;
    this.#images = options.images;
    this.#logBytes = logBytes;
    removeTree(this.#folder);
    mkdirSync(this.#folder, { recursive: true });
    this.#logs = options.logs ?? new LogFolder(join(this.#folder, 'logs'));
    this.#emptyDirs = options.emptyDirs ?? new EmptyDirs(join(this.#folder, 'volumes'));
    this.#disk =
      options.disk === undefined ? undefined : { folder: options.disk, logs: this.#logs.path };
    this.#diskMonitor = options.diskMonitor ?? new DiskMonitor([folder, options.disk ?? folder]);
  }

  execute(commands: readonly MachineCommand[]): void {
    if (this.#isShuttingDown) return;
    for (const command of commands) {
      try {
        this.#executeOne(command);
      } catch (error) {
        // This can happen when the disk is full, for example. The container fails to start, and the
        // kubelet retries.
        if (command.type === 'run-sandbox') this.#failedSandboxes.set(command.pod.uid, command);
        if (command.type === 'start-container')
          this.#emitStartError(command.id, (error as Error).message);
      }
    }
  }

  takeEvents(): MachineEvent[] {
    const events = this.#events;
    this.#events = [];
    return events;
  }

  async readLog({ at, previous, ...logOptions }: LogConnection): Promise<Readable> {
    const runs = this.#pods.get(at.uid)?.getRuns(at.container) ?? [];
    const logs = [...runs.map(({ log }) => log), ...this.#logs.findInherited(at.uid, at.container)];
    const log = logs[previous ? 1 : 0];
    // Matches the kubelet's message.
    if (!log)
      throw badRequest(
        `${previous ? 'previous terminated ' : ''}container "${at.container}" in pod "${at.pod}" not found`,
      );
    return readLog(log, logOptions);
  }

  async openTerminal(connection: TerminalConnection): Promise<TerminalProcess> {
    const { pod, run } = this.#findContainer(connection.at);
    if (connection.to === 'attach') return attachToContainer(run, run.running!);
    return execInContainer(pod.process, run, connection);
  }

  async dialPort(uid: string, port: number): Promise<Duplex> {
    const pod = this.#pods.get(uid);
    if (!pod) throw new Error(`there is no Pod ${uid} on this machine`);
    return pod.process.dial(port, undefined, '127.0.0.1');
  }

  async usage(): Promise<ReadonlyMap<string, Usage>> {
    return measurePods([...this.#pods.values()]);
  }

  shutDown(gracePeriodSeconds: number, signal?: AbortSignal): Promise<string[]> {
    this.#isShuttingDown = true;
    return stopContainers([...this.#pods.values()], gracePeriodSeconds, signal);
  }

  async close(): Promise<void> {
    clearInterval(this.#memoryTimer);
    await Promise.all(Array.from(this.#pods.keys(), (uid) => this.#releasePod(uid)));
    removeTree(this.#folder);
  }

  #executeOne(command: MachineCommand): void {
    if (command.type === 'run-sandbox') this.#runSandbox(command);
    else if (command.type === 'start-container') this.#startContainer(command);
    else if (command.type === 'refresh-files') this.#refreshFiles(command);
    else if (command.type === 'resize-container') this.#resizeContainer(command);
    else if (command.type === 'stop-container')
      this.#getRun(command.id)?.stop(command.gracePeriodSeconds);
    else if (command.type === 'stop-sandbox') this.#stopSandbox(command.sandbox);
    else if (command.type === 'remove-pod') this.#removePod(command.uid);
    else this.#probe(command);
  }

  #runSandbox({ sandbox, pod, ip, ...config }: Omit<CommandOf<'run-sandbox'>, 'type'>): void {
    const previous = this.#pods.get(pod.uid);
    const home = join(this.#folder, 'pods', pod.uid);
    const { hostname = pod.name } = config;
    const disk = config.disk && this.#disk;
    const images = this.#images && { roots: this.#images.folder, scratch: home };
    const diskVolumes = this.#openDiskVolumes(pod.uid, config);
    const volumes = Array.from(diskVolumes, ([name, source]) => ({
      source,
      target: getVolumePath({ home: this.#isolated ? isolatedHome : home }, name),
    }));
    if (!this.#isolated) linkEmptyDirs(volumes);
    const programs = this.#programs.install();
    const next = new LocalPod({
      sandbox,
      pod,
      ip,
      config,
      home,
      diskVolumes,
      removeVolumes: () => {
        // The kubelet wouldn't hear of the eviction, and would restart the Pod without its data.
        if (!this.#isShuttingDown) this.#emptyDirs.removePod(pod.uid);
      },
      isolated: this.#isolated,
      program: programs.program,
      environment: this.#isolated
        ? createIsolatedEnvironment(hostname, { disk, volumes, images })
        : createHostEnvironment(hostname, { home, ...(disk && { disk: disk.folder }) }, programs),
      images: this.#images,
      mayStart: this.#mayStart,
      logs: this.#logs,
      maxLogFileBytes: () => this.#getLogFileLimit(),
      onConnection: (endpoint, stream) => this.#network.handleConnection(pod.uid, endpoint, stream),
      onDatagrams: (endpoint, socket) => this.#network.handleDatagrams(pod.uid, endpoint, socket),
      onPortsChange: () => {
        if (next.process.isAlive)
          this.#network.join(toNetworkPod(next, this.#isolated, this.#address));
      },
      emit: (event) => {
        // A fast writer may finish, or run out of space and fail, between two checks.
        if (event.type === 'ended' && next.process.isAlive) {
          enforceFileLimit(next);
          if (event.exitCode !== 0) this.#diskMonitor.check();
        }
        this.#emit(event);
      },
    });
    if (previous) {
      next.adoptRuns(previous);
      previous.stop();
    }
    this.#pods.set(pod.uid, next);
    this.#network.join(toNetworkPod(next, this.#isolated, this.#address));
  }

  #openDiskVolumes(uid: string, { emptyDirs = [] }: PodSandboxConfig): Map<string, string> {
    const names = emptyDirs.filter(({ isInMemory }) => !isInMemory).map(({ name }) => name);
    // Where they can't be mounted, the shim creates them in memory.
    if (names.length > 0 && this.#isolated && !canMountHostFolders()) return new Map();
    const mode = this.#isolated ? 0o777 : 0o755;
    return new Map(names.map((name) => [name, this.#emptyDirs.open(uid, name, mode)]));
  }

  #startContainer(command: CommandOf<'start-container'>): void {
    const failed = this.#failedSandboxes.get(command.pod.uid);
    if (failed) this.#runSandbox(failed);
    this.#failedSandboxes.delete(command.pod.uid);
    const previous = this.#pods.get(command.pod.uid);
    const volumes = this.#listWritableVolumes(command);
    if (previous?.isEvicted) throw new Error('the Pod was evicted');
    if (volumes.length > 0 && this.#diskMonitor.mustWait(command.container))
      throw new Error(diskPressureMessage);
    // Something killed the Pod's sandbox, so start a new one for the container.
    if (previous && !previous.process.isAlive)
      this.#runSandbox({ ...command, ip: previous.ip, ...previous.config });
    const pod = this.#pods.get(command.pod.uid);
    if (pod) {
      this.#diskMonitor.watch(pod, volumes);
      pod.start(command);
      this.#network.join(toNetworkPod(pod, this.#isolated, this.#address));
      return;
    }
    this.#emitStartError(command.id, `the Pod's sandbox ${command.sandbox} isn't running`);
  }

  /** Returns the directories on the nodes' disk that a container can write to. */
  #listWritableVolumes({ shared, readOnly = [] }: CommandOf<'start-container'>): string[] {
    const disk = this.#disk;
    if (!disk) return [];
    return Object.entries(shared)
      .filter(([mountPath, source]) => source.startsWith('/') && !readOnly.includes(mountPath))
      .map(([, source]) => resolve(disk.folder, `.${source}`));
  }

  #refreshFiles({ id, files, folders }: CommandOf<'refresh-files'>): void {
    for (const pod of this.#pods.values()) {
      const run = pod.runs.find((each) => each.id === id);
      if (run) pod.refreshFiles(run.container.name, { files, ...(folders && { folders }) });
    }
  }

  #emitStartError(id: string, message: string): void {
    const ended = { type: 'ended', id, at: clusterNow(), exitCode: 128 } as const;
    this.#emit({ ...ended, reason: 'StartError', message });
  }

  #stopSandbox(sandbox: string): void {
    const pod = [...this.#pods.values()].find((each) => each.sandbox === sandbox);
    if (!pod) return;
    this.#network.leave(pod.identity.uid);
    pod.stop();
  }

  async #removePod(uid: string): Promise<void> {
    this.#failedSandboxes.delete(uid);
    this.#logs.forgetPod(uid);
    const pod = this.#pods.get(uid);
    await this.#releasePod(uid);
    pod?.removeLogs();
    this.#emptyDirs.removePod(uid);
  }

  /** Stops a Pod and deletes only what a reboot would lose. */
  async #releasePod(uid: string): Promise<void> {
    const pod = this.#pods.get(uid);
    if (!pod) return;
    this.#pods.delete(uid);
    this.#network.leave(uid);
    await pod.stop();
    for (const { log } of pod.runs) log.close();
    removeTree(pod.home);
  }

  async #probe({ probeId, probeType, container, probe, ports }: CommandOf<'probe'>): Promise<void> {
    const result = { type: 'probe-result', probeId } as const;
    try {
      const { pod, run } = this.#findRun(container);
      const dialOther = (address: string, port: number) =>
        this.#network.dial(pod.identity.uid, address, port);
      const target = { pod: pod.process, ip: pod.ip, run, ports, dialOther };
      const isHook = probeType === 'postStart' || probeType === 'preStop';
      const warning = await (isHook ? runHook : runProbe)(target, probe);
      this.#emit({ ...result, result: 'success', message: warning ?? '' });
    } catch (error) {
      this.#emit({ ...result, result: 'failure', message: (error as Error).message });
    }
  }

  #resizeContainer({ id, resources }: CommandOf<'resize-container'>): void {
    const { pod, run } = this.#findRun(id);
    const error = updateMemoryLimit(pod, run, resources);
    this.#emit({ type: 'resized', id, resources, ...(error && { error }) });
  }

  #getLogFileLimit(): number {
    const logs = [...this.#pods.values()].reduce((sum, { runs }) => sum + runs.length, 0);
    return Math.min(maxLogFileBytes, this.#logBytes / (2 * logs));
  }

  #findContainer({ uid, container }: ContainerLocation): { pod: LocalPod; run: ContainerRun } {
    const pod = this.#pods.get(uid);
    const run = pod?.getRuns(container)[0];
    // Matches the kubelet's message.
    if (!pod || !run?.running) throw new Error(`container not found ("${container}")`);
    return { pod, run };
  }

  #findRun(id: string): { pod: LocalPod; run: ContainerRun } {
    for (const pod of this.#pods.values()) {
      for (const run of pod.runs) {
        if (run.id === id && run.running) return { pod, run };
      }
    }
    throw new Error("the container isn't running");
  }

  #getRun(id: string): ContainerRun | undefined {
    return [...this.#pods.values()].flatMap(({ runs }) => runs).find((run) => run.id === id);
  }

  #emit(event: MachineEvent): void {
    if (this.#isShuttingDown) return;
    this.#events.push(event);
    this.onEvents();
  }
}

type CommandOf<Type extends MachineCommand['type']> = Extract<MachineCommand, { type: Type }>;
