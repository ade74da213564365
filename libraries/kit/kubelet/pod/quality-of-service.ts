import type { Container, Pod } from '../../kubernetes.ts';
import { compareQuantities } from '../../quantity/arithmetic.ts';

/** A Pod's quality of service class. When a node runs out of memory, the kernel prefers to kill Pods with weaker guarantees. */
export type QosClass = 'BestEffort' | 'Burstable' | 'Guaranteed';

/**
 * Returns a copy of the Pod with missing requests defaulted to the limits.
 * Upstream: kubernetes pkg/apis/core/v1/defaults.go, SetDefaults_Pod.
 */
export function withDefaultRequests(pod: Pod): Pod {
  const { containers, initContainers } = pod.spec!;
  const spec = { ...pod.spec!, containers: containers.map(withRequests) };
  if (initContainers) spec.initContainers = initContainers.map(withRequests);
  return { ...pod, spec };
}

function withRequests(container: Container): Container {
  const { limits, requests } = container.resources ?? {};
  if (!limits) return container;
  return {
    ...container,
    resources: { ...container.resources, requests: { ...limits, ...requests } },
  };
}

/**
 * Returns the class shared by all of the Pod's containers, or Burstable if they differ. Only CPU and memory count.
 * If the Pod has Pod-level resources, they alone decide.
 * Upstream: kubernetes pkg/apis/core/v1/helper/qos/qos.go, ComputePodQOS.
 */
export function qosClass({ spec }: Pod): QosClass {
  if (spec!.resources) return resourceClass(spec!);
  const all = [...(spec!.initContainers ?? []), ...spec!.containers];
  const classes = new Set(all.map(resourceClass));
  const [only] = classes;
  return classes.size === 1 && only ? only : 'Burstable';
}

function resourceClass({ resources = {} }: Pick<Container, 'resources'>): QosClass {
  const amounts = ['cpu', 'memory'].map((name) => ({
    request: resources.requests?.[name] ?? '0',
    limit: resources.limits?.[name] ?? '0',
  }));
  if (amounts.some(({ request, limit }) => compareQuantities(request, limit) !== 0))
    return 'Burstable';
  const limited = amounts.filter(({ limit }) => compareQuantities(limit, '0') > 0);
  if (limited.length === 0) return 'BestEffort';
  return limited.length === amounts.length ? 'Guaranteed' : 'Burstable';
}
