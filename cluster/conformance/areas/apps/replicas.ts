import { type Container, controllerOf, type Pod, type Stored } from 'course/kit';
import type { ConformanceClient } from '../../conformance-client.ts';
import { agnhost, startPod } from '../../pods.ts';
import {
  listPods,
  makeReplicationController,
  makeTemplate,
  makeWorkload,
  waitForReadyPods,
} from '../../workloads.ts';

/**
 * The resources that share the scenarios in this file: ReplicaSets and the older
 * ReplicationControllers.
 */
type ReplicaResource = 'replicasets' | 'replicationcontrollers';

/** Creates a ReplicaSet or a ReplicationController named `web`. */
function createController(
  cluster: ConformanceClient,
  resource: ReplicaResource,
  replicas: number,
  container?: Partial<Container>,
) {
  return resource === 'replicasets'
    ? cluster.create(resource, makeWorkload('web', { replicas }, container))
    : cluster.create(resource, makeReplicationController('web', replicas, container));
}

/** Verifies that each Pod responds with its name through the apiserver's proxy. */
export async function verifyServing(
  cluster: ConformanceClient,
  resource: ReplicaResource,
): Promise<void> {
  const container = {
    image: agnhost,
    args: ['serve-hostname'],
    ports: [{ containerPort: 9376 }],
  };
  await createController(cluster, resource, 2, container);
  for (const { metadata } of await waitForReadyPods(cluster, 'web', 2)) {
    const proxyUrl = `${cluster.url('pods', metadata.name)}/proxy/`;
    await cluster.eventually(() => cluster.getText(proxyUrl), metadata.name);
  }
}

/** Verifies that an orphaned Pod with matching labels is adopted. */
export async function verifyAdoption(
  cluster: ConformanceClient,
  resource: ReplicaResource,
): Promise<void> {
  const { metadata, spec } = makeTemplate('web');
  const orphan = await startPod(cluster, {
    metadata: { ...metadata, name: 'orphan' },
    spec: spec!,
  });
  const { uid } = (await createController(cluster, resource, 1)).metadata;
  const url = cluster.url('pods', orphan.metadata!.name);
  await cluster.eventually(async () => controllerOf(await cluster.get(url))?.uid, uid);
  cluster.expect((await listPods(cluster, 'web')).length, 1);
}

/** Verifies that a Pod whose labels no longer match is released and replaced. */
export async function verifyRelease(cluster: ConformanceClient): Promise<void> {
  const [pod] = (await listPods(cluster, 'web')) as [Stored<Pod>];
  const url = cluster.url('pods', pod.metadata.name);
  await cluster.request('PATCH', url, { metadata: { labels: { name: 'other' } } });
  await cluster.eventually(async () => controllerOf(await cluster.get(url)) === undefined, true);
  await waitForReadyPods(cluster, 'web', 1);
}
