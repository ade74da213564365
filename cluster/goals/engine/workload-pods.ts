import { controllerOf, isPodReady, type Pod, type Stored } from 'course/kit';
import { t } from '../../../text/messages.ts';
import { checkReplicas } from './check-replicas.ts';
import type { GoalRules } from './goal.ts';
import type { GoalCluster } from './goal-cluster.ts';

/** Returns what's wrong with a ready Pod, or undefined if nothing is. */
export type PodCheck = (
  pod: Stored<Pod>,
  cluster: GoalCluster,
) => string | undefined | Promise<string | undefined>;

/**
 * Lists the Pods that a workload controls, directly or through its ReplicaSets. Skips terminating
 * Pods.
 */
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

/**
 * Lists the ready Pods of the named workload. They're found by owner, regardless of their labels.
 */
export async function listReadyPods(
  cluster: GoalCluster,
  name: string,
  resource: 'deployments' | 'daemonsets' | 'statefulsets' = 'deployments',
): Promise<Stored<Pod>[]> {
  return (await listOwnedPods(cluster, await cluster.get(resource, name))).filter(isPodReady);
}

/**
 * Creates a check that requires `replicas` ready Pods in a Deployment, then runs `checkPod` on one
 * of them.
 */
export function createPodCheck(
  name: string,
  replicas: number,
  checkPod: (pod: Stored<Pod>, cluster: GoalCluster) => Promise<string | undefined>,
): GoalRules['check'] {
  return async (cluster) => {
    const problem = await checkReplicas(cluster, name, replicas);
    if (problem) return problem;
    const [pod] = await listOwnedPods(cluster, await cluster.get('deployments', name));
    return pod ? checkPod(pod, cluster) : t('The Deployment `{name}` has no Pods.', { name });
  };
}

/**
 * Checks that a Deployment has this many ready Pods and that each one passes the checks. Returns
 * the first problem.
 */
export async function checkDeploymentPods(
  cluster: GoalCluster,
  name: string,
  replicas: number,
  ...checks: readonly PodCheck[]
): Promise<string | undefined> {
  const problem = await checkReplicas(cluster, name, replicas);
  if (problem) return problem;
  const pods = await listReadyPods(cluster, name);
  if (pods.length < replicas)
    return t('{ready} of {total} Pods are ready.', { ready: pods.length, total: replicas });
  return checkPods(cluster, pods, ...checks);
}

/** Returns the first problem. Each check runs on all Pods before the next one starts. */
export async function checkPods(
  cluster: GoalCluster,
  pods: readonly Stored<Pod>[],
  ...checks: readonly PodCheck[]
): Promise<string | undefined> {
  for (const check of checks) {
    for (const pod of pods) {
      const problem = await check(pod, cluster);
      if (problem) return problem;
    }
  }
  return undefined;
}
