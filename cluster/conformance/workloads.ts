import type {
  Container,
  Pod,
  PodSpec,
  PodTemplateSpec,
  ReplicationController,
  ResourceName,
  Stored,
} from 'course/kit';
import { isReady } from '../diagnosis/objects.ts';
import type { ConformanceClient } from './conformance-client.ts';
import { makePod, pause } from './pods.ts';

export const httpd = 'registry.k8s.io/e2e-test-images/httpd:2.4.38-4';

/** Builds a Pod template with the label `name=<name>`. */
export function makeTemplate(
  name: string,
  container: Partial<Container> = { image: pause },
  spec: Partial<PodSpec> = {},
): PodTemplateSpec {
  const pod = makePod(name, container, { restartPolicy: 'Always', ...spec });
  return { metadata: { labels: pod.metadata!.labels! }, spec: pod.spec! };
}

/** Builds a workload, such as a Deployment, that selects the Pods labeled `name=<name>`. */
export function makeWorkload(
  name: string,
  spec: object = {},
  container?: Partial<Container>,
  podSpec?: Partial<PodSpec>,
): { metadata: { name: string; labels: Record<string, string> }; spec: object } {
  return {
    metadata: { name, labels: { name } },
    spec: {
      selector: { matchLabels: { name } },
      template: makeTemplate(name, container, podSpec),
      ...spec,
    },
  };
}

/** Builds a ReplicationController, whose selector is a plain label map. */
export function makeReplicationController(
  name: string,
  replicas: number,
  container?: Partial<Container>,
  podSpec?: Partial<PodSpec>,
) {
  return makeWorkload(name, { replicas, selector: { name } }, container, podSpec);
}

/**
 * Creates a ReplicationController, waits until all its Pods exist (running or not), and returns it.
 */
export async function startReplicationController(
  cluster: ConformanceClient,
  ...args: Parameters<typeof makeReplicationController>
): Promise<Stored<ReplicationController>> {
  const [name, replicas] = args;
  await cluster.create('replicationcontrollers', makeReplicationController(...args));
  const url = cluster.url('replicationcontrollers', name);
  await cluster.eventually(async () => (await cluster.get(url)).status?.replicas, replicas);
  return cluster.get(url);
}

/** Builds a patch that changes a workload's image. */
export const withImage = (image: string): object => ({
  spec: { template: { spec: { containers: [{ name: 'main', image }] } } },
});

/** Lists the Pods labeled `name=<name>`, except terminating ones. */
export async function listPods(cluster: ConformanceClient, name: string): Promise<Stored<Pod>[]> {
  const pods = await cluster.list('pods', `name=${name}`);
  return pods.filter(({ metadata }) => !metadata.deletionTimestamp);
}

/** Waits until exactly `count` Pods have this label and all are ready. Returns the Pods. */
export async function waitForReadyPods(
  cluster: ConformanceClient,
  name: string,
  count: number,
): Promise<Stored<Pod>[]> {
  const getCounts = async () => {
    const pods = await listPods(cluster, name);
    return [pods.length, pods.filter(isReady).length];
  };
  await cluster.eventually(getCounts, [count, count]);
  return listPods(cluster, name);
}

/**
 * Verifies that the `scale` subresource of a single-replica workload can be read, replaced and
 * patched.
 */
export async function verifyScale(cluster: ConformanceClient, url: string): Promise<void> {
  const scale = await cluster.get(`${url}/scale`);
  cluster.expect(scale.spec.replicas, 1);
  const getDesiredReplicas = async () => (await cluster.get(url)).spec.replicas;
  const { resourceVersion: _, ...metadata } = scale.metadata;
  const updated = await cluster.request('PUT', `${url}/scale`, {
    ...scale,
    metadata,
    spec: { replicas: 2 },
  });
  cluster.expect(updated.spec.replicas, 2);
  cluster.expect(await getDesiredReplicas(), 2);
  // Include the zero values that a Go client would send.
  const patch = {
    metadata: { creationTimestamp: null },
    spec: { replicas: 3 },
    status: { replicas: 0 },
  };
  await cluster.strategicPatch(`${url}/scale`, patch);
  cluster.expect(await getDesiredReplicas(), 3);
}

/**
 * Verifies that a workload's status can be read, replaced and patched, and that a watch reports the
 * changes.
 */
export async function verifyStatusUpdates(cluster: ConformanceClient, url: string): Promise<void> {
  const collectionUrl = url.slice(0, url.lastIndexOf('/'));
  const events = await cluster.watch(collectionUrl);
  const sawCondition = (type: string) =>
    events.some(({ object }) =>
      object.status?.conditions?.some((each: { type: string }) => each.type === type),
    );
  const condition = { type: 'StatusUpdate', status: 'True', reason: 'E2E', message: 'from a test' };
  await cluster.update(`${url}/status`, ({ status }) => {
    status.conditions = [...(status.conditions ?? []), condition];
  });
  await cluster.eventually(() => sawCondition('StatusUpdate'), true, 10);
  const statusPatch = { status: { conditions: [{ type: 'StatusPatched', status: 'True' }] } };
  await cluster.request('PATCH', `${url}/status`, statusPatch);
  await cluster.eventually(() => sawCondition('StatusPatched'), true, 10);
}

/**
 * Verifies that objects can be listed by label across all namespaces and deleted as a collection.
 */
export async function verifyListAndDeleteCollection(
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
  const allNamespacesUrl = cluster.url(resource).replace(`/namespaces/${cluster.namespace}`, '');
  const count = async () => (await cluster.get(`${allNamespacesUrl}${query}`)).items.length;
  cluster.expect(await count(), objects.length);
  await cluster.request('DELETE', `${cluster.url(resource)}${query}`);
  await cluster.eventually(count, 0);
}
