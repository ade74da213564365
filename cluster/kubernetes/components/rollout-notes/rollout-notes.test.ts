import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();

it('a Deployment says which revision it has, and each revision keeps why it was made', () => {
  const test = new TestCluster(parts);
  const cause = 'kubernetes.io/change-cause';
  const change = (image: string, text: string) => {
    const spec = { template: { spec: { containers: [{ name: 'nginx', image }] } } };
    const patch = { metadata: { annotations: { [cause]: text } }, spec };
    test.you.patch('deployments', 'default', 'web', { type: 'strategic', patch });
    test.pass(30);
  };
  test.deploy('web', 1);
  test.pass(10);
  change('nginx:2', 'two');
  change('nginx:3', 'three');
  const causes = test.you.list('replicasets').items.map(({ metadata }) => {
    const { [cause]: text, 'deployment.kubernetes.io/revision': revision } = metadata.annotations!;
    return [revision, text];
  });
  expect(causes.sort()).toEqual([
    ['1', undefined],
    ['2', 'two'],
    ['3', 'three'],
  ]);
  const { annotations } = test.you.get('deployments', 'default', 'web').metadata;
  expect(annotations).toEqual({ [cause]: 'three', 'deployment.kubernetes.io/revision': '3' });
});
