import type { Container, PodSpec } from 'course/kit';
import { readPodSpec } from '../pod-template.ts';
import type { GoalAttempt } from './goal-attempt.ts';

/** Returns an attempt that patches the Pod template of the Deployment named after the goal. */
export function editPods(change: (spec: PodSpec) => object): GoalAttempt {
  return async (cluster) => {
    const spec = change((await readPodSpec(cluster, cluster.namespace))!);
    await cluster.patch('deployments', cluster.namespace, { spec: { template: { spec } } });
  };
}

/** Returns an attempt that replaces these fields in the template's only container. */
export function editContainer(fields: Partial<Container>): GoalAttempt {
  return editPods(({ containers: [container] }) => ({ containers: [{ ...container, ...fields }] }));
}
