import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();

it('annotates a Deployment with its revision and each ReplicaSet with its change cause', () => {
  const cluster = new TestCluster(parts);
  const causeAnnotation = 'kubernetes.io/change-cause';
  const updateImage = (image: string, cause: string) => {
    const spec = { template: { spec: { containers: [{ name: 'nginx', image }] } } };
    const patch = { metadata: { annotations: { [causeAnnotation]: cause } }, spec };
    cluster.you.patch('deployments', 'default', 'web', { type: 'strategic', patch });
    cluster.advance(30);
  };
  cluster.deploy('web', 1);
  cluster.advance(10);
  updateImage('nginx:2', 'two');
  updateImage('nginx:3', 'three');
  const causes = cluster.you.list('replicasets').items.map(({ metadata }) => {
    const { [causeAnnotation]: cause, 'deployment.kubernetes.io/revision': revision } =
      metadata.annotations!;
    return [revision, cause];
  });
  expect(causes.sort()).toEqual([
    ['1', undefined],
    ['2', 'two'],
    ['3', 'three'],
  ]);
  const { annotations } = cluster.you.get('deployments', 'default', 'web').metadata;
  expect(annotations).toEqual({
    [causeAnnotation]: 'three',
    'deployment.kubernetes.io/revision': '3',
  });
});
