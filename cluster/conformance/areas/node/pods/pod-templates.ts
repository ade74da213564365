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
      const everywhere = `/api/v1/podtemplates?labelSelector=mine%3D${cluster.namespace}`;
      const count = async () => (await cluster.get(everywhere)).items.length;
      cluster.expect(await count(), 0);
      await make(cluster, 'one');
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
      for (const name of ['one', 'two', 'three']) await make(cluster, name);
      const all = `${cluster.url('podtemplates')}?labelSelector=mine%3D${cluster.namespace}`;
      cluster.expect((await cluster.get(all)).items.length, 3);
      await cluster.request('DELETE', all);
      await cluster.eventually(async () => (await cluster.get(all)).items.length, 0);
    },
  },
  {
    name: 'PodTemplates should replace a pod template',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const made = await make(cluster, 'one');
      const metadata = { ...made.metadata, annotations: { updated: 'true' } };
      const url = cluster.url('podtemplates', 'one');
      const replaced = await cluster.request('PUT', url, { ...made, metadata });
      cluster.expect(replaced.metadata.annotations, { updated: 'true' });
    },
  },
];

function make(cluster: ConformanceClient, name: string) {
  const metadata = { name, labels: { mine: cluster.namespace } };
  return cluster.create('podtemplates', { metadata, template });
}
