import { beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster(parts, testAccess);
  cluster.advance(1);
  const containers = [{ name: 'web', image: 'web' }];
  cluster.you.create('replicationcontrollers', {
    metadata: { name: 'web' },
    spec: { replicas: 2, template: { metadata: { labels: { app: 'web' } }, spec: { containers } } },
  });
  cluster.advance(5);
});

const owner = () => cluster.you.get('replicationcontrollers', 'default', 'web');
const ownedPodNames = () =>
  cluster.pods
    .filter(({ metadata }) => metadata.ownerReferences?.some((each) => each.name === 'web'))
    .map(({ metadata }) => metadata.name);

it('maintains the desired number of Pods', () => {
  expect(ownedPodNames()).toHaveLength(2);
  expect(owner()).toMatchObject({
    spec: { selector: { app: 'web' } },
    status: { replicas: 2, readyReplicas: 2, fullyLabeledReplicas: 2 },
  });
  cluster.you.delete('pods', 'default', ownedPodNames()[0]!);
  cluster.advance(40);
  expect(ownedPodNames()).toHaveLength(2);
  cluster.you.update('replicationcontrollers', {
    ...owner(),
    spec: { ...owner().spec, replicas: 1 },
  });
  cluster.advance(40);
  expect(ownedPodNames()).toHaveLength(1);
});

it('leaves the Pods running when deleted with the Orphan policy', () => {
  cluster.you.delete('replicationcontrollers', 'default', 'web', { propagationPolicy: 'Orphan' });
  cluster.advance(5);
  expect(cluster.you.list('replicationcontrollers').items).toEqual([]);
  expect([cluster.pods.length, ownedPodNames()]).toEqual([2, []]);
});

it('releases a relabeled Pod and creates a replacement', () => {
  const [name = ''] = ownedPodNames();
  const patch = { metadata: { labels: { app: 'other' } } };
  cluster.you.patch('pods', 'default', name, { type: 'merge', patch });
  cluster.advance(5);
  expect(ownedPodNames()).toHaveLength(2);
  expect(ownedPodNames()).not.toContain(name);
  expect(cluster.pods).toHaveLength(3);
});

it('sets ReplicaFailure once while Pods are rejected, and clears it afterwards', () => {
  cluster.you.create('resourcequotas', {
    metadata: { name: 'two' },
    spec: { hard: { pods: '2' } },
  });
  cluster.advance(5);
  cluster.you.update('replicationcontrollers', {
    ...owner(),
    spec: { ...owner().spec, replicas: 3 },
  });
  cluster.advance(10);
  const { status, metadata } = owner();
  const [condition] = status!.conditions!;
  expect(condition).toMatchObject({ type: 'ReplicaFailure', reason: 'FailedCreate' });
  expect(condition!.lastTransitionTime).toBeDefined();
  cluster.advance(60);
  expect(owner().metadata.resourceVersion).toBe(metadata.resourceVersion);
  cluster.you.update('replicationcontrollers', {
    ...owner(),
    spec: { ...owner().spec, replicas: 2 },
  });
  cluster.advance(5);
  expect(owner().status!.conditions).toEqual([]);
});

it('counts Pods as available after minReadySeconds', () => {
  const spec = { ...owner().spec, minReadySeconds: 60 };
  cluster.you.update('replicationcontrollers', { ...owner(), spec });
  cluster.advance(5);
  expect(owner().status).toMatchObject({ readyReplicas: 2, availableReplicas: 0 });
  cluster.advance(120);
  expect(owner().status).toMatchObject({ readyReplicas: 2, availableReplicas: 2 });
});
