import { defaultClass } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster(parts);
});

const accessModes = ['ReadWriteOnce'];

function createClaim(storageClassName?: string): void {
  const spec = { accessModes, resources: { requests: { storage: '3Gi' } }, storageClassName };
  cluster.you.create('persistentvolumeclaims', { metadata: { name: 'data' }, spec });
  cluster.advance(3);
}

function createVolume(name: string, storage: string): void {
  const spec = { capacity: { storage }, accessModes, storageClassName: 'manual' };
  const source = { hostPath: { path: '/data' } };
  cluster.you.create('persistentvolumes', { metadata: { name }, spec: { ...spec, ...source } });
}

const getClaim = () => cluster.you.get('persistentvolumeclaims', 'default', 'data');
const phases = () =>
  cluster.you
    .list('persistentvolumes')
    .items.map(({ metadata, status }) => [metadata.name, status?.phase]);

it('binds a claim to the smallest available volume that fits, and releases it when the claim is deleted', () => {
  createVolume('large', '20Gi');
  createVolume('small', '1Gi');
  createClaim('manual');
  createVolume('right', '5Gi');
  cluster.advance(3);
  expect(phases()).toEqual([
    ['large', 'Bound'],
    ['right', 'Available'],
    ['small', 'Available'],
  ]);
  expect(getClaim()).toMatchObject({ spec: { volumeName: 'large' }, status: { phase: 'Bound' } });
  cluster.you.delete('persistentvolumeclaims', 'default', 'data');
  cluster.advance(3);
  expect(phases()[0]).toEqual(['large', 'Released']);
  createClaim('manual');
  expect(getClaim().spec?.volumeName).toBe('right');
});

it('provisions a volume of the default class for a claim without one, and deletes it with the claim', () => {
  createClaim();
  expect(getClaim().status?.phase).toBe('Pending');
  cluster.you.create('storageclasses', {
    metadata: { name: 'standard', annotations: { [defaultClass]: 'true' } },
    provisioner: 'rancher.io/local-path',
  });
  cluster.advance(3);
  expect(getClaim()).toMatchObject({
    spec: { storageClassName: 'standard' },
    status: { capacity: { storage: '3Gi' } },
  });
  expect(phases()).toEqual([[`pvc-${getClaim().metadata.uid}`, 'Bound']]);
  cluster.you.delete('persistentvolumeclaims', 'default', 'data');
  cluster.advance(3);
  expect(phases()).toEqual([]);
});

it("leaves a claim pending until a volume is created if its provisioner isn't running", () => {
  cluster.you.create('storageclasses', {
    metadata: { name: 'manual' },
    provisioner: 'example.com/disks',
  });
  createClaim('manual');
  expect(getClaim().status?.phase).toBe('Pending');
  expect(cluster.you.list('events').items).toContainEqual(
    expect.objectContaining({
      reason: 'ExternalProvisioning',
      message: expect.stringContaining("external provisioner 'example.com/disks'"),
    }),
  );
  createVolume('right', '5Gi');
  cluster.advance(3);
  expect(getClaim().status?.phase).toBe('Bound');
});
