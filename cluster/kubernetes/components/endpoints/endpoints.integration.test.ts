import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();

it("keeps a Service's legacy Endpoints object up to date", () => {
  const cluster = new TestCluster(parts);
  cluster.deploy('web', 2);
  const spec = { selector: { app: 'web' }, ports: [{ port: 80 }] };
  cluster.you.create('services', { metadata: { name: 'web' }, spec });
  const subsets = () => cluster.you.get('endpoints', 'default', 'web').subsets;
  cluster.advance(10);
  expect(subsets()).toMatchObject([{ ports: [{ port: 80, protocol: 'TCP' }] }]);
  expect(subsets()![0]!.addresses).toHaveLength(2);
  const { resourceVersion } = cluster.you.get('endpoints', 'default', 'web').metadata;
  cluster.advance(20);
  expect(cluster.you.get('endpoints', 'default', 'web').metadata.resourceVersion).toBe(
    resourceVersion,
  );
  cluster.you.patch('deployments', 'default', 'web', {
    type: 'merge',
    patch: { spec: { replicas: 0 } },
  });
  cluster.advance(60);
  expect(subsets()).toEqual([]);
  cluster.you.delete('services', 'default', 'web');
  cluster.advance(3);
  expect(cluster.you.list('endpoints').items).toEqual([]);
});
