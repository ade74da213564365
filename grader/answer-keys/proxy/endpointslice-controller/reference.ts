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
 */
export function isListed({ status }: Pod): boolean {
  if (status?.phase === 'Succeeded' || status?.phase === 'Failed') return false;
  return (status?.podIPs ?? []).length > 0;
}

/**
 * Returns the conditions that a slice reports for a Pod.
 *
 * Upstream: kubernetes v1.32, staging/src/k8s.io/endpointslice/utils.go, podToEndpoint.
 */
function conditionsOf(pod: Stored<Pod>, service: Stored<Service>): Required<EndpointConditions> {
  const conditions = pod.status?.conditions ?? [];
  const serving = conditions.some(({ type, status }) => type === 'Ready' && status === 'True');
  const terminating = pod.metadata.deletionTimestamp !== undefined;
  const isPublished = service.spec?.publishNotReadyAddresses === true;
  return { ready: isPublished || (serving && !terminating), serving, terminating };
}

/**
 * Works out which Pods stay in which slice. `existing` holds the slices, and `endpoints` holds the current Pods.
 * `empty` is what a slice with no endpoints would look like.
 *
 * Upstream: kubernetes v1.32, staging/src/k8s.io/endpointslice/reconciler.go, reconcileByPortMapping, steps 1 and 2.
 */
function keepPods(
  existing: readonly Stored<EndpointSlice>[],
  endpoints: readonly Endpoint[],
  empty: EndpointSlice,
): Kept {
  const newPods = new Map(endpoints.map((each) => [each.targetRef?.name, each]));
  const update: Stored<EndpointSlice>[] = [];
  const untouched: Stored<EndpointSlice>[] = [];
  const emptied: Stored<EndpointSlice>[] = [];
  for (const slice of existing) {
    // For an empty slice, the real apiserver sends null.
    const listed = slice.endpoints ?? [];
    const kept = listed.flatMap(({ targetRef }) => take(newPods, targetRef?.name));
    const next = rewriteSlice(slice, { ...empty, endpoints: kept });
    if (kept.length === 0) emptied.push(slice);
    else if (deepEqual(next, slice)) untouched.push(slice);
    else update.push(next);
  }
  return { update, untouched, delete: emptied, newPods: [...newPods.values()] };
}

/** Removes a value from the map and returns it, or returns nothing if there is none. */
function take<K, V>(map: Map<K, V>, key: K): V[] {
  const value = map.get(key);
  map.delete(key);
  return value === undefined ? [] : [value];
}

/**
 * Finds a slice for each new Pod. A slice holds at most `max` endpoints.
 *
 * Upstream: kubernetes v1.32, staging/src/k8s.io/endpointslice/reconciler.go, reconcileByPortMapping, step 3.
 */
function placePods(
  { update, untouched, newPods }: Kept,
  empty: EndpointSlice,
  max: number,
): Pick<Changes, 'create' | 'update'> {
  const rest = [...newPods];
  const written = update.toSorted(fullerFirst).map((slice) => {
    // This is negative if the slice has more than `max`, and then splice removes nothing.
    const room = max - slice.endpoints.length;
    return { ...slice, endpoints: [...slice.endpoints, ...rest.splice(0, room)] };
  });
  const create: EndpointSlice[] = [];
  while (rest.length > 0) {
    const host = untouched
      .toSorted(fullerFirst)
      .find(({ endpoints }) => endpoints.length + rest.length <= max);
    const added = rest.splice(0, max);
    if (host) written.push({ ...host, endpoints: [...host.endpoints, ...added] });
    else create.push({ ...empty, endpoints: added });
  }
  return { create, update: written };
}

function fullerFirst(a: EndpointSlice, b: EndpointSlice): number {
  return b.endpoints.length - a.endpoints.length;
}

/**
 * Turns deletions and creations into updates. `unused` holds the slices to delete, and `create` those to create.
 *
 * Upstream: kubernetes v1.32, staging/src/k8s.io/endpointslice/reconciler.go, finalize.
 */
function reuseSlices(
  unused: readonly Stored<EndpointSlice>[],
  create: readonly EndpointSlice[],
): Changes {
  const reused = unused.slice(0, create.length);
  const renewed = reused.map((slice, i) => rewriteSlice(slice, create[i]!));
  return {
    create: create.slice(reused.length),
    update: renewed.filter((next, i) => !deepEqual(next, reused[i])),
    delete: unused.slice(reused.length),
  };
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
