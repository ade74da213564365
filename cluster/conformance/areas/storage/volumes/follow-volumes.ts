import type { Container, Pod } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, busybox, makePod, readLog, shellCommand, startPod } from '../../../pods.ts';
import {
  configMapVolume,
  encode,
  type KeyedVolume,
  keep,
  keyedVolumes,
  projectedConfigMap,
} from './keyed-volumes.ts';

/** A container that tells what a file says, again and again. */
export function makeFollower(name: string, file: string): Container {
  const args = [
    'mounttest',
    '--break_on_expected_content=false',
    '--retry_time=120',
    `--file_content_in_loop=/etc/${name}/${file}`,
  ];
  return { name, image: agnhost, args, volumeMounts: [{ name, mountPath: `/etc/${name}` }] };
}

/** Waits until a container has told this. */
export function awaitLog(
  cluster: ConformanceClient,
  container: string,
  text: string,
): Promise<void> {
  const isTold = async () => (await readLog(cluster, 'follower', container)).includes(text);
  return cluster.eventually(isTold, true);
}

async function followUpdate(cluster: ConformanceClient, volume: KeyedVolume): Promise<void> {
  await keep(cluster, volume, 'texts', { 'data-1': 'value-1' });
  const volumes = [{ name: 'texts', ...volume.of('texts') }];
  await startPod(cluster, makePod('follower', makeFollower('texts', 'data-1'), { volumes }));
  await awaitLog(cluster, 'texts', 'value-1');
  await replace(cluster, volume, 'texts', { 'data-1': 'value-2' });
  await awaitLog(cluster, 'texts', 'value-2');
}

/** One object goes, one changes its keys, and one comes later. The Pod can do without all of them. */
async function followOptional(cluster: ConformanceClient, volume: KeyedVolume): Promise<void> {
  const files = { deleted: 'data-1', updated: 'data-3', created: 'data-1' };
  const names = Object.keys(files);
  const volumes = names.map((name) => ({ name, ...volume.of(name, { optional: true }) }));
  const containers = Object.entries(files).map(([name, file]) => makeFollower(name, file));
  await keep(cluster, volume, 'deleted', { 'data-1': 'value-1' });
  await keep(cluster, volume, 'updated', { 'data-1': 'value-1' });
  await startPod(cluster, makePod('follower', {}, { volumes, containers }));
  await awaitLog(cluster, 'created', 'Error reading file /etc/created/data-1');
  await awaitLog(cluster, 'updated', 'Error reading file /etc/updated/data-3');
  await awaitLog(cluster, 'deleted', 'value-1');

  await cluster.request('DELETE', cluster.url(volume.resource, 'deleted'));
  await replace(cluster, volume, 'updated', { 'data-3': 'value-3' });
  await keep(cluster, volume, 'created', { 'data-1': 'value-1' });
  await awaitLog(cluster, 'created', 'value-1');
  await awaitLog(cluster, 'updated', 'value-3');
  await awaitLog(cluster, 'deleted', 'Error reading file /etc/deleted/data-1');
}

async function replace(
  cluster: ConformanceClient,
  { resource }: KeyedVolume,
  name: string,
  texts: Readonly<Record<string, string>>,
): Promise<void> {
  const url = cluster.url(resource, name);
  await cluster.request('PUT', url, {
    ...(await cluster.get<object>(url)),
    data: encode(resource, texts),
  });
}

async function readBinary(cluster: ConformanceClient): Promise<void> {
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
        makeFollower('text', 'data-1'),
        { name: 'bytes', image: busybox, command, volumeMounts },
      ],
      volumes: [{ name: 'text', ...configMapVolume.of('bytes') }],
    },
  );
  await startPod(cluster, pod);
  await awaitLog(cluster, 'text', 'value-1');
  await awaitLog(cluster, 'bytes', 'de ca fe ba d0 fe ff');
}

/** The same four files as for volumes that only are read. */
export const followChecks: readonly ConformanceCheck[] = [
  ...[configMapVolume, projectedConfigMap].map((volume) => ({
    name: `${volume.called} updates should be reflected in volume`,
    run: (cluster: ConformanceClient) => followUpdate(cluster, volume),
  })),
  ...keyedVolumes.map((volume) => ({
    name: `${volume.called} optional updates should be reflected in volume`,
    run: (cluster: ConformanceClient) => followOptional(cluster, volume),
  })),
  { name: 'ConfigMap binary data should be reflected in volume', run: readBinary },
];
