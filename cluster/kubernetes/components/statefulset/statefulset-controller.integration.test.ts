import type { StatefulSet } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster(parts);
});

function createStatefulSet(overrides: Partial<StatefulSet['spec']> = {}): void {
  const labels = { app: 'web' };
  const containers = [{ name: 'a', image: 'nginx:1' }];
  const template = { metadata: { labels }, spec: { containers } };
  const spec = { serviceName: 'web', replicas: 3, selector: { matchLabels: labels }, template };
  cluster.you.create('statefulsets', {
    metadata: { name: 'web' },
    spec: { ...spec, ...overrides },
  });
}

const podNames = () => cluster.pods.map(({ metadata }) => metadata.name).sort();
const images = () => cluster.pods.map(({ spec }) => spec?.containers[0]?.image);
const patchSpec = (spec: object) =>
  cluster.you.patch('statefulsets', 'default', 'web', { type: 'strategic', patch: { spec } });
const status = () => cluster.you.get('statefulsets', 'default', 'web').status;

it('creates Pods one at a time and reuses their names', () => {
  createStatefulSet({ minReadySeconds: 10 });
  cluster.advance(4);
  expect(podNames()).toEqual(['web-0']);
  cluster.advance(12);
  expect(podNames()).toEqual(['web-0', 'web-1']);
  cluster.advance(40);
  expect(podNames()).toEqual(['web-0', 'web-1', 'web-2']);
  expect(status()).toMatchObject({ readyReplicas: 3, availableReplicas: 3, updatedReplicas: 3 });
  const oldUid = cluster.you.get('pods', 'default', 'web-1').metadata.uid;
  cluster.you.delete('pods', 'default', 'web-1');
  cluster.advance(40);
  expect(podNames()).toEqual(['web-0', 'web-1', 'web-2']);
  expect(cluster.you.get('pods', 'default', 'web-1').metadata.uid).not.toBe(oldUid);
});

it('creates Parallel Pods all at once and removes the highest ordinals on scale-down', () => {
  createStatefulSet({ podManagementPolicy: 'Parallel' });
  cluster.advance(1.5, 500);
  expect(podNames()).toHaveLength(3);
  cluster.advance(10);
  patchSpec({ replicas: 1 });
  cluster.advance(40);
  expect(podNames()).toEqual(['web-0']);
});

it('rolls out a new template gradually and can roll it back', () => {
  createStatefulSet();
  cluster.advance(30);
  const oldRevision = status()?.currentRevision;
  patchSpec({ template: { spec: { containers: [{ name: 'a', image: 'nginx:2' }] } } });
  cluster.advance(3);
  expect(images().filter((image) => image === 'nginx:1').length).toBeGreaterThan(1);
  cluster.advance(150);
  expect(images()).toEqual(['nginx:2', 'nginx:2', 'nginx:2']);
  expect(status()?.currentRevision).not.toBe(oldRevision);
  patchSpec({ template: { spec: { containers: [{ name: 'a', image: 'nginx:1' }] } } });
  cluster.advance(150);
  expect(images()).toEqual(['nginx:1', 'nginx:1', 'nginx:1']);
  const revisions = cluster.you.list('controllerrevisions').items;
  expect(revisions.map(({ revision }) => revision).sort()).toEqual([2, 3]);
  expect(status()).toMatchObject({ currentRevision: oldRevision, updateRevision: oldRevision });
});

it("keeps the old template for Pods below the partition, even when they're recreated", () => {
  createStatefulSet();
  cluster.advance(30);
  const containers = [{ name: 'a', image: 'nginx:2' }];
  const updateStrategy = { type: 'RollingUpdate', rollingUpdate: { partition: 2 } };
  patchSpec({ updateStrategy, template: { spec: { containers } } });
  cluster.advance(60);
  cluster.you.delete('pods', 'default', 'web-0');
  cluster.advance(60);
  const imageOf = (name: string) =>
    cluster.you.get('pods', 'default', name).spec?.containers[0]?.image;
  expect(['web-0', 'web-1', 'web-2'].map(imageOf)).toEqual(['nginx:1', 'nginx:1', 'nginx:2']);
});

it("keeps a Pod from a broken template that never gets ready until it's deleted manually", () => {
  createStatefulSet({ replicas: 1 });
  cluster.advance(10);
  const containers = [{ name: 'a', image: 'nginx:2' }];
  patchSpec({
    template: { spec: { initContainers: [{ name: 'endless', image: 'a' }], containers } },
  });
  cluster.advance(60);
  patchSpec({ template: { spec: { initContainers: null, containers } } });
  cluster.advance(60);
  expect(cluster.pods[0]!.spec?.initContainers).toHaveLength(1);
  cluster.you.delete('pods', 'default', 'web-0');
  cluster.advance(60);
  expect(cluster.pods[0]!.spec?.initContainers).toBeUndefined();
});

it('gives each Pod its own claims, which outlive the Pod', () => {
  const resources = { requests: { storage: '1Gi' } };
  const spec = { accessModes: ['ReadWriteOnce'], resources };
  createStatefulSet({ replicas: 1, volumeClaimTemplates: [{ metadata: { name: 'www' }, spec }] });
  cluster.advance(3);
  expect(cluster.you.get('pods', 'default', 'web-0').spec?.volumes).toContainEqual({
    name: 'www',
    persistentVolumeClaim: { claimName: 'www-web-0' },
  });
  patchSpec({ replicas: 0 });
  cluster.advance(60);
  expect(podNames()).toEqual([]);
  const claims = cluster.you.list('persistentvolumeclaims').items;
  expect(claims.map(({ metadata }) => metadata.name)).toEqual(['www-web-0']);
});

it('records a FailedCreate Event when a Pod is rejected', () => {
  cluster.you.create('resourcequotas', {
    metadata: { name: 'none' },
    spec: { hard: { pods: '0' } },
  });
  cluster.advance(5);
  createStatefulSet({ replicas: 1 });
  cluster.advance(5);
  expect(status()).toMatchObject({ observedGeneration: 1, replicas: 0 });
  const [event] = cluster.you
    .list('events')
    .items.filter(({ involvedObject }) => involvedObject.kind === 'StatefulSet');
  expect(event).toMatchObject({ type: 'Warning', reason: 'FailedCreate' });
  expect(event?.message).toMatch(
    /^create Pod web-0 in StatefulSet web failed error: pods "web-0" is forbidden: exceeded quota/,
  );
});

it('adopts orphaned revisions and Pods when the StatefulSet is recreated', () => {
  createStatefulSet({ replicas: 1 });
  cluster.advance(5);
  const { uid } = cluster.pods[0]!.metadata;
  cluster.you.delete('statefulsets', 'default', 'web', { propagationPolicy: 'Orphan' });
  cluster.advance(5);
  createStatefulSet({ replicas: 2 });
  cluster.advance(10);
  expect(status()).toMatchObject({ readyReplicas: 2, updatedReplicas: 2 });
  expect(cluster.pods[0]!.metadata.uid).toBe(uid);
});

it('recreates the deleted claim of a pending Pod', () => {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  cluster.advance(3);
  cluster.you.patch('nodes', '', 'node-1', {
    type: 'merge',
    patch: { spec: { unschedulable: true } },
  });
  createStatefulSet({ replicas: 1, volumeClaimTemplates: [{ metadata: { name: 'www' }, spec }] });
  cluster.advance(5);
  cluster.you.delete('persistentvolumeclaims', 'default', 'www-web-0');
  cluster.advance(5);
  expect(cluster.you.list('persistentvolumeclaims').items).toMatchObject([
    { metadata: { name: 'www-web-0' } },
  ]);
});
