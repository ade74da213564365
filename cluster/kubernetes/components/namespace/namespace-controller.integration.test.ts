import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();

it("keeps a deleted namespace in the Terminating phase until it's empty", () => {
  const cluster = new TestCluster(parts);
  const { you } = cluster;
  you.create('namespaces', { metadata: { name: 'shop' } });
  cluster.advance(1);
  you.create('configmaps', { metadata: { name: 'a', namespace: 'shop' } });
  const spec = { containers: [{ name: 'a', image: 'nginx' }] };
  you.create('pods', { metadata: { name: 'web', namespace: 'shop' }, spec });
  cluster.advance(10);
  you.delete('namespaces', '', 'shop');
  cluster.advance(1);
  expect(you.get('namespaces', '', 'shop').status?.phase).toBe('Terminating');
  expect(() => you.create('configmaps', { metadata: { name: 'b', namespace: 'shop' } })).toThrow(
    'because it is being terminated',
  );
  expect(cluster.advance(60)).toEqual([]);
  expect(you.list('namespaces').items.map(({ metadata }) => metadata.name)).not.toContain('shop');
  expect([...you.list('pods', 'shop').items, ...you.list('configmaps', 'shop').items]).toEqual([]);
});

it('deletes Pods before other objects and reports what the namespace is waiting for', () => {
  const cluster = new TestCluster(parts);
  const { you } = cluster;
  you.create('namespaces', { metadata: { name: 'shop' } });
  cluster.advance(1);
  const inShop = { namespace: 'shop' };
  you.create('configmaps', { metadata: { name: 'a', ...inShop } });
  const spec = { containers: [{ name: 'a', image: 'nginx' }] };
  const finalizers = ['example.com/wait'];
  you.create('pods', { metadata: { name: 'web', finalizers, ...inShop }, spec });
  cluster.advance(5);
  you.delete('namespaces', '', 'shop');
  cluster.advance(60);
  expect(you.get('configmaps', 'shop', 'a').metadata.deletionTimestamp).toBeUndefined();
  const { conditions = [] } = you.get('namespaces', '', 'shop').status ?? {};
  expect(conditions.flatMap(({ status, message }) => (status === 'True' ? message : []))).toEqual([
    'Some resources are remaining: pods. has 1 resource instances',
    'Some content in the namespace has finalizers remaining: example.com/wait in 1 resource instances',
  ]);
  you.patch('pods', 'shop', 'web', { type: 'merge', patch: { metadata: { finalizers: [] } } });
  expect(cluster.advance(5)).toEqual([]);
  expect(you.list('namespaces').items.map(({ metadata }) => metadata.name)).not.toContain('shop');
});

it('cleans up objects left behind by a namespace that was removed too early', () => {
  const cluster = new TestCluster(parts);
  cluster.you.create('namespaces', { metadata: { name: 'shop' } });
  cluster.you.create('configmaps', { metadata: { name: 'a', namespace: 'shop' } });
  const spec = { containers: [{ name: 'a', image: 'nginx' }] };
  cluster.you.create('pods', { metadata: { name: 'web', namespace: 'shop' }, spec });
  cluster.advance(0.5, 100);
  cluster.you.patch('namespaces', '', 'shop', {
    type: 'merge',
    patch: { spec: { finalizers: [] } },
  });
  cluster.you.delete('namespaces', '', 'shop');
  cluster.advance(40);
  expect(cluster.you.list('configmaps', 'shop').items).toEqual([]);
});

it('rejects deleting the default namespace', () => {
  const { you } = new TestCluster(parts);
  expect(() => you.delete('namespaces', '', 'default')).toThrow(
    'namespaces "default" is forbidden: this namespace may not be deleted',
  );
});
