// What a Pod takes up when its containers' specs aren't the whole story: during an in-place resize,
// and with Pod-level resources.
// Upstream: component-helpers v0.34, resource/helpers.go.
import {
  type Container,
  type ContainerStatus,
  compareQuantities,
  deepEqual,
  type Pod,
  type Quantity,
} from 'course/kit';

type ResourceList = Readonly<Record<string, Quantity>>;

/** Returns true if `spec.resources` has a request or a limit. */
export function hasPodLevelResources({ spec }: Pod): boolean {
  return Object.keys({ ...spec?.resources?.requests, ...spec?.resources?.limits }).length > 0;
}

/** Returns a Pod's init containers, followed by its regular ones. */
export function listContainers({ spec }: Pod): Container[] {
  return [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
}

/** Returns the status of an init container or a regular one. */
export function findContainerStatus({ status }: Pod, name: string): ContainerStatus | undefined {
  const matches = (each: ContainerStatus) => each.name === name;
  return status?.containerStatuses?.find(matches) ?? status?.initContainerStatuses?.find(matches);
}

/** Replaces each container's resources. If none of them change, returns the same Pod. */
export function mapResources<P extends Pod>(
  pod: P,
  getResources: (container: Container) => Container['resources'],
): P {
  if (
    listContainers(pod).every((each) => deepEqual(getResources(each) ?? {}, each.resources ?? {}))
  )
    return pod;
  const update = (each: Container) => ({ ...each, resources: getResources(each) });
  const { containers, initContainers } = pod.spec!;
  const spec = {
    ...pod.spec,
    containers: containers.map(update),
    ...(initContainers && { initContainers: initContainers.map(update) }),
  };
  return { ...pod, spec };
}

/**
 * Returns the Pod with the larger of each container's desired and current resources, because a
 * resize may complete at any moment. An infeasible one never will, so it doesn't count.
 */
export function withStatusResources(pod: Pod): Pod {
  const isInfeasible = pod.status?.conditions?.some(
    ({ type, reason }) => type === 'PodResizePending' && reason === 'Infeasible',
  );
  return mapResources(pod, ({ name, resources }) => {
    const { resources: actual, allocatedResources } = findContainerStatus(pod, name) ?? {};
    if (!actual) return resources;
    const desired = isInfeasible ? undefined : resources;
    const requests = findLargest(desired?.requests, actual.requests, allocatedResources);
    const limits = findLargest(desired?.limits, actual.limits);
    return { ...(requests && { requests }), ...(limits && { limits }) };
  });
}

/** Returns true if any container in `pod` requests more of something than it does in `other`. */
export function requestsMore(pod: Pod, other: Pod): boolean {
  const others = listContainers(other);
  return listContainers(pod).some(({ resources }, i) =>
    Object.entries(resources?.requests ?? {}).some(([name, amount]) =>
      isLarger(amount, others[i]?.resources?.requests?.[name] ?? '0'),
    ),
  );
}

function findLargest(...lists: (ResourceList | undefined)[]): ResourceList | undefined {
  const largest: Record<string, Quantity> = {};
  for (const [name, amount] of lists.flatMap((list = {}) => Object.entries(list))) {
    if (!largest[name] || isLarger(amount, largest[name])) largest[name] = amount;
  }
  return lists.some(Boolean) ? largest : undefined;
}

/** The amounts are nearly always the same text, which saves parsing them. */
function isLarger(amount: Quantity, other: Quantity): boolean {
  return amount !== other && compareQuantities(amount, other) > 0;
}
