import { defaultClass, type Pod, type StorageClass } from 'course/kit';
import { expect, it } from 'vitest';
import { claim, dataClaim, serverError, volume } from '../objects.ts';
import { VolumeBinder } from '../reference.ts';
import { type InitialState, World } from '../world.ts';

const world = (beginning: InitialState) => new World(VolumeBinder, beginning);

const storageClass = (name: string, facts: Partial<StorageClass> = {}): StorageClass => ({
  metadata: { name },
  provisioner: 'example.com/disks',
  ...facts,
});

const reasons = (w: World) => w.cluster.told.map(({ reason }) => reason);

it('a claim without a volume gets a new one of its class, which belongs to it from the beginning', () => {
  const claims = [claim('data', '3Gi', { type: 'fast' })];
  const w = world({ claims, classes: [storageClass('fast', { reclaimPolicy: 'Retain' })] });
  w.syncUntilStable();
  expect(w.claims()).toEqual({ data: 'Bound on pvc-uid-data' });
  const [made] = w.server.list('persistentvolumes').items;
  expect(made?.spec).toMatchObject({
    capacity: { storage: '3Gi' },
    storageClassName: 'fast',
    persistentVolumeReclaimPolicy: 'Retain',
    claimRef: { name: 'data', uid: 'uid-data' },
  });
});

it('a claim that names no class gets the default one', () => {
  const metadata = { name: 'standard', annotations: { [defaultClass]: 'true' } };
  const w = world({ claims: [dataClaim], classes: [storageClass('standard', { metadata })] });
  w.syncUntilStable();
  const { spec } = w.server.get('persistentvolumeclaims', 'default', 'data');
  expect(spec).toMatchObject({ storageClassName: 'standard', volumeName: 'pvc-uid-data' });
});

it('with WaitForFirstConsumer, it waits for a Pod that has a node', () => {
  const pod = (nodeName?: string): Pod => ({
    metadata: { name: 'db' },
    spec: {
      containers: [],
      ...(nodeName && { nodeName }),
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
    },
  });
  const w = world({
    claims: [claim('data', '3Gi', { type: 'slow' })],
    classes: [storageClass('slow', { volumeBindingMode: 'WaitForFirstConsumer' })],
    pods: [pod()],
  });
  w.syncUntilStable();
  expect(w.claims()).toEqual({ data: 'Pending' });
  expect(reasons(w)).toContain('WaitForFirstConsumer');
  w.server.place('pods', pod('node-1'));
  w.syncUntilStable();
  expect(w.claims()).toEqual({ data: 'Bound on pvc-uid-data' });
});

it('an event says why there is no volume', () => {
  const byHand = storageClass('local', { provisioner: 'kubernetes.io/no-provisioner' });
  const claims = [
    dataClaim,
    claim('b', '3Gi', { type: 'none' }),
    claim('c', '3Gi', { type: 'local' }),
  ];
  const w = world({ claims, classes: [byHand] });
  w.sync();
  expect(reasons(w)).toEqual(['FailedBinding', 'ProvisioningFailed', 'ExternalProvisioning']);
});

it('a claim that names its volume gets no new one, and does not wait', () => {
  const classes = [storageClass('slow', { volumeBindingMode: 'WaitForFirstConsumer' })];
  const claims = [claim('data', '3Gi', { type: 'slow', on: 'disk' })];
  const w = world({ claims, classes });
  w.syncUntilStable();
  expect([w.volumes(), reasons(w)]).toEqual([{}, []]);
  w.server.place('persistentvolumes', volume('disk', '5Gi', { type: 'slow' }));
  w.syncUntilStable();
  expect(w.claims()).toEqual({ data: 'Bound on disk' });
});

it('a refusal does not keep the others waiting', () => {
  const w = world({
    volumes: [volume('a', '5Gi'), volume('b', '5Gi')],
    claims: [dataClaim, claim('more', '3Gi')],
  });
  w.fail({ verb: 'update', resource: 'persistentvolumes', nth: 1, error: serverError });
  expect(w.sync()).toBe('etcd is unavailable');
  expect(w.claims()).toEqual({ data: 'Pending', more: 'Bound on a' });
});

it('volumes and claims that are being deleted find nobody any more', () => {
  const leaving = volume('disk', '5Gi');
  const deletionTimestamp = '2025-01-01T00:00:00Z';
  const volumes = [{ ...leaving, metadata: { ...leaving.metadata, deletionTimestamp } }];
  const w = world({ volumes, claims: [dataClaim] });
  w.syncUntilStable();
  expect(w.claims()).toEqual({ data: 'Pending' });
  const late = world({
    volumes: [leaving],
    claims: [claim('data', '3Gi', { isTerminating: true })],
  });
  late.syncUntilStable();
  expect(late.claims()).toEqual({ data: 'Pending' });
});
