import type { Client, Clock, Container, EventRecorder, Pod, Stored } from 'course/kit';
import type {
  ContainerRuntime,
  ContainerSources,
  NodeOptions,
  PodEvent,
  PodReport,
} from '#kubernetes-logic';
import { ContainerPreparer, PodWorkers, type ProbeRunner, postReports } from '#kubernetes-logic';
import type { Component } from '../../component.ts';
import type { Caches } from '../../manager/caches.ts';
import { ImageManager } from '../../node/images/image-manager.ts';
import type { LoadedImages } from '../../node/images/loaded-images.ts';
import { AllocationManager } from '../../node/resize/allocation-manager.ts';
import type { RuntimeState } from '../../node/runtime/runtime-state.ts';
import type { ClusterParts } from '../../parts.ts';
import { EphemeralContainerManager } from './ephemeral-container-manager.ts';
import { FileRefresher } from './file-refresher.ts';
import { getNodeLabels, type MachineDescription, updateNodeInfo } from './node-description.ts';
import { listSandboxWarnings } from './sandbox-warnings.ts';

const heartbeatIntervalMs = 10_000;

type NodeHeartbeat = ClusterParts['kubelet/node-registration-heartbeat']['NodeHeartbeat'];

/** The machine information that NodeHeartbeat needs. */
export type KubeletMachineInfo = ReturnType<ConstructorParameters<NodeHeartbeat>[0]['machine']>;

/**
 * Asks a kubelet for the environment variables that a container was last started with. `uid`
 * identifies the Pod.
 */
export interface ContainerEnvQuery {
  readonly uid: string;
  readonly container: string;
}

/** What a kubelet has to tell the apiserver after a sync. */
interface SyncResult {
  readonly reports: readonly PodReport[];
  /** The Events about images and mounted files. */
  readonly notices: readonly { readonly pod: Stored<Pod>; readonly events: readonly PodEvent[] }[];
}

export interface KubeletOptions {
  readonly parts: ClusterParts;
  /** The node's name, such as `node-1`. */
  readonly node: string;
  readonly client: Client;
  readonly caches: Caches;
  readonly clock: Clock;
  readonly events: EventRecorder;
  readonly runtime: ContainerRuntime;
  readonly runProbe: ProbeRunner;
  readonly machine: () => KubeletMachineInfo;
  /**
   * For real containers: the source of their environment and files. If set, the node also rejects
   * Pods that don't fit.
   */
  readonly sources?: ContainerSources;
  /** For real containers: the runtime state that tracks the node's images and resizes. */
  readonly runtimeState?: RuntimeState;
  readonly loadedImages?: LoadedImages;
  /** Additional machine details to report in the Node. */
  readonly description?: () => MachineDescription;
  /**
   * Returns whether the apiserver's flow control admits the lease renewal and the status update
   * that goes with it. Defaults to always.
   */
  readonly mayRenew?: () => boolean;
}

/**
 * One node's kubelet, assembled from the kubelet exercises' modules (`parts`). On each `turn`, it
 * syncs the node's Pods with the container runtime, reports their status and Events, and sends a
 * heartbeat if one is due.
 */
export class Kubelet implements Component {
  readonly name: string;
  readonly #options: KubeletOptions;
  readonly #pods: PodWorkers;
  readonly #heartbeat: InstanceType<NodeHeartbeat>;
  readonly #refresher: FileRefresher | undefined;
  readonly #ephemeralContainers: EphemeralContainerManager | undefined;
  readonly #images: ImageManager | undefined;
  readonly #allocations: AllocationManager | undefined;
  #isDisconnected = false;
  #lastHeartbeatAt = Number.NEGATIVE_INFINITY;

  constructor(options: KubeletOptions) {
    const { parts, node, client, clock, runtime, runProbe, machine } = options;
    this.name = node;
    this.#options = options;
    const podParts = {
      actions: parts['kubelet/compute-pod-actions'],
      status: parts['kubelet/pod-phase-and-conditions'],
      probes: parts['kubelet/probe-worker'],
    };
    this.#images =
      options.runtimeState &&
      new ImageManager(
        parts['kubelet/image-store'],
        options.runtimeState,
        clock,
        options.loadedImages,
      );
    this.#allocations =
      options.runtimeState &&
      new AllocationManager({
        runtime,
        clock,
        state: options.runtimeState,
        allocatable: machine().capacity,
      });
    const nodeOptions: NodeOptions = {
      ...(options.sources && createNodeOptions(options.sources, machine())),
      ...(this.#images && { images: this.#images }),
    };
    const { preparer } = nodeOptions;
    this.#refresher = preparer && new FileRefresher(runtime, { ...nodeOptions, preparer }, clock);
    this.#ephemeralContainers =
      preparer && new EphemeralContainerManager(runtime, { ...nodeOptions, preparer }, clock);
    this.#pods = new PodWorkers(podParts, clock, runtime, runProbe, nodeOptions);
    this.#heartbeat = new parts['kubelet/node-registration-heartbeat'].NodeHeartbeat({
      client,
      clock,
      registerNode: true,
      reservations: {},
      machine,
      node: { metadata: { name: node, labels: getNodeLabels(node, options.description?.()) } },
    });
  }

  turn(): void {
    const { caches, client, clock, description } = this.#options;
    // Start the informer before the first poll.
    caches.of('pods');
    if (!this.#isDisconnected) caches.poll();
    const { reports, notices } = this.syncPods();
    if (this.#isDisconnected) return;
    for (const { pod, events } of notices) this.#recordEvents(pod, events);
    for (const report of reports) this.#recordEvents(report.pod, this.#takeEvents(report));
    postReports(
      client,
      reports.map((report) => this.#completeReport(report)),
    );
    if (
      clock.now() - this.#lastHeartbeatAt < heartbeatIntervalMs ||
      this.#options.mayRenew?.() === false
    )
      return;
    this.#lastHeartbeatAt = clock.now();
    this.#heartbeat.syncStatus();
    if (description)
      updateNodeInfo(client, this.name, description(), this.#images?.getNodeImages() ?? []);
    this.#heartbeat.renewLease();
  }

  /** Syncs the cached Pods with the container runtime. This doesn't need the apiserver. */
  syncPods(): SyncResult {
    const pods = this.#options.caches.of('pods');
    const boundPods = pods.list().filter(({ spec }) => spec?.nodeName === this.name);
    const nodePods = this.#allocations?.sync(boundPods) ?? boundPods;
    const pulls = nodePods.map((pod) => ({ pod, events: this.#images?.recordPulls(pod) ?? [] }));
    this.#images?.collectGarbage();
    // Wait for the cache to sync, or running Pods would be mistaken for orphans.
    const reports = pods.hasSynced() ? this.#pods.work(nodePods) : [];
    return { reports, notices: [...pulls, ...(this.#refresher?.refresh(nodePods) ?? [])] };
  }

  /**
   * Returns a container's resolved environment, or undefined if its spec already has all the
   * values.
   */
  handleQuery({ uid, container }: ContainerEnvQuery): Container['env'] {
    return this.#options.runtimeState?.find(uid)?.runs.find(({ name }) => name === container)?.env;
  }

  #takeEvents({ pod, events }: PodReport): PodEvent[] {
    const { runtime, sources } = this.#options;
    const hasNewSandbox = events.some(({ reason }) => reason === 'SandboxCreated');
    return [
      ...(sources && hasNewSandbox ? listSandboxWarnings(pod, sources) : []),
      ...events.flatMap(({ apiEvents }) => apiEvents),
      ...(runtime.takeEvents?.(pod.metadata.uid) ?? []),
      ...(this.#allocations?.takeEvents(pod) ?? []),
    ];
  }

  /** Adds the parts of the status that the exercises don't cover. */
  #completeReport(report: PodReport): PodReport {
    const status = this.#ephemeralContainers?.sync(report.pod, report.status) ?? report.status;
    return this.#allocations?.completeReport({ ...report, status }) ?? { ...report, status };
  }

  #recordEvents(pod: Stored<Pod>, events: readonly PodEvent[]): void {
    for (const { type, reason, message } of events)
      this.#options.events.event(pod, type, reason, message);
  }

  /**
   * Simulates a network partition from the apiserver. The kubelet keeps running on its cached
   * state.
   */
  disconnect(): void {
    this.#isDisconnected = true;
  }

  /** Ends the partition and relists everything, since the watches have broken. */
  reconnect(): void {
    this.#isDisconnected = false;
    this.#options.caches.poll('all');
  }
}

function createNodeOptions(
  sources: ContainerSources,
  { addresses, capacity }: KubeletMachineInfo,
): NodeOptions {
  const hostIP = addresses.find(({ type }) => type === 'InternalIP')?.address;
  const preparer = new ContainerPreparer(sources);
  return { preparer, allocatable: capacity, ...(hostIP !== undefined && { hostIP }) };
}
