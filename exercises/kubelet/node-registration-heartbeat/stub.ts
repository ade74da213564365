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

/**
 * The conditions with the fresh one among them. `now` is in milliseconds.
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
 * Remembers which pressures are seen now, and gives those that the kubelet reports, in any order.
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
 * Does the second status say anything new?
 *
 * Upstream: kubernetes pkg/kubelet/kubelet_node_status.go, nodeStatusHasChanged.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/kubelet_node_status.go
 */
export function statusHasChanged(before: NodeStatus | undefined, after: NodeStatus): boolean {
  // TODO step 3, Has it changed (rule 5).
  throw new NotImplemented('step 3: statusHasChanged');
}

/**
 * Tells the apiserver that a node exists, how it is, and that it is still there.
 * No method throws an ApiError. Each gives true if it has reached its goal.
 *
 * Upstream: kubernetes pkg/kubelet/kubelet_node_status.go; component-helpers apimachinery/lease/controller.go.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/kubelet_node_status.go
 * https://github.com/kubernetes/component-helpers/blob/v0.32.0/apimachinery/lease/controller.go
 */
export class NodeHeartbeat {
  constructor(parts: NodeHeartbeatParts) {
    throw new NotImplemented('step 4: NodeHeartbeat');
  }

  /** Makes sure, once, that the Node exists. */
  register(): boolean {
    // TODO step 4, Registering (rules 6 to 8).
    throw new NotImplemented('step 4: register');
  }

  /** Writes the Node's status, if there is news. */
  syncStatus(): boolean {
    // TODO step 5, Reporting (rules 9 to 11).
    throw new NotImplemented('step 5: syncStatus');
  }

  /** Writes the present time into the node's Lease. */
  renewLease(): boolean {
    // TODO step 6, The Lease (rules 12 to 14).
    throw new NotImplemented('step 6: renewLease');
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
