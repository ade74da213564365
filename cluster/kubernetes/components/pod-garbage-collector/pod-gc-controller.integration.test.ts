import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

it('deletes Pods on a missing node after a delay, including terminating ones', async () => {
  const cluster = new TestCluster(await loadReferences());
  cluster.advance(3);
  const containers = [{ name: 'main', image: 'web' }];
  for (const [name, nodeName] of Object.entries({ lost: 'gone', given: 'gone', here: 'node-1' }))
    cluster.you.create('pods', { metadata: { name }, spec: { containers, nodeName } });
  cluster.advance(2);
  cluster.you.delete('pods', 'default', 'given');
  cluster.advance(30);
  const names = () => cluster.pods.map(({ metadata }) => metadata.name).sort();
  expect(names()).toEqual(['given', 'here', 'lost']);
  cluster.advance(15);
  expect(names()).toEqual(['here']);
});

it.each([
  { ready: 'Unknown', key: 'node.kubernetes.io/out-of-service', left: ['kept'] },
  { ready: 'True', key: 'node.kubernetes.io/out-of-service', left: ['early', 'kept', 'late'] },
  { ready: 'Unknown', key: 'repair', left: ['early', 'kept', 'late'] },
] as const)(
  'force-deletes terminating Pods only on an out-of-service node (Ready: $ready, taint: $key)',
  async ({ ready, key, left }) => {
    const cluster = new TestCluster(await loadReferences());
    cluster.advance(3);
    const node = cluster.you.create('nodes', { metadata: { name: 'moon' } });
    const conditions = [{ type: 'Ready', status: ready }];
    cluster.you.updateStatus('nodes', { ...node, status: { conditions } });
    const spec = { containers: [{ name: 'main', image: 'web' }], nodeName: 'moon' };
    for (const name of ['early', 'kept', 'late'])
      cluster.you.create('pods', { metadata: { name }, spec });
    cluster.you.delete('pods', 'default', 'early');
    cluster.advance(2);
    const taints = [{ key, effect: 'NoSchedule' as const }];
    cluster.you.update('nodes', { ...cluster.you.get('nodes', '', 'moon')!, spec: { taints } });
    cluster.advance(2);
    cluster.you.delete('pods', 'default', 'late');
    cluster.advance(2);
    expect(cluster.pods.map(({ metadata }) => metadata.name).sort()).toEqual(left);
  },
);
