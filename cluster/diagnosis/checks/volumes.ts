import type { PersistentVolume, PersistentVolumeClaim } from 'course/kit';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';

const volumesUrl = '/api/v1/persistentvolumes';
const claimsUrl = '/api/v1/namespaces/default/persistentvolumeclaims';
const accessModes = ['ReadWriteOnce'];

/** Checks how claims are bound to PersistentVolumes. */
export const volumeChecks: readonly DiagnosisCheck[] = [
  {
    name: 'A claim gets the smallest volume that is large enough.',
    suspect: 'controllers/pv-binder',
    async run(cluster) {
      for (const size of ['20Gi', '1Gi', '5Gi']) await createVolume(cluster, size);
      await createClaim(cluster);
      await cluster.eventually(() => describeClaim(cluster), 'Bound to disk-5gi');
      await cluster.eventually(() => getVolumePhase(cluster, 'disk-5gi'), 'Bound');
      cluster.expect(await getVolumePhase(cluster, 'disk-20gi'), 'Available');
    },
  },
  {
    name: 'After a claim is deleted, no new claim gets its data.',
    suspect: 'controllers/pv-binder',
    async run(cluster) {
      await cluster.request('DELETE', `${claimsUrl}/data`);
      await cluster.eventually(() => getVolumePhase(cluster, 'disk-5gi'), 'Released');
      await createClaim(cluster);
      await cluster.eventually(() => describeClaim(cluster), 'Bound to disk-20gi');
      await cluster.request('DELETE', `${claimsUrl}/data`);
    },
  },
];

async function createVolume(cluster: DiagnosisCluster, size: string): Promise<void> {
  const source = { hostPath: { path: '/data' } };
  await cluster.request('POST', volumesUrl, {
    metadata: { name: `disk-${size.toLowerCase()}` },
    spec: { accessModes, capacity: { storage: size }, ...source },
  });
}

async function createClaim(cluster: DiagnosisCluster): Promise<void> {
  const resources = { requests: { storage: '3Gi' } };
  await cluster.request('POST', claimsUrl, {
    metadata: { name: 'data' },
    spec: { accessModes, resources, storageClassName: '' },
  });
}

async function describeClaim(cluster: DiagnosisCluster): Promise<string> {
  const { spec, status } = await cluster.get<PersistentVolumeClaim>(`${claimsUrl}/data`);
  return `${status?.phase} to ${spec?.volumeName ?? 'no volume'}`;
}

async function getVolumePhase(
  cluster: DiagnosisCluster,
  name: string,
): Promise<string | undefined> {
  return (await cluster.get<PersistentVolume>(`${volumesUrl}/${name}`)).status?.phase;
}
