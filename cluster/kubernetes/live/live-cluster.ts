import { type Client, type RequestAttributes, seededRandom } from 'course/kit';
import type { Write } from '#kubernetes-logic';
import type { Access } from '../apiserver/access.ts';
import { apiserverParts } from '../apiserver/apiserver.ts';
import { Dispatcher } from '../apiserver/flow-control/dispatcher.ts';
import { dumpRequests } from '../apiserver/flow-control/dump-requests.ts';
import { findComponent } from '../apiserver/users.ts';
import { Cluster } from '../cluster.ts';
import type { MachineDescription } from '../components/kubelet/node-description.ts';
import { components } from '../components.ts';
import { etcdParts } from '../etcd/parts.ts';
import type { SavedLines } from '../etcd/saved/saved-state.ts';
import { EtcdUnavailableError } from '../etcd/unavailable-error.ts';
import { ApiFrontend } from '../http/api-frontend.ts';
import type { Loaders } from '../loaders.ts';
import { LoadedImages } from '../node/images/loaded-images.ts';
import { MetricsServer } from '../node/metrics/metrics-server.ts';
import type { ClusterParts, PartName } from '../parts.ts';
import { Meter } from '../prometheus/meter.ts';
import { Registry } from '../prometheus/registry.ts';
import type { ComponentGroup } from '../restartable-process.ts';
import { planAddresses } from './addresses.ts';
import { BackOffs } from './back-offs.ts';
import { ComponentSwitches, type Mistake } from './component-switches.ts';
import { getControlPlaneHealth } from './control-plane-health.ts';
import type {
  ComponentFailure,
  CoreInput,
  CoreOutput,
  CoreRequest,
  CoreResponse,
  StreamChunk,
  WriteRecord,
} from './exchange.ts';
import { formatCoreRequest, getTargetComponent } from './format-core-request.ts';
import { type Lags, lagMessages } from './lag-messages.ts';
import { LiveNode } from './live-node.ts';
import { newUuid } from './new-uuid.ts';
import { OpenStreams } from './open-streams.ts';
import { RequestRouter } from './request-router.ts';
import { SeatQueue } from './seat-queue.ts';
import { SettableClock } from './settable-clock.ts';
import { CallTap } from './tap/call-tap.ts';
import { hasActivity } from './tap/has-activity.ts';
import { WriteChecker } from './write-checker.ts';

/** Options for starting a live cluster or resuming a saved one. */
export interface LiveClusterOptions {
  /** In epoch milliseconds. */
  readonly now: number;
  /** Must differ on every start, or generated names and ids will repeat. */
  readonly seed: number;
  /** The number of nodes. */
  readonly nodes: number;
  /** Selects the cluster's IP ranges. Defaults to network 0. */
  readonly network?: number;
  /** The persisted etcd snapshot and log. */
  readonly saved: SavedLines;
  /** The serialized container runtime state, by node. */
  readonly runtimeStates: Readonly<Record<string, string>>;
  /**
   * True if the machines were shut down after the state was saved, so no container is still
   * running.
   */
  readonly rebooted: boolean;
  readonly access: Access;
  /** The host that the cluster runs on. */
  readonly machine: MachineDescription;
  /** True if Pods run as ordinary, unsandboxed processes. */
  readonly hasUnconfinedPods?: boolean;
  /** How to get isolated Pods on this computer. */
  readonly isolationAdvice?: string | null;
  /**
   * The exercises that use the learner's file instead of the reference solution. Defaults to none.
   */
  readonly learnerExercises?: readonly string[];
  readonly mistake?: Mistake | undefined;
  /** By default, watch events aren't delayed. */
  readonly lags?: Lags | undefined;
}

/** A component and the exercises that implement it. */
export interface ComponentParts {
  readonly name: string;
  readonly parts: readonly PartName[];
}

/**
 * A whole cluster as a state machine without I/O. It runs in a sandboxed process, assembled from
 * parts (one module per exercise: the learner's file or the reference solution). Clients, the disk
 * and the machines that run containers are all outside. It only advances when `exchange` is called,
 * which takes their input and returns what to send, save and execute.
 */
export class LiveCluster {
  readonly #clock: SettableClock;
  readonly #cluster: Cluster;
  readonly #nodes: readonly LiveNode[];
  readonly #loadedImages = new LoadedImages((name) =>
    this.#cluster.apiserver.caches.latest('namespaces').get('', name),
  );
  readonly #backOffs: BackOffs;
  readonly #streams = new OpenStreams();
  readonly #router: RequestRouter;
  readonly #seatQueue: SeatQueue;
  readonly #failures: ComponentFailure[] = [];
  readonly #metrics: MetricsServer;
  /** The metrics served at `/metrics`. */
  readonly #prometheus = new Registry();
  readonly #meter: Meter;
  readonly #writeChecker: WriteChecker;
  readonly #tap: CallTap;
  readonly #switches: ComponentSwitches;
  /** The writes of the current exchange. */
  readonly #written: Write[] = [];

  constructor(loadedParts: ClusterParts, options: LiveClusterOptions, loaders: Loaders = {}) {
    const { now, seed, nodes, saved, runtimeStates, rebooted, access, machine } = options;
    const { learnerExercises = [] } = options;
    const addresses = planAddresses(options.network);
    const random = seededRandom(seed);
    const clock = new SettableClock(now);
    const newUid = () => newUuid(random);
    this.#clock = clock;
    this.#meter = new Meter(this.#prometheus, now);
    this.#backOffs = new BackOffs(clock);
    this.#tap = new CallTap({ clock, written: () => this.#collectWrites() });
    this.#switches = new ComponentSwitches(
      this.#tap.attach(loadedParts, learnerExercises),
      options.mistake,
    );
    const { parts, stopped } = this.#switches;
    let reader: Client;
    this.#metrics = new MetricsServer({
      nodes: () => reader.list('nodes').items,
      pods: () => reader.list('pods').items,
    });
    const metrics = this.#metrics;
    this.#cluster = new Cluster({
      metrics,
      meter: this.#meter,
      explainsScheduling: learnerExercises.some((id) => id.startsWith('scheduler/')),
      parts,
      ...loaders,
      clock,
      seed,
      newUid,
      saved,
      access,
      users: {},
      bindings: [],
      serviceNetwork: addresses.services,
      ...(options.lags && { getEventDelivery: lagMessages(options.lags, clock) }),
    });
    reader = this.#cluster.clientOf('controllers');
    this.#nodes = Array.from({ length: nodes }, (_, index) => {
      const number = index + 1;
      const node = {
        parts,
        cluster: this.#cluster,
        clock,
        random,
        number,
        access,
        description: machine,
        loadedImages: this.#loadedImages,
        addresses,
        mayRenew: (name: string) => this.#seatQueue.mayRenew(name),
      };
      return new LiveNode({ ...node, rebooted, saved: runtimeStates[`node-${number}`] });
    });
    this.#writeChecker = new WriteChecker((name) =>
      reader.list('nodes').items.some(({ metadata }) => metadata.name === name),
    );
    const front = new ApiFrontend(this.#cluster.apiserver, {
      metrics: this.#metrics,
      scrape: () => this.#prometheus.text(),
      dumpRequests: (url): string => dumpRequests(dispatcher.waiting, url),
      hasUnconfinedPods: options.hasUnconfinedPods ?? false,
      isolationAdvice: options.isolationAdvice ?? null,
      loadedImages: this.#loadedImages,
      health: () =>
        getControlPlaneHealth(
          this.#cluster.components.filter((name) => this.#backOffs.isWaiting(name)),
          this.#cluster.etcd.running,
          stopped,
        ),
      onRequest: ({ info, internalError }) => {
        if (internalError)
          this.#recordFailure('apiserver', internalError, `${info.verb} ${info.path}`);
      },
    });
    const dispatcher = new Dispatcher({
      part: parts['apiserver/flow-control'],
      caches: this.#cluster.apiserver.caches,
      clock,
      registry: this.#prometheus,
      onError: (error) => {
        // Report only one failure during a flood of requests.
        if (this.#failures.length === 0) this.#recordFailure('apiserver', error, 'flow control');
      },
    });
    this.#seatQueue = new SeatQueue(dispatcher, front, clock);
    this.#router = new RequestRouter({
      cluster: this.#cluster,
      front,
      random,
      runId: seed,
      nodes: this.#nodes,
      hostAddress: `${addresses.podsOf(1)}.254`,
      streams: this.#streams,
      seatQueue: this.#seatQueue,
      switches: this.#switches,
      tap: this.#tap,
    });
  }

  /** The components that take turns. */
  get components(): ComponentParts[] {
    return this.#cluster.components.map((name) => ({ name, parts: partsOf(name) }));
  }

  /**
   * Applies machine events, handles requests, runs the selected components and returns the results.
   */
  exchange(input: CoreInput): CoreOutput {
    const { now, requests, announced = [], machineEvents, usage, turns, snapshot } = input;
    const { streams = true, dispatches = true } = input;
    this.#clock.set(now);
    this.#meter.set(this.#clock.now());
    if (input.loadedImages) this.#loadedImages.names = input.loadedImages;
    for (const node of this.#nodes) node.handleEvents(machineEvents[node.name] ?? []);
    // The metrics server reads Pods, which requires a quorum.
    if (this.#cluster.etcd.hasQuorum) {
      for (const report of usage ?? []) this.#metrics.record(report);
    }
    this.#seatQueue.beginExchange(requests, announced, dispatches);
    const responses = requests.flatMap((request) =>
      this.#seatQueue.serve(request, (caller) => this.#handle(request, caller)),
    );
    if (turns === 'all' || turns.length > 0) this.#runTurns(turns);
    const { rejections, seated } = this.#seatQueue.endExchange();
    const writes = this.#collectWrites().splice(0);
    const violation = this.#writeChecker.findViolation(writes);
    if (violation) this.#failures.push({ at: this.#clock.now(), ...violation });
    const chunks = streams ? this.#readStreams() : [];
    const commands = this.#nodes.map((node) => [node.name, node.takeCommands()] as const);
    const nonEmptyCommands = commands.filter(([, each]) => each.length > 0);
    const calls = this.#cluster.apiserver.calls.takeQueuedCalls();
    const callCounts = this.#tap.takeCallCounts(hasActivity(requests, writes));
    // A node's runtime state only changes with a command, a machine event or a change to its
    // images.
    const nodesWithNewImages = this.#nodes
      .filter((node) => node.hasUnsavedImages)
      .map(({ name }) => name);
    const changed = new Set([
      ...nonEmptyCommands.map(([name]) => name),
      ...Object.keys(machineEvents),
      ...nodesWithNewImages,
    ]);
    return {
      responses: [...responses, ...rejections],
      ...(seated.length > 0 && { seated }),
      chunks,
      writes: writes.map((write) => toWriteRecord(write, now)),
      failures: this.#failures.splice(0),
      log: this.#cluster.etcd.takeLog(),
      commands: Object.fromEntries(nonEmptyCommands),
      runtimeStates: Object.fromEntries(
        [...changed].map((name) => [name, this.#getNode(name).save()]),
      ),
      busy: writes.length > 0 || requests.some((request) => 'deed' in request),
      ...(callCounts.length > 0 && { callCounts }),
      ...(calls.length > 0 && { calls }),
      ...(snapshot && { snapshot: this.#cluster.etcd.snapshot() }),
    };
  }

  #collectWrites(): Write[] {
    for (const write of this.#cluster.takeWrites()) this.#written.push(write);
    return this.#written;
  }

  #readStreams(): StreamChunk[] {
    return this.#streams.read((request, error) =>
      this.#recordFailure(getTargetComponent(request), error, formatCoreRequest(request)),
    );
  }

  #getNode(name: string): LiveNode {
    return this.#nodes.find((node) => node.name === name)!;
  }

  #handle(request: CoreRequest, caller?: RequestAttributes): CoreResponse {
    try {
      return this.#router.handle(request, caller);
    } catch (error) {
      this.#recordFailure(getTargetComponent(request), error, formatCoreRequest(request));
      const message = `a cluster component failed: ${(error as Error).message}`;
      return { id: request.id, failed: message };
    }
  }

  /**
   * Runs the components, restarting any that fail and backing them off. Without a quorum, only the
   * kubelets run, because the others would all fail and still be backing off when it returns.
   */
  #runTurns(turns: CoreInput['turns']): void {
    const canRun = (name: string) =>
      !this.#switches.stopped.has(name) &&
      !this.#backOffs.isWaiting(name) &&
      (turns === 'all' || turns.includes(name));
    const failures = this.#cluster.etcd.hasQuorum
      ? this.#cluster.round((programs) =>
          programs.map((program): ComponentGroup => program.filter(({ name }) => canRun(name))),
        )
      : this.#nodes.filter(({ name }) => canRun(name)).flatMap((node) => node.syncPods());
    for (const { component, error } of failures) {
      this.#recordFailure(component, error);
      this.#backOffs.recordFailure(component);
      this.#restart(component);
    }
  }

  #restart(component: string): void {
    try {
      this.#cluster.restart(component);
    } catch (error) {
      this.#recordFailure(component, error);
    }
  }

  #recordFailure(component: string, error: unknown, request?: string): void {
    if (error instanceof EtcdUnavailableError && !this.#cluster.etcd.hasQuorum) return;
    const { stack = '', name, message } = error instanceof Error ? error : new Error(String(error));
    this.#failures.push({
      at: this.#clock.now(),
      component,
      // Only V8 includes the message in the stack.
      error: stack.includes(`: ${message}`) || !message ? stack : `${name}: ${message}\n${stack}`,
      ...(request && { request }),
    });
  }
}

function partsOf(component: string): readonly PartName[] {
  if (component === 'etcd') return etcdParts;
  return component === 'apiserver'
    ? apiserverParts
    : (findComponent(components, component)?.parts ?? []);
}

function toWriteRecord(write: Write, at: number): WriteRecord {
  const { by, verb, resource, key, revision } = write;
  const info = findComponent(components, by);
  const part = info?.partOf?.(write) ?? info?.parts[0];
  const byUser = info === undefined;
  return { at, by, verb, resource, key, revision, byUser, ...(part && { part }) };
}
