import { type Container, controllerOf, type Pod, type Stored } from 'course/kit';
import type { ConformanceClient } from '../../conformance-client.ts';
import { agnhost, pause, startPod } from '../../pods.ts';
import { awaitPods, listPods, makeTemplate } from './workloads.ts';

/** What ReplicaSets do and the older ReplicationControllers, too. */
type Replicated = 'replicasets' | 'replicationcontrollers';

/** The older ones have selectors without expressions. */
export function makeReplicas(
  resource: Replicated,
  replicas: number,
  container: Partial<Container> = { image: pause },
) {
  const labels = { name: 'web' };
  return {
    metadata: { name: 'web' },
    spec: {
      replicas,
      selector: resource === 'replicasets' ? { matchLabels: labels } : labels,
      template: makeTemplate('web', container),
    },
  };
}

/** Each Pod answers with its name when the apiserver is asked for its page. */
export async function tryServing(cluster: ConformanceClient, resource: Replicated): Promise<void> {
  const container = {
    image: agnhost,
    args: ['serve-hostname'],
    ports: [{ containerPort: 9376 }],
  };
  await cluster.create(resource, makeReplicas(resource, 2, container));
  for (const { metadata } of await awaitPods(cluster, 'web', 2)) {
    const page = `${cluster.url('pods', metadata.name)}/proxy/`;
    const answer = async () => (await cluster.send('GET', page, { accept: '*/*' })).text;
    await cluster.eventually(answer, metadata.name);
  }
}

/** A Pod without an owner is taken, if its labels fit. */
export async function tryAdoption(cluster: ConformanceClient, resource: Replicated): Promise<void> {
  const { metadata, spec } = makeTemplate('web');
  const orphan = await startPod(cluster, {
    metadata: { ...metadata, name: 'orphan' },
    spec: spec!,
  });
  const { uid } = (await cluster.create(resource, makeReplicas(resource, 1))).metadata;
  const url = cluster.url('pods', orphan.metadata!.name);
  await cluster.eventually(async () => controllerOf(await cluster.get(url))?.uid, uid);
  cluster.expect((await listPods(cluster, 'web')).length, 1);
}

/** A Pod whose labels fit no more is let go, and another one takes its place. */
export async function tryRelease(cluster: ConformanceClient): Promise<void> {
  const [pod] = (await listPods(cluster, 'web')) as [Stored<Pod>];
  const url = cluster.url('pods', pod.metadata.name);
  await cluster.request('PATCH', url, { metadata: { labels: { name: 'other' } } });
  await cluster.eventually(async () => controllerOf(await cluster.get(url)) === undefined, true);
  await awaitPods(cluster, 'web', 1);
}
