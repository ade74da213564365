import type { ResourceName } from 'course/kit';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import type { ClusterParts } from '../../parts.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

let parts: ClusterParts;
let test: TestCluster;
beforeAll(async () => {
  parts = await loadReferences();
});
beforeEach(() => {
  test = new TestCluster(parts);
  test.deploy('web', 2);
  test.pass(10);
});

const names = (resource: ResourceName) =>
  test.you.list(resource, 'default').items.map(({ metadata }) => metadata.name);
const remove = (propagationPolicy: string) =>
  test.you.delete('deployments', 'default', 'web', { propagationPolicy });

describe('when a Deployment is deleted', () => {
  it('its ReplicaSet and Pods go as well', () => {
    remove('Background');
    expect(names('deployments')).toEqual([]);
    expect(test.pass(40)).toEqual([]);
    expect([...names('replicasets'), ...names('pods')]).toEqual([]);
  });

  it('in the foreground, it stays until they are gone', () => {
    remove('Foreground');
    test.pass(1);
    const { metadata } = test.you.get('deployments', 'default', 'web');
    expect(metadata).toMatchObject({ finalizers: ['foregroundDeletion'] });
    expect(names('pods')).toHaveLength(2);
    const seen = new Set<string>();
    for (let second = 0; second < 60 && names('deployments').length > 0; second++) {
      seen.add(`${names('replicasets').length} ${names('pods').length}`);
      expect(test.pass(1)).toEqual([]);
    }
    expect(seen).toContain('1 2');
    expect([...names('deployments'), ...names('replicasets'), ...names('pods')]).toEqual([]);
  });

  it('in the foreground, it no longer waits when it is deleted again without', () => {
    remove('Foreground');
    expect(names('deployments')).toEqual(['web']);
    remove('Background');
    expect(names('deployments')).toEqual([]);
  });

  it('leaving orphans, they stay and forget it', () => {
    remove('Orphan');
    expect(test.pass(40)).toEqual([]);
    expect(names('deployments')).toEqual([]);
    expect(names('pods')).toHaveLength(2);
    const [set] = test.you.list('replicasets', 'default').items;
    expect(set?.metadata.ownerReferences ?? []).toEqual([]);
  });
});

describe('an object with owners', () => {
  const owner = (name: string, uid: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', name, uid });
  const makeOwner = (name: string) => {
    const { metadata } = test.you.create('configmaps', { metadata: { name } });
    return owner(name, metadata.uid);
  };

  it('stays as long as one of them does', () => {
    const ownerReferences = [makeOwner('a'), makeOwner('b')];
    test.you.create('secrets', { metadata: { name: 'owned', ownerReferences } });
    test.pass(2);
    test.you.delete('configmaps', 'default', 'a');
    test.pass(2);
    const { metadata } = test.you.get('secrets', 'default', 'owned');
    expect(metadata.ownerReferences).toEqual([ownerReferences[1]]);
    test.you.delete('configmaps', 'default', 'b');
    test.pass(2);
    expect(names('secrets')).toEqual([]);
  });

  it('goes when its owner is another object that has taken the name', () => {
    const { name } = makeOwner('a');
    const ownerReferences = [owner(name, 'somebody-else')];
    test.you.create('secrets', { metadata: { name: 'owned', ownerReferences } });
    test.pass(2);
    expect(names('secrets')).toEqual([]);
  });

  it('stays when nobody knows what its owner is', () => {
    const cup = { apiVersion: 'example.com/v1', kind: 'Cup', name: 'cup', uid: '1' };
    test.you.create('secrets', { metadata: { name: 'owned', ownerReferences: [cup] } });
    test.pass(2);
    expect(names('secrets')).toEqual(['owned']);
  });
});
