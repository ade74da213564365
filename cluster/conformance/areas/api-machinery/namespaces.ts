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
    async run(cluster) {
      await startPod(cluster, makePod('web', { image: pause }));
      await recreateNamespace(cluster);
      cluster.expect((await cluster.send('GET', cluster.url('pods', 'web'))).status, 404);
    },
  },
  {
    name: 'Namespaces should ensure that all services are removed when a namespace is deleted',
    async run(cluster) {
      const spec = { selector: { app: 'web' }, ports: [{ port: 80 }] };
      await cluster.create('services', { metadata: { name: 'web' }, spec });
      await recreateNamespace(cluster);
      cluster.expect((await cluster.send('GET', cluster.url('services', 'web'))).status, 404);
    },
  },
  {
    name: 'OrderedNamespaceDeletion namespace deletion should delete pod first',
    async run(cluster) {
      const podUrl = cluster.url('pods', 'web');
      const configMapUrl = cluster.url('configmaps', 'web');
      await cluster.create('configmaps', { metadata: { name: 'web' } });
      await startPod(cluster, makePod('web', { image: pause }));
      await cluster.request('PATCH', podUrl, { metadata: { finalizers: [finalizer] } });
      try {
        await cluster.request('DELETE', namespaceUrl(cluster));
        // The controller writes the conditions after each pass over the namespace.
        await cluster.eventually(
          async () => 'conditions' in (await cluster.get(namespaceUrl(cluster))).status,
          true,
        );
        cluster.expect('deletionTimestamp' in (await cluster.get(podUrl)).metadata, true);
        cluster.expect((await cluster.get(configMapUrl)).metadata.deletionTimestamp, undefined);
      } finally {
        await cluster.request('PATCH', podUrl, { metadata: { finalizers: null } });
      }
      await cluster.waitForStatusCode(namespaceUrl(cluster), 404);
    },
  },
  {
    name: 'Namespaces should patch a Namespace',
    suspect: 'apiserver/patch',
    async run(cluster) {
      const patch = { metadata: { labels: { patched: 'yes' } } };
      await cluster.strategicPatch(namespaceUrl(cluster), patch);
      cluster.expect((await cluster.get(namespaceUrl(cluster))).metadata.labels.patched, 'yes');
    },
  },
  {
    name: 'Namespaces should apply changes to a namespace status',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const url = `${namespaceUrl(cluster)}/status`;
      cluster.expect((await cluster.get(url)).status.phase, 'Active');
      const conditions = [{ type: 'Patched', status: 'True', reason: 'Check', message: 'by hand' }];
      const metadata = { annotations: { patched: 'yes' } };
      const patched = await cluster.request('PATCH', url, { metadata, status: { conditions } });
      cluster.expect(patched.metadata.annotations?.patched, 'yes');
      cluster.expect(patched.status.conditions, conditions);
      const updatedConditions = [...conditions, { ...conditions[0], type: 'Updated' }];
      const changed = { ...patched, status: { ...patched.status, conditions: updatedConditions } };
      cluster.expect(
        (await cluster.request('PUT', url, changed)).status.conditions,
        updatedConditions,
      );
    },
  },
  {
    name: 'Namespaces should apply an update to a Namespace',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const { metadata, ...rest } = await cluster.get(namespaceUrl(cluster));
      const labels = { ...metadata.labels, updated: 'yes' };
      const updated = { ...rest, metadata: { ...metadata, labels } };
      cluster.expect(
        (await cluster.request('PUT', namespaceUrl(cluster), updated)).metadata.labels,
        labels,
      );
    },
  },
  {
    name: 'Namespaces should apply a finalizer to a Namespace',
    async run(cluster) {
      const before = (await cluster.get(namespaceUrl(cluster))).spec.finalizers;
      cluster.expect(before, ['kubernetes']);
      cluster.expect(await setFinalizers(cluster, [...before, finalizer]), [...before, finalizer]);
      cluster.expect(await setFinalizers(cluster, before), before);
    },
  },
];

function namespaceUrl(cluster: ConformanceClient): string {
  return cluster.url('namespaces', cluster.namespace);
}

/** Deletes the check's namespace, waits until it's gone, and creates it again. */
async function recreateNamespace(cluster: ConformanceClient): Promise<void> {
  await cluster.request('DELETE', namespaceUrl(cluster));
  await cluster.waitForStatusCode(namespaceUrl(cluster), 404, 90);
  await cluster.create('namespaces', { metadata: { name: cluster.namespace } });
}

async function setFinalizers(cluster: ConformanceClient, finalizers: string[]): Promise<string[]> {
  const namespace: Stored<Namespace> = await cluster.get(namespaceUrl(cluster));
  const changed = { ...namespace, spec: { finalizers } };
  return (await cluster.request('PUT', `${namespaceUrl(cluster)}/finalize`, changed)).spec
    .finalizers;
}
