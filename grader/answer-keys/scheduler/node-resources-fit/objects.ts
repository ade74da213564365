import type { Container, NodeInfo, Pod, Quantity } from 'course/kit';

/** Bytes. */
export const mi = 2 ** 20;
export const gi = 2 ** 30;

/** Quantities by resource. */
export type List = Readonly<Record<string, Quantity>>;

/** A container with these requests. */
export function container(requests?: List): Container {
  return { name: 'c', ...(requests && { resources: { requests } }) };
}

/** A sidecar: an init container that stays. */
export function sidecar(requests?: List): Container {
  return { ...container(requests), restartPolicy: 'Always' };
}

/** No two containers of a Pod have one name. One that a test has named keeps its name. */
export function numbered(name: string, containers: readonly Container[]): Container[] {
  return containers.map((each, i) =>
    each.name === 'c' ? { ...each, name: `${name}${i === 0 ? '' : i + 1}` } : each,
  );
}

/** A Pod whose containers have these requests. */
export function pod(...requests: List[]): Pod {
  return { spec: { containers: numbered('c', requests.map(container)) } };
}

/** A Pod with init containers, and containers with these requests. */
export function startingPod(initContainers: Container[], ...requests: List[]): Pod {
  return {
    spec: {
      initContainers: numbered('init', initContainers),
      containers: numbered('c', requests.map(container)),
    },
  };
}

/** A node with this to give and these Pods on it. It has 110 places, unless the list says something else. */
export function nodeInfo(allocatable: List, ...pods: Pod[]): NodeInfo {
  return { node: { status: { allocatable: { pods: '110', ...allocatable } } }, pods };
}
