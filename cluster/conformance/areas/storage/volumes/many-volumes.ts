import type { Volume } from 'course/kit';
import { isReady } from '../../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, makePod, pause, startPod } from '../../../pods.ts';
import { makeReplicationController } from '../../../workloads.ts';
import { configMapVolume, createSourceObject, secretVolume } from './keyed-volumes.ts';

async function verifyNoConflict(cluster: ConformanceClient): Promise<void> {
  const kinds = [configMapVolume, secretVolume];
  for (const kind of kinds)
    await createSourceObject(cluster, kind, 'same-name', { 'data-1': 'value-1\n' });
  const volumes = kinds.map((kind) => ({ name: kind.resource, ...kind.makeSource('same-name') }));
  const volumeMounts = kinds.map(({ resource: name }) => ({ name, mountPath: `/etc/${name}` }));
  const container = { image: agnhost, args: ['test-webserver'], volumeMounts };
  await startPod(cluster, makePod('both', container, { volumes }));
}

/** Starts 5 Pods at once on one node, each with 50 volumes. */
async function verifyConcurrentMounts(cluster: ConformanceClient): Promise<void> {
  const names = Array.from({ length: 50 }, (_, i) => `map-${i}`);
  await Promise.all(
    names.map((name) =>
      createSourceObject(cluster, configMapVolume, name, { 'data-1': 'value-1' }),
    ),
  );
  const items = [{ key: 'data-1', path: 'data-1' }];
  const volumes = names.map(
    (name): Volume => ({ name, ...configMapVolume.makeSource(name, { items }) }),
  );
  const volumeMounts = names.map((name) => ({ name, mountPath: `/etc/${name}` }));
  const [node] = await cluster.list('nodes');
  const container = { image: pause, volumeMounts };
  const nodeSelector = {
    'kubernetes.io/hostname': node!.metadata.labels!['kubernetes.io/hostname']!,
  };
  const controller = makeReplicationController('many', 5, container, { volumes, nodeSelector });
  await cluster.create('replicationcontrollers', controller);
  const countReady = async () => (await cluster.list('pods')).filter(isReady).length;
  await cluster.eventually(countReady, 5, 120);
}

/** Upstream: test/e2e/storage/empty_dir_wrapper.go. */
export const manyVolumeChecks: readonly ConformanceCheck[] = [
  { name: 'EmptyDir wrapper volumes should not conflict', run: verifyNoConflict },
  {
    name: 'EmptyDir wrapper volumes should not cause race condition when used for configmaps',
    run: verifyConcurrentMounts,
  },
];
