import {
  type Client,
  type Clock,
  type ClusterRoleBinding,
  type EventRecorder,
  type Random,
  seededRandom,
} from 'course/kit';
import type { Write } from '#small-cluster';
import type { Access } from './apiserver/access.ts';
import { ApiServer } from './apiserver/apiserver.ts';
import { findComponent, type UsersByToken } from './apiserver/users.ts';
import type { ComponentFacts, ControllerFacts } from './component.ts';
import { KubeScheduler } from './components/scheduler/kube-scheduler.ts';
import { components } from './components.ts';
import { EtcdCluster } from './etcd/etcd-cluster.ts';
import type { SavedLines } from './etcd/saved/saved-state.ts';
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
import { instrumentEtcd, registerObjectCounts } from './prometheus/etcd-metrics.ts';
import type { Meter } from './prometheus/meter.ts';
import { type MeasureQueue, measureQueues } from './prometheus/queue-metrics.ts';
import { type Program, StartedProgram, type StartProgram } from './started-program.ts';

/** A tick of Raft in etcd. */
const tickMs = 100;

/** A component that threw in its turn. */
export interface Failure {
  readonly component: string;
  readonly error: unknown;
}

/** Of what, and in which world, a cluster is made. */
export interface ClusterSurroundings extends Loaders {
  readonly parts: ClusterParts;
  readonly clock: Clock;
  /** All chance comes from it: names, ties, elections. */
  readonly seed: number;
  /** Gives a uid that no object ever had. */
  readonly newUid: () => string;
  /** Those who are no component, by their tokens, and the roles that they have from the beginning. */
  readonly people: UsersByToken;
  readonly bindings: readonly ClusterRoleBinding[];
  /** How others come in over the network; absent: not at all. */
  readonly access?: Access;
  /** What an earlier etcd has left behind; absent: nothing, and nobody will ask what this one leaves. */
  readonly saved?: SavedLines;
  /** Where the addresses of Services are taken from; `10.96.0.0/16` by default. */
  readonly serviceNetwork?: string;
  /** False: without the components behind which no exercise stands, and without operators. */
  readonly supplied?: boolean;
  /** What nodes and Pods use; absent: nobody measures it. */
  readonly metrics?: Metrics;
  /** Takes the figures of `/metrics`; absent: there are none. */
  readonly meter?: Meter;
  /** How messages travel to somebody; at once by default. */
  readonly messagesTo?: (who: string) => EventDelivery;
}

/** A cluster without machines: etcd, the apiserver, the controllers and the scheduler, each made of its part. Nodes join it. */
export class Cluster {
  readonly etcd: EtcdCluster;
  readonly #given: Omit<ClusterSurroundings, 'saved'>;
  readonly apiserver: ApiServer;
  readonly #components: readonly ComponentFacts[];
  readonly #nodes: Pick<StartedProgram, 'components' | 'restart'>[] = [];
  readonly #control: readonly StartedProgram[];
  readonly #known = new ObjectPool();
  readonly #measureQueue: MeasureQueue | undefined;
  #tickedAt: number;

  constructor({ saved, ...given }: ClusterSurroundings) {
    const { parts, clock, seed, meter } = given;
    const random = seededRandom(seed);
    this.#given = given;
    this.#tickedAt = clock.now();
    // What etcd does must not change the names that others draw.
    this.etcd = new EtcdCluster(parts, clock, seededRandom(seed), saved);
    this.#components = chooseComponents(given);
    this.apiserver = new ApiServer({
      ...given,
      components: this.#components,
      random,
      etcd: meter ? instrumentEtcd(this.etcd, meter) : this.etcd,
      known: this.#known,
      hasRoom: () => this.etcd.hasRoom,
    });
    if (meter) registerObjectCounts(this.etcd, this.apiserver.catalog, meter);
    this.#measureQueue = meter && measureQueues(meter);
    this.#control = [
      this.#start('controllers', (caches) => startControllers(this.#surround(caches))),
      ...listControllers(this.#components).flatMap((facts) => this.#startOperator(facts)),
      this.#start('scheduler', (caches) => [this.#startScheduler(caches, random)]),
    ];
  }

  /** The apiserver as somebody sees it: a component, a node, one of the people. */
  clientOf(who: string, options?: Pick<WriteOptions, 'dryRun'>): Client {
    return this.apiserver.clientOf(who, options);
  }

  /** New informers for somebody. */
  cachesOf(who: string): Caches {
    const { parts, clock, messagesTo } = this.#given;
    const part = parts['controllers/informer-workqueue'];
    return new Caches(part, this.clientOf(who), clock, this.#known, messagesTo?.(who));
  }

  /** Writes down what somebody tells people. */
  eventsOf(who: string): EventRecorder {
    return new ClusterEventRecorder(who, this.clientOf(who), this.#given.clock);
  }

  /** The names of all who have turns. */
  get components(): string[] {
    const programs = [...this.#nodes, ...this.#control].flatMap(({ components: own }) => own);
    return ['etcd', 'apiserver', ...programs.map(({ name }) => name)];
  }

  /** From now on these have their turns, too. */
  join(node: Program): void {
    this.#nodes.push({ components: node, restart: () => {} });
  }

  /** The same for a program that can be started anew. */
  joinRestartable(who: string, start: StartProgram): void {
    this.#nodes.push(this.#start(who, start));
  }

  /** Passes a question of the world outside on to a component. Throws what its part throws. */
  ask(component: string, question: unknown): unknown {
    const asked = [...this.#control, ...this.#nodes]
      .flatMap(({ components: own }) => own)
      .find(({ name }) => name === component);
    if (!asked?.answer) throw new Error(`no ${component} is available to handle queries`);
    return asked.answer(question);
  }

  /** Starts the program anew in which a component runs. */
  restart(component: string): void {
    const isIt = ({ components }: Pick<StartedProgram, 'components'>) =>
      components.some(({ name }) => name === component);
    [...this.#nodes, ...this.#control].find(isIt)?.restart();
  }

  /**
   * Each component has its turn, the programs in the order that `arrange` gives. One that throws does not end the others' turns;
   * gives those that did.
   */
  round(arrange = (programs: readonly Program[]): readonly Program[] => programs): Failure[] {
    const failures: Failure[] = [];
    const etcd = { name: 'etcd', turn: () => this.#passTimeInEtcd() };
    const programs = arrange([...this.#nodes, ...this.#control].map((each) => each.components));
    for (const component of [etcd, this.apiserver, ...programs.flat()])
      try {
        component.turn();
      } catch (error) {
        failures.push({ component: component.name, error });
      }
    return failures;
  }

  #start(who: string, start: StartProgram): StartedProgram {
    return new StartedProgram(() => this.cachesOf(who), start);
  }

  /** Nothing for a controller that is no operator. */
  #startOperator(facts: ControllerFacts): StartedProgram[] {
    const { name, operates } = facts;
    if (!operates) return [];
    return [
      this.#start(name, (caches) => [new OperatorRunner(facts, operates, this.#surround(caches))]),
    ];
  }

  #surround(caches: Caches): ManagerContext {
    const { parts, clock, metrics = noMetrics } = this.#given;
    return {
      parts,
      clock,
      metrics,
      measureQueue: this.#measureQueue,
      caches,
      controllers: listControllers(this.#components).filter(({ operates }) => !operates),
      clientOf: (who) => this.clientOf(who),
      eventsOf: (who) => this.eventsOf(who),
      discover: () => this.apiserver.catalog.customResources.stored(),
    };
  }

  #startScheduler(caches: Caches, random: Random): KubeScheduler {
    const { parts, clock } = this.#given;
    return new KubeScheduler({
      parts,
      clock,
      random,
      caches,
      client: this.clientOf('scheduler'),
      events: this.eventsOf('scheduler'),
    });
  }

  /** Its heartbeats, elections and leases, which need no client. More than a second at once would teach it nothing new. */
  #passTimeInEtcd(): void {
    const now = this.#given.clock.now();
    const ticks = Math.min(10, Math.floor((now - this.#tickedAt) / tickMs));
    if (ticks > 0) this.#tickedAt = now;
    for (let tick = 0; tick < ticks; tick++) this.etcd.tick();
    this.etcd.expireLeases();
  }

  /** What was written since the last call. */
  takeWrites(): Write[] {
    return this.apiserver.takeWrites();
  }

  /** The same in sentences. What people wrote is not told: they know it. */
  tell(writes: readonly Write[]): WriteNarration[] {
    return narrateWrites(writes, (by) => findComponent(components, by));
  }
}

function chooseComponents({
  supplied = true,
}: Pick<ClusterSurroundings, 'supplied'>): readonly ComponentFacts[] {
  if (supplied) return components;
  return components.filter((facts) => facts.parts.length > 0 && !('operates' in facts));
}

/** In the order of their turns. */
function listControllers(chosen: readonly ComponentFacts[]): ControllerFacts[] {
  return chosen.filter(isController).sort((a, b) => a.rank - b.rank);
}

function isController(facts: ComponentFacts): facts is ControllerFacts {
  return 'start' in facts;
}
