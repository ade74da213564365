import { controllerOf, isPodReady, type Pod, type Stored } from 'course/kit';
import type { GoalRules } from './goal.ts';
import type { GoalCluster } from './goal-cluster.ts';
import { tellMissingPods } from './missing-pods.ts';
import { readPodSpec } from './pod-template.ts';

/** Says what is wrong with one ready Pod. */
export type PodCheck = (
  pod: Stored<Pod>,
  cluster: GoalCluster,
) => string | undefined | Promise<string | undefined>;

/** The Pods that a workload controls, itself or through its ReplicaSets. Those that are being deleted do not count. */
export async function listOwnedPods(
  cluster: GoalCluster,
  workload: Stored | undefined,
): Promise<Stored<Pod>[]> {
  if (!workload) return [];
  const { uid } = workload.metadata;
  const sets = (await cluster.list('replicasets')).filter((set) => controllerOf(set)?.uid === uid);
  const owners = [uid, ...sets.map(({ metadata }) => metadata.uid)];
  return (await cluster.list('pods')).filter(
    (pod) => !pod.metadata.deletionTimestamp && owners.includes(controllerOf(pod)?.uid ?? ''),
  );
}

/** The ready Pods of the workload with this name, whatever labels they have. */
export async function listOwnPods(
  cluster: GoalCluster,
  name: string,
  resource: 'deployments' | 'daemonsets' | 'statefulsets' = 'deployments',
): Promise<Stored<Pod>[]> {
  return (await listOwnedPods(cluster, await cluster.get(resource, name))).filter(isPodReady);
}

/** A check that waits until so many Pods of a Deployment are ready, and then looks at one of them. */
export function checkPodOf(
  name: string,
  wanted: number,
  look: (pod: Stored<Pod>, cluster: GoalCluster) => Promise<string | undefined>,
): GoalRules['check'] {
  return async (cluster) => {
    const missing = await tellMissingPods(cluster, name, wanted);
    if (missing) return missing;
    const [pod] = await listOwnedPods(cluster, await cluster.get('deployments', name));
    return pod ? look(pod, cluster) : `The Deployment \`${name}\` has no Pods.`;
  };
}

/** What a Deployment lacks until it really has this many ready Pods, and each passes these checks. */
export async function tellWrongPods(
  cluster: GoalCluster,
  name: string,
  wanted: number,
  ...checks: readonly PodCheck[]
): Promise<string | undefined> {
  const missing = await tellMissingPods(cluster, name, wanted);
  if (missing) return missing;
  const pods = await listOwnPods(cluster, name);
  if (pods.length < wanted) return `${pods.length} of ${wanted} Pods are ready.`;
  return checkPods(cluster, pods, ...checks, hasImagesOf(name));
}

/** An image can be changed in a Pod alone, and this repair goes with the Pod. */
function hasImagesOf(name: string): PodCheck {
  return async ({ metadata, spec }, cluster) => {
    const { initContainers = [], containers = [] } = (await readPodSpec(cluster, name)) ?? {};
    const running = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
    const changed = [...initContainers, ...containers].find((asked) =>
      running.some((each) => each.name === asked.name && each.image !== asked.image),
    );
    return (
      changed &&
      `The Pod \`${metadata.name}\` is ready, but the Deployment still specifies the image \`${changed.image}\` for its next Pod.`
    );
  };
}

/** The first complaint. A check begins only when all Pods have passed the one before. */
export async function checkPods(
  cluster: GoalCluster,
  pods: readonly Stored<Pod>[],
  ...checks: readonly PodCheck[]
): Promise<string | undefined> {
  for (const check of checks)
    for (const pod of pods) {
      const problem = await check(pod, cluster);
      if (problem) return problem;
    }
  return undefined;
}
