import type { Container, Pod, PodSpec, PodTemplateSpec, ResourceName, Stored } from 'course/kit';
import { isReady } from '../../../diagnosis/objects.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { makePod, pause } from '../../pods.ts';

export const httpd = 'registry.k8s.io/e2e-test-images/httpd:2.4.38-4';

/** The template of Pods with the label `name=<name>`. */
export function makeTemplate(
  name: string,
  container: Partial<Container> = { image: pause },
  spec: Partial<PodSpec> = {},
): PodTemplateSpec {
  const pod = makePod(name, container, { restartPolicy: 'Always', ...spec });
  return { metadata: { labels: pod.metadata!.labels! }, spec: pod.spec! };
}

/** A workload of the group `apps` that controls the Pods with the label `name=<name>`. */
export function makeWorkload(
  name: string,
  spec: object = {},
  container?: Partial<Container>,
): { metadata: { name: string; labels: Record<string, string> }; spec: object } {
  return {
    metadata: { name, labels: { name } },
    spec: {
      selector: { matchLabels: { name } },
      template: makeTemplate(name, container),
      ...spec,
    },
  };
}

/** A patch after which the Pods of a workload have another image. */
export const withImage = (image: string): object => ({
  spec: { template: { spec: { containers: [{ name: 'main', image }] } } },
});

/** The Pods with the label `name=<name>`, without those that are leaving. */
export async function listPods(cluster: ConformanceClient, name: string): Promise<Stored<Pod>[]> {
  const { items } = await cluster.get(`${cluster.url('pods')}?labelSelector=name%3D${name}`);
  return items.filter(({ metadata }: Stored<Pod>) => !metadata.deletionTimestamp);
}

/** Waits until exactly so many Pods with this label are there, all of them ready. Gives them. */
export async function awaitPods(
  cluster: ConformanceClient,
  name: string,
  count: number,
): Promise<Stored<Pod>[]> {
  const seen = async () => {
    const pods = await listPods(cluster, name);
    return [pods.length, pods.filter(isReady).length];
  };
  await cluster.eventually(seen, [count, count]);
  return listPods(cluster, name);
}

/** Sends an object again and again, as it is then, until nobody else has changed it in between. Gives what came. */
export async function change(
  cluster: ConformanceClient,
  url: string,
  // biome-ignore lint/suspicious/noExplicitAny: objects of any kind.
  edit: (object: any) => void,
) {
  let answer: Awaited<ReturnType<ConformanceClient['send']>>;
  const send = async () => {
    const body = await cluster.get(url);
    edit(body);
    answer = await cluster.send('PUT', url, { body });
    return answer.status;
  };
  await cluster.eventually(send, 200, 10);
  return answer!.body;
}

/** `scale` tells how many Pods a workload with one Pod wants, and changes it. */
export async function tryScale(cluster: ConformanceClient, url: string): Promise<void> {
  const scale = await cluster.get(`${url}/scale`);
  cluster.expect(scale.spec.replicas, 1);
  const wanted = async () => (await cluster.get(url)).spec.replicas;
  const { resourceVersion: _, ...metadata } = scale.metadata;
  const updated = await cluster.request('PUT', `${url}/scale`, {
    ...scale,
    metadata,
    spec: { replicas: 2 },
  });
  cluster.expect(updated.spec.replicas, 2);
  cluster.expect(await wanted(), 2);
  // As a client in Go writes it, with all that says nothing.
  const patch = {
    metadata: { creationTimestamp: null },
    spec: { replicas: 3 },
    status: { replicas: 0 },
  };
  await cluster.request('PATCH', `${url}/scale`, patch, {
    contentType: 'application/strategic-merge-patch+json',
  });
  cluster.expect(await wanted(), 3);
}

/** A client can read, replace and patch the status of a workload, and a watch shows it. */
export async function tryConditions(cluster: ConformanceClient, url: string): Promise<void> {
  const place = url.slice(0, url.lastIndexOf('/'));
  const changes = await cluster.watch(place);
  const told = (type: string) =>
    changes.some(({ object }) =>
      object.status?.conditions?.some((each: { type: string }) => each.type === type),
    );
  const condition = { type: 'StatusUpdate', status: 'True', reason: 'E2E', message: 'from a test' };
  await change(cluster, `${url}/status`, ({ status }) => {
    status.conditions = [...(status.conditions ?? []), condition];
  });
  await cluster.eventually(() => told('StatusUpdate'), true, 10);
  const patched = { status: { conditions: [{ type: 'StatusPatched', status: 'True' }] } };
  await cluster.request('PATCH', `${url}/status`, patched);
  await cluster.eventually(() => told('StatusPatched'), true, 10);
}

/** Objects are found by a label in all namespaces, and deleted together. */
export async function tryCollection(
  cluster: ConformanceClient,
  resource: ResourceName,
  objects: readonly { readonly metadata: { readonly name: string } }[],
): Promise<void> {
  const label = `check=${cluster.namespace}`;
  const labels = { check: cluster.namespace };
  for (const object of objects) {
    await cluster.create(resource, { ...object, metadata: { ...object.metadata, labels } });
  }
  const query = `?labelSelector=${encodeURIComponent(label)}`;
  const everywhere = cluster.url(resource).replace(`/namespaces/${cluster.namespace}`, '');
  const count = async () => (await cluster.get(`${everywhere}${query}`)).items.length;
  cluster.expect(await count(), objects.length);
  await cluster.request('DELETE', `${cluster.url(resource)}${query}`);
  await cluster.eventually(count, 0);
}
