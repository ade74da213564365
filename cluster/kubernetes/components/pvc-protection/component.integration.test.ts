import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();

it('keeps a deleted claim until its Pod is gone, and a deleted volume until its claim is gone', () => {
  const cluster = new TestCluster(parts);
  const { you } = cluster;
  const common = { accessModes: ['ReadWriteOnce'], storageClassName: 'manual' };
  const source = { capacity: { storage: '1Gi' }, hostPath: { path: '/data' } };
  you.create('persistentvolumes', { metadata: { name: 'disk' }, spec: { ...common, ...source } });
  const resources = { requests: { storage: '1Gi' } };
  you.create('persistentvolumeclaims', {
    metadata: { name: 'data' },
    spec: { ...common, resources },
  });
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
  const spec = { containers: [{ name: 'web', image: 'nginx' }], volumes };
  you.create('pods', { metadata: { name: 'web' }, spec });
  cluster.advance(5);
  you.delete('persistentvolumes', '', 'disk');
  you.delete('persistentvolumeclaims', 'default', 'data');
  cluster.advance(5);
  const remainingFinalizers = () =>
    (['persistentvolumeclaims', 'persistentvolumes'] as const).flatMap((resource) =>
      you.list(resource).items.flatMap(({ metadata }) => metadata.finalizers),
    );
  expect(remainingFinalizers()).toEqual([
    'kubernetes.io/pvc-protection',
    'kubernetes.io/pv-protection',
  ]);
  you.delete('pods', 'default', 'web');
  cluster.advance(60);
  expect(remainingFinalizers()).toEqual([]);
});
