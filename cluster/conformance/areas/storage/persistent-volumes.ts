import type { PersistentVolumeClaimCondition } from 'course/kit';
import { verifyApiOperations } from '../../api-operations.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';

const amount = { storage: '2Gi' };
const accessModes = ['ReadWriteOnce'];

/** A volume that nobody provides: its driver does not exist. */
function makeVolume({ namespace }: ConformanceClient): object {
  const csi = { driver: 'e2e.example.com', volumeHandle: 'e2e' };
  const own = { persistentVolumeReclaimPolicy: 'Retain', storageClassName: namespace };
  return { spec: { accessModes, capacity: amount, csi, ...own } };
}

function makeClaim({ namespace: storageClassName }: ConformanceClient): object {
  return { spec: { accessModes, storageClassName, resources: { requests: amount } } };
}

async function runThrough(cluster: ConformanceClient): Promise<void> {
  await verifyApiOperations(cluster, {
    url: cluster.url('persistentvolumes'),
    build: () => makeVolume(cluster),
  });
  await verifyApiOperations(cluster, {
    url: cluster.url('persistentvolumeclaims'),
    build: () => makeClaim(cluster),
  });
}

async function changeStatus(cluster: ConformanceClient): Promise<void> {
  const metadata = { name: cluster.namespace };
  const made = [
    await cluster.create('persistentvolumes', { metadata, ...makeVolume(cluster) }),
    await cluster.create('persistentvolumeclaims', { metadata, ...makeClaim(cluster) }),
  ];
  cluster.expect(
    made.map(({ status }) => status.phase),
    ['Pending', 'Pending'],
  );
  const claim = `${cluster.url('persistentvolumeclaims', metadata.name)}/status`;
  const volume = `${cluster.url('persistentvolumes', metadata.name)}/status`;
  await cluster.eventually(async () => (await cluster.get(claim)).status.phase, 'Bound');
  await cluster.eventually(async () => (await cluster.get(volume)).status.phase, 'Bound');

  const conditions = [makeCondition('StatusPatched')];
  const patched = await cluster.request('PATCH', claim, { status: { conditions } });
  expectCondition(cluster, patched, 'StatusPatched');
  patched.status.conditions.push(makeCondition('StatusUpdated'));
  expectCondition(cluster, await cluster.request('PUT', claim, patched), 'StatusUpdated');

  const told = { message: 'StatusPatched', reason: 'E2E patchStatus' };
  const changed = await cluster.request('PATCH', volume, { status: told });
  cluster.expect({ ...changed.status, ...told }, changed.status);
  changed.status.message = 'StatusUpdated';
  cluster.expect((await cluster.request('PUT', volume, changed)).status.message, 'StatusUpdated');
  await cluster.request('DELETE', cluster.url('persistentvolumeclaims', metadata.name));
  await cluster.request('DELETE', cluster.url('persistentvolumes', metadata.name));
}

function makeCondition(type: string): PersistentVolumeClaimCondition {
  return { type, status: 'True', reason: 'E2E', message: 'Set from a test' };
}

function expectCondition(
  cluster: ConformanceClient,
  { status }: { status: { conditions: readonly PersistentVolumeClaimCondition[] } },
  type: string,
): void {
  const found = status.conditions.find((each) => each.type === type);
  cluster.expect(found?.message, 'Set from a test');
}

/** Upstream: test/e2e/storage/persistent_volumes.go. */
export const persistentVolumeChecks: readonly ConformanceCheck[] = [
  {
    name: 'PersistentVolumes CSI Conformance should run through the lifecycle of a PV and a PVC',
    run: runThrough,
  },
  {
    name: 'PersistentVolumes CSI Conformance should apply changes to a pv/pvc status',
    suspect: 'controllers/pv-binder',
    run: changeStatus,
  },
];
