import type { StatefulSet } from 'course/kit';
import { beforeAll, beforeEach, expect, it } from 'vitest';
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
});

function start(more: Partial<StatefulSet['spec']> = {}): void {
  const labels = { app: 'web' };
  const containers = [{ name: 'a', image: 'nginx:1' }];
  const template = { metadata: { labels }, spec: { containers } };
  const spec = { serviceName: 'web', replicas: 3, selector: { matchLabels: labels }, template };
  test.you.create('statefulsets', { metadata: { name: 'web' }, spec: { ...spec, ...more } });
}

const names = () => test.pods.map(({ metadata }) => metadata.name).sort();
const images = () => test.pods.map(({ spec }) => spec?.containers[0]?.image);
const change = (spec: object) =>
  test.you.patch('statefulsets', 'default', 'web', { type: 'strategic', patch: { spec } });
const status = () => test.you.get('statefulsets', 'default', 'web').status;

it('the Pods of a StatefulSet come one after the other, and keep their names', () => {
  start({ minReadySeconds: 10 });
  test.pass(4);
  expect(names()).toEqual(['web-0']);
  test.pass(12);
  expect(names()).toEqual(['web-0', 'web-1']);
  test.pass(40);
  expect(names()).toEqual(['web-0', 'web-1', 'web-2']);
  expect(status()).toMatchObject({ readyReplicas: 3, availableReplicas: 3, updatedReplicas: 3 });
  const before = test.you.get('pods', 'default', 'web-1').metadata.uid;
  test.you.delete('pods', 'default', 'web-1');
  test.pass(40);
  expect(names()).toEqual(['web-0', 'web-1', 'web-2']);
  expect(test.you.get('pods', 'default', 'web-1').metadata.uid).not.toBe(before);
});

it('the last Pod goes first, and parallel ones come and go at once', () => {
  start({ podManagementPolicy: 'Parallel' });
  test.pass(1.5, 500);
  expect(names()).toHaveLength(3);
  test.pass(10);
  change({ replicas: 1 });
  test.pass(40);
  expect(names()).toEqual(['web-0']);
});

it('a new template reaches the Pods from the last to the first, and can be taken back', () => {
  start();
  test.pass(30);
  const old = status()?.currentRevision;
  change({ template: { spec: { containers: [{ name: 'a', image: 'nginx:2' }] } } });
  test.pass(3);
  expect(images().filter((image) => image === 'nginx:1').length).toBeGreaterThan(1);
  test.pass(150);
  expect(images()).toEqual(['nginx:2', 'nginx:2', 'nginx:2']);
  expect(status()?.currentRevision).not.toBe(old);
  change({ template: { spec: { containers: [{ name: 'a', image: 'nginx:1' }] } } });
  test.pass(150);
  expect(images()).toEqual(['nginx:1', 'nginx:1', 'nginx:1']);
  const revisions = test.you.list('controllerrevisions').items;
  expect(revisions.map(({ revision }) => revision).sort()).toEqual([2, 3]);
  expect(status()).toMatchObject({ currentRevision: old, updateRevision: old });
});

it('the first Pods keep the old template while partition says so, even if they die', () => {
  start();
  test.pass(30);
  const containers = [{ name: 'a', image: 'nginx:2' }];
  const updateStrategy = { type: 'RollingUpdate', rollingUpdate: { partition: 2 } };
  change({ updateStrategy, template: { spec: { containers } } });
  test.pass(60);
  test.you.delete('pods', 'default', 'web-0');
  test.pass(60);
  const imageOf = (name: string) =>
    test.you.get('pods', 'default', name).spec?.containers[0]?.image;
  expect(['web-0', 'web-1', 'web-2'].map(imageOf)).toEqual(['nginx:1', 'nginx:1', 'nginx:2']);
});

it('after a mistake in the template, the Pod that never gets ready has to be deleted by hand', () => {
  start({ replicas: 1 });
  test.pass(10);
  const containers = [{ name: 'a', image: 'nginx:2' }];
  change({ template: { spec: { initContainers: [{ name: 'endless', image: 'a' }], containers } } });
  test.pass(60);
  change({ template: { spec: { initContainers: null, containers } } });
  test.pass(60);
  expect(test.pods[0]!.spec?.initContainers).toHaveLength(1);
  test.you.delete('pods', 'default', 'web-0');
  test.pass(60);
  expect(test.pods[0]!.spec?.initContainers).toBeUndefined();
});

it('each Pod has claims of its own, which stay when it goes', () => {
  const resources = { requests: { storage: '1Gi' } };
  const spec = { accessModes: ['ReadWriteOnce'], resources };
  start({ replicas: 1, volumeClaimTemplates: [{ metadata: { name: 'www' }, spec }] });
  test.pass(3);
  expect(test.you.get('pods', 'default', 'web-0').spec?.volumes).toContainEqual({
    name: 'www',
    persistentVolumeClaim: { claimName: 'www-web-0' },
  });
  change({ replicas: 0 });
  test.pass(60);
  expect(names()).toEqual([]);
  const claims = test.you.list('persistentvolumeclaims').items;
  expect(claims.map(({ metadata }) => metadata.name)).toEqual(['www-web-0']);
});

it('says why it has no Pods', () => {
  test.you.create('resourcequotas', { metadata: { name: 'none' }, spec: { hard: { pods: '0' } } });
  test.pass(5);
  start({ replicas: 1 });
  test.pass(5);
  expect(status()).toMatchObject({ observedGeneration: 1, replicas: 0 });
  const [event] = test.you
    .list('events')
    .items.filter(({ involvedObject }) => involvedObject.kind === 'StatefulSet');
  expect(event).toMatchObject({ type: 'Warning', reason: 'FailedCreate' });
  expect(event?.message).toMatch(
    /^create Pod web-0 in StatefulSet web failed error: pods "web-0" is forbidden: exceeded quota/,
  );
});

it('a recreated StatefulSet adopts the revisions and Pods that were orphaned', () => {
  start({ replicas: 1 });
  test.pass(5);
  const { uid } = test.pods[0]!.metadata;
  test.you.delete('statefulsets', 'default', 'web', { propagationPolicy: 'Orphan' });
  test.pass(5);
  start({ replicas: 2 });
  test.pass(10);
  expect(status()).toMatchObject({ readyReplicas: 2, updatedReplicas: 2 });
  expect(test.pods[0]!.metadata.uid).toBe(uid);
});

it('a StatefulSet recreates the deleted claim of a pending Pod', () => {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  test.pass(3);
  test.you.patch('nodes', '', 'node-1', {
    type: 'merge',
    patch: { spec: { unschedulable: true } },
  });
  start({ replicas: 1, volumeClaimTemplates: [{ metadata: { name: 'www' }, spec }] });
  test.pass(5);
  test.you.delete('persistentvolumeclaims', 'default', 'www-web-0');
  test.pass(5);
  expect(test.you.list('persistentvolumeclaims').items).toMatchObject([
    { metadata: { name: 'www-web-0' } },
  ]);
});
