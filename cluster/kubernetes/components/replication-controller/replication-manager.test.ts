import { beforeAll, beforeEach, expect, it } from 'vitest';
import { testAccess } from '../../../client/fake-access.ts';
import { loadReferences } from '../../../client/load-references.ts';
import type { ClusterParts } from '../../parts.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

let parts: ClusterParts;
let test: TestCluster;
beforeAll(async () => {
  parts = await loadReferences();
});
beforeEach(() => {
  test = new TestCluster(parts, testAccess);
  test.pass(1);
  const containers = [{ name: 'web', image: 'web' }];
  test.you.create('replicationcontrollers', {
    metadata: { name: 'web' },
    spec: { replicas: 2, template: { metadata: { labels: { app: 'web' } }, spec: { containers } } },
  });
  test.pass(5);
});

const owner = () => test.you.get('replicationcontrollers', 'default', 'web');
const ownNames = () =>
  test.pods
    .filter(({ metadata }) => metadata.ownerReferences?.some((each) => each.name === 'web'))
    .map(({ metadata }) => metadata.name);

it('keeps as many Pods as it wants', () => {
  expect(ownNames()).toHaveLength(2);
  expect(owner()).toMatchObject({
    spec: { selector: { app: 'web' } },
    status: { replicas: 2, readyReplicas: 2, fullyLabeledReplicas: 2 },
  });
  test.you.delete('pods', 'default', ownNames()[0]!);
  test.pass(40);
  expect(ownNames()).toHaveLength(2);
  test.you.update('replicationcontrollers', { ...owner(), spec: { ...owner().spec, replicas: 1 } });
  test.pass(40);
  expect(ownNames()).toHaveLength(1);
});

it('leaves its Pods behind if it is deleted so', () => {
  test.you.delete('replicationcontrollers', 'default', 'web', { propagationPolicy: 'Orphan' });
  test.pass(5);
  expect(test.you.list('replicationcontrollers').items).toEqual([]);
  expect([test.pods.length, ownNames()]).toEqual([2, []]);
});

it('lets go of a Pod with other labels, and makes a new one', () => {
  const [name = ''] = ownNames();
  const patch = { metadata: { labels: { app: 'other' } } };
  test.you.patch('pods', 'default', name, { type: 'merge', patch });
  test.pass(5);
  expect(ownNames()).toHaveLength(2);
  expect(ownNames()).not.toContain(name);
  expect(test.pods).toHaveLength(3);
});

it('says once that it may not make a Pod, and tries later and later', () => {
  test.you.create('resourcequotas', { metadata: { name: 'two' }, spec: { hard: { pods: '2' } } });
  test.pass(5);
  test.you.update('replicationcontrollers', { ...owner(), spec: { ...owner().spec, replicas: 3 } });
  test.pass(10);
  const { status, metadata } = owner();
  const [condition] = status!.conditions!;
  expect(condition).toMatchObject({ type: 'ReplicaFailure', reason: 'FailedCreate' });
  expect(condition!.lastTransitionTime).toBeDefined();
  test.pass(60);
  expect(owner().metadata.resourceVersion).toBe(metadata.resourceVersion);
  test.you.update('replicationcontrollers', { ...owner(), spec: { ...owner().spec, replicas: 2 } });
  test.pass(5);
  expect(owner().status!.conditions).toEqual([]);
});

it('its Pods are available when they have been ready for long enough', () => {
  const spec = { ...owner().spec, minReadySeconds: 60 };
  test.you.update('replicationcontrollers', { ...owner(), spec });
  test.pass(5);
  expect(owner().status).toMatchObject({ readyReplicas: 2, availableReplicas: 0 });
  test.pass(120);
  expect(owner().status).toMatchObject({ readyReplicas: 2, availableReplicas: 2 });
});
