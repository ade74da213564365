import type { ResourceName } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster(parts);
  cluster.deploy('web', 2);
  cluster.advance(10);
});

const listNames = (resource: ResourceName) =>
  cluster.you.list(resource, 'default').items.map(({ metadata }) => metadata.name);
const deleteDeployment = (propagationPolicy: string) =>
  cluster.you.delete('deployments', 'default', 'web', { propagationPolicy });

describe('when a Deployment is deleted', () => {
  it('deletes its ReplicaSet and Pods too', () => {
    deleteDeployment('Background');
    expect(listNames('deployments')).toEqual([]);
    expect(cluster.advance(40)).toEqual([]);
    expect([...listNames('replicasets'), ...listNames('pods')]).toEqual([]);
  });

  it('keeps it until its dependents are gone with foreground deletion', () => {
    deleteDeployment('Foreground');
    cluster.advance(1);
    const { metadata } = cluster.you.get('deployments', 'default', 'web');
    expect(metadata).toMatchObject({ finalizers: ['foregroundDeletion'] });
    expect(listNames('pods')).toHaveLength(2);
    const seen = new Set<string>();
    for (let second = 0; second < 60 && listNames('deployments').length > 0; second++) {
      seen.add(`${listNames('replicasets').length} ${listNames('pods').length}`);
      expect(cluster.advance(1)).toEqual([]);
    }
    expect(seen).toContain('1 2');
    expect([
      ...listNames('deployments'),
      ...listNames('replicasets'),
      ...listNames('pods'),
    ]).toEqual([]);
  });

  it('stops waiting when a foreground deletion is followed by a background one', () => {
    deleteDeployment('Foreground');
    expect(listNames('deployments')).toEqual(['web']);
    deleteDeployment('Background');
    expect(listNames('deployments')).toEqual([]);
  });

  it('keeps its dependents and removes their owner references with the Orphan policy', () => {
    deleteDeployment('Orphan');
    expect(cluster.advance(40)).toEqual([]);
    expect(listNames('deployments')).toEqual([]);
    expect(listNames('pods')).toHaveLength(2);
    const [set] = cluster.you.list('replicasets', 'default').items;
    expect(set?.metadata.ownerReferences ?? []).toEqual([]);
  });
});

describe('an object with owners', () => {
  const ownerReference = (name: string, uid: string) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    name,
    uid,
  });
  const createOwner = (name: string) => {
    const { metadata } = cluster.you.create('configmaps', { metadata: { name } });
    return ownerReference(name, metadata.uid);
  };

  it('is kept until its last owner is deleted', () => {
    const ownerReferences = [createOwner('a'), createOwner('b')];
    cluster.you.create('secrets', { metadata: { name: 'owned', ownerReferences } });
    cluster.advance(2);
    cluster.you.delete('configmaps', 'default', 'a');
    cluster.advance(2);
    const { metadata } = cluster.you.get('secrets', 'default', 'owned');
    expect(metadata.ownerReferences).toEqual([ownerReferences[1]]);
    cluster.you.delete('configmaps', 'default', 'b');
    cluster.advance(2);
    expect(listNames('secrets')).toEqual([]);
  });

  it("is deleted if the object with its owner's name has a different uid", () => {
    const { name } = createOwner('a');
    const ownerReferences = [ownerReference(name, 'somebody-else')];
    cluster.you.create('secrets', { metadata: { name: 'owned', ownerReferences } });
    cluster.advance(2);
    expect(listNames('secrets')).toEqual([]);
  });

  const listWarnings = (namespace: string) =>
    cluster.you
      .list('events', namespace)
      .items.filter(({ reason }) => reason === 'OwnerRefInvalidNamespace');

  it('is deleted with a warning if its owner is in another namespace', () => {
    const owner = createOwner('a');
    const metadata = { namespace: 'kube-public', name: 'owned', ownerReferences: [owner] };
    cluster.you.create('secrets', { metadata });
    expect(cluster.advance(2)).toEqual([]);
    expect(cluster.you.list('secrets', 'kube-public').items).toEqual([]);
    expect(listWarnings('kube-public')).toMatchObject([
      {
        type: 'Warning',
        count: 1,
        involvedObject: { kind: 'Secret', name: 'owned' },
        message: `ownerRef [v1/ConfigMap, namespace: kube-public, name: a, uid: ${owner.uid}] does not exist in namespace "kube-public"`,
      },
    ]);
  });

  it('is kept with a warning if it has no namespace, but its owner has one', () => {
    const metadata = { name: 'owned', ownerReferences: [createOwner('a')] };
    cluster.you.create('clusterroles', { metadata });
    cluster.advance(2);
    expect(cluster.you.get('clusterroles', '', 'owned')).toBeDefined();
    expect(listWarnings('default')).toMatchObject([{ involvedObject: { kind: 'ClusterRole' } }]);
  });

  it('gets no warning if its owner is in its namespace, has none, or is gone', () => {
    const { uid } = cluster.you.get('namespaces', '', 'kube-public').metadata;
    const ownerReferences = [
      createOwner('a'),
      { ...ownerReference('kube-public', uid), kind: 'Namespace' },
      ownerReference('gone', 'no-such-uid'),
    ];
    cluster.you.create('secrets', { metadata: { name: 'owned', ownerReferences } });
    cluster.advance(2);
    expect(listWarnings('default')).toEqual([]);
  });

  it("is kept if its owner's kind is unknown", () => {
    const cup = { apiVersion: 'example.com/v1', kind: 'Cup', name: 'cup', uid: '1' };
    cluster.you.create('secrets', { metadata: { name: 'owned', ownerReferences: [cup] } });
    cluster.advance(2);
    expect(listNames('secrets')).toEqual(['owned']);
  });
});
