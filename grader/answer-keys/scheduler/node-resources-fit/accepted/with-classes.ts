import {
  addQuantities,
  type Container,
  compareQuantities,
  maxNodeScore,
  type NodeInfo,
  type Pod,
  type Quantity,
  type QuantityLike,
  quantityMilliValue,
  quantityValue,
  type Status,
} from 'course/kit';

/** Quantities by the name of a resource, as the API writes them: `{ cpu: '500m', memory: '1Gi' }`. */
export type ResourceList = Readonly<Record<string, Quantity>>;

/** Whole numbers by the name of a resource: thousandths for `cpu`, units (bytes, pieces) for all others. */
export type Amounts = Readonly<Record<string, number>>;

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

/**
 * Says what `pod` requests of each resource: its containers, its init containers and its overhead. If a container does not
 * name a resource of `ifMissing`, it counts as if it requested that much.
 *
 * Settled by: component-helpers v0.32, resource/helpers.go, PodRequests.
 */
export function podRequest(pod: Pod, ifMissing: ResourceList = {}): Amounts {
  const builder = new RequestBuilder(ifMissing);
  for (const container of pod.spec?.initContainers ?? []) {
    builder.addInitContainer(container);
  }
  for (const container of pod.spec?.containers ?? []) {
    builder.addContainer(container);
  }
  return builder.withOverhead(pod.spec?.overhead ?? {}).build();
}

/**
 * Lists the resources of which the node has too little left for `pod`. The list is empty if the Pod fits.
 *
 * Settled by: kubernetes v1.32, pkg/scheduler/framework/plugins/noderesources/fit.go, fitsRequest.
 */
export function insufficientResources(pod: Pod, nodeInfo: NodeInfo): InsufficientResource[] {
  const ledger = new NodeLedger(nodeInfo, {});
  const shortages: InsufficientResource[] = [];
  if (ledger.podCount >= ledger.capacityOf('pods')) {
    shortages.push(new Shortage('pods', 1, ledger.podCount, ledger.capacityOf('pods')));
  }
  const request = podRequest(pod);
  for (const name of namesOf(request)) {
    const requested = request[name] ?? 0;
    if (requested <= 0) {
      continue;
    }
    if (requested > ledger.freeOf(name)) {
      shortages.push(new Shortage(name, requested, ledger.usedOf(name), ledger.capacityOf(name)));
    }
  }
  return shortages;
}

/**
 * Gives each node a score, a whole number from 0 to maxNodeScore, in the order of `nodeInfos`. The more is left on a node,
 * the better. `weights` are whole numbers from 1, by the name of the resource.
 *
 * Settled by: the same folder, least_allocated.go and resource_allocation.go.
 */
export function scoreLeastAllocated(
  pod: Pod,
  nodeInfos: readonly NodeInfo[],
  weights: Readonly<Record<string, number>> = { cpu: 1, memory: 1 },
): number[] {
  const scorer = new LeastAllocatedScorer(podRequest(pod, scoringDefaults), weights);
  const scores: number[] = [];
  for (const nodeInfo of nodeInfos) {
    scores.push(scorer.score(new NodeLedger(nodeInfo, scoringDefaults)));
  }
  return scores;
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

class RequestBuilder {
  readonly #ifMissing: ResourceList;
  #running: Quantities = {};
  #peak: Quantities = {};
  #overhead: Quantities = {};

  constructor(ifMissing: ResourceList) {
    this.#ifMissing = { ...ifMissing };
  }

  addInitContainer(container: Container): this {
    const moment = add(this.#running, requestsOf(container, this.#ifMissing));
    this.#peak = larger(this.#peak, moment);
    if (container.restartPolicy === 'Always') {
      this.#running = moment;
    }
    return this;
  }

  addContainer(container: Container): this {
    this.#running = add(this.#running, requestsOf(container, this.#ifMissing));
    return this;
  }

  withOverhead(overhead: ResourceList): this {
    this.#overhead = { ...overhead };
    return this;
  }

  build(): Amounts {
    return toAmounts(add(larger(this.#peak, this.#running), this.#overhead));
  }
}

class NodeLedger {
  readonly podCount: number;
  readonly #capacity: Amounts;
  readonly #used = new Map<string, number>();

  constructor(nodeInfo: NodeInfo, ifMissing: ResourceList) {
    this.podCount = nodeInfo.pods.length;
    this.#capacity = toAmounts(nodeInfo.node.status?.allocatable ?? {});
    for (const pod of nodeInfo.pods) {
      for (const [name, amount] of Object.entries(podRequest(pod, ifMissing))) {
        this.#used.set(name, this.usedOf(name) + amount);
      }
    }
  }

  get capacity(): Amounts {
    return { ...this.#capacity };
  }

  capacityOf(name: string): number {
    return this.#capacity[name] ?? 0;
  }

  usedOf(name: string): number {
    return this.#used.get(name) ?? 0;
  }

  freeOf(name: string): number {
    return this.capacityOf(name) - this.usedOf(name);
  }
}

class Shortage implements InsufficientResource {
  readonly resource: string;
  readonly requested: number;
  readonly used: number;
  readonly capacity: number;
  readonly missing: number;

  constructor(resource: string, requested: number, used: number, capacity: number) {
    this.resource = resource;
    this.requested = requested;
    this.used = used;
    this.capacity = capacity;
    this.missing = requested + used - capacity;
  }

  get reason(): string {
    if (this.resource === 'pods') {
      return 'Too many pods';
    }
    return `Insufficient ${this.resource}`;
  }
}

class LeastAllocatedScorer {
  readonly #request: Amounts;
  readonly #weights: Readonly<Record<string, number>>;

  constructor(request: Amounts, weights: Readonly<Record<string, number>>) {
    this.#request = { ...request };
    this.#weights = { ...weights };
  }

  score(ledger: NodeLedger): number {
    let total = 0;
    let totalWeight = 0;
    for (const [name, weight] of weightsThatCount(this.#weights, this.#request, ledger.capacity)) {
      total += weight * this.#scoreResource(ledger, name);
      totalWeight += weight;
    }
    if (totalWeight === 0) {
      return 0;
    }
    return Math.floor(total / totalWeight);
  }

  #scoreResource(ledger: NodeLedger, name: string): number {
    const left = ledger.freeOf(name) - (this.#request[name] ?? 0);
    if (left < 0) {
      return 0;
    }
    return Math.floor((maxNodeScore * left) / ledger.capacityOf(name));
  }
}
