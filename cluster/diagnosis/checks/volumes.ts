import type { PersistentVolume, PersistentVolumeClaim } from 'course/kit';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';

const volumesUrl = '/api/v1/persistentvolumes';
const claimsUrl = '/api/v1/namespaces/default/persistentvolumeclaims';
const accessModes = ['ReadWriteOnce'];

/** Which claim has which volume. */
export const volumeChecks: readonly DiagnosisCheck[] = [
  {
    name: 'A claim gets the smallest volume that is large enough.',
    suspect: 'controllers/pv-binder',
    async look(cluster) {
      for (const size of ['20Gi', '1Gi', '5Gi']) await offer(cluster, size);
      await claim(cluster);
      await cluster.await(() => tellClaim(cluster), 'Bound to disk-5gi');
      await cluster.await(() => tellVolume(cluster, 'disk-5gi'), 'Bound');
      cluster.expect(await tellVolume(cluster, 'disk-20gi'), 'Available');
    },
  },
  {
    name: 'After a claim is deleted, no new claim gets its data.',
    suspect: 'controllers/pv-binder',
    async look(cluster) {
      await cluster.do('DELETE', `${claimsUrl}/data`);
      await cluster.await(() => tellVolume(cluster, 'disk-5gi'), 'Released');
      await claim(cluster);
      await cluster.await(() => tellClaim(cluster), 'Bound to disk-20gi');
      await cluster.do('DELETE', `${claimsUrl}/data`);
    },
  },
];

async function offer(cluster: DiagnosisCluster, size: string): Promise<void> {
  const source = { hostPath: { path: '/data' } };
  await cluster.do('POST', volumesUrl, {
    metadata: { name: `disk-${size.toLowerCase()}` },
    spec: { accessModes, capacity: { storage: size }, ...source },
  });
}

async function claim(cluster: DiagnosisCluster): Promise<void> {
  const resources = { requests: { storage: '3Gi' } };
  await cluster.do('POST', claimsUrl, {
    metadata: { name: 'data' },
    spec: { accessModes, resources, storageClassName: '' },
  });
}

async function tellClaim(cluster: DiagnosisCluster): Promise<string> {
  const { spec, status } = await cluster.get<PersistentVolumeClaim>(`${claimsUrl}/data`);
  return `${status?.phase} to ${spec?.volumeName ?? 'no volume'}`;
}

async function tellVolume(cluster: DiagnosisCluster, name: string): Promise<string | undefined> {
  return (await cluster.get<PersistentVolume>(`${volumesUrl}/${name}`)).status?.phase;
}
