// The parts of a Pod's status that tell a client how far its resize has come.
import {
  type ContainerStatus,
  formatTime,
  type Pod,
  type PodCondition,
  type PodStatus,
} from 'course/kit';
import type { PodAllocation } from './pod-allocation.ts';

const pending = 'PodResizePending';
const inProgress = 'PodResizeInProgress';

/** The conditions that the kubelet recomputes in every sync. */
const syncedConditions = ['Initialized', 'Ready', 'ContainersReady', 'PodScheduled'];

export function findResizePending({ status }: Pod): PodCondition | undefined {
  return status?.conditions?.find(({ type }) => type === pending);
}

/** Adds each container's allocated and actual resources, and the resize conditions. */
export function withResizeStatus(
  status: PodStatus,
  allocation: PodAllocation,
  now: number,
): PodStatus {
  const outdated = allocation.listOutdated();
  const addResources = (container: ContainerStatus): ContainerStatus => {
    const allocated = allocation.resourcesOf(container.name);
    const actual = outdated.find(({ run }) => run.name === container.name)?.run.resources;
    return {
      ...container,
      ...(allocated.requests && { allocatedResources: allocated.requests }),
      resources: actual ?? allocated,
    };
  };
  const { conditions, containerStatuses: regular, initContainerStatuses: init } = status;
  const others = conditions?.filter(({ type }) => type !== pending && type !== inProgress);
  return {
    ...status,
    ...(others && { conditions: [...listResizeConditions(allocation, now), ...others] }),
    ...(init && { initContainerStatuses: init.map(addResources) }),
    ...(regular && { containerStatuses: regular.map(addResources) }),
  };
}

/** Records which generation of the spec the status describes. */
export function withObservedGeneration(
  status: PodStatus,
  observedGeneration: number | undefined,
): PodStatus {
  if (!observedGeneration) return status;
  const conditions = status.conditions?.map((each) =>
    syncedConditions.includes(each.type) ? { ...each, observedGeneration } : each,
  );
  return { ...status, observedGeneration, ...(conditions && { conditions }) };
}

function listResizeConditions(allocation: PodAllocation, now: number): PodCondition[] {
  const { desired, rejection, generation } = allocation;
  const create = (type: string, observedGeneration: number | undefined): PodCondition => {
    const old = desired.status?.conditions?.find((each) => each.type === type);
    const lastTransitionTime = old?.lastTransitionTime ?? formatTime(now);
    return {
      type,
      ...(observedGeneration && { observedGeneration }),
      status: 'True',
      lastTransitionTime,
    };
  };
  const outdated = allocation.listOutdated();
  const message = outdated.find(({ run }) => run.resizeError)?.run.resizeError;
  const error = message && { reason: 'Error', message };
  return [
    ...(rejection ? [{ ...create(pending, desired.metadata.generation), ...rejection }] : []),
    ...(outdated.length > 0 ? [{ ...create(inProgress, generation), ...error }] : []),
  ];
}
