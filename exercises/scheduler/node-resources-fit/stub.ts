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
 * Lists the resources of which the node has too little left for `pod`. The list is empty if the Pod fits.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/framework/plugins/noderesources/fit.go, fitsRequest.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/scheduler/framework/plugins/noderesources/fit.go
 */
export function insufficientResources(pod: Pod, nodeInfo: NodeInfo): InsufficientResource[] {
  const rows = rowsOf(pod, nodeInfo);
  // TODO step 1, What does not fit (rules 1 to 3): give the rows that do not fit.
  throw new NotImplemented('step 1: insufficientResources');
}

/** A resource of which a node has too little left. */
export interface InsufficientResource {
  readonly resource: string;
  /** What `kubectl describe pod` shows, counted over the nodes: `Insufficient cpu`, `Too many pods`. */
  readonly reason: string;
  /** What the new Pod requests. */
  readonly requested: number;
  /** What the Pods on the node request together. */
  readonly used: number;
  /** What the node has for Pods: its allocatable amount. */
  readonly capacity: number;
}

/** Quantities by the name of a resource, as the API writes them: `{ cpu: '500m', memory: '1Gi' }`. */
export type ResourceList = Readonly<Record<string, Quantity>>;

/** Whole numbers by the name of a resource: thousandths for `cpu`, units (bytes, pieces) for all others. */
export type Amounts = Readonly<Record<string, number>>;

/**
 * Says what `pod` requests of each resource: its containers, its init containers and its overhead. If a container does not
 * name a resource of `ifMissing`, it counts as if it requested that much.
 *
 * Upstream: component-helpers v0.32, resource/helpers.go, PodRequests.
 * https://github.com/kubernetes/component-helpers/blob/v0.32.0/resource/helpers.go
 */
export function podRequest(pod: Pod, ifMissing: ResourceList = {}): Amounts {
  // TODO step 2, What a Pod requests (rules 6 to 8): these lines count only the first container.
  // TODO step 3, Init containers and overhead (rules 9 to 11).
  const first = pod.spec?.containers[0];
  return first ? toAmounts(requestsOf(first, ifMissing)) : {};
}

/**
 * Gives each node a score, a whole number from 0 to maxNodeScore, in the order of `nodeInfos`. The more is left on a node,
 * the better. `weights` are whole numbers from 1, by the name of the resource.
 *
 * Upstream: the same folder, least_allocated.go and resource_allocation.go.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/scheduler/framework/plugins/noderesources/least_allocated.go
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

// Given, finished: the filter, and functions that work with lists of resources.

/**
 * Can `pod` run on the node, if you look at its resources? The answer has every reason against it. It is not "unresolvable",
 * because the scheduler can make room by evicting other Pods.
 */
export function filterResources(pod: Pod, nodeInfo: NodeInfo): Status {
  const reasons = insufficientResources(pod, nodeInfo).map(({ reason }) => reason);
  return { code: reasons.length === 0 ? 'Success' : 'Unschedulable', reasons };
}

/** One row for each resource, whether it fits or not. The places for Pods are not among them. */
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

/** What the Pods on a node request together. What they really use does not matter. */
function requestsOn({ pods }: NodeInfo, ifMissing?: ResourceList): Amounts {
  const sum: Record<string, number> = {};
  for (const pod of pods)
    for (const [name, amount] of Object.entries(podRequest(pod, ifMissing)))
      sum[name] = (sum[name] ?? 0) + amount;
  return sum;
}

/** What a node has for Pods. The rest of its capacity belongs to the system. */
function capacityOf({ node }: NodeInfo): Amounts {
  return toAmounts(node.status?.allocatable ?? {});
}

/** Quantities by the name of a resource, as texts or as exact sums. */
type Quantities = Readonly<Record<string, QuantityLike>>;

/** What a container requests. `ifMissing` fills in the resources that it does not name. A request of 0 is not missing. */
function requestsOf({ resources }: Container, ifMissing: ResourceList): Quantities {
  return { ...ifMissing, ...resources?.requests };
}

/** Adds two lists, each resource by itself. The sums are exact. */
function add(a: Quantities, b: Quantities): Quantities {
  const sums = Object.entries(b).map(([name, quantity]) => [
    name,
    addQuantities(a[name] ?? '0', quantity),
  ]);
  return { ...a, ...Object.fromEntries(sums) };
}

/** Takes the larger quantity of each resource. */
function larger(a: Quantities, b: Quantities): Quantities {
  const isLarger = (name: string, quantity: QuantityLike) =>
    compareQuantities(quantity, a[name] ?? '0') >= 0;
  const changes = Object.entries(b).filter(([name, quantity]) => isLarger(name, quantity));
  return { ...a, ...Object.fromEntries(changes) };
}

/** Turns quantities into whole numbers. Each one is rounded up. */
function toAmounts(quantities: Quantities): Amounts {
  const amounts = Object.entries(quantities).map(([name, quantity]) => [
    name,
    name === 'cpu' ? quantityMilliValue(quantity) : quantityValue(quantity),
  ]);
  return Object.fromEntries(amounts);
}

/** The resources that every node has. Others, such as GPUs, matter only to a Pod that requests them. */
const ordinary = ['cpu', 'memory', 'ephemeral-storage'];

/** The names of the resources in a request. The ordinary ones come first, even if the Pod does not request them. */
function namesOf(request: Amounts): string[] {
  return [...new Set([...ordinary, ...Object.keys(request)])];
}

/** What a container counts with in the score if it does not name the resource. */
const scoringDefaults: ResourceList = { cpu: '100m', memory: '200Mi' };

/**
 * The entries of `weights` that count for a Pod on a node. A resource does not count if the node has none of it. Resources
 * that are not ordinary count only if the Pod requests them.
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
