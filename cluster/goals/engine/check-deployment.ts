import type { Pod, Stored } from 'course/kit';
import { plural, t } from '../../../text/messages.ts';
import { runsBuiltInServer } from '../../runtime/images/served-ports.ts';
import { checkReplicas } from './check-replicas.ts';
import type { GoalCluster } from './goal-cluster.ts';
import { listReadyPods } from './workload-pods.ts';

/**
 * Checks that each Deployment has all its desired Pods ready, and at least one. Returns the first
 * problem.
 */
export async function checkRunning(
  cluster: GoalCluster,
  ...names: readonly string[]
): Promise<string | undefined> {
  for (const name of names) {
    const desired = (await cluster.get('deployments', name))?.spec?.replicas ?? 1;
    if (desired === 0)
      return t("The Deployment `{name}` must keep running, but it's scaled to zero.", { name });
    const problem = await checkReplicas(cluster, name, desired);
    if (problem)
      return problem.includes(`\`${name}\``)
        ? problem
        : t('The Deployment `{name}`: {problem}', { name, problem });
    if ((await listReadyPods(cluster, name)).length === 0)
      return t('The Deployment `{name}` has no ready Pods.', { name });
  }
  return undefined;
}

/** What a goal requires of a Deployment. */
interface ExpectedDeployment {
  /** If absent, any count above zero is accepted. */
  readonly replicas?: number;
  /** The image of one of the course's built-in web servers. */
  readonly image?: string;
}

/**
 * Checks that a Deployment has the expected replica count and image, and that all its Pods are
 * ready. Returns the first problem.
 */
export async function checkDeployment(
  cluster: GoalCluster,
  name: string,
  { replicas, image }: ExpectedDeployment = {},
): Promise<string | undefined> {
  const desired = (await cluster.get('deployments', name))?.spec?.replicas ?? replicas ?? 1;
  if (replicas && desired !== replicas)
    return plural(
      'The Deployment `{name}` is set to {count} replica instead of {expected}.',
      'The Deployment `{name}` is set to {count} replicas instead of {expected}.',
      desired,
      { name, expected: replicas },
    );
  const problem = await checkRunning(cluster, name);
  if (problem) return problem;
  const pods = await listReadyPods(cluster, name);
  if (pods.length !== desired)
    return t('The Deployment `{name}` is still replacing Pods.', { name });
  if (image && !pods.every((pod) => runsServerImage(pod, image)))
    return t("The Pods of `{name}` aren't running the server from the image `{image}`.", {
      name,
      image,
    });
  return undefined;
}

function runsServerImage({ spec }: Stored<Pod>, image: string): boolean {
  const containers = spec?.containers ?? [];
  return containers.some(
    (each) => `/${each.image}`.endsWith(`/${image}`) && runsBuiltInServer(each),
  );
}
