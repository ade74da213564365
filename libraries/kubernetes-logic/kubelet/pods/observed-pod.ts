import {
  type Container,
  type ContainerStatus,
  formatTime,
  type Pod,
  type ProbeResults,
  type Stored,
} from 'course/kit';
import type { DetailedPodStatus } from '../container-runtime.ts';
import type { ProbesPart } from '../kubelet-parts.ts';
import { type NodeOptions, withAddresses } from '../node-options.ts';
import { containerStatus } from './container-status.ts';
import type { WaitReason } from './wait-reason.ts';

/** A snapshot of what the kubelet knows about a Pod's containers. */
export interface Observation {
  readonly now: number;
  readonly runtime: DetailedPodStatus;
  /** Why each container is waiting, by name. */
  readonly waitReasons: ReadonlyMap<string, WaitReason>;
  readonly results: ProbeResults;
  readonly nodeOptions: NodeOptions;
}

/**
 * Returns the Pod with up-to-date container statuses. Its phase and conditions aren't updated yet.
 */
export function observedPod(
  pod: Stored<Pod>,
  { now, runtime, waitReasons, results, nodeOptions }: Observation,
  { withProbeResults }: ProbesPart,
): Stored<Pod> {
  const baseStatus = (container: Container) =>
    containerStatus(pod, container, runtime, waitReasons.get(container.name));
  const probedStatus = (container: Container): ContainerStatus =>
    withProbeResults(container, baseStatus(container), results);
  const initStatus = (container: Container): ContainerStatus => {
    if (container.restartPolicy === 'Always') return probedStatus(container);
    const status = baseStatus(container);
    return { ...status, ready: status.state?.terminated?.exitCode === 0 };
  };
  const { containers = [], initContainers } = pod.spec ?? {};
  const addressed = withAddresses(pod, runtime.sandboxes[0]?.ip, nodeOptions);
  return {
    ...pod,
    status: {
      startTime: formatTime(now),
      ...addressed.status,
      ...(initContainers && { initContainerStatuses: initContainers.map(initStatus) }),
      containerStatuses: containers.map(probedStatus),
    },
  };
}
