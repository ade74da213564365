import { beforeAll, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import type { ClusterParts } from '../../parts.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

let parts: ClusterParts;
beforeAll(async () => {
  parts = await loadReferences();
});

it('a namespace that is deleted stays until it is empty, and says so', () => {
  const test = new TestCluster(parts);
  const { you } = test;
  you.create('namespaces', { metadata: { name: 'shop' } });
  test.pass(1);
  you.create('configmaps', { metadata: { name: 'a', namespace: 'shop' } });
  const spec = { containers: [{ name: 'a', image: 'nginx' }] };
  you.create('pods', { metadata: { name: 'web', namespace: 'shop' }, spec });
  test.pass(10);
  you.delete('namespaces', '', 'shop');
  test.pass(1);
  expect(you.get('namespaces', '', 'shop').status?.phase).toBe('Terminating');
  expect(() => you.create('configmaps', { metadata: { name: 'b', namespace: 'shop' } })).toThrow(
    'because it is being terminated',
  );
  expect(test.pass(60)).toEqual([]);
  expect(you.list('namespaces').items.map(({ metadata }) => metadata.name)).not.toContain('shop');
  expect([...you.list('pods', 'shop').items, ...you.list('configmaps', 'shop').items]).toEqual([]);
});

it('what Pods may use goes after them, and the namespace says for what it waits', () => {
  const test = new TestCluster(parts);
  const { you } = test;
  you.create('namespaces', { metadata: { name: 'shop' } });
  test.pass(1);
  const inside = { namespace: 'shop' };
  you.create('configmaps', { metadata: { name: 'a', ...inside } });
  const spec = { containers: [{ name: 'a', image: 'nginx' }] };
  const finalizers = ['example.com/wait'];
  you.create('pods', { metadata: { name: 'web', finalizers, ...inside }, spec });
  test.pass(5);
  you.delete('namespaces', '', 'shop');
  test.pass(60);
  expect(you.get('configmaps', 'shop', 'a').metadata.deletionTimestamp).toBeUndefined();
  const { conditions = [] } = you.get('namespaces', '', 'shop').status ?? {};
  expect(conditions.flatMap(({ status, message }) => (status === 'True' ? message : []))).toEqual([
    'Some resources are remaining: pods. has 1 resource instances',
    'Some content in the namespace has finalizers remaining: example.com/wait in 1 resource instances',
  ]);
  you.patch('pods', 'shop', 'web', { type: 'merge', patch: { metadata: { finalizers: [] } } });
  expect(test.pass(5)).toEqual([]);
  expect(you.list('namespaces').items.map(({ metadata }) => metadata.name)).not.toContain('shop');
});

it('what is left of a namespace that went too fast is deleted as well', () => {
  const test = new TestCluster(parts);
  test.you.create('namespaces', { metadata: { name: 'shop' } });
  test.you.create('configmaps', { metadata: { name: 'a', namespace: 'shop' } });
  const spec = { containers: [{ name: 'a', image: 'nginx' }] };
  test.you.create('pods', { metadata: { name: 'web', namespace: 'shop' }, spec });
  test.pass(0.5, 100);
  test.you.patch('namespaces', '', 'shop', {
    type: 'merge',
    patch: { spec: { finalizers: [] } },
  });
  test.you.delete('namespaces', '', 'shop');
  test.pass(40);
  expect(test.you.list('configmaps', 'shop').items).toEqual([]);
});

it('nobody deletes the namespaces without which a cluster is none', () => {
  const { you } = new TestCluster(parts);
  expect(() => you.delete('namespaces', '', 'default')).toThrow(
    'namespaces "default" is forbidden: this namespace may not be deleted',
  );
});
