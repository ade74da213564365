import {
  addQuantities,
  type Container,
  compareQuantities,
  maxNodeScore,
  type NodeInfo,
  NotImplemented,
  type Pod,
  type Quantity,
  type QuantityLike,
  quantityMilliValue,
  quantityValue,
  type Status,
} from 'course/kit';

/**
 * Lists the resources that the node doesn't have enough of for `pod`. Returns an empty array if the Pod fits.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/framework/plugins/noderesources/fit.go, fitsRequest.
 */
export function insufficientResources(pod: Pod, nodeInfo: NodeInfo): InsufficientResource[] {
  const rows = rowsOf(pod, nodeInfo);
  // TODO step 1, Insufficient resources (rules 1 to 3): return the rows that don't fit.
  throw new NotImplemented('step 1: insufficientResources');
}

/** A resource that a node doesn't have enough of. */
export interface InsufficientResource {
  readonly resource: string;
  /** The reason that `kubectl describe pod` tallies across nodes: `Insufficient cpu`, `Too many pods`. */
  readonly reason: string;
  /** What the new Pod requests. */
  readonly requested: number;
  /** The total requested by the Pods already on the node. */
  readonly used: number;
  /** What the node offers to Pods: its allocatable amount. */
  readonly capacity: number;
}

/** Quantities by resource name, in API format: `{ cpu: '500m', memory: '1Gi' }`. */
export type ResourceList = Readonly<Record<string, Quantity>>;

/** Integers by resource name: millicores for `cpu`, and whole units (bytes, devices) for everything else. */
export type Amounts = Readonly<Record<string, number>>;

/**
 * Returns what `pod` requests of each resource, counting its containers, init containers and overhead. A container that
 * omits a resource listed in `ifMissing` is treated as requesting that amount.
 *
 * Upstream: component-helpers v0.32, resource/helpers.go, PodRequests.
 */
export function podRequest(pod: Pod, ifMissing: ResourceList = {}): Amounts {
  // TODO step 2, What a Pod requests (rules 6 to 8): this code counts only the first container.
  // TODO step 3, Init containers and overhead (rules 9 to 11).
  const first = pod.spec?.containers[0];
  return first ? toAmounts(requestsOf(first, ifMissing)) : {};
}

/**
 * Returns an integer score from 0 to maxNodeScore for each node, in the order of `nodeInfos`. The more a node has left,
 * the higher it scores. `weights` maps resource names to integers of at least 1.
 *
 * Upstream: least_allocated.go and resource_allocation.go, in the same directory.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/scheduler/framework/plugins/noderesources/resource_allocation.go
 */
export function scoreLeastAllocated(
  pod: Pod,
  nodeInfos: readonly NodeInfo[],
  weights: Readonly<Record<string, number>> = { cpu: 1, memory: 1 },
): number[] {
  // TODO step 4, Score (rules 12 to 14).
  throw new NotImplemented('step 4: scoreLeastAllocated');
}

// Provided: the filter, and helpers for working with resource lists.

/**
 * Does the node have the resources to run `pod`? The status lists every reason why not. It isn't "unresolvable",
 * because the scheduler can make room by evicting other Pods.
 */
export function filterResources(pod: Pod, nodeInfo: NodeInfo): Status {
  const reasons = insufficientResources(pod, nodeInfo).map(({ reason }) => reason);
  return { code: reasons.length === 0 ? 'Success' : 'Unschedulable', reasons };
}

/** One row per resource, whether or not it fits. There's no row for Pod slots. */
function rowsOf(pod: Pod, nodeInfo: NodeInfo): InsufficientResource[] {
  const request = podRequest(pod);
  const used = requestsOn(nodeInfo);
  const capacity = capacityOf(nodeInfo);
  return namesOf(request).map((resource) => ({
    resource,
    reason: `Insufficient ${resource}`,
    requested: request[resource] ?? 0,
    used: used[resource] ?? 0,
    capacity: capacity[resource] ?? 0,
  }));
}

/** The total requested by the Pods on a node. Their actual usage doesn't matter. */
function requestsOn({ pods }: NodeInfo, ifMissing?: ResourceList): Amounts {
  const sum: Record<string, number> = {};
  for (const pod of pods)
    for (const [name, amount] of Object.entries(podRequest(pod, ifMissing)))
      sum[name] = (sum[name] ?? 0) + amount;
  return sum;
}

/** What a node offers to Pods. The rest of its capacity is reserved for the system. */
function capacityOf({ node }: NodeInfo): Amounts {
  return toAmounts(node.status?.allocatable ?? {});
}

/** Quantities by resource name, as strings or as exact sums. */
type Quantities = Readonly<Record<string, QuantityLike>>;

/** A container's requests, with `ifMissing` filling in any resources it omits. A request of 0 doesn't count as missing. */
function requestsOf({ resources }: Container, ifMissing: ResourceList): Quantities {
  return { ...ifMissing, ...resources?.requests };
}

/** Adds two resource lists, resource by resource. The sums are exact. */
function add(a: Quantities, b: Quantities): Quantities {
  const sums = Object.entries(b).map(([name, quantity]) => [
    name,
    addQuantities(a[name] ?? '0', quantity),
  ]);
  return { ...a, ...Object.fromEntries(sums) };
}

/** Returns the larger quantity of each resource. */
function larger(a: Quantities, b: Quantities): Quantities {
  const isLarger = (name: string, quantity: QuantityLike) =>
    compareQuantities(quantity, a[name] ?? '0') >= 0;
  const changes = Object.entries(b).filter(([name, quantity]) => isLarger(name, quantity));
  return { ...a, ...Object.fromEntries(changes) };
}

/** Converts quantities to integers, rounding each one up. */
function toAmounts(quantities: Quantities): Amounts {
  const amounts = Object.entries(quantities).map(([name, quantity]) => [
    name,
    name === 'cpu' ? quantityMilliValue(quantity) : quantityValue(quantity),
  ]);
  return Object.fromEntries(amounts);
}

/** The resources that every node has. Others, such as GPUs, matter only to Pods that request them. */
const ordinary = ['cpu', 'memory', 'ephemeral-storage'];

/** The resource names in a request. The ordinary ones come first, even if the Pod doesn't request them. */
function namesOf(request: Amounts): string[] {
  return [...new Set([...ordinary, ...Object.keys(request)])];
}

/** For scoring, the requests assumed for a container that omits these resources. */
const scoringDefaults: ResourceList = { cpu: '100m', memory: '200Mi' };

/**
 * The entries of `weights` that apply to a Pod on a node. A resource is skipped if the node has none of it. Resources
 * that aren't in `ordinary` count only if the Pod requests them.
 */
function weightsThatCount(
  weights: Readonly<Record<string, number>>,
  request: Amounts,
  capacity: Amounts,
): [name: string, weight: number][] {
  return Object.entries(weights).filter(
    ([name]) => capacity[name] && (ordinary.includes(name) || request[name]),
  );
}
