import type { PersistentVolumeClaimCondition } from 'course/kit';
import { verifyApiOperations } from '../../api-operations.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';

const storageSize = { storage: '2Gi' };
const accessModes = ['ReadWriteOnce'];

/** Builds a PersistentVolume that is never mounted, because its CSI driver doesn't exist. */
function makeVolume({ namespace }: ConformanceClient): object {
  const csi = { driver: 'e2e.example.com', volumeHandle: 'e2e' };
  const classAndPolicy = { persistentVolumeReclaimPolicy: 'Retain', storageClassName: namespace };
  return { spec: { accessModes, capacity: storageSize, csi, ...classAndPolicy } };
}

function makeClaim({ namespace: storageClassName }: ConformanceClient): object {
  return { spec: { accessModes, storageClassName, resources: { requests: storageSize } } };
}

async function verifyLifecycle(cluster: ConformanceClient): Promise<void> {
  await verifyApiOperations(cluster, {
    url: cluster.url('persistentvolumes'),
    build: () => makeVolume(cluster),
  });
  await verifyApiOperations(cluster, {
    url: cluster.url('persistentvolumeclaims'),
    build: () => makeClaim(cluster),
  });
}

async function verifyStatusChanges(cluster: ConformanceClient): Promise<void> {
  const metadata = { name: cluster.namespace };
  const created = [
    await cluster.create('persistentvolumes', { metadata, ...makeVolume(cluster) }),
    await cluster.create('persistentvolumeclaims', { metadata, ...makeClaim(cluster) }),
  ];
  cluster.expect(
    created.map(({ status }) => status.phase),
    ['Pending', 'Pending'],
  );
  const claimStatusUrl = `${cluster.url('persistentvolumeclaims', metadata.name)}/status`;
  const volumeStatusUrl = `${cluster.url('persistentvolumes', metadata.name)}/status`;
  await cluster.eventually(async () => (await cluster.get(claimStatusUrl)).status.phase, 'Bound');
  await cluster.eventually(async () => (await cluster.get(volumeStatusUrl)).status.phase, 'Bound');

  const conditions = [makeCondition('StatusPatched')];
  const patched = await cluster.request('PATCH', claimStatusUrl, { status: { conditions } });
  expectCondition(cluster, patched, 'StatusPatched');
  patched.status.conditions.push(makeCondition('StatusUpdated'));
  expectCondition(cluster, await cluster.request('PUT', claimStatusUrl, patched), 'StatusUpdated');

  const statusPatch = { message: 'StatusPatched', reason: 'E2E patchStatus' };
  const changed = await cluster.request('PATCH', volumeStatusUrl, { status: statusPatch });
  cluster.expect({ ...changed.status, ...statusPatch }, changed.status);
  changed.status.message = 'StatusUpdated';
  cluster.expect(
    (await cluster.request('PUT', volumeStatusUrl, changed)).status.message,
    'StatusUpdated',
  );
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
  const condition = status.conditions.find((each) => each.type === type);
  cluster.expect(condition?.message, 'Set from a test');
}

/** Upstream: test/e2e/storage/persistent_volumes.go. */
export const persistentVolumeChecks: readonly ConformanceCheck[] = [
  {
    name: 'PersistentVolumes CSI Conformance should run through the lifecycle of a PV and a PVC',
    run: verifyLifecycle,
  },
  {
    name: 'PersistentVolumes CSI Conformance should apply changes to a pv/pvc status',
    suspect: 'controllers/pv-binder',
    run: verifyStatusChanges,
  },
];
