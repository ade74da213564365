import { type Container, isPodReady, type Pod, type Stored } from 'course/kit';
import { type GoalCluster, pollsPerSecond } from '../goal-cluster.ts';
import { cacheTrial } from './cache-trial.ts';
import { hasFailedProbe, runEverySecond, withTrialPod } from './trial-pod.ts';

export const probeKinds = ['startupProbe', 'readinessProbe', 'livenessProbe'] as const;
type ProbeKind = (typeof probeKinds)[number];

/** How long a copy's running containers get to pass, on top of the probe's initial delay. */
const startSeconds = 10;

/**
 * Returns whether a newly started copy of the Pod passes its probes of this kind, or undefined if
 * there's no result. The copy runs them as readiness probes, which give an answer within seconds.
 * A Pod with persistent data isn't copied, because the copy could damage it.
 */
export async function passesProbeInCopy(
  cluster: GoalCluster,
  { metadata, spec }: Stored<Pod>,
  kind: ProbeKind,
): Promise<boolean | undefined> {
  const probes = spec!.containers.flatMap((container) => container[kind] ?? []);
  const hasData = spec!.volumes?.some((each) => each.persistentVolumeClaim || each.hostPath);
  if (probes.length === 0 || hasData) return true;
  const delay = Math.max(...probes.map(({ initialDelaySeconds = 0 }) => initialDelaySeconds));
  const containers = spec!.containers.map((container) => copyContainer(container, kind));
  // The copy can run on any node and preempts nothing.
  const { nodeName, affinity, priority, priorityClassName, preemptionPolicy, ...rest } = spec!;
  const copy = { ...rest, containers, ephemeralContainers: undefined };
  // Probes of different kinds share a result if they make the same request.
  return cacheTrial(cluster, [metadata.uid, containers], () =>
    withTrialPod(cluster, copy, (pod) => waitForResult(cluster, pod, delay + startSeconds)),
  );
}

function copyContainer(container: Container, kind: ProbeKind): Container {
  const { startupProbe, readinessProbe, livenessProbe, ...rest } = container;
  const probe = container[kind];
  return { ...rest, readinessProbe: probe && runEverySecond(probe) };
}

async function waitForResult(
  cluster: GoalCluster,
  { metadata }: Stored<Pod>,
  seconds: number,
): Promise<boolean | undefined> {
  const isReady = async () => isPodReady((await cluster.get('pods', metadata.name)) ?? {});
  if (await cluster.waitFor(isReady, seconds * pollsPerSecond)) return true;
  return (await hasFailedProbe(cluster, metadata.uid)) ? false : undefined;
}
