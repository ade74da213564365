import type { Container, NodeInfo, Pod, Quantity } from 'course/kit';

/** Bytes in a MiB and in a GiB. */
export const mi = 2 ** 20;
export const gi = 2 ** 30;

/** Quantities by resource name. */
export type ResourceList = Readonly<Record<string, Quantity>>;

/** Creates a container with these requests. */
export function container(requests?: ResourceList): Container {
  return { name: 'c', ...(requests && { resources: { requests } }) };
}

/** Creates a sidecar, which is an init container that keeps running. */
export function sidecar(requests?: ResourceList): Container {
  return { ...container(requests), restartPolicy: 'Always' };
}

/**
 * Gives containers unique names within their Pod. A container that a test has already named keeps
 * its name.
 */
export function withUniqueNames(prefix: string, containers: readonly Container[]): Container[] {
  return containers.map((each, i) =>
    each.name === 'c' ? { ...each, name: `${prefix}${i === 0 ? '' : i + 1}` } : each,
  );
}

/** Creates a Pod with one container per set of requests. */
export function pod(...requests: ResourceList[]): Pod {
  return { spec: { containers: withUniqueNames('c', requests.map(container)) } };
}

/** Creates a Pod with these init containers and one regular container per set of requests. */
export function podWithInit(initContainers: Container[], ...requests: ResourceList[]): Pod {
  return {
    spec: {
      initContainers: withUniqueNames('init', initContainers),
      containers: withUniqueNames('c', requests.map(container)),
    },
  };
}

/** Creates a node with these allocatable resources and Pods. It has 110 Pod slots by default. */
export function nodeInfo(allocatable: ResourceList, ...pods: Pod[]): NodeInfo {
  return { node: { status: { allocatable: { pods: '110', ...allocatable } } }, pods };
}
