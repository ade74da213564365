import {
  ApiError,
  allocatableOf,
  type Client,
  type Clock,
  deepEqual,
  type FreshCondition,
  formatMicroTime,
  formatTime,
  type Lease,
  type Node,
  type NodeAddress,
  type NodeCondition,
  type NodeStatus,
  type PressureType,
  pressureCondition,
  pressuresSeen,
  type Reservations,
  type Resources,
  readyCondition,
  reconciled,
  type Signals,
  type Stored,
} from 'course/kit';

/** What a NodeHeartbeat is given. */
export interface NodeHeartbeatParts {
  readonly client: Client;
  readonly clock: Clock;
  /** The node as it describes itself, without a status. `metadata.name` is set. */
  readonly node: Node;
  /** The flag --register-node. */
  readonly registerNode: boolean;
  readonly reservations: Reservations;
  /** Looks at the machine. */
  readonly machine: () => Machine;
}

/** When each pressure was last seen, in milliseconds. */
export type PressureMemory = Readonly<Partial<Record<PressureType, number>>>;

/** A pressure ends when the kubelet has not seen it for 5 minutes. */
export const pressureTransitionMs = 300_000;

/** The kubelet writes a status without news every 5 minutes. */
export const statusReportMs = 300_000;

/** How often one call tries to write. */
export const mostTries = 5;

/** The conditions with the fresh one among them. */
export function withCondition(
  conditions: readonly NodeCondition[],
  fresh: FreshCondition,
  now: number,
): NodeCondition[] {
  const time = formatTime(now);
  const old = conditions.find(({ type }) => type === fresh.type);
  const next: NodeCondition = { ...old, ...fresh, lastHeartbeatTime: time };
  if (old?.status !== fresh.status) next.lastTransitionTime = time;
  return old ? conditions.map((each) => (each === old ? next : each)) : [...conditions, next];
}

/** Remembers which pressures are seen now, and gives those that the kubelet reports: they begin at once and end late. */
export function observePressures(
  memory: PressureMemory,
  seen: readonly PressureType[],
  now: number,
): { readonly memory: PressureMemory; readonly pressures: readonly PressureType[] } {
  const lastSeen = { ...memory, ...Object.fromEntries(seen.map((type) => [type, now])) };
  const recent = Object.entries(lastSeen).filter(([, at]) => now - at < pressureTransitionMs);
  return { memory: lastSeen, pressures: recent.map(([type]) => type as PressureType) };
}

/** Does the second status say anything new? */
export function statusHasChanged(before: NodeStatus | undefined, after: NodeStatus): boolean {
  return before === undefined || !deepEqual(comparable(before), comparable(after));
}

/** The status with its conditions by type, without heartbeats. */
function comparable({ conditions = [], ...rest }: NodeStatus): object {
  const byType = conditions.map(({ lastHeartbeatTime: _, ...each }) => [each.type, each]);
  return { ...rest, conditions: Object.fromEntries(byType) };
}

/** Tells the apiserver that a node exists, how it is, and that it is still there. */
export class NodeHeartbeat {
  readonly #parts: NodeHeartbeatParts;
  readonly #name: string;
  #isRegistered: boolean;
  #memory: PressureMemory = {};
  #reportedAt = Number.NEGATIVE_INFINITY;
  #lease: Stored<Lease> | undefined;

  constructor(parts: NodeHeartbeatParts) {
    this.#parts = parts;
    this.#name = parts.node.metadata?.name as string;
    this.#isRegistered = !parts.registerNode;
  }

  /** Makes sure, once, that the Node exists. */
  register(): boolean {
    this.#isRegistered ||= tryTimes(1, () => this.#createOrCorrect());
    return this.#isRegistered;
  }

  #createOrCorrect(): void {
    const { client, node } = this.#parts;
    try {
      client.create('nodes', node);
    } catch (error) {
      if (!isRefusal(error, 'AlreadyExists')) throw error;
      const corrected = reconciled(client.get('nodes', '', this.#name), node);
      if (corrected) client.update('nodes', corrected);
    }
  }

  /** Writes the Node's status, if there is news. */
  syncStatus(): boolean {
    if (!this.register()) return false;
    const { clock, machine, reservations } = this.#parts;
    const found = machine();
    const now = clock.now();
    const seen = pressuresSeen(found.available, reservations.evictionHard ?? {});
    const { memory, pressures } = observePressures(this.#memory, seen, now);
    this.#memory = memory;
    return tryTimes(mostTries, () => this.#report(found, pressures, now));
  }

  #report(found: Machine, pressures: readonly PressureType[], now: number): void {
    const { client, reservations } = this.#parts;
    const node = client.get('nodes', '', this.#name);
    const status = nextStatus(node.status, found, reservations, pressures, now);
    const isDue = now - this.#reportedAt >= statusReportMs;
    if (!isDue && !statusHasChanged(node.status, status)) return;
    client.updateStatus('nodes', { ...node, status });
    this.#reportedAt = now;
  }

  /** Writes the present time into the node's Lease. */
  renewLease(): boolean {
    return tryTimes(mostTries, () => this.#renewOrCreate());
  }

  #renewOrCreate(): void {
    const { client, clock } = this.#parts;
    const known = this.#lease ?? this.#readLease();
    // Until the apiserver answers, nothing is known: a refusal leaves it so, and the next try reads.
    this.#lease = undefined;
    if (known) {
      const spec = { ...known.spec, renewTime: formatMicroTime(clock.now()) };
      this.#lease = client.update('leases', { ...known, spec });
    } else {
      const node = client.get('nodes', '', this.#name);
      this.#lease = client.create('leases', newLease(node, clock.now()));
    }
  }

  #readLease(): Stored<Lease> | undefined {
    try {
      return this.#parts.client.get('leases', 'kube-node-lease', this.#name);
    } catch (error) {
      if (!isRefusal(error, 'NotFound')) throw error;
      return undefined;
    }
  }
}

// Given: all that follows is finished.

/**
 * Does the work, and begins it again, up to so many times, if the apiserver refuses a request (ApiError).
 * Gives true as soon as nothing was refused. Any other error is thrown on.
 */
export function tryTimes(times: number, work: () => void): boolean {
  for (let tried = 0; tried < times; tried++)
    try {
      work();
      return true;
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
    }
  return false;
}

/** Did the apiserver refuse a request for this reason, such as `NotFound`? */
export function isRefusal(error: unknown, reason: string): boolean {
  return error instanceof ApiError && error.reason === reason;
}

/** If nobody has renewed a Lease for so long, its node counts as lost. */
export const leaseDurationSeconds = 40;

/** The first Lease of a Node. It belongs to the Node, so it is deleted with it. `now` is in milliseconds. */
export function newLease({ metadata: { name, uid } }: Stored<Node>, now: number): Lease {
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name, uid }];
  return {
    metadata: { namespace: 'kube-node-lease', name, ownerReferences },
    spec: { holderIdentity: name, leaseDurationSeconds, renewTime: formatMicroTime(now) },
  };
}

/** What the kubelet finds when it looks at its machine. */
export interface Machine {
  readonly capacity: Resources;
  readonly addresses: readonly NodeAddress[];
  /** What is left. */
  readonly available: Signals;
  /** Why the machine cannot run Pods, for example `container runtime is down`. Empty if it can. */
  readonly errors: readonly string[];
}

/** The old status with all that the kubelet knows now. What it does not know of stays. */
export function nextStatus(
  old: NodeStatus | undefined,
  machine: Machine,
  reservations: Reservations,
  pressures: readonly PressureType[],
  now: number,
): NodeStatus {
  const capacity = { ...old?.capacity, ...machine.capacity };
  const types = ['MemoryPressure', 'DiskPressure', 'PIDPressure'] as const;
  const fresh = [
    ...types.map((type) => pressureCondition(type, pressures.includes(type))),
    readyCondition(machine.errors),
  ];
  return {
    ...old,
    capacity,
    allocatable: allocatableOf(capacity, reservations),
    addresses: [...machine.addresses],
    conditions: fresh.reduce(
      (conditions, each) => withCondition(conditions, each, now),
      old?.conditions ?? [],
    ),
  };
}

// From the kit, for other files that import them from here.
export {
  allocatableOf,
  attachAnnotation,
  type FreshCondition,
  ownLabels,
  type PressureType,
  pressureCondition,
  pressuresSeen,
  type Reservations,
  type Resources,
  readyCondition,
  reconciled,
  type Signal,
  type Signals,
} from 'course/kit';
