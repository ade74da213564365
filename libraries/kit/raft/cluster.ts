import { bindMethods } from '../bind-methods.ts';
import type { Random } from '../random.ts';
import type { Message } from './message.ts';
import { Network } from './network.ts';
import { Trace } from './trace.ts';

/** What a cluster needs from a node. ElectionHalf and RaftNode both qualify. */
export interface ClusterNode {
  tick(): Message[];
  step(message: Message): Message[];
}

/** A call that is due to be made on a node. */
export interface NodeCall<Node extends ClusterNode> {
  readonly id: number;
  readonly on: Node;
  readonly method: 'tick' | 'step';
  readonly args: readonly [] | readonly [Message];
}

/** Creates a node. On a restart, `before` is the node as it was when it stopped, so you can read its persisted state. */
export type StartNode<Node extends ClusterNode> = (id: number, before?: Node) => Node;

/** A set of nodes and the network between them, with a trace of every event. Use a `BlankTrace` to record nothing. */
export class Cluster<Node extends ClusterNode> {
  readonly network: Network;
  readonly #running = new Map<number, Node>();
  readonly #stopped = new Map<number, Node>();

  constructor(
    readonly ids: readonly number[],
    random: Random,
    private readonly startNode: StartNode<Node>,
    readonly trace = new Trace(),
  ) {
    bindMethods(this, Cluster);
    this.network = new Network(random, this.trace);
    for (const id of ids) this.#running.set(id, startNode(id));
  }

  /** The IDs of the running nodes, in the order of `ids`. */
  get running(): readonly number[] {
    return this.ids.filter((id) => this.#running.has(id));
  }

  get stopped(): readonly number[] {
    return this.ids.filter((id) => this.#stopped.has(id));
  }

  /** Returns a node, as it last was if it's stopped. Throws RangeError for an unknown ID. */
  node(id: number): Node {
    const node = this.#running.get(id) ?? this.#stopped.get(id);
    if (!node) throw new RangeError(`this cluster has no node ${id}, only ${this.ids.join(', ')}`);
    return node;
  }

  /** Simulates a crash. The node loses its in-memory state and any messages that arrive while it's down. */
  stop(id: number): void {
    const node = this.#running.get(id);
    if (!node) return;
    this.#running.delete(id);
    this.#stopped.set(id, node);
    this.trace.note({ what: 'stopped', node: id });
  }

  /** Restarts a stopped node. */
  start(id: number): void {
    const before = this.#stopped.get(id);
    if (!before) return;
    this.#stopped.delete(id);
    this.#running.set(id, this.startNode(id, before));
    this.trace.note({ what: 'started', node: id });
  }

  /** Advances one tick and returns the due calls: each node's arrivals, then its tick. Call `took` next. */
  due(): NodeCall<Node>[] {
    this.trace.tick += 1;
    const arrivals = this.network.arrivals();
    for (const message of arrivals) this.#arrive(message);
    const calls: NodeCall<Node>[] = [];
    for (const id of this.running) {
      const on = this.node(id);
      for (const message of arrivals) {
        if (message.to === id) calls.push({ id, on, method: 'step', args: [message] });
      }
      calls.push({ id, on, method: 'tick', args: [] });
    }
    return calls;
  }

  /** Sends the nodes' results, one array per call that was due. */
  took(results: readonly (readonly Message[])[]): void {
    for (const messages of results) {
      for (const message of messages) this.network.send(message);
    }
  }

  /** Advances one tick and makes all due calls. For several clusters, use `lockstep`. */
  tick(): void {
    this.took(performInPlace(this.due()));
  }

  #arrive(message: Message): void {
    if (this.#running.has(message.to)) this.trace.note({ what: 'arrived', message });
    else this.trace.note({ what: 'lost', message, why: 'the node is down' });
  }
}

/** Makes calls on nodes and returns their results in the same order. */
export type Perform<Node extends ClusterNode> = (calls: readonly NodeCall<Node>[]) => Message[][];

/** Makes the calls locally, one at a time. */
export function performInPlace<Node extends ClusterNode>(
  calls: readonly NodeCall<Node>[],
): Message[][] {
  return calls.map(({ on, method, args }) =>
    method === 'tick' ? on.tick() : on.step(args[0] as Message),
  );
}

/** Hooks that run around each tick of a cluster. */
export interface Lockstep<Node extends ClusterNode> {
  /** Makes all clusters' calls in one batch. By default, they run one at a time. */
  readonly perform?: Perform<Node>;
  /** Runs before each tick of a cluster. Inject faults and proposals here. `number` is the cluster's index. */
  before?(cluster: Cluster<Node>, number: number): void;
  /** Runs after each tick, with the calls and their results. */
  after?(
    cluster: Cluster<Node>,
    number: number,
    calls: readonly NodeCall<Node>[],
    gave: readonly (readonly Message[])[],
  ): void;
}

/** Advances several clusters together, one tick at a time, with a single `perform` call per tick for all of them. */
export function lockstep<Node extends ClusterNode>(
  clusters: readonly Cluster<Node>[],
  ticks: number,
  { perform = performInPlace, before, after }: Lockstep<Node> = {},
): void {
  for (let tick = 0; tick < ticks; tick += 1) {
    for (const [i, cluster] of clusters.entries()) before?.(cluster, i);
    const due = clusters.map((cluster) => cluster.due());
    const results = perform(due.flat());
    let offset = 0;
    for (const [i, cluster] of clusters.entries()) {
      const calls = due[i]!;
      const clusterResults = results.slice(offset, offset + calls.length);
      offset += calls.length;
      cluster.took(clusterResults);
      after?.(cluster, i, calls, clusterResults);
    }
  }
}
