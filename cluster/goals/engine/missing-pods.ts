import { countNoun } from '../../../text/words.ts';
import type { GoalCluster } from './goal-cluster.ts';

/** What a Deployment lacks until this many of its Pods are ready, all of them made from its present template. */
export async function tellMissingPods(
  cluster: GoalCluster,
  name: string,
  wanted: number,
): Promise<string | undefined> {
  const deployment = await cluster.get('deployments', name);
  if (!deployment) return `There is no Deployment \`${name}\`.`;
  const { metadata, spec, status } = deployment;
  const {
    readyReplicas = 0,
    updatedReplicas = 0,
    replicas = 0,
    observedGeneration = 0,
  } = status ?? {};
  if (spec?.replicas !== wanted)
    return `The Deployment \`${name}\` is no longer set to ${countNoun(wanted, 'replica')}.`;
  if (readyReplicas < wanted) return `${readyReplicas} of ${wanted} Pods are ready.`;
  const isSettled = updatedReplicas === wanted && replicas === wanted;
  if (isSettled && observedGeneration >= (metadata.generation ?? 0)) return undefined;
  return `The Deployment \`${name}\` is still replacing Pods.`;
}
