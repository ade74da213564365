import type { ResourceName } from 'course/kit';
import { verifyApiOperations } from '../../api-operations.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { busybox, isTerminatingOrGone, makePod } from '../../pods.ts';

/**
 * Resources that are only stored and never acted on, each with a sample object, keyed by
 * conformance test name.
 */
const storedOnlyResources: Readonly<Record<string, readonly [ResourceName, object]>> = {
  'CSIInlineVolumes should run through the lifecycle of a CSIDriver': [
    'csidrivers',
    { spec: { volumeLifecycleModes: ['Ephemeral'], fsGroupPolicy: 'ReadWriteOnceWithFSType' } },
  ],
  'CSINodes CSI Conformance should run through the lifecycle of a csinode': [
    'csinodes',
    { spec: { drivers: [] } },
  ],
  'CSIStorageCapacity should support CSIStorageCapacities API operations': [
    'csistoragecapacities',
    { storageClassName: 'e2e.example.com' },
  ],
  'StorageClasses CSI Conformance should run through the lifecycle of a StorageClass': [
    'storageclasses',
    { provisioner: 'e2e-fake-provisioner' },
  ],
  'VolumeAttachment Conformance should run through the lifecycle of a VolumeAttachment': [
    'volumeattachments',
    makeAttachment(),
  ],
};

function makeAttachment() {
  const source = { persistentVolumeName: 'none' };
  return { spec: { attacher: 'e2e-test.storage.k8s.io', nodeName: 'node-1', source } };
}

async function verifyAttachmentStatus(cluster: ConformanceClient): Promise<void> {
  const url = cluster.url('volumeattachments', cluster.namespace);
  const metadata = { name: cluster.namespace };
  await cluster.create('volumeattachments', { metadata, ...makeAttachment() });
  cluster.expect((await cluster.get(`${url}/status`)).status.attached, false);
  const patched = await cluster.request('PATCH', `${url}/status`, { status: { attached: true } });
  cluster.expect(patched.status.attached, true);
  const status = { attached: false };
  const updated = await cluster.request('PUT', `${url}/status`, { ...patched, status });
  cluster.expect(updated.status.attached, false);
  await cluster.request('DELETE', url);
  await cluster.waitForStatusCode(url, 404);
}

/**
 * Verifies that the Pod API accepts inline CSI volumes. The driver doesn't exist, so the Pod never
 * starts.
 */
async function verifyInlineCsiVolumes(cluster: ConformanceClient): Promise<void> {
  const driver = 'e2e.example.com';
  const volumes = [
    { name: 'one', csi: { driver } },
    { name: 'two', csi: { driver, fsType: 'ext4', readOnly: true } },
  ];
  const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/mnt/${name}` }));
  const pod = makePod('inline', { image: busybox, volumeMounts }, { volumes });
  const created = await cluster.create('pods', pod);
  cluster.expect((await cluster.send('POST', cluster.url('pods'), { body: pod })).status, 409);
  const url = cluster.url('pods', 'inline');
  const fetched = await cluster.get(url);
  cluster.expect(fetched.metadata.uid, created.metadata.uid);
  cluster.expect(fetched.spec.volumes.slice(0, 2), volumes);
  const patched = await cluster.request('PATCH', url, {
    metadata: { annotations: { patched: 'true' } },
  });
  cluster.expect(patched.metadata.annotations.patched, 'true');
  await cluster.request('DELETE', url);
  cluster.expect(await isTerminatingOrGone(cluster, 'inline'), true);
}

/** Upstream: test/e2e/storage/csi_inline.go, csi_node.go, csistoragecapacity.go, storageclass.go, volume_attachment.go. */
export const storageObjectChecks: readonly ConformanceCheck[] = [
  ...Object.entries(storedOnlyResources).map(([test, [resource, object]]) => ({
    name: test,
    run: (cluster: ConformanceClient) =>
      verifyApiOperations(cluster, { url: cluster.url(resource), build: () => object }),
  })),
  {
    name: 'VolumeAttachment Conformance should apply changes to a volumeattachment status',
    run: verifyAttachmentStatus,
  },
  {
    name: 'CSIInlineVolumes should support CSIVolumeSource in Pod API',
    run: verifyInlineCsiVolumes,
  },
];
