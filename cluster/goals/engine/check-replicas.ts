import { pluralize } from '../../../text/words.ts';
import type { GoalCluster } from './goal-cluster.ts';

/**
 * Checks that a Deployment has this many ready Pods, all from its current template. Returns the
 * first problem.
 */
export async function checkReplicas(
  cluster: GoalCluster,
  name: string,
  expected: number,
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
  if (spec?.replicas !== expected)
    return `The Deployment \`${name}\` is no longer set to ${pluralize(expected, 'replica')}.`;
  if (readyReplicas < expected) return `${readyReplicas} of ${expected} Pods are ready.`;
  const isSettled = updatedReplicas === expected && replicas === expected;
  if (isSettled && observedGeneration >= (metadata.generation ?? 0)) return undefined;
  return `The Deployment \`${name}\` is still replacing Pods.`;
}
