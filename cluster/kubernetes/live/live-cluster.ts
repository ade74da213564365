import { type Client, type RequestAttributes, seededRandom } from 'course/kit';
import type { Write } from '#small-cluster';
import type { Access } from '../apiserver/access.ts';
import { apiserverParts } from '../apiserver/apiserver.ts';
import { Dispatcher } from '../apiserver/flow-control/dispatcher.ts';
import { findComponent } from '../apiserver/users.ts';
import { Cluster } from '../cluster.ts';
import type { MachineDescription } from '../components/kubelet/node-description.ts';
import { components } from '../components.ts';
import { etcdParts } from '../etcd/parts.ts';
import type { SavedLines } from '../etcd/saved/saved-state.ts';
import { Standstill } from '../etcd/standstill.ts';
import { ApiFront } from '../http/api-front.ts';
import type { Loaders } from '../loaders.ts';
import { MetricsServer } from '../node/metrics/metrics-server.ts';
import type { ClusterParts, PartName } from '../parts.ts';
import { Meter } from '../prometheus/meter.ts';
import { Registry } from '../prometheus/registry.ts';
import type { Program } from '../started-program.ts';
import { planAddresses } from './addresses.ts';
import { BackOffs } from './back-offs.ts';
import { WriteChecks } from './check-writes.ts';
import type { Answer, Fault, Input, Output, Piece, Request, WriteNote } from './exchange.ts';
import { type Lags, lagMessages } from './lag-messages.ts';
import { LiveNode } from './live-node.ts';
import { newUuid } from './new-uuid.ts';
import { OpenStreams } from './open-streams.ts';
import { RequestDesk } from './request-desk.ts';
import { SetClock } from './set-clock.ts';
import { type Mistake, Switches } from './switches.ts';
import { CallTap } from './tap/call-tap.ts';
import { isStirred } from './tap/is-stirred.ts';
import { tellHealth } from './tell-health.ts';
import { findAsked, tellRequest } from './tell-request.ts';
import { WaitingRoom } from './waiting-room.ts';

/** With what a live cluster begins, or goes on. */
export interface Beginning {
  /** Milliseconds since 1970. */
  readonly now: number;
  /** Another one at each start, or names and ids come again. */
  readonly seed: number;
  /** How many nodes it has. */
  readonly nodes: number;
  /** Which addresses it has; absent: those of the first network. */
  readonly network?: number;
  /** What etcd has left behind. */
  readonly saved: SavedLines;
  /** The books of the containers, by node. */
  readonly books: Readonly<Record<string, string>>;
  /** Whether the machines have been off since: nothing of what was there runs any more. */
  readonly rebooted: boolean;
  readonly access: Access;
  /** The computer on which it runs. */
  readonly machine: MachineDescription;
  /** Whether its Pods are plain processes there. */
  readonly hasUnconfinedPods?: boolean;
  /** The exercises whose parts are the learner's; absent: none. */
  readonly own?: readonly string[];
  readonly mistake?: Mistake | undefined;
  /** Absent: all caches hear at once. */
  readonly lags?: Lags | undefined;
}

/** Who has turns, and the exercises of which it is made. */
export interface ComponentParts {
  readonly name: string;
  readonly parts: readonly PartName[];
}

/** A cluster that clients, machines and disks outside of its process take part in. It does nothing by itself. */
export class LiveCluster {
  readonly #clock: SetClock;
  readonly #cluster: Cluster;
  readonly #nodes: readonly LiveNode[];
  readonly #backOffs: BackOffs;
  readonly #streams = new OpenStreams();
  readonly #desk: RequestDesk;
  readonly #room: WaitingRoom;
  readonly #faults: Fault[] = [];
  readonly #metrics: MetricsServer;
  /** What `/metrics` shows. */
  readonly #prometheus = new Registry();
  readonly #meter: Meter;
  readonly #checks: WriteChecks;
  readonly #tap: CallTap;
  readonly #switches: Switches;
  /** What was written in this exchange. */
  readonly #written: Write[] = [];

  constructor(given: ClusterParts, beginning: Beginning, loaders: Loaders = {}) {
    const { now, seed, nodes, saved, books, rebooted, access, machine } = beginning;
    const addresses = planAddresses(beginning.network);
    const random = seededRandom(seed);
    const clock = new SetClock(now);
    const newUid = () => newUuid(random);
    this.#clock = clock;
    this.#meter = new Meter(this.#prometheus, now);
    this.#backOffs = new BackOffs(clock);
    this.#tap = new CallTap({ clock, written: () => this.#collectWrites() });
    this.#switches = new Switches(this.#tap.attach(given, beginning.own ?? []), beginning.mistake);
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
      parts,
      ...loaders,
      clock,
      seed,
      newUid,
      saved,
      access,
      people: {},
      bindings: [],
      serviceNetwork: addresses.services,
      ...(beginning.lags && { messagesTo: lagMessages(beginning.lags, clock) }),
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
        addresses,
        mayRenew: (name: string) => this.#room.mayRenew(name),
      };
      return new LiveNode({ ...node, rebooted, saved: books[`node-${number}`] });
    });
    this.#checks = new WriteChecks((name) =>
      reader.list('nodes').items.some(({ metadata }) => metadata.name === name),
    );
    const front = new ApiFront(this.#cluster.apiserver, {
      metrics: this.#metrics,
      scrape: () => this.#prometheus.text(),
      hasUnconfinedPods: beginning.hasUnconfinedPods ?? false,
      health: () =>
        tellHealth(
          this.#cluster.components.filter((name) => this.#backOffs.waits(name)),
          this.#cluster.etcd.running,
          stopped,
        ),
      note: ({ info, fault }) => {
        if (fault) this.#note('apiserver', fault, `${info.verb} ${info.path}`);
      },
    });
    const dispatcher = new Dispatcher({
      part: parts['apiserver/flow-control'],
      caches: this.#cluster.apiserver.caches,
      clock,
      registry: this.#prometheus,
      noteFault: (error) => {
        // In a flood, one is enough.
        if (this.#faults.length === 0) this.#note('apiserver', error, 'flow control');
      },
    });
    this.#room = new WaitingRoom(dispatcher, front);
    this.#desk = new RequestDesk({
      cluster: this.#cluster,
      front,
      random,
      nodes: this.#nodes,
      outside: `${addresses.podsOf(1)}.254`,
      streams: this.#streams,
      switches: this.#switches,
      tap: this.#tap,
    });
  }

  /** All who have turns. */
  get components(): ComponentParts[] {
    return this.#cluster.components.map((name) => ({ name, parts: partsOf(name) }));
  }

  /** Hears the news, answers the requests, gives everybody a turn who is to have one, and tells what came of it. */
  exchange(input: Input): Output {
    const { now, requests, announced = [], news, usage, turns, snapshot } = input;
    const { streams = true, dispatches = true } = input;
    this.#clock.set(now);
    this.#meter.set(this.#clock.now());
    for (const node of this.#nodes) node.hear(news[node.name] ?? []);
    // The metrics server reads Pods, which it cannot do without a quorum.
    if (this.#cluster.etcd.hasQuorum) for (const report of usage ?? []) this.#metrics.hear(report);
    this.#room.enter(requests, announced, dispatches);
    const answers = requests.flatMap((request) =>
      this.#room.serve(request, (caller) => this.#answer(request, caller)),
    );
    if (turns === 'all' || turns.length > 0) this.#giveTurns(turns);
    const { refusals, seated } = this.#room.close();
    const writes = this.#collectWrites().splice(0);
    const nonsense = this.#checks.find(writes);
    if (nonsense) this.#faults.push({ at: this.#clock.now(), ...nonsense });
    const pieces = streams ? this.#readStreams() : [];
    const orders = this.#nodes.map((node) => [node.name, node.takeOrders()] as const);
    const some = orders.filter(([, each]) => each.length > 0);
    const calls = this.#cluster.apiserver.calls.takeOrdered();
    const work = this.#tap.takeWork(isStirred(requests, writes));
    // What is new in the books follows from orders and news, or is about images.
    const pulling = this.#nodes.filter((node) => node.hasUnsavedImages).map(({ name }) => name);
    const changed = new Set([...some.map(([name]) => name), ...Object.keys(news), ...pulling]);
    return {
      answers: [...answers, ...refusals],
      ...(seated.length > 0 && { seated }),
      pieces,
      writes: writes.map((write) => noteWrite(write, now)),
      faults: this.#faults.splice(0),
      log: this.#cluster.etcd.takeLog(),
      orders: Object.fromEntries(some),
      books: Object.fromEntries([...changed].map((name) => [name, this.#nodeOf(name).save()])),
      busy: writes.length > 0 || requests.some((request) => 'deed' in request),
      ...(work.length > 0 && { work }),
      ...(calls.length > 0 && { calls }),
      ...(snapshot && { snapshot: this.#cluster.etcd.snapshot() }),
    };
  }

  #collectWrites(): Write[] {
    for (const write of this.#cluster.takeWrites()) this.#written.push(write);
    return this.#written;
  }

  #readStreams(): Piece[] {
    return this.#streams.read((request, error) =>
      this.#note(findAsked(request), error, tellRequest(request)),
    );
  }

  #nodeOf(name: string): LiveNode {
    return this.#nodes.find((node) => node.name === name)!;
  }

  #answer(request: Request, caller?: RequestAttributes): Answer {
    try {
      return this.#desk.answer(request, caller);
    } catch (error) {
      this.#note(findAsked(request), error, tellRequest(request));
      const message = `a cluster component failed: ${(error as Error).message}`;
      return { id: request.id, failed: message };
    }
  }

  /** Those that have failed are started anew, and have to wait. Without a quorum all would fail, and still wait when it is back. */
  #giveTurns(turns: Input['turns']): void {
    if (!this.#cluster.etcd.hasQuorum) return;
    const mayGo = (name: string) =>
      !this.#switches.stopped.has(name) &&
      !this.#backOffs.waits(name) &&
      (turns === 'all' || turns.includes(name));
    const failures = this.#cluster.round((programs) =>
      programs.map((program): Program => program.filter(({ name }) => mayGo(name))),
    );
    for (const { component, error } of failures) {
      this.#note(component, error);
      this.#backOffs.fail(component);
      this.#restart(component);
    }
  }

  #restart(component: string): void {
    try {
      this.#cluster.restart(component);
    } catch (error) {
      this.#note(component, error);
    }
  }

  #note(component: string, error: unknown, request?: string): void {
    if (error instanceof Standstill && !this.#cluster.etcd.hasQuorum) return;
    const { stack = '', name, message } = error instanceof Error ? error : new Error(String(error));
    this.#faults.push({
      at: this.#clock.now(),
      component,
      // Only in V8 does a stack begin with the message.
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

function noteWrite(write: Write, at: number): WriteNote {
  const { by, verb, resource, key, revision } = write;
  const facts = findComponent(components, by);
  const part = facts?.partOf?.(write) ?? facts?.parts[0];
  const byPerson = facts === undefined;
  return { at, by, verb, resource, key, revision, byPerson, ...(part && { part }) };
}
