import type { Container, PodSpec } from 'course/kit';
import type { GoalCluster } from './goal-cluster.ts';

/** What a Deployment says about its Pods. Undefined when there is no such Deployment. */
export async function readPodSpec(
  cluster: GoalCluster,
  name: string,
): Promise<PodSpec | undefined> {
  return (await cluster.get('deployments', name))?.spec?.template.spec;
}

/** What a container is told to run, however it is split into `command`, `args` and lines. */
export function commandLineOf(container: Container | undefined): string {
  const words = [...(container?.command ?? []), ...(container?.args ?? [])];
  return words.join(' ').replace(/\s+/g, ' ').trim();
}
