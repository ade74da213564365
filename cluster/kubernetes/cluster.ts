import {
  type Client,
  type Clock,
  type ClusterRoleBinding,
  type EventRecorder,
  type Random,
  seededRandom,
} from 'course/kit';
import type { Write } from '#kubernetes-logic';
import type { Access } from './apiserver/access.ts';
import { ApiServer } from './apiserver/apiserver.ts';
import { isNoSpaceError, translateNoSpace } from './apiserver/storage-quota.ts';
import { findComponent, type UsersByToken } from './apiserver/users.ts';
import type { ComponentDefinition, ControllerDefinition } from './component.ts';
import { KubeScheduler } from './components/scheduler/kube-scheduler.ts';
import { components } from './components.ts';
import { EtcdCluster } from './etcd/etcd-cluster.ts';
import type { SavedLines } from './etcd/saved/saved-state.ts';
import { defaultQuotaBytes } from './etcd/space-quota.ts';
import { ClusterEventRecorder } from './events/event-recorder.ts';
import { narrateWrites, type WriteNarration } from './events/narrate-writes.ts';
import type { WriteOptions } from './http/api-backend.ts';
import type { Loaders } from './loaders.ts';
import { Caches, type EventDelivery } from './manager/caches.ts';
import { type ManagerContext, startControllers } from './manager/controller-manager.ts';
import { ObjectPool } from './manager/object-pool.ts';
import { OperatorRunner } from './manager/operator-runner.ts';
import { type Metrics, noMetrics } from './node/metrics/metrics-server.ts';
import type { ClusterParts } from './parts.ts';
import {
  instrumentEtcd,
  registerDatabaseSize,
  registerObjectCounts,
} from './prometheus/etcd-metrics.ts';
import type { Meter } from './prometheus/meter.ts';
import { type MeasureQueue, measureQueues } from './prometheus/queue-metrics.ts';
import {
  type ComponentGroup,
  RestartableProcess,
  type StartComponents,
} from './restartable-process.ts';

/** The interval of etcd's Raft ticks. */
const tickMs = 100;

/** An error that a component threw during its turn. */
export interface Failure {
  readonly component: string;
  readonly error: unknown;
}

export interface ClusterOptions extends Loaders {
  readonly parts: ClusterParts;
  readonly clock: Clock;
  /** Seeds all randomness: generated names, tie-breaking and elections. */
  readonly seed: number;
  /** Returns a UID that has never been used. */
  readonly newUid: () => string;
  /** Users other than components, by token. `bindings` grants them their initial roles. */
  readonly users: UsersByToken;
  readonly bindings: readonly ClusterRoleBinding[];
  /** How external clients authenticate. If absent, there is no external access. */
  readonly access?: Access;
  /** The state saved by a previous etcd. If absent, etcd starts empty and isn't persisted. */
  readonly saved?: SavedLines;
  /** The Service CIDR. Defaults to `10.96.0.0/16`. */
  readonly serviceNetwork?: string;
  /**
   * If false, leaves out operators and the components that no exercise implements. Defaults to
   * true.
   */
  readonly includeBuiltIns?: boolean;
  /** The resource usage of nodes and Pods. If absent, nothing is measured. */
  readonly metrics?: Metrics;
  /** Collects the metrics for `/metrics`. If absent, there are none. */
  readonly meter?: Meter;
  /** Whether the scheduler reports the numbers behind its decisions. Defaults to false. */
  readonly explainsScheduling?: boolean;
  /** Controls how watch events are delivered to a component. By default they arrive immediately. */
  readonly getEventDelivery?: (name: string) => EventDelivery;
}

/**
 * A control plane built from exercise modules: etcd, the apiserver, the controllers and the
 * scheduler. Nodes join it separately. Nothing runs until the caller invokes `round`.
 */
export class Cluster {
  readonly etcd: EtcdCluster;
  readonly #options: Omit<ClusterOptions, 'saved'>;
  readonly apiserver: ApiServer;
  readonly #components: readonly ComponentDefinition[];
  readonly #nodes: Pick<RestartableProcess, 'components' | 'restart'>[] = [];
  readonly #controlPlane: readonly RestartableProcess[];
  readonly #objectPool = new ObjectPool();
  readonly #measureQueue: MeasureQueue | undefined;
  #tickedAt: number;
  #hadAlarm = false;

  constructor({ saved, ...options }: ClusterOptions) {
    const { parts, clock, seed, meter } = options;
    const random = seededRandom(seed);
    this.#options = options;
    this.#tickedAt = clock.now();
    // etcd gets its own random source, so that its activity doesn't change the names that others
    // generate.
    this.etcd = new EtcdCluster(parts, clock, seededRandom(seed), saved);
    this.#components = chooseComponents(options);
    this.apiserver = new ApiServer({
      ...options,
      components: this.#components,
      random,
      etcd: translateNoSpace(meter ? instrumentEtcd(this.etcd, meter) : this.etcd),
      objectPool: this.#objectPool,
    });
    // The apiserver writes as it starts, and a full cluster must still open.
    this.etcd.quota.bytes = defaultQuotaBytes;
    if (meter) {
      registerObjectCounts(this.etcd, this.apiserver.catalog, meter);
      registerDatabaseSize(this.etcd, meter);
    }
    this.#measureQueue = meter && measureQueues(meter);
    this.#controlPlane = [
      this.#start('controllers', (caches) => startControllers(this.#createManagerContext(caches))),
      ...listControllers(this.#components).flatMap((definition) => this.#startOperator(definition)),
      this.#start('scheduler', (caches) => [this.#startScheduler(caches, random)]),
    ];
  }

  /** Returns an apiserver client that acts as this component, node or user. */
  clientOf(name: string, options?: Pick<WriteOptions, 'dryRun'>): Client {
    return this.apiserver.clientOf(name, options);
  }

  /** Creates a new set of informer caches for a component. */
  cachesOf(name: string): Caches {
    const { parts, clock, getEventDelivery } = this.#options;
    const part = parts['controllers/informer-workqueue'];
    return new Caches(part, this.clientOf(name), clock, this.#objectPool, getEventDelivery?.(name));
  }

  /** Creates an EventRecorder for a component. */
  eventsOf(name: string): EventRecorder {
    return new ClusterEventRecorder(name, this.clientOf(name), this.#options.clock);
  }

  /** The names of all components that get a turn. */
  get components(): string[] {
    const processes = [...this.#nodes, ...this.#controlPlane].flatMap(
      ({ components: members }) => members,
    );
    return ['etcd', 'apiserver', ...processes.map(({ name }) => name)];
  }

  /** Adds a node's components, which get a turn in every round from now on. */
  join(node: ComponentGroup): void {
    this.#nodes.push({ components: node, restart: () => {} });
  }

  /** Like `join`, but for components that can be restarted. */
  joinRestartable(name: string, start: StartComponents): void {
    this.#nodes.push(this.#start(name, start));
  }

  /** Forwards an external query to a component. Rethrows any error from its code. */
  queryComponent(component: string, query: unknown): unknown {
    const target = [...this.#controlPlane, ...this.#nodes]
      .flatMap(({ components: members }) => members)
      .find(({ name }) => name === component);
    if (!target?.handleQuery) throw new Error(`no ${component} is available to handle queries`);
    return target.handleQuery(query);
  }

  /** Restarts the simulated process that contains this component. */
  restart(component: string): void {
    const containsComponent = ({ components }: Pick<RestartableProcess, 'components'>) =>
      components.some(({ name }) => name === component);
    [...this.#nodes, ...this.#controlPlane].find(containsComponent)?.restart();
  }

  /**
   * Gives each component one turn, with the processes in the order that `arrange` returns. A
   * component that throws doesn't stop the others. Returns the failures, except for those that a
   * full etcd caused.
   */
  round(
    arrange = (processes: readonly ComponentGroup[]): readonly ComponentGroup[] => processes,
  ): Failure[] {
    this.#restartAfterAlarm();
    const failures: Failure[] = [];
    const etcd = { name: 'etcd', turn: () => this.#tickEtcd() };
    const processes = arrange(
      [...this.#nodes, ...this.#controlPlane].map((each) => each.components),
    );
    for (const component of [etcd, this.apiserver, ...processes.flat()]) {
      try {
        component.turn();
      } catch (error) {
        if (!isNoSpaceError(error)) failures.push({ component: component.name, error });
      }
    }
    return failures;
  }

  /**
   * Restarts the controllers and the scheduler once etcd accepts writes again, so that they don't
   * wait for long back-offs. The real ones restart too, because they can't renew their Leases.
   */
  #restartAfterAlarm(): void {
    const hasAlarm = this.etcd.quota.alarms.size > 0;
    if (this.#hadAlarm && !hasAlarm) {
      for (const each of this.#controlPlane) each.restart();
    }
    this.#hadAlarm = hasAlarm;
  }

  #start(name: string, start: StartComponents): RestartableProcess {
    return new RestartableProcess(() => this.cachesOf(name), start);
  }

  /** Returns an empty array if the controller isn't an operator. */
  #startOperator(definition: ControllerDefinition): RestartableProcess[] {
    const { name, operates } = definition;
    if (!operates) return [];
    return [
      this.#start(name, (caches) => [
        new OperatorRunner(definition, operates, this.#createManagerContext(caches)),
      ]),
    ];
  }

  #createManagerContext(caches: Caches): ManagerContext {
    const { parts, clock, metrics = noMetrics } = this.#options;
    return {
      parts,
      clock,
      metrics,
      measureQueue: this.#measureQueue,
      caches,
      controllers: listControllers(this.#components).filter(({ operates }) => !operates),
      clientOf: (name) => this.clientOf(name),
      eventsOf: (name) => this.eventsOf(name),
      discover: () => this.apiserver.catalog.customResources.stored(),
    };
  }

  #startScheduler(caches: Caches, random: Random): KubeScheduler {
    const { parts, clock, loadCel, explainsScheduling = false } = this.#options;
    return new KubeScheduler({
      explains: explainsScheduling,
      loadCel,
      parts,
      clock,
      random,
      caches,
      client: this.clientOf('scheduler'),
      events: this.eventsOf('scheduler'),
    });
  }

  /**
   * Drives etcd's heartbeats, elections and lease expiry. Catches up by at most one second at a
   * time, because more ticks would change nothing.
   */
  #tickEtcd(): void {
    const now = this.#options.clock.now();
    const ticks = Math.min(10, Math.floor((now - this.#tickedAt) / tickMs));
    if (ticks > 0) this.#tickedAt = now;
    for (let tick = 0; tick < ticks; tick++) this.etcd.tick();
    this.etcd.expireLeases();
  }

  /** Returns the writes since the last call. */
  takeWrites(): Write[] {
    return this.apiserver.takeWrites();
  }

  /** Describes writes in sentences, for the learner. */
  narrate(writes: readonly Write[]): WriteNarration[] {
    return narrateWrites(writes, (by) => findComponent(components, by));
  }
}

function chooseComponents({
  includeBuiltIns = true,
}: Pick<ClusterOptions, 'includeBuiltIns'>): readonly ComponentDefinition[] {
  if (includeBuiltIns) return components;
  return components.filter(
    (definition) => definition.parts.length > 0 && !('operates' in definition),
  );
}

/** Returns the controllers in the order of their turns. */
function listControllers(definitions: readonly ComponentDefinition[]): ControllerDefinition[] {
  return definitions.filter(isController).sort((a, b) => a.rank - b.rank);
}

function isController(definition: ComponentDefinition): definition is ControllerDefinition {
  return 'start' in definition;
}
