import type { Container, Pod } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, busybox, makePod, readLog, shellCommand, startPod } from '../../../pods.ts';
import {
  configMapVolume,
  createSourceObject,
  encodeData,
  type KeyedVolume,
  keyedVolumes,
  projectedConfigMap,
} from './keyed-volumes.ts';

/** Builds a container that prints a file's content in a loop. */
export function makeFileWatcher(name: string, file: string): Container {
  const args = [
    'mounttest',
    '--break_on_expected_content=false',
    '--retry_time=120',
    `--file_content_in_loop=/etc/${name}/${file}`,
  ];
  return { name, image: agnhost, args, volumeMounts: [{ name, mountPath: `/etc/${name}` }] };
}

/** Waits until this text appears in the log of a container of the Pod `follower`. */
export function waitForLog(
  cluster: ConformanceClient,
  container: string,
  text: string,
): Promise<void> {
  const hasText = async () => (await readLog(cluster, 'follower', container)).includes(text);
  return cluster.eventually(hasText, true);
}

async function verifyUpdate(cluster: ConformanceClient, volume: KeyedVolume): Promise<void> {
  await createSourceObject(cluster, volume, 'texts', { 'data-1': 'value-1' });
  const volumes = [{ name: 'texts', ...volume.makeSource('texts') }];
  await startPod(cluster, makePod('follower', makeFileWatcher('texts', 'data-1'), { volumes }));
  await waitForLog(cluster, 'texts', 'value-1');
  await replaceData(cluster, volume, 'texts', { 'data-1': 'value-2' });
  await waitForLog(cluster, 'texts', 'value-2');
}

/**
 * Verifies that a Pod with optional volumes sees one object being deleted, one changing its keys,
 * and one being created later.
 */
async function verifyOptionalUpdates(
  cluster: ConformanceClient,
  volume: KeyedVolume,
): Promise<void> {
  const files = { deleted: 'data-1', updated: 'data-3', created: 'data-1' };
  const names = Object.keys(files);
  const volumes = names.map((name) => ({ name, ...volume.makeSource(name, { optional: true }) }));
  const containers = Object.entries(files).map(([name, file]) => makeFileWatcher(name, file));
  await createSourceObject(cluster, volume, 'deleted', { 'data-1': 'value-1' });
  await createSourceObject(cluster, volume, 'updated', { 'data-1': 'value-1' });
  await startPod(cluster, makePod('follower', {}, { volumes, containers }));
  await waitForLog(cluster, 'created', 'Error reading file /etc/created/data-1');
  await waitForLog(cluster, 'updated', 'Error reading file /etc/updated/data-3');
  await waitForLog(cluster, 'deleted', 'value-1');

  await cluster.request('DELETE', cluster.url(volume.resource, 'deleted'));
  await replaceData(cluster, volume, 'updated', { 'data-3': 'value-3' });
  await createSourceObject(cluster, volume, 'created', { 'data-1': 'value-1' });
  await waitForLog(cluster, 'created', 'value-1');
  await waitForLog(cluster, 'updated', 'value-3');
  await waitForLog(cluster, 'deleted', 'Error reading file /etc/deleted/data-1');
}

async function replaceData(
  cluster: ConformanceClient,
  { resource }: KeyedVolume,
  name: string,
  data: Readonly<Record<string, string>>,
): Promise<void> {
  const url = cluster.url(resource, name);
  await cluster.request('PUT', url, {
    ...(await cluster.get<object>(url)),
    data: encodeData(resource, data),
  });
}

async function verifyBinaryData(cluster: ConformanceClient): Promise<void> {
  await cluster.create('configmaps', {
    metadata: { name: 'bytes' },
    data: { 'data-1': 'value-1' },
    binaryData: { 'dump.bin': '3sr+utD+/w==' },
  });
  const volumeMounts = [{ name: 'text', mountPath: '/etc/text' }];
  const command = shellCommand('od -An -tx1 /etc/text/dump.bin; sleep 60');
  const pod: Pod = makePod(
    'follower',
    {},
    {
      containers: [
        makeFileWatcher('text', 'data-1'),
        { name: 'bytes', image: busybox, command, volumeMounts },
      ],
      volumes: [{ name: 'text', ...configMapVolume.makeSource('bytes') }],
    },
  );
  await startPod(cluster, pod);
  await waitForLog(cluster, 'text', 'value-1');
  await waitForLog(cluster, 'bytes', 'de ca fe ba d0 fe ff');
}

/**
 * Checks that updates reach mounted volumes. Upstream: test/e2e/common/storage/configmap_volume.go,
 * secrets_volume.go, projected_configmap.go, projected_secret.go.
 */
export const volumeUpdateChecks: readonly ConformanceCheck[] = [
  ...[configMapVolume, projectedConfigMap].map((volume) => ({
    name: `${volume.namePrefix} updates should be reflected in volume`,
    run: (cluster: ConformanceClient) => verifyUpdate(cluster, volume),
  })),
  ...keyedVolumes.map((volume) => ({
    name: `${volume.namePrefix} optional updates should be reflected in volume`,
    run: (cluster: ConformanceClient) => verifyOptionalUpdates(cluster, volume),
  })),
  { name: 'ConfigMap binary data should be reflected in volume', run: verifyBinaryData },
];
