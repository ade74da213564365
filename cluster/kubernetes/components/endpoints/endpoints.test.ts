import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();

it('the addresses of a Service are there in the old form, too', () => {
  const test = new TestCluster(parts);
  test.deploy('web', 2);
  const spec = { selector: { app: 'web' }, ports: [{ port: 80 }] };
  test.you.create('services', { metadata: { name: 'web' }, spec });
  const subsets = () => test.you.get('endpoints', 'default', 'web').subsets;
  test.pass(10);
  expect(subsets()).toMatchObject([{ ports: [{ port: 80, protocol: 'TCP' }] }]);
  expect(subsets()![0]!.addresses).toHaveLength(2);
  const { resourceVersion } = test.you.get('endpoints', 'default', 'web').metadata;
  test.pass(20);
  expect(test.you.get('endpoints', 'default', 'web').metadata.resourceVersion).toBe(
    resourceVersion,
  );
  test.you.patch('deployments', 'default', 'web', {
    type: 'merge',
    patch: { spec: { replicas: 0 } },
  });
  test.pass(60);
  expect(subsets()).toEqual([]);
  test.you.delete('services', 'default', 'web');
  test.pass(3);
  expect(test.you.list('endpoints').items).toEqual([]);
});
