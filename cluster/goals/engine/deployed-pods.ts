import type { Pod, Stored } from 'course/kit';
import { countNoun } from '../../../text/words.ts';
import { runsBuiltInServer } from '../../runtime/images/served-ports.ts';
import type { GoalCluster } from './goal-cluster.ts';
import { tellMissingPods } from './missing-pods.ts';
import { listOwnPods } from './own-pods.ts';

/** What is missing until each of these Deployments runs all the Pods that it asks for, and at least one. */
export async function tellStopped(
  cluster: GoalCluster,
  ...names: readonly string[]
): Promise<string | undefined> {
  for (const name of names) {
    const subject = `The Deployment \`${name}\``;
    const wanted = (await cluster.get('deployments', name))?.spec?.replicas ?? 1;
    if (wanted === 0) return `${subject} must keep running, but it's scaled to zero.`;
    const missing = await tellMissingPods(cluster, name, wanted);
    if (missing) return missing.includes(`\`${name}\``) ? missing : `${subject}: ${missing}`;
    if ((await listOwnPods(cluster, name)).length === 0) return `${subject} has no ready Pods.`;
  }
  return undefined;
}

/** What a task says about a Deployment. */
interface Wanted {
  /** Absent: one or more. */
  readonly replicas?: number;
  /** The image of a supplied web server. */
  readonly image?: string;
}

/** What a Deployment lacks until all its Pods are ready, and are as wanted. */
export async function tellWrongDeployment(
  cluster: GoalCluster,
  name: string,
  { replicas, image }: Wanted = {},
): Promise<string | undefined> {
  const asked = (await cluster.get('deployments', name))?.spec?.replicas ?? replicas ?? 1;
  if (replicas && asked !== replicas)
    return `The Deployment \`${name}\` is set to ${countNoun(asked, 'replica')} instead of ${replicas}.`;
  const stopped = await tellStopped(cluster, name);
  if (stopped) return stopped;
  const pods = await listOwnPods(cluster, name);
  if (pods.length !== asked) return `The Deployment \`${name}\` is still replacing Pods.`;
  if (image && !pods.every((pod) => serves(pod, image)))
    return `The Pods of \`${name}\` aren't running the server from the image \`${image}\`.`;
  return undefined;
}

function serves({ spec }: Stored<Pod>, image: string): boolean {
  const containers = spec?.containers ?? [];
  return containers.some(
    (each) => `/${each.image}`.endsWith(`/${image}`) && runsBuiltInServer(each),
  );
}
