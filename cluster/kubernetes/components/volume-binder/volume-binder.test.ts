import { defaultClass } from 'course/kit';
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

const accessModes = ['ReadWriteOnce'];

function claim(storageClassName?: string): void {
  const spec = { accessModes, resources: { requests: { storage: '3Gi' } }, storageClassName };
  test.you.create('persistentvolumeclaims', { metadata: { name: 'data' }, spec });
  test.pass(3);
}

function offer(name: string, storage: string): void {
  const spec = { capacity: { storage }, accessModes, storageClassName: 'manual' };
  const source = { hostPath: { path: '/data' } };
  test.you.create('persistentvolumes', { metadata: { name }, spec: { ...spec, ...source } });
}

const claimed = () => test.you.get('persistentvolumeclaims', 'default', 'data');
const phases = () =>
  test.you
    .list('persistentvolumes')
    .items.map(({ metadata, status }) => [metadata.name, status?.phase]);

it('a claim gets the smallest volume that is large enough, and leaves it behind', () => {
  offer('large', '20Gi');
  offer('small', '1Gi');
  claim('manual');
  offer('right', '5Gi');
  test.pass(3);
  expect(phases()).toEqual([
    ['large', 'Bound'],
    ['right', 'Available'],
    ['small', 'Available'],
  ]);
  expect(claimed()).toMatchObject({ spec: { volumeName: 'large' }, status: { phase: 'Bound' } });
  test.you.delete('persistentvolumeclaims', 'default', 'data');
  test.pass(3);
  expect(phases()[0]).toEqual(['large', 'Released']);
  claim('manual');
  expect(claimed().spec?.volumeName).toBe('right');
});

it('a claim without a class gets a new volume of the usual one, which goes with it', () => {
  claim();
  expect(claimed().status?.phase).toBe('Pending');
  test.you.create('storageclasses', {
    metadata: { name: 'standard', annotations: { [defaultClass]: 'true' } },
    provisioner: 'rancher.io/local-path',
  });
  test.pass(3);
  expect(claimed()).toMatchObject({
    spec: { storageClassName: 'standard' },
    status: { capacity: { storage: '3Gi' } },
  });
  expect(phases()).toEqual([[`pvc-${claimed().metadata.uid}`, 'Bound']]);
  test.you.delete('persistentvolumeclaims', 'default', 'data');
  test.pass(3);
  expect(phases()).toEqual([]);
});

it('a claim whose provisioner does not run waits until somebody creates a volume', () => {
  test.you.create('storageclasses', {
    metadata: { name: 'manual' },
    provisioner: 'example.com/disks',
  });
  claim('manual');
  expect(claimed().status?.phase).toBe('Pending');
  expect(test.you.list('events').items).toContainEqual(
    expect.objectContaining({
      reason: 'ExternalProvisioning',
      message: expect.stringContaining("external provisioner 'example.com/disks'"),
    }),
  );
  offer('right', '5Gi');
  test.pass(3);
  expect(claimed().status?.phase).toBe('Bound');
});
