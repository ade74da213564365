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
  NotImplemented,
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

/**
 * Returns the conditions with the fresh one added or updated. `now` is in milliseconds.
 *
 * Upstream: kubernetes pkg/kubelet/nodestatus/setters.go, ReadyCondition and MemoryPressureCondition.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/nodestatus/setters.go
 */
export function withCondition(
  conditions: readonly NodeCondition[],
  fresh: FreshCondition,
  now: number,
): NodeCondition[] {
  // TODO step 1, Conditions (rules 1 and 2).
  throw new NotImplemented('step 1: withCondition');
}

/**
 * Records the pressures seen now, and returns those that the kubelet should report, in any order.
 *
 * Upstream: kubernetes pkg/kubelet/eviction/helpers.go, nodeConditionsLastObservedAt and nodeConditionsObservedSince.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/eviction/helpers.go
 */
export function observePressures(
  memory: PressureMemory,
  seen: readonly PressureType[],
  now: number,
): { readonly memory: PressureMemory; readonly pressures: readonly PressureType[] } {
  // TODO step 2, Pressure (rules 3 and 4).
  throw new NotImplemented('step 2: observePressures');
}

/**
 * Whether the second status contains anything new.
 *
 * Upstream: kubernetes pkg/kubelet/kubelet_node_status.go, nodeStatusHasChanged.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/kubelet_node_status.go
 */
export function statusHasChanged(before: NodeStatus | undefined, after: NodeStatus): boolean {
  // TODO step 3, Detecting changes (rule 5).
  throw new NotImplemented('step 3: statusHasChanged');
}

/**
 * Tells the apiserver that a node exists, what state it's in, and that it's still alive.
 * No method throws an ApiError. Each returns true on success.
 *
 * Upstream: kubernetes pkg/kubelet/kubelet_node_status.go; component-helpers apimachinery/lease/controller.go.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/kubelet_node_status.go
 * https://github.com/kubernetes/component-helpers/blob/v0.32.0/apimachinery/lease/controller.go
 */
export class NodeHeartbeat {
  constructor(parts: NodeHeartbeatParts) {
    throw new NotImplemented('step 4: NodeHeartbeat');
  }

  /** Ensures that the Node exists. Does nothing after the first success. */
  register(): boolean {
    // TODO step 4, Registering (rules 6 to 8).
    throw new NotImplemented('step 4: register');
  }

  /** Writes the Node's status if it has changed or a report is due. */
  syncStatus(): boolean {
    // TODO step 5, Reporting (rules 9 to 11).
    throw new NotImplemented('step 5: syncStatus');
  }

  /** Writes the current time to the node's Lease. */
  renewLease(): boolean {
    // TODO step 6, The Lease (rules 12 to 14).
    throw new NotImplemented('step 6: renewLease');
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
