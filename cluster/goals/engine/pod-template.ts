import type { Container, PodSpec } from 'course/kit';
import type { GoalCluster } from './goal-cluster.ts';

/**
 * Returns the spec of a Deployment's Pod template, or undefined if the Deployment doesn't exist.
 */
export async function readPodSpec(
  cluster: GoalCluster,
  name: string,
): Promise<PodSpec | undefined> {
  return (await cluster.get('deployments', name))?.spec?.template.spec;
}

/** Joins a container's `command` and `args` into one line with normalized whitespace. */
export function commandLineOf(container: Container | undefined): string {
  const words = [...(container?.command ?? []), ...(container?.args ?? [])];
  return words.join(' ').replace(/\s+/g, ' ').trim();
}
