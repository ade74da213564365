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

// Provided: the controller that deletes Pods from nodes with a NoExecute taint, and the helpers that both controllers use.
export {
  defaultTolerations,
  evictionDelayMs,
  TaintEvictionController,
  type TaintEvictionParts,
  type TolerationMatcher,
  withConditionTaints,
} from 'course/kit';

/** What you remember about a node between observations. */
export interface Sighting {
  /** When you noticed its last heartbeat, in milliseconds on your own clock. */
  readonly at: number;
  /** Its `Ready` condition. */
  readonly ready?: NodeCondition | undefined;
  /** The latest `renewTime` seen in its Lease, on the node's clock. */
  readonly renewTime?: string | undefined;
}

/** How badly a zone is disrupted. */
export type ZoneState = 'Normal' | 'PartialDisruption' | 'FullDisruption';

/** Provided: returns a node's `Ready` condition. */
function readyOf(node: Node): NodeCondition | undefined {
  return node.status?.conditions?.find(({ type }) => type === 'Ready');
}

/** Provided: returns the later of two API timestamps. Either one may be missing. */
function laterTime(before: string | undefined, after: string | undefined): string | undefined {
  if (!before || !after) return before || after;
  return parseTime(after) > parseTime(before) ? after : before;
}

/** Provided: returns the key of a node's zone, or '' if it has no topology labels. */
function zoneOf({ metadata }: Node): string {
  const region = metadata?.labels?.['topology.kubernetes.io/region'] ?? '';
  const zone = metadata?.labels?.['topology.kubernetes.io/zone'] ?? '';
  return region || zone ? `${region}/${zone}` : '';
}

/** Provided: returns each node's `Ready` status, grouped by zone. Skips nodes with the `exclude-disruption` label. */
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
 * Returns what you know about a node after observing it and its Lease.
 *
 * Upstream: kubernetes v1.32, pkg/controller/nodelifecycle/node_lifecycle_controller.go, tryUpdateNodeHealth.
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
  // All that matters is whether a timestamp changed. Its value comes from a clock that we can't trust.
  const posted = seen && seen.ready?.lastHeartbeatTime !== ready?.lastHeartbeatTime;
  const renewed = renewTime !== seen?.renewTime;
  return { at: posted || renewed ? now : (seen?.at ?? first), ready, renewTime };
}

/** Has the node been silent for too long? */
export function isSilent(node: Node, sighting: Sighting, now: number): boolean {
  return now - sighting.at > (readyOf(node) ? 50_000 : 60_000);
}

/**
 * Returns a zone's state, given the `Ready` status of each of its nodes (undefined for a node without that condition).
 *
 * Upstream: node_lifecycle_controller.go, ComputeZoneState.
 */
export function zoneState(statuses: readonly (string | undefined)[]): ZoneState {
  const notReady = statuses.filter((status) => status !== 'True').length;
  if (notReady > 0 && notReady === statuses.length) return 'FullDisruption';
  return notReady > 2 && notReady / statuses.length >= 0.55 ? 'PartialDisruption' : 'Normal';
}

/** True if no zone has a ready node, so the problem is probably on our side. You need this in steps 2 and 4. */
function isCutOff(nodes: readonly Node[]): boolean {
  return zoneState([...readyByZone(nodes).values()].flat()) === 'FullDisruption';
}

/**
 * Returns how many nodes per second can get an eviction taint, by zone.
 *
 * Upstream: node_lifecycle_controller.go, handleDisruption, setLimiterInZone, ReducedQPSFunc.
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
 * The names of nodes waiting for their eviction taint. One gets its turn every 1/rate seconds.
 *
 * Upstream: pkg/controller/nodelifecycle/scheduler/rate_limited_queue.go, with a token bucket of burst 1.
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

  /** Sets the rate in nodes per second, which is 0 or more. */
  setRate(perSecond: number, now: number): void {
    if (perSecond === this.#rate) return;
    this.#rate = perSecond;
    // Keep a turn that has started, unless the new rate is 0. Restart an unfinished wait, since it was based on the old rate.
    if (perSecond === 0 || now < this.#turnAt) this.#turnAt = now + 1000 / perSecond;
  }

  /** Removes and returns the next name. Returns undefined if there is none or it's too early. */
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
  /** Node names. The code that runs the controller takes them off the queue. */
  readonly queue: WorkQueue;
  readonly clock: Clock;
}

/** Monitors the nodes, deciding which are silent and which taints they should have. */
export class NodeLifecycleController implements Controller {
  readonly #parts: NodeLifecycleParts;
  readonly #writer: NodeWriter;
  /** Keyed by uid, because a new node can reuse an old one's name. */
  #known = new Map<string, { readonly name: string; readonly sighting: Sighting }>();
  /** The nodes waiting for their eviction taint, by zone. */
  readonly #queues = new Map<string, TaintQueue>();

  /** Decides which nodes wait for an eviction taint, and which get or lose one now. */
  #updateEvictionTaints(nodes: readonly Stored<Node>[], now: number): void {
    for (const [zone, rate] of Object.entries(evictionRates(nodes)))
      this.#queueOf(zone).setRate(rate, now);
    const cutOff = isCutOff(nodes);
    for (const node of nodes) this.#check(node, cutOff);
    for (const queue of this.#queues.values()) {
      const name = queue.next(now);
      const node = nodes.find((each) => keyOf(each) === name);
      if (node) this.#writer.giveEvictionTaint(node);
    }
  }

  /** A node that should have an eviction taint either has one already or waits for its turn. */
  #check(node: Stored<Node>, cutOff: boolean): void {
    const ready = readyOf(node)?.status;
    const healthy = cutOff || ready === 'True';
    const tainted = hasEvictionTaint(node);
    if (!healthy && ready && !tainted) this.#queueOf(zoneOf(node)).add(keyOf(node));
    else this.#stopWaiting(keyOf(node));
    if (healthy) this.#writer.removeEvictionTaint(node);
    else if (tainted) this.#writer.giveEvictionTaint(node);
  }

  // Provided: the rest of the class.

  constructor(parts: NodeLifecycleParts) {
    this.#parts = parts;
    this.#writer = new NodeWriter(parts);
    const { nodes, queue } = parts;
    nodes.addEventHandler({
      onAdd: (node) => queue.add(keyOf(node)),
      onUpdate: (_before, node) => queue.add(keyOf(node)),
    });
  }

  /** Updates a node's NoSchedule taints to match its conditions. */
  sync(name: string): SyncResult {
    const node = this.#parts.nodes.get('', name);
    if (node) this.#writer.setTaints(node, withConditionTaints(node));
    return undefined;
  }

  /** Called about every 5 seconds. */
  monitor(): void {
    const now = this.#parts.clock.now();
    const nodes = this.#lookAtNodes(now);
    this.#writer.markPodsNotReady(nodes);
    this.#updateEvictionTaints(nodes, now);
  }

  /** Returns all nodes, setting `Ready` to Unknown on silent ones. If the apiserver rejects that write, the node is skipped this time. */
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

  /** Returns a zone's queue, which persists between calls. */
  #queueOf(zone: string): TaintQueue {
    const queue = this.#queues.get(zone) ?? new TaintQueue();
    this.#queues.set(zone, queue);
    return queue;
  }

  /** Removes a node from whichever queue it's waiting in, if any. */
  #stopWaiting(name: string): void {
    for (const queue of this.#queues.values()) queue.remove(name);
  }
}
