import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

it('a Pod on a node that does not exist is deleted after a while, also if somebody has deleted it before', async () => {
  const test = new TestCluster(await loadReferences());
  test.pass(3);
  const containers = [{ name: 'main', image: 'web' }];
  for (const [name, nodeName] of Object.entries({ lost: 'gone', given: 'gone', here: 'node-1' }))
    test.you.create('pods', { metadata: { name }, spec: { containers, nodeName } });
  test.pass(2);
  test.you.delete('pods', 'default', 'given');
  test.pass(30);
  const names = () => test.pods.map(({ metadata }) => metadata.name).sort();
  expect(names()).toEqual(['given', 'here', 'lost']);
  test.pass(15);
  expect(names()).toEqual(['here']);
});

it.each([
  { ready: 'Unknown', key: 'node.kubernetes.io/out-of-service', left: ['kept'] },
  { ready: 'True', key: 'node.kubernetes.io/out-of-service', left: ['early', 'kept', 'late'] },
  { ready: 'Unknown', key: 'repair', left: ['early', 'kept', 'late'] },
] as const)(
  'terminating Pods go only if their node is out of service: Ready is $ready, the taint is $key',
  async ({ ready, key, left }) => {
    const test = new TestCluster(await loadReferences());
    test.pass(3);
    const node = test.you.create('nodes', { metadata: { name: 'moon' } });
    const conditions = [{ type: 'Ready', status: ready }];
    test.you.updateStatus('nodes', { ...node, status: { conditions } });
    const spec = { containers: [{ name: 'main', image: 'web' }], nodeName: 'moon' };
    for (const name of ['early', 'kept', 'late'])
      test.you.create('pods', { metadata: { name }, spec });
    test.you.delete('pods', 'default', 'early');
    test.pass(2);
    const taints = [{ key, effect: 'NoSchedule' as const }];
    test.you.update('nodes', { ...test.you.get('nodes', '', 'moon')!, spec: { taints } });
    test.pass(2);
    test.you.delete('pods', 'default', 'late');
    test.pass(2);
    expect(test.pods.map(({ metadata }) => metadata.name).sort()).toEqual(left);
  },
);
