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
import type { Obstacle } from './obstacle.ts';

/** What is known of a Pod's containers at one moment. */
export interface Observation {
  readonly now: number;
  readonly runtime: DetailedPodStatus;
  /** Why containers wait, by name. */
  readonly obstacles: ReadonlyMap<string, Obstacle>;
  readonly results: ProbeResults;
  readonly provisions: NodeOptions;
}

/** The Pod with its containers as they are now. Phase and conditions are still those of before. */
export function observedPod(
  pod: Stored<Pod>,
  { now, runtime, obstacles, results, provisions }: Observation,
  { withProbeResults }: ProbesPart,
): Stored<Pod> {
  const plain = (container: Container) =>
    containerStatus(pod, container, runtime, obstacles.get(container.name));
  const probed = (container: Container): ContainerStatus =>
    withProbeResults(container, plain(container), results);
  const init = (container: Container): ContainerStatus => {
    if (container.restartPolicy === 'Always') return probed(container);
    const status = plain(container);
    return { ...status, ready: status.state?.terminated?.exitCode === 0 };
  };
  const { containers = [], initContainers } = pod.spec ?? {};
  const placed = withAddresses(pod, runtime.sandboxes[0]?.ip, provisions);
  return {
    ...pod,
    status: {
      startTime: formatTime(now),
      ...placed.status,
      ...(initContainers && { initContainerStatuses: initContainers.map(init) }),
      containerStatuses: containers.map(probed),
    },
  };
}
