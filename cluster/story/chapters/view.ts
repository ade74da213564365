import { type DeploymentSpec, isPodReady, type Pod, type Stored } from 'course/kit';
import { imageOf } from '#small-cluster';
import type { Machine } from '../machine.ts';
import type { StoryCluster } from '../story-cluster.ts';

const namespace = 'default';
/** The name of the Deployment and of the Service of the story. */
export const web = 'web';

/** All Pods of the Deployment. */
export function podsOf({ you }: StoryCluster): Stored<Pod>[] {
  return you.list('pods', namespace, { labelSelector: 'app=web' }).items;
}

/** Changes the spec of the Deployment, as `kubectl edit` does. */
export function edit({ you }: StoryCluster, change: Partial<DeploymentSpec>): void {
  const deployment = you.get('deployments', namespace, web);
  you.update('deployments', { ...deployment, spec: { ...deployment.spec!, ...change } });
}

/** The machine on which a Pod runs. */
export function machineOf({ machines }: StoryCluster, { spec }: Pod): Machine {
  return machines.find(({ name }) => name === spec?.nodeName)!;
}

/** Pods that take connections and are not on their way out. */
export function readyPods(cluster: StoryCluster): Stored<Pod>[] {
  return podsOf(cluster).filter((pod) => isPodReady(pod) && !pod.metadata.deletionTimestamp);
}

/** What is missing until the Deployment has what its spec says and nothing else. */
export function whatPodsLack(cluster: StoryCluster): string | undefined {
  const deployment = cluster.you.get('deployments', namespace, web);
  const { replicas: wanted = 0 } = deployment.spec!;
  const image = imageOf(deployment);
  const ready = readyPods(cluster);
  const right = ready.filter(({ spec }) => spec?.containers[0]?.image === image);
  const all = podsOf(cluster).length;
  if (right.length !== wanted || all !== wanted)
    return `the Deployment wants ${wanted} ready Pods running ${image}, but has ${right.length} (out of ${all} in total)`;
  if (deployment.status?.availableReplicas !== wanted)
    return `the Deployment's status reports ${deployment.status?.availableReplicas ?? 0} available Pods instead of ${wanted}`;
  return undefined;
}
