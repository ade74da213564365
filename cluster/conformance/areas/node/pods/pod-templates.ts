import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost } from '../../../pods.ts';

const template = { spec: { containers: [{ name: 'main', image: agnhost }] } };

/** Upstream: test/e2e/common/node/podtemplates.go. */
export const podTemplateChecks: readonly ConformanceCheck[] = [
  {
    name: 'PodTemplates should run the lifecycle of PodTemplates',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const allNamespacesUrl = `/api/v1/podtemplates?labelSelector=mine%3D${cluster.namespace}`;
      const count = async () => (await cluster.get(allNamespacesUrl)).items.length;
      cluster.expect(await count(), 0);
      await createPodTemplate(cluster, 'one');
      const url = cluster.url('podtemplates', 'one');
      cluster.expect((await cluster.get(url)).metadata.name, 'one');
      await cluster.request('PATCH', url, { metadata: { labels: { patched: 'true' } } });
      cluster.expect((await cluster.get(url)).metadata.labels.patched, 'true');
      cluster.expect(await count(), 1);
      await cluster.request('DELETE', url);
      cluster.expect(await count(), 0);
    },
  },
  {
    name: 'PodTemplates should delete a collection of pod templates',
    suspect: 'apiserver/registry',
    async run(cluster) {
      for (const name of ['one', 'two', 'three']) await createPodTemplate(cluster, name);
      const selectorUrl = `${cluster.url('podtemplates')}?labelSelector=mine%3D${cluster.namespace}`;
      cluster.expect((await cluster.get(selectorUrl)).items.length, 3);
      await cluster.request('DELETE', selectorUrl);
      await cluster.eventually(async () => (await cluster.get(selectorUrl)).items.length, 0);
    },
  },
  {
    name: 'PodTemplates should replace a pod template',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const created = await createPodTemplate(cluster, 'one');
      const metadata = { ...created.metadata, annotations: { updated: 'true' } };
      const url = cluster.url('podtemplates', 'one');
      const replaced = await cluster.request('PUT', url, { ...created, metadata });
      cluster.expect(replaced.metadata.annotations, { updated: 'true' });
    },
  },
];

function createPodTemplate(cluster: ConformanceClient, name: string) {
  const metadata = { name, labels: { mine: cluster.namespace } };
  return cluster.create('podtemplates', { metadata, template });
}
