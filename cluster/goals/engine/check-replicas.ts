import { plural, t } from '../../../text/messages.ts';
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
  if (!deployment) return t('There is no Deployment `{name}`.', { name });
  const { metadata, spec, status } = deployment;
  const {
    readyReplicas = 0,
    updatedReplicas = 0,
    replicas = 0,
    observedGeneration = 0,
  } = status ?? {};
  if (spec?.replicas !== expected)
    return plural(
      'The Deployment `{name}` is no longer set to {count} replica.',
      'The Deployment `{name}` is no longer set to {count} replicas.',
      expected,
      { name },
    );
  if (readyReplicas < expected)
    return t('{ready} of {total} Pods are ready.', { ready: readyReplicas, total: expected });
  const isSettled = updatedReplicas === expected && replicas === expected;
  if (isSettled && observedGeneration >= (metadata.generation ?? 0)) return undefined;
  return t('The Deployment `{name}` is still replacing Pods.', { name });
}
