import type { Container, PodSpec } from 'course/kit';
import { readPodSpec } from '../pod-template.ts';
import type { Play } from './play.ts';

/** Merges a change into the Pods of the Deployment that has the goal's name. */
export function editPods(change: (spec: PodSpec) => object): Play {
  return async (cluster) => {
    const spec = change((await readPodSpec(cluster, cluster.namespace))!);
    await cluster.patch('deployments', cluster.namespace, { spec: { template: { spec } } });
  };
}

/** Replaces these fields in their only container. */
export function editContainer(fields: Partial<Container>): Play {
  return editPods(({ containers: [container] }) => ({ containers: [{ ...container, ...fields }] }));
}
