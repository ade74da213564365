import { expect, it } from 'vitest';
import { loadReferences } from '../../../../client/load-references.ts';
import { testAccess } from '../../../../client/test-access.ts';
import { TestApi } from '../../../testing/test-api.ts';
import { TestCluster } from '../../../testing/test-cluster.ts';
import { bindRole } from '../../bootstrap-policy.ts';

const parts = await loadReferences();
const spec = { devices: { requests: [{ name: 'gpu', exactly: { deviceClassName: 'gpu' } }] } };

it('deletes claims and templates along with their namespace or owner', () => {
  const cluster = new TestCluster(parts);
  const { you } = cluster;
  you.create('namespaces', { metadata: { name: 'lab' } });
  const { uid } = you.create('configmaps', { metadata: { name: 'owner' } }).metadata;
  const ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'owner', uid }];
  for (const metadata of [
    { name: 'kept' },
    { name: 'owned', ownerReferences },
    { name: 'lab', namespace: 'lab' },
  ]) {
    you.create('resourceclaims', { metadata, spec });
    you.create('resourceclaimtemplates', { metadata, spec: { spec } });
  }
  you.delete('configmaps', 'default', 'owner');
  you.delete('namespaces', '', 'lab');
  cluster.advance(15);
  for (const resource of ['resourceclaims', 'resourceclaimtemplates'] as const)
    expect(you.list(resource).items).toMatchObject([{ metadata: { name: 'kept' } }]);
});

it('lets the edit role create claims, but not allocate them or publish devices', () => {
  const cluster = new TestCluster(parts, testAccess);
  cluster.you.create('clusterrolebindings', bindRole('edit', { kind: 'User', name: 'ada' }));
  cluster.advance(1);
  const review = (verb: string, resource: string, subresource = '') =>
    new TestApi(cluster).request('POST', '/apis/authorization.k8s.io/v1/subjectaccessreviews', {
      spec: {
        user: 'ada',
        resourceAttributes: { group: 'resource.k8s.io', verb, resource, subresource },
      },
    }).status;
  expect(review('create', 'resourceclaims')).toMatchObject({ allowed: true });
  expect(review('update', 'resourceclaims', 'status')).toMatchObject({ allowed: false });
  expect(review('create', 'resourceslices')).toMatchObject({ allowed: false });
});
