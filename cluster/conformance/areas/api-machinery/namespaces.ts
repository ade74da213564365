import type { Namespace, Stored } from 'course/kit';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { makePod, pause, startPod } from '../../pods.ts';

const finalizer = 'example.com/wait';

/** Upstream: test/e2e/apimachinery/namespace.go. */
export const namespaceChecks: readonly ConformanceCheck[] = [
  {
    name: 'Namespaces should ensure that all pods are removed when a namespace is deleted',
    suspect: 'controllers/garbage-collector',
    async look(cluster) {
      await startPod(cluster, makePod('web', { image: pause }));
      await renew(cluster);
      cluster.expect((await cluster.send('GET', cluster.url('pods', 'web'))).status, 404);
    },
  },
  {
    name: 'Namespaces should ensure that all services are removed when a namespace is deleted',
    async look(cluster) {
      const spec = { selector: { app: 'web' }, ports: [{ port: 80 }] };
      await cluster.create('services', { metadata: { name: 'web' }, spec });
      await renew(cluster);
      cluster.expect((await cluster.send('GET', cluster.url('services', 'web'))).status, 404);
    },
  },
  {
    name: 'Namespaces should patch a Namespace',
    suspect: 'apiserver/patch',
    async look(cluster) {
      const contentType = 'application/strategic-merge-patch+json';
      const patch = { metadata: { labels: { patched: 'yes' } } };
      await cluster.request('PATCH', urlOf(cluster), patch, { contentType });
      cluster.expect((await cluster.get(urlOf(cluster))).metadata.labels.patched, 'yes');
    },
  },
  {
    name: 'Namespaces should apply changes to a namespace status',
    suspect: 'apiserver/registry',
    async look(cluster) {
      const url = `${urlOf(cluster)}/status`;
      cluster.expect((await cluster.get(url)).status.phase, 'Active');
      const conditions = [{ type: 'Patched', status: 'True', reason: 'Check', message: 'by hand' }];
      const metadata = { annotations: { patched: 'yes' } };
      const patched = await cluster.request('PATCH', url, { metadata, status: { conditions } });
      cluster.expect(patched.metadata.annotations?.patched, 'yes');
      cluster.expect(patched.status.conditions, conditions);
      const more = [...conditions, { ...conditions[0], type: 'Updated' }];
      const changed = { ...patched, status: { ...patched.status, conditions: more } };
      cluster.expect((await cluster.request('PUT', url, changed)).status.conditions, more);
    },
  },
  {
    name: 'Namespaces should apply an update to a Namespace',
    suspect: 'apiserver/registry',
    async look(cluster) {
      const { metadata, ...rest } = await cluster.get(urlOf(cluster));
      const labels = { ...metadata.labels, updated: 'yes' };
      const updated = { ...rest, metadata: { ...metadata, labels } };
      cluster.expect(
        (await cluster.request('PUT', urlOf(cluster), updated)).metadata.labels,
        labels,
      );
    },
  },
  {
    name: 'Namespaces should apply a finalizer to a Namespace',
    async look(cluster) {
      const before = (await cluster.get(urlOf(cluster))).spec.finalizers;
      cluster.expect(before, ['kubernetes']);
      cluster.expect(await finalize(cluster, [...before, finalizer]), [...before, finalizer]);
      cluster.expect(await finalize(cluster, before), before);
    },
  },
];

function urlOf(cluster: ConformanceClient): string {
  return cluster.url('namespaces', cluster.namespace);
}

/** Deletes the namespace, waits until it is gone, and makes it again. */
async function renew(cluster: ConformanceClient): Promise<void> {
  await cluster.request('DELETE', urlOf(cluster));
  await cluster.eventually(async () => (await cluster.send('GET', urlOf(cluster))).status, 404, 90);
  await cluster.create('namespaces', { metadata: { name: cluster.namespace } });
}

async function finalize(cluster: ConformanceClient, finalizers: string[]): Promise<string[]> {
  const namespace: Stored<Namespace> = await cluster.get(urlOf(cluster));
  const changed = { ...namespace, spec: { finalizers } };
  return (await cluster.request('PUT', `${urlOf(cluster)}/finalize`, changed)).spec.finalizers;
}
