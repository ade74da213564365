import type { PersistentVolumeClaimCondition } from 'course/kit';
import type { CheckedCluster } from '../../checked-cluster.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import { tryOperations } from '../../operations.ts';

const amount = { storage: '2Gi' };
const accessModes = ['ReadWriteOnce'];

/** A volume that nobody provides: its driver does not exist. */
function makeVolume({ namespace }: CheckedCluster): object {
  const csi = { driver: 'e2e.example.com', volumeHandle: 'e2e' };
  const own = { persistentVolumeReclaimPolicy: 'Retain', storageClassName: namespace };
  return { spec: { accessModes, capacity: amount, csi, ...own } };
}

function makeClaim({ namespace: storageClassName }: CheckedCluster): object {
  return { spec: { accessModes, storageClassName, resources: { requests: amount } } };
}

async function runThrough(cluster: CheckedCluster): Promise<void> {
  await tryOperations(cluster, {
    url: cluster.url('persistentvolumes'),
    make: () => makeVolume(cluster),
  });
  await tryOperations(cluster, {
    url: cluster.url('persistentvolumeclaims'),
    make: () => makeClaim(cluster),
  });
}

async function changeStatus(cluster: CheckedCluster): Promise<void> {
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
  await cluster.await(async () => (await cluster.get(claim)).status.phase, 'Bound');
  await cluster.await(async () => (await cluster.get(volume)).status.phase, 'Bound');

  const conditions = [makeCondition('StatusPatched')];
  const patched = await cluster.do('PATCH', claim, { status: { conditions } });
  expectCondition(cluster, patched, 'StatusPatched');
  patched.status.conditions.push(makeCondition('StatusUpdated'));
  expectCondition(cluster, await cluster.do('PUT', claim, patched), 'StatusUpdated');

  const told = { message: 'StatusPatched', reason: 'E2E patchStatus' };
  const changed = await cluster.do('PATCH', volume, { status: told });
  cluster.expect({ ...changed.status, ...told }, changed.status);
  changed.status.message = 'StatusUpdated';
  cluster.expect((await cluster.do('PUT', volume, changed)).status.message, 'StatusUpdated');
  await cluster.do('DELETE', cluster.url('persistentvolumeclaims', metadata.name));
  await cluster.do('DELETE', cluster.url('persistentvolumes', metadata.name));
}

function makeCondition(type: string): PersistentVolumeClaimCondition {
  return { type, status: 'True', reason: 'E2E', message: 'Set from a test' };
}

function expectCondition(
  cluster: CheckedCluster,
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
    look: runThrough,
  },
  {
    name: 'PersistentVolumes CSI Conformance should apply changes to a pv/pvc status',
    suspect: 'controllers/pv-binder',
    look: changeStatus,
  },
];
