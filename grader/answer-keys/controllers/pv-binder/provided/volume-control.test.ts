import { defaultClass, type Pod, type StorageClass, VolumeControl } from 'course/kit';
import { expect, it } from 'vitest';
import { claim, dataClaim, serverError, type Volume, volume } from '../objects.ts';
import { VolumeBinder } from '../reference.ts';
import { type InitialState, World } from '../world.ts';

const createWorld = (initialState: InitialState) => new World(VolumeBinder, initialState);

const storageClass = (name: string, overrides: Partial<StorageClass> = {}): StorageClass => ({
  metadata: { name },
  provisioner: 'example.com/disks',
  ...overrides,
});

const eventReasons = (world: World) => world.cluster.told.map(({ reason }) => reason);

it('provisions a pre-bound volume from the storage class of a claim that has no volume', () => {
  const claims = [claim('data', '3Gi', { type: 'fast' })];
  const world = createWorld({
    claims,
    classes: [storageClass('fast', { reclaimPolicy: 'Retain' })],
  });
  world.syncUntilStable();
  expect(world.claims()).toEqual({ data: 'Bound on pvc-uid-data' });
  const [provisioned] = world.server.list('persistentvolumes').items;
  expect(provisioned?.spec).toMatchObject({
    capacity: { storage: '3Gi' },
    storageClassName: 'fast',
    persistentVolumeReclaimPolicy: 'Retain',
    claimRef: { name: 'data', uid: 'uid-data' },
  });
});

it('assigns the default storage class to a claim that has none', () => {
  const metadata = { name: 'standard', annotations: { [defaultClass]: 'true' } };
  const world = createWorld({
    claims: [dataClaim],
    classes: [storageClass('standard', { metadata })],
  });
  world.syncUntilStable();
  const { spec } = world.server.get('persistentvolumeclaims', 'default', 'data');
  expect(spec).toMatchObject({ storageClassName: 'standard', volumeName: 'pvc-uid-data' });
});

it('waits for a scheduled Pod before provisioning with WaitForFirstConsumer', () => {
  const pod = (nodeName?: string): Pod => ({
    metadata: { name: 'db' },
    spec: {
      containers: [],
      ...(nodeName && { nodeName }),
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
    },
  });
  const world = createWorld({
    claims: [claim('data', '3Gi', { type: 'slow' })],
    classes: [storageClass('slow', { volumeBindingMode: 'WaitForFirstConsumer' })],
    pods: [pod()],
  });
  world.syncUntilStable();
  expect(world.claims()).toEqual({ data: 'Pending' });
  expect(eventReasons(world)).toContain('WaitForFirstConsumer');
  world.server.place('pods', pod('node-1'));
  world.syncUntilStable();
  expect(world.claims()).toEqual({ data: 'Bound on pvc-uid-data' });
});

it('records an event that explains why a claim has no volume', () => {
  const manual = storageClass('local', { provisioner: 'kubernetes.io/no-provisioner' });
  const claims = [
    dataClaim,
    claim('b', '3Gi', { type: 'none' }),
    claim('c', '3Gi', { type: 'local' }),
  ];
  const world = createWorld({ claims, classes: [manual] });
  world.sync();
  expect(eventReasons(world)).toEqual([
    'FailedBinding',
    'ProvisioningFailed',
    'ExternalProvisioning',
  ]);
});

it("doesn't provision a volume or wait for a consumer if the claim names its volume", () => {
  const classes = [storageClass('slow', { volumeBindingMode: 'WaitForFirstConsumer' })];
  const claims = [claim('data', '3Gi', { type: 'slow', on: 'disk' })];
  const world = createWorld({ claims, classes });
  world.syncUntilStable();
  expect([world.volumes(), eventReasons(world)]).toEqual([{}, []]);
  world.server.place('persistentvolumes', volume('disk', '5Gi', { type: 'slow' }));
  world.syncUntilStable();
  expect(world.claims()).toEqual({ data: 'Bound on disk' });
});

const taken = 'Warning FailedBinding: volume "disk" already bound to a different claim.';
const mismatch = 'Warning VolumeMismatch: Cannot bind to requested volume "disk":';
const freeDisk = volume('disk', '5Gi');
const deletedDisk = {
  ...freeDisk,
  metadata: { ...freeDisk.metadata, deletionTimestamp: '2025-01-01T00:00:00Z' },
};

/** Returns the events of a claim that names this volume, if the exercise's code finds it none. */
function listEventsFor(disk: Volume): string[] {
  const { cluster } = createWorld({
    volumes: [disk],
    claims: [claim('data', '3Gi', { on: 'disk' })],
  });
  new VolumeControl(cluster).lookAtAll({ settle() {}, find: () => undefined, bind() {} });
  return cluster.told.map(({ type, reason, message }) => `${type} ${reason}: ${message}`);
}

// The messages are those of kube-controller-manager v1.34.
it.each<[string, Volume, string]>([
  ['is released', volume('disk', '5Gi', { claim: { name: 'data', uid: 'old' } }), taken],
  ['is reserved for another name', volume('disk', '5Gi', { claim: { name: 'logs' } }), taken],
  [
    'is reserved for another namespace',
    volume('disk', '5Gi', { claim: { name: 'data', namespace: 'shop' } }),
    taken,
  ],
  ['is both taken and too small', volume('disk', '1Gi', { claim: { name: 'logs' } }), taken],
  [
    'is too small',
    volume('disk', '1Gi', { type: 'fast' }),
    `${mismatch} requested PV is too small`,
  ],
  [
    'has another class',
    volume('disk', '5Gi', { type: 'fast', mode: 'Block' }),
    `${mismatch} storageClassName does not match`,
  ],
  [
    'has another volume mode',
    volume('disk', '5Gi', { mode: 'Block', modes: ['ROX'] }),
    `${mismatch} incompatible volumeMode`,
  ],
  [
    'lacks an access mode',
    volume('disk', '5Gi', { modes: ['ROX'] }),
    `${mismatch} incompatible accessMode`,
  ],
  ['is being deleted', deletedDisk, `${mismatch} the volume is marked for deletion "disk"`],
])('warns a claim that names a volume that %s', (_, disk, event) => {
  expect(listEventsFor(disk)).toEqual([event]);
});

it("doesn't blame a suitable volume that the exercise's code overlooks", () => {
  const reserved = volume('disk', '5Gi', { type: 'fast', claim: { name: 'data' } });
  expect(listEventsFor(freeDisk)).toEqual([]);
  expect(listEventsFor(reserved)).toEqual([]);
});

it('keeps binding other claims after a rejected write', () => {
  const world = createWorld({
    volumes: [volume('a', '5Gi'), volume('b', '5Gi')],
    claims: [dataClaim, claim('more', '3Gi')],
  });
  world.fail({ verb: 'update', resource: 'persistentvolumes', nth: 1, error: serverError });
  expect(world.sync()).toBe('etcd is unavailable');
  expect(world.claims()).toEqual({ data: 'Pending', more: 'Bound on a' });
});

it("doesn't bind a volume or a claim that is being deleted", () => {
  const disk = volume('disk', '5Gi');
  const deletionTimestamp = '2025-01-01T00:00:00Z';
  const volumes = [{ ...disk, metadata: { ...disk.metadata, deletionTimestamp } }];
  const world = createWorld({ volumes, claims: [dataClaim] });
  world.syncUntilStable();
  expect(world.claims()).toEqual({ data: 'Pending' });
  const withDeletedClaim = createWorld({
    volumes: [disk],
    claims: [claim('data', '3Gi', { isTerminating: true })],
  });
  withDeletedClaim.syncUntilStable();
  expect(withDeletedClaim.claims()).toEqual({ data: 'Pending' });
});
