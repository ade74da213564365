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

/** The dependencies of a NodeHeartbeat. */
export interface NodeHeartbeatParts {
  readonly client: Client;
  readonly clock: Clock;
  /** The Node to register, without a status. `metadata.name` is set. */
  readonly node: Node;
  /** The --register-node flag. */
  readonly registerNode: boolean;
  readonly reservations: Reservations;
  /** Inspects the machine. */
  readonly machine: () => Machine;
}

/** When each pressure was last seen, in milliseconds. */
export type PressureMemory = Readonly<Partial<Record<PressureType, number>>>;

/** A pressure clears once the kubelet hasn't seen it for 5 minutes. */
export const pressureTransitionMs = 300_000;

/** The kubelet writes an unchanged status every 5 minutes. */
export const statusReportMs = 300_000;

/** The maximum number of write attempts per call. */
export const mostTries = 5;

/** Returns the conditions with the fresh one added or updated. */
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

/** Records the pressures seen now, and returns those to report. They start immediately and clear late. */
export function observePressures(
  memory: PressureMemory,
  seen: readonly PressureType[],
  now: number,
): { readonly memory: PressureMemory; readonly pressures: readonly PressureType[] } {
  const lastSeen = { ...memory, ...Object.fromEntries(seen.map((type) => [type, now])) };
  const recent = Object.entries(lastSeen).filter(([, at]) => now - at < pressureTransitionMs);
  return { memory: lastSeen, pressures: recent.map(([type]) => type as PressureType) };
}

/** Whether the second status contains anything new. */
export function statusHasChanged(before: NodeStatus | undefined, after: NodeStatus): boolean {
  return before === undefined || !deepEqual(comparable(before), comparable(after));
}

/** Returns the status with its conditions keyed by type and without their heartbeat times. */
function comparable({ conditions = [], ...rest }: NodeStatus): object {
  const byType = conditions.map(({ lastHeartbeatTime: _, ...each }) => [each.type, each]);
  return { ...rest, conditions: Object.fromEntries(byType) };
}

/** Tells the apiserver that a node exists, what state it's in, and that it's still alive. */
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

  /** Ensures that the Node exists. Does nothing after the first success. */
  register(): boolean {
    this.#isRegistered ||= tryTimes(1, () => this.#createOrUpdate());
    return this.#isRegistered;
  }

  #createOrUpdate(): void {
    const { client, node } = this.#parts;
    try {
      client.create('nodes', node);
    } catch (error) {
      if (!isRefusal(error, 'AlreadyExists')) throw error;
      const corrected = reconciled(client.get('nodes', '', this.#name), node);
      if (corrected) client.update('nodes', corrected);
    }
  }

  /** Writes the Node's status if it has changed or a report is due. */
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

  /** Writes the current time to the node's Lease. */
  renewLease(): boolean {
    return tryTimes(mostTries, () => this.#renewOrCreate());
  }

  #renewOrCreate(): void {
    const { client, clock } = this.#parts;
    const known = this.#lease ?? this.#readLease();
    // Forget the Lease until the apiserver responds, so that the attempt after a rejection reads it again.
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

// Provided: everything below is already written.

/**
 * Runs `work`, and retries it if the apiserver rejects a request (ApiError), up to `times` attempts in total.
 * Returns true as soon as an attempt succeeds. Any other error is rethrown.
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

/** Whether the apiserver rejected a request for this reason, such as `NotFound`. */
export function isRefusal(error: unknown, reason: string): boolean {
  return error instanceof ApiError && error.reason === reason;
}

/** How long a Lease says that it lasts. The cluster waits 50 seconds before it gives up on a node. */
export const leaseDurationSeconds = 40;

/** Returns a Node's first Lease. The Node owns it, so they're deleted together. `now` is in milliseconds. */
export function newLease({ metadata: { name, uid } }: Stored<Node>, now: number): Lease {
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name, uid }];
  return {
    metadata: { namespace: 'kube-node-lease', name, ownerReferences },
    spec: { holderIdentity: name, leaseDurationSeconds, renewTime: formatMicroTime(now) },
  };
}

/** What the kubelet finds when it inspects its machine. */
export interface Machine {
  readonly capacity: Resources;
  readonly addresses: readonly NodeAddress[];
  /** The resources that are still free. */
  readonly available: Signals;
  /** Why the machine can't run Pods, such as `container runtime is down`. Empty if it can. */
  readonly errors: readonly string[];
}

/** Returns the old status updated with what the kubelet knows now. All other fields are kept. */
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

// Re-exported from the kit, because other files import them from here.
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
