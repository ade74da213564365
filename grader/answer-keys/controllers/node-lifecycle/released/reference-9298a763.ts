import {
  type Client,
  type Clock,
  type Controller,
  hasEvictionTaint,
  type Informer,
  keyOf,
  type Lease,
  type Node,
  type NodeCondition,
  NodeWriter,
  type Pod,
  parseTime,
  type Stored,
  type SyncResult,
  type WorkQueue,
  withConditionTaints,
} from 'course/kit';

// Given: the other controller, which deletes Pods from nodes with a NoExecute taint, and what both decide by.
export {
  defaultTolerations,
  evictionDelayMs,
  TaintEvictionController,
  type TaintEvictionParts,
  type TolerationMatcher,
  withConditionTaints,
} from 'course/kit';

/** What you remember of a node from one look to the next. */
export interface Sighting {
  /** When you noticed its last heartbeat, by your own clock, in milliseconds. */
  readonly at: number;
  /** Its condition `Ready`. */
  readonly ready?: NodeCondition | undefined;
  /** The latest `renewTime` of its Leases, by the clock of the node. */
  readonly renewTime?: string | undefined;
}

/** How bad it is in a zone. */
export type ZoneState = 'Normal' | 'PartialDisruption' | 'FullDisruption';

/** Given: the condition `Ready` of a node. */
function readyOf(node: Node): NodeCondition | undefined {
  return node.status?.conditions?.find(({ type }) => type === 'Ready');
}

/** Given: the later one of two times that the API writes. Each of them can be missing. */
function laterTime(before: string | undefined, after: string | undefined): string | undefined {
  if (!before || !after) return before || after;
  return parseTime(after) > parseTime(before) ? after : before;
}

/** Given: the key of a node's zone, '' without labels. */
function zoneOf({ metadata }: Node): string {
  const region = metadata?.labels?.['topology.kubernetes.io/region'] ?? '';
  const zone = metadata?.labels?.['topology.kubernetes.io/zone'] ?? '';
  return region || zone ? `${region}/${zone}` : '';
}

/** Given: by zone, the status of `Ready` of each node that counts. Nodes with the label `exclude-disruption` do not count. */
function readyByZone(nodes: readonly Node[]): Map<string, (string | undefined)[]> {
  const zones = new Map<string, (string | undefined)[]>();
  for (const node of nodes) {
    const excluded = node.metadata?.labels?.['node.kubernetes.io/exclude-disruption'];
    if (excluded !== undefined) continue;
    const statuses = zones.get(zoneOf(node)) ?? [];
    zones.set(zoneOf(node), [...statuses, readyOf(node)?.status]);
  }
  return zones;
}

/**
 * What you know of a node after this look at it and at its Lease.
 *
 * Settled by: kubernetes v1.32, pkg/controller/nodelifecycle/node_lifecycle_controller.go, tryUpdateNodeHealth.
 */
export function observe(
  seen: Sighting | undefined,
  node: Node,
  lease: Lease | undefined,
  now: number,
): Sighting {
  const ready = readyOf(node);
  const renewTime = laterTime(seen?.renewTime, lease?.spec?.renewTime);
  const first = ready ? now : parseTime(node.metadata!.creationTimestamp!);
  // Only that a stamp has changed matters. What it says is of a clock that we do not know.
  const posted = seen && seen.ready?.lastHeartbeatTime !== ready?.lastHeartbeatTime;
  const renewed = renewTime !== seen?.renewTime;
  return { at: posted || renewed ? now : (seen?.at ?? first), ready, renewTime };
}

/** Has the node been silent for too long? */
export function isSilent(node: Node, sighting: Sighting, now: number): boolean {
  return now - sighting.at > (readyOf(node) ? 50_000 : 60_000);
}

/**
 * How bad it is in a zone, by the status of `Ready` of each of its nodes, undefined for a node without that condition.
 *
 * Settled by: node_lifecycle_controller.go, ComputeZoneState.
 */
export function zoneState(statuses: readonly (string | undefined)[]): ZoneState {
  const notReady = statuses.filter((status) => status !== 'True').length;
  if (notReady > 0 && notReady === statuses.length) return 'FullDisruption';
  return notReady > 2 && notReady / statuses.length >= 0.55 ? 'PartialDisruption' : 'Normal';
}

/** Is there no ready node in any zone? Then the fault is probably ours. You need this in steps 2 and 4. */
function isCutOff(nodes: readonly Node[]): boolean {
  return zoneState([...readyByZone(nodes).values()].flat()) === 'FullDisruption';
}

/**
 * How many nodes a second can get an eviction taint, by zone.
 *
 * Settled by: node_lifecycle_controller.go, handleDisruption, setLimiterInZone, ReducedQPSFunc.
 */
export function evictionRates(nodes: readonly Node[]): Record<string, number> {
  const cutOff = isCutOff(nodes);
  const zones = [...readyByZone(nodes)];
  return Object.fromEntries(zones.map(([zone, each]) => [zone, cutOff ? 0 : rateOf(each)]));
}

function rateOf(statuses: readonly (string | undefined)[]): number {
  if (zoneState(statuses) !== 'PartialDisruption') return 0.1;
  return statuses.length > 50 ? 0.01 : 0;
}

/**
 * The names of nodes that wait for their eviction taint. One of them gets its turn every 1/rate seconds.
 *
 * Settled by: pkg/controller/nodelifecycle/scheduler/rate_limited_queue.go, with a token bucket of burst 1.
 */
export class TaintQueue {
  readonly #names = new Set<string>();
  #rate = 0.1;
  #turnAt = Number.NEGATIVE_INFINITY;

  add(name: string): void {
    this.#names.add(name);
  }

  remove(name: string): void {
    this.#names.delete(name);
  }

  /** 0 or more nodes a second. */
  setRate(perSecond: number, now: number): void {
    if (perSecond === this.#rate) return;
    this.#rate = perSecond;
    // A turn that has begun stays, unless there are no turns any more. The rest of a wait does not: it was of another rate.
    if (perSecond === 0 || now < this.#turnAt) this.#turnAt = now + 1000 / perSecond;
  }

  /** Takes out the next name, undefined if there is none or if it is too early. */
  next(now: number): string | undefined {
    const [name] = this.#names;
    if (name === undefined || now < this.#turnAt) return undefined;
    this.#names.delete(name);
    this.#turnAt = now + 1000 / this.#rate;
    return name;
  }
}

export interface NodeLifecycleParts {
  readonly client: Client;
  readonly nodes: Informer<Node>;
  readonly leases: Informer<Lease>;
  readonly pods: Informer<Pod>;
  /** Names of nodes. Whoever runs the controller takes them out. */
  readonly queue: WorkQueue;
  readonly clock: Clock;
}

/** Watches over the nodes: which of them are silent, and which taints they should have. */
export class NodeLifecycleController implements Controller {
  readonly #parts: NodeLifecycleParts;
  readonly #writer: NodeWriter;
  /** By uid, because a new node can have the name of an old one. */
  #known = new Map<string, { readonly name: string; readonly sighting: Sighting }>();
  /** By zone: the nodes that wait for their eviction taint. */
  readonly #queues = new Map<string, TaintQueue>();

  /** Decides which nodes wait for an eviction taint, and which get or lose one now. */
  #updateEvictionTaints(nodes: readonly Stored<Node>[], now: number): void {
    for (const [zone, rate] of Object.entries(evictionRates(nodes)))
      this.#queueOf(zone).setRate(rate, now);
    const cutOff = isCutOff(nodes);
    for (const node of nodes) this.#judge(node, cutOff);
    for (const queue of this.#queues.values()) {
      const name = queue.next(now);
      const node = nodes.find((each) => keyOf(each) === name);
      if (node) this.#writer.giveEvictionTaint(node);
    }
  }

  /** Should the node have an eviction taint? Then it has one already, or it waits for its turn. */
  #judge(node: Stored<Node>, cutOff: boolean): void {
    const ready = readyOf(node)?.status;
    const healthy = cutOff || ready === 'True';
    const tainted = hasEvictionTaint(node);
    if (!healthy && ready && !tainted) this.#queueOf(zoneOf(node)).add(keyOf(node));
    else this.#stopWaiting(keyOf(node));
    if (healthy) this.#writer.removeEvictionTaint(node);
    else if (tainted) this.#writer.giveEvictionTaint(node);
  }

  // Given: the rest of the class.

  constructor(parts: NodeLifecycleParts) {
    this.#parts = parts;
    this.#writer = new NodeWriter(parts);
    const { nodes, queue } = parts;
    nodes.addEventHandler({
      onAdd: (node) => queue.add(keyOf(node)),
      onUpdate: (_before, node) => queue.add(keyOf(node)),
    });
  }

  /** Brings the NoSchedule taints of a node in line with its conditions. */
  sync(name: string): SyncResult {
    const node = this.#parts.nodes.get('', name);
    if (node) this.#writer.setTaints(node, withConditionTaints(node));
    return undefined;
  }

  /** Is called every 5 seconds or so. */
  monitor(): void {
    const now = this.#parts.clock.now();
    const nodes = this.#lookAtNodes(now);
    this.#writer.markPodsNotReady(nodes);
    this.#updateEvictionTaints(nodes, now);
  }

  /** All nodes, the silent ones with `Ready` Unknown. If the apiserver refuses to write that, the node is left out this time. */
  #lookAtNodes(now: number): Stored<Node>[] {
    const before = this.#known;
    this.#known = new Map();
    const nodes = this.#parts.nodes.list().flatMap((node) => {
      const { uid, name } = node.metadata;
      const lease = this.#parts.leases.get('kube-node-lease', name);
      const sighting = observe(before.get(uid)?.sighting, node, lease, now);
      this.#known.set(uid, { name, sighting });
      return isSilent(node, sighting, now) ? (this.#writer.markSilent(node) ?? []) : node;
    });
    for (const [uid, { name }] of before) if (!this.#known.has(uid)) this.#stopWaiting(name);
    return nodes;
  }

  /** The queue of a zone. It is kept from call to call. */
  #queueOf(zone: string): TaintQueue {
    const queue = this.#queues.get(zone) ?? new TaintQueue();
    this.#queues.set(zone, queue);
    return queue;
  }

  /** Takes a node out of the queue that it waits in. It does not matter if it waits in none. */
  #stopWaiting(name: string): void {
    for (const queue of this.#queues.values()) queue.remove(name);
  }
}
