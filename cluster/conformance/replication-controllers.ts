import type { PodSpec, ReplicationController } from 'course/kit';
import type { CheckedCluster } from './checked-cluster.ts';

/** A ReplicationController whose Pods have the label `name`. */
export function makeController(
  name: string,
  replicas: number,
  spec: PodSpec,
): ReplicationController {
  const labels = { name };
  return {
    metadata: { name, labels },
    spec: { replicas, selector: labels, template: { metadata: { labels }, spec } },
  };
}

/** Makes one and waits until it has all its Pods, whether or not they run. Gives it. */
export async function startController(
  cluster: CheckedCluster,
  controller: ReplicationController,
): Promise<ReplicationController> {
  await cluster.create('replicationcontrollers', controller);
  const url = cluster.url('replicationcontrollers', controller.metadata!.name!);
  const count = async () => (await cluster.get(url)).status?.replicas;
  await cluster.await(count, controller.spec!.replicas);
  return cluster.get(url);
}
