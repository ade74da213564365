import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Duplex, Readable } from 'node:stream';
import type { MachineCommand, MachineEvent } from '#small-cluster';
import { builtFile } from '../../grader/hosting.ts';
import type {
  ContainerPlace,
  LogConnection,
  TerminalConnection,
} from '../kubernetes/http/pod-connection.ts';
import { clusterNow } from '../supervisor/steady-clock.ts';
import type { Disk } from './isolation/disk.ts';
import { findIsolation } from './isolation/find-isolation.ts';
import { createHostEnvironment, createIsolatedEnvironment } from './isolation/pod-environment.ts';
import { LogFolder } from './log/log-folder.ts';
import { readLog } from './log/read-log.ts';
import type { Machine, TerminalProcess, Usage } from './machine.ts';
import type { PodNetwork } from './network/pod-network.ts';
import { toNetworkPod } from './network/to-network-pod.ts';
import type { ContainerRun } from './pod/container-run.ts';
import { LocalPod } from './pod/local-pod.ts';
import { measurePods } from './pod/measure-pods.ts';
import { runProbe } from './probe/run-probe.ts';
import { attachToContainer } from './terminal/attach-to-container.ts';
import { openCommand } from './terminal/open-command.ts';

/** What a machine is made with. */
export interface MachineOptions {
  /** Its node's name. */
  readonly node: string;
  /** All its files lie below this folder, in one with the node's name. What an earlier machine left there is removed. */
  readonly folder: string;
  /** The network of the cluster, one for all its machines. */
  readonly network: PodNetwork;
  /** By which others reach it. */
  readonly address?: string;
  /** False: plain processes, as on a computer without bubblewrap. */
  readonly walls?: boolean;
  /** Where the logs lie; by default below `folder`, and gone with the machine. */
  readonly logs?: LogFolder;
  /** What `hostPath` and persistent volumes show of this computer: one folder for all machines. Absent: nothing. */
  readonly disk?: string;
  /** The size of all logs together, about. */
  readonly logBytes?: number;
}

/** Opens a machine whose Pods are processes of this computer. */
export function openMachine(options: MachineOptions): Machine {
  return new LocalMachine(options);
}

/** One file of a log is never larger than this. */
const largestPart = 5_000_000;
/** So often it looks whether a container uses more memory than it can have. */
const memoryWatchMs = 500;

class LocalMachine implements Machine {
  onNews = (): void => {};
  readonly #address: string | undefined;
  readonly #folder: string;
  readonly #walls: boolean;
  readonly #network: PodNetwork;
  readonly #logs: LogFolder;
  readonly #disk: Disk | undefined;
  readonly #logBytes: number;
  readonly #program = builtFile('pod.cjs');
  readonly #pods = new Map<string, LocalPod>();
  /** The sandboxes that did not start, by the uid of their Pod. */
  readonly #failed = new Map<string, Order<'run-sandbox'>>();
  readonly #watch = setInterval(() => this.#endGreedy(), memoryWatchMs).unref();
  #news: MachineEvent[] = [];

  constructor(options: MachineOptions) {
    const {
      node,
      folder,
      network,
      walls = findIsolation().isAvailable,
      logBytes = 100_000_000,
    } = options;
    this.#folder = join(folder, node);
    this.#walls = walls;
    this.#address = options.address;
    this.#network = network;
    this.#logBytes = logBytes;
    rmSync(this.#folder, { recursive: true, force: true });
    mkdirSync(this.#folder, { recursive: true });
    this.#logs = options.logs ?? new LogFolder(join(this.#folder, 'logs'));
    this.#disk =
      options.disk === undefined ? undefined : { folder: options.disk, logs: this.#logs.path };
  }

  carryOut(orders: readonly MachineCommand[]): void {
    for (const order of orders)
      try {
        this.#carryOut(order);
      } catch (error) {
        // The disk is full, say. Then a container does not start, and the kubelet tries it again.
        if (order.do === 'run-sandbox') this.#failed.set(order.pod.uid, order);
        if (order.do === 'start-container') this.#tellNoStart(order.id, (error as Error).message);
      }
  }

  takeEvents(): MachineEvent[] {
    const news = this.#news;
    this.#news = [];
    return news;
  }

  async readLog({ at, previous, ...wish }: LogConnection): Promise<Readable> {
    const run = this.#pods.get(at.uid)?.getRuns(at.container)[previous ? 1 : 0];
    // The words of a kubelet.
    if (!run)
      throw new Error(
        `${previous ? 'previous terminated ' : ''}container "${at.container}" in pod "${at.pod}" not found`,
      );
    return readLog(run.log, wish);
  }

  async openTerminal(connection: TerminalConnection): Promise<TerminalProcess> {
    const { pod, run } = this.#find(connection.at);
    if (connection.to === 'attach') return attachToContainer(run, run.running!);
    return openCommand(pod.process, run, connection);
  }

  async dialPort(uid: string, port: number): Promise<Duplex> {
    const pod = this.#pods.get(uid);
    if (!pod) throw new Error(`there is no Pod ${uid} on this machine`);
    return pod.process.dial(port);
  }

  async usage(): Promise<ReadonlyMap<string, Usage>> {
    return measurePods([...this.#pods.values()]);
  }

  async close(): Promise<void> {
    clearInterval(this.#watch);
    await Promise.all(Array.from(this.#pods.keys(), (uid) => this.#removePod(uid)));
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #carryOut(order: MachineCommand): void {
    if (order.do === 'run-sandbox') this.#runSandbox(order);
    else if (order.do === 'start-container') this.#startContainer(order);
    else if (order.do === 'refresh-files') this.#refreshFiles(order);
    else if (order.do === 'stop-container') this.#run(order.id)?.stop(order.gracePeriodSeconds);
    else if (order.do === 'stop-sandbox') this.#stopSandbox(order.sandbox);
    else if (order.do === 'remove-pod') this.#removePod(order.uid);
    else this.#probe(order);
  }

  #runSandbox({ sandbox, pod, ip, ...config }: Omit<Order<'run-sandbox'>, 'do'>): void {
    const before = this.#pods.get(pod.uid);
    const home = join(this.#folder, 'pods', pod.uid);
    const { hostname = pod.name } = config;
    const disk = config.disk && this.#disk;
    const next = new LocalPod({
      sandbox,
      pod,
      ip,
      config,
      program: this.#program,
      environment: this.#walls
        ? createIsolatedEnvironment(hostname, disk)
        : createHostEnvironment(
            hostname,
            { home, ...(disk && { disk: disk.folder }) },
            this.#program,
          ),
      logs: this.#logs,
      maxLogFileBytes: () => this.#partBytes(),
      onConnection: (door, stream) => this.#network.handleConnection(pod.uid, door, stream),
      onDatagrams: (door, socket) => this.#network.handleDatagrams(pod.uid, door, socket),
      emit: (news) => this.#tell(news),
    });
    if (before) {
      next.adoptRuns(before);
      before.stop();
    }
    this.#pods.set(pod.uid, next);
    this.#network.join(toNetworkPod(next, this.#walls, this.#address));
  }

  #startContainer(order: Order<'start-container'>): void {
    const failed = this.#failed.get(order.pod.uid);
    if (failed) this.#runSandbox(failed);
    this.#failed.delete(order.pod.uid);
    const before = this.#pods.get(order.pod.uid);
    // Somebody in the Pod has killed its sandbox: containers can start in a new one.
    if (before && !before.process.isAlive)
      this.#runSandbox({ ...order, ip: before.ip, ...before.config });
    const pod = this.#pods.get(order.pod.uid);
    if (pod) {
      pod.start(order);
      this.#network.join(toNetworkPod(pod, this.#walls, this.#address));
      return;
    }
    this.#tellNoStart(order.id, `the Pod's sandbox ${order.sandbox} isn't running`);
  }

  #refreshFiles({ id, files, folders }: Order<'refresh-files'>): void {
    for (const pod of this.#pods.values()) {
      const run = pod.runs.find((each) => each.id === id);
      if (run) pod.refreshFiles(run.container.name, { files, ...(folders && { folders }) });
    }
  }

  #tellNoStart(id: string, message: string): void {
    const ended = { news: 'ended', id, at: clusterNow(), exitCode: 128 } as const;
    this.#tell({ ...ended, reason: 'StartError', message });
  }

  #stopSandbox(sandbox: string): void {
    const pod = [...this.#pods.values()].find((each) => each.sandbox === sandbox);
    if (!pod) return;
    this.#network.leave(pod.identity.uid);
    pod.stop();
  }

  async #removePod(uid: string): Promise<void> {
    this.#failed.delete(uid);
    const pod = this.#pods.get(uid);
    if (!pod) return;
    this.#pods.delete(uid);
    this.#network.leave(uid);
    await pod.stop();
    pod.removeLogs();
    rmSync(join(this.#folder, 'pods', uid), { recursive: true, force: true });
  }

  async #probe({ question, container, probe, ports }: Order<'probe'>): Promise<void> {
    const answer = { news: 'answered', question } as const;
    try {
      const { pod, run } = this.#findRun(container);
      const dialOther = (address: string, port: number) =>
        this.#network.dial(pod.identity.uid, address, port);
      await runProbe({ pod: pod.process, ip: pod.ip, run, ports, dialOther }, probe);
      this.#tell({ ...answer, result: 'success', message: '' });
    } catch (error) {
      this.#tell({ ...answer, result: 'failure', message: (error as Error).message });
    }
  }

  /** Looks for containers with more memory than their limit, and ends them as the kernel would. */
  #endGreedy(): void {
    const limited = [...this.#pods.values()].filter(({ runs }) =>
      runs.some((run) => run.running && run.memoryLimit < Infinity),
    );
    if (limited.length === 0) return;
    for (const [id, { memoryBytes }] of measurePods(limited)) {
      const run = this.#run(id);
      if (run && memoryBytes > run.memoryLimit) run.kill('OOMKilled');
    }
  }

  #partBytes(): number {
    const logs = [...this.#pods.values()].reduce((sum, { runs }) => sum + runs.length, 0);
    return Math.min(largestPart, this.#logBytes / (2 * logs));
  }

  #find({ uid, container }: ContainerPlace): { pod: LocalPod; run: ContainerRun } {
    const pod = this.#pods.get(uid);
    const run = pod?.getRuns(container)[0];
    // The words of a kubelet.
    if (!pod || !run?.running) throw new Error(`container not found ("${container}")`);
    return { pod, run };
  }

  #findRun(id: string): { pod: LocalPod; run: ContainerRun } {
    for (const pod of this.#pods.values())
      for (const run of pod.runs) if (run.id === id && run.running) return { pod, run };
    throw new Error("the container isn't running");
  }

  #run(id: string): ContainerRun | undefined {
    return [...this.#pods.values()].flatMap(({ runs }) => runs).find((run) => run.id === id);
  }

  #tell(news: MachineEvent): void {
    this.#news.push(news);
    this.onNews();
  }
}

type Order<Do extends MachineCommand['do']> = Extract<MachineCommand, { do: Do }>;
