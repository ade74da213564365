import {
  type AddressType,
  addressTypes,
  apiResources,
  type Client,
  type Controller,
  deepEqual,
  type Endpoint,
  type EndpointConditions,
  type EndpointPort,
  type EndpointSlice,
  type Expectations,
  endpointPorts,
  hasSelector,
  type Informer,
  isSliceOf,
  keyOf,
  type Node,
  NotImplemented,
  newSlice,
  notFound,
  type Pod,
  podEndpoint,
  portsKey,
  rewriteSlice,
  type Service,
  type SliceChanges,
  type Stored,
  type SyncResult,
  selectsPod,
  serviceKeyOf,
  sliceLabels,
  splitKey,
  type WorkQueue,
  wakeServices,
  writeSlices,
} from 'course/kit';

export { type AddressType, endpointPorts, sliceLabels };

/** The controller's dependencies. */
export interface EndpointSliceDependencies {
  readonly client: Client;
  readonly services: Informer<Service>;
  readonly pods: Informer<Pod>;
  readonly nodes: Informer<Node>;
  readonly endpointSlices: Informer<EndpointSlice>;
  readonly queue: WorkQueue;
  readonly expectations: Expectations;
  /** The real controller uses 100. */
  readonly maxEndpointsPerSlice: number;
}

/** A Pod behind a Service: its endpoint, and the ports it can be reached on. */
export interface Target {
  readonly ports: readonly EndpointPort[];
  readonly endpoint: Endpoint;
}

/** Slices to `create`, `update` (desired version) and `delete` (old version). Each array can be in any order. */
export type Changes = SliceChanges;

/** The result of `keepPods`. Every existing slice is in one of the first three arrays. Order doesn't matter. */
interface Kept {
  /** Slices to write, in their desired version. */
  readonly update: readonly Stored<EndpointSlice>[];
  /** Slices that are already correct. */
  readonly untouched: readonly Stored<EndpointSlice>[];
  /** Slices with no Pods left, in their old version. */
  readonly delete: readonly Stored<EndpointSlice>[];
  /** Pods that aren't in any slice yet. */
  readonly newPods: readonly Endpoint[];
}

/**
 * Returns whether a Pod belongs in the slices at all.
 *
 * Upstream: kubernetes v1.32, staging/src/k8s.io/endpointslice/util/controller_utils.go, ShouldPodBeInEndpoints.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/staging/src/k8s.io/endpointslice/util/controller_utils.go
 */
export function isListed(pod: Pod): boolean {
  // TODO step 1, Listed Pods (rule 1).
  throw new NotImplemented('step 1: isListed');
}

/**
 * Returns the conditions that a slice reports for a Pod.
 *
 * Upstream: kubernetes v1.32, staging/src/k8s.io/endpointslice/utils.go, podToEndpoint.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/staging/src/k8s.io/endpointslice/utils.go
 */
function conditionsOf(pod: Stored<Pod>, service: Stored<Service>): Required<EndpointConditions> {
  // TODO step 2, Conditions (rules 2 to 4).
  throw new NotImplemented('step 2: conditionsOf');
}

/**
 * Works out which Pods stay in which slice. `existing` holds the slices, and `endpoints` holds the current Pods.
 * `empty` is what a slice with no endpoints would look like.
 *
 * Upstream: kubernetes v1.32, staging/src/k8s.io/endpointslice/reconciler.go, reconcileByPortMapping, steps 1 and 2.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/staging/src/k8s.io/endpointslice/reconciler.go
 */
function keepPods(
  existing: readonly Stored<EndpointSlice>[],
  endpoints: readonly Endpoint[],
  empty: EndpointSlice,
): Kept {
  // TODO step 3, Existing Pods (rules 5 to 7).
  throw new NotImplemented('step 3: keepPods');
}

/**
 * Finds a slice for each new Pod. A slice holds at most `max` endpoints.
 *
 * Upstream: kubernetes v1.32, staging/src/k8s.io/endpointslice/reconciler.go, reconcileByPortMapping, step 3.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/staging/src/k8s.io/endpointslice/reconciler.go
 */
function placePods(
  { update, untouched, newPods }: Kept,
  empty: EndpointSlice,
  max: number,
): Pick<Changes, 'create' | 'update'> {
  // TODO step 4, New Pods (rules 8 to 10).
  throw new NotImplemented('step 4: placePods');
}

/**
 * Turns deletions and creations into updates. `unused` holds the slices to delete, and `create` those to create.
 *
 * Upstream: kubernetes v1.32, staging/src/k8s.io/endpointslice/reconciler.go, finalize.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/staging/src/k8s.io/endpointslice/reconciler.go
 */
function reuseSlices(
  unused: readonly Stored<EndpointSlice>[],
  create: readonly EndpointSlice[],
): Changes {
  // TODO step 5, Reuse (rules 11 to 13).
  throw new NotImplemented('step 5: reuseSlices');
}

// Provided: everything below is already written.

/** Returns a Pod's endpoint for slices of one address family. `node` is the Pod's node, if known. */
export function endpointOf(
  pod: Stored<Pod>,
  service: Stored<Service>,
  family: AddressType,
  node?: Node,
): Endpoint {
  return { ...podEndpoint(pod, service, family, node), conditions: conditionsOf(pod, service) };
}

/** Distributes the Pods across the slices for one set of ports. */
export function packSlices(
  existing: readonly Stored<EndpointSlice>[],
  endpoints: readonly Endpoint[],
  empty: EndpointSlice,
  max: number,
): Changes {
  const kept = keepPods(existing, endpoints, empty);
  const { update, newPods } = kept;
  const placed = newPods.length > 0 ? placePods(kept, empty, max) : { create: [], update };
  return { ...placed, delete: kept.delete };
}

/**
 * Plans all writes for one address family. Pods with different ports need different slices. A Service with no Pods has one
 * empty slice. Slices that belong to an older Service with the same name are deleted.
 *
 * Upstream: kubernetes v1.32, staging/src/k8s.io/endpointslice/reconciler.go, reconcileByAddressType.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/staging/src/k8s.io/endpointslice/reconciler.go
 */
export function planSlices(
  service: Stored<Service>,
  family: AddressType,
  targets: readonly Target[],
  existing: readonly Stored<EndpointSlice>[],
  max: number,
): Changes {
  const own = existing.filter((slice) => isSliceOf(slice, service));
  const ports = new Map(targets.map((target) => [portsKey(target.ports), target.ports]));
  const packed = [...ports].map(([key, samePorts]) => {
    const slices = own.filter((slice) => portsKey(slice.ports) === key);
    const pods = targets.filter((target) => portsKey(target.ports) === key);
    const endpoints = pods.map(({ endpoint }) => endpoint);
    return packSlices(slices, endpoints, newSlice(service, family, samePorts), max);
  });
  const unused = [
    ...own.filter((slice) => !ports.has(portsKey(slice.ports))),
    ...packed.flatMap((changes) => changes.delete),
  ];
  const create = packed.flatMap((changes) => changes.create);
  const noneIsLeft = create.length === 0 && unused.length === own.length;
  const reused = reuseSlices(unused, noneIsLeft ? [newSlice(service, family, [])] : create);
  return {
    create: reused.create,
    update: [...packed.flatMap((changes) => changes.update), ...reused.update],
    delete: [...reused.delete, ...existing.filter((slice) => !isSliceOf(slice, service))],
  };
}

/**
 * Keeps each Service's slices in sync with its Pods.
 *
 * Upstream: kubernetes v1.32, pkg/controller/endpointslice/endpointslice_controller.go, syncService.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/endpointslice/endpointslice_controller.go
 */
export class EndpointSliceController implements Controller {
  readonly #given: EndpointSliceDependencies;

  constructor(given: EndpointSliceDependencies) {
    this.#given = given;
    wakeServices(given);
  }

  sync(key: string): SyncResult {
    const { services, expectations } = this.#given;
    const { namespace, name } = splitKey(key);
    const service = services.get(namespace, name);
    if (!service) expectations.forget(key);
    // Check before listing the slices. One that arrived in between would count as seen but be missing from the list.
    if (!service || !hasSelector(service) || !expectations.satisfied(key)) return undefined;
    const lostNodes = new Set<string>();
    writeSlices(this.#given, service, this.#planAll(service, lostNodes));
    // Throw after the writes, so that the Service is retried later.
    for (const node of lostNodes) throw notFound(apiResources.nodes, node);
    return undefined;
  }

  /** Plans the writes for all address families. Slices of a family that the Service no longer has are deleted. */
  #planAll(service: Stored<Service>, lostNodes: Set<string>): Changes {
    const { endpointSlices, maxEndpointsPerSlice } = this.#given;
    const slices = endpointSlices
      .list(service.metadata.namespace)
      .filter((slice) => serviceKeyOf(slice) === keyOf(service))
      .filter(({ metadata }) => !metadata.deletionTimestamp);
    const families = addressTypes(service);
    const plans = families.map((family) => {
      const existing = slices.filter(({ addressType }) => addressType === family);
      const targets = this.#findTargets(service, family, lostNodes);
      return planSlices(service, family, targets, existing, maxEndpointsPerSlice);
    });
    const others = slices.filter(
      ({ addressType }) => !families.includes(addressType as AddressType),
    );
    return {
      create: plans.flatMap((plan) => plan.create),
      update: plans.flatMap((plan) => plan.update),
      delete: [...plans.flatMap((plan) => plan.delete), ...others],
    };
  }

  /** Returns the Pods that the Service selects. If a Pod's Node isn't in the cache, skips the Pod and records the Node. */
  #findTargets(service: Stored<Service>, family: AddressType, lostNodes: Set<string>): Target[] {
    const { pods, nodes } = this.#given;
    const selected = pods
      .list(service.metadata.namespace)
      .filter((pod) => isListed(pod) && selectsPod(service, pod));
    return selected.flatMap((pod) => {
      const nodeName = pod.spec?.nodeName ?? '';
      const node = nodes.get('', nodeName);
      if (!node && !service.spec?.publishNotReadyAddresses) {
        lostNodes.add(nodeName);
        return [];
      }
      const endpoint = endpointOf(pod, service, family, node);
      if (endpoint.addresses.length === 0) return [];
      return [{ ports: endpointPorts(service, pod), endpoint }];
    });
  }
}
