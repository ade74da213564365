import type { PodSpec, ReplicationController } from 'course/kit';
import type { ConformanceClient } from './conformance-client.ts';

/** Builds a ReplicationController whose Pods have a `name` label. */
export function makeReplicationController(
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

/**
 * Creates a ReplicationController, waits until all its Pods exist (running or not), and returns it.
 */
export async function startReplicationController(
  cluster: ConformanceClient,
  controller: ReplicationController,
): Promise<ReplicationController> {
  await cluster.create('replicationcontrollers', controller);
  const url = cluster.url('replicationcontrollers', controller.metadata!.name!);
  const getReplicas = async () => (await cluster.get(url)).status?.replicas;
  await cluster.eventually(getReplicas, controller.spec!.replicas);
  return cluster.get(url);
}
