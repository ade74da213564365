import { expect, it } from 'vitest';
import { loadReferences } from '../../testing/references.ts';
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
