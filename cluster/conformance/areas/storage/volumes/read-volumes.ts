import type { PodSecurityContext } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, makePod, runPod } from '../../../pods.ts';
import { withSecondNamespace } from '../../../second-namespace.ts';
import {
  configMapVolume,
  type KeyedVolume,
  keep,
  keyedVolumes,
  projectedConfigMap,
  projectedSecret,
  secretVolume,
} from './keyed-volumes.ts';
import { expectLines, lookInto, place } from './mount-test.ts';

/** How a test reads a key of an object as a file. */
interface Reading {
  readonly test: string;
  /** The file gets another name than its key. */
  readonly mapped?: true;
  /** Of all files, or of the one that gets another name. */
  readonly mode?: number;
  /** As `ls` shows it. */
  readonly shown?: string;
  readonly user?: PodSecurityContext;
}

const usual: readonly Reading[] = [
  { test: 'should be consumable from pods in volume' },
  { test: 'should be consumable from pods in volume with mappings', mapped: true },
  {
    test: 'should be consumable from pods in volume with defaultMode set',
    mode: 0o400,
    shown: '-r--------',
  },
];

const ofConfigMaps: readonly Reading[] = [
  ...usual,
  {
    test: 'should be consumable from pods in volume with mappings and Item mode set',
    mapped: true,
    mode: 0o400,
    shown: '-r--------',
  },
  { test: 'should be consumable from pods in volume as non-root', user: { runAsUser: 1000 } },
  {
    test: 'should be consumable from pods in volume with mappings as non-root',
    mapped: true,
    user: { runAsUser: 1000 },
  },
];

const ofSecrets: readonly Reading[] = [
  ...usual,
  {
    test: 'should be consumable from pods in volume with mappings and Item Mode set',
    mapped: true,
    mode: 0o400,
    shown: '-r--------',
  },
  {
    test: 'should be consumable from pods in volume as non-root with defaultMode and fsGroup set',
    mode: 0o440,
    shown: '-r--r-----',
    user: { runAsUser: 1000, fsGroup: 1001 },
  },
];

async function readKey(
  cluster: ConformanceClient,
  volume: KeyedVolume,
  { mapped, mode, shown = '-rw-r--r--', user }: Reading,
): Promise<void> {
  await keep(cluster, volume, 'texts', { 'data-1': 'value-1\n', 'data-2': 'value-2\n' });
  const path = mapped ? 'new/path-1' : 'data-1';
  const items = [{ key: 'data-1', path, ...(mode !== undefined && { mode }) }];
  const source = volume.of('texts', mapped ? { items } : { ...(mode && { defaultMode: mode }) });
  const file = `${place}/${path}`;
  const flags = [`file_content=${file}`, `file_mode=${file}`];
  const log = await lookInto(cluster, source, flags, { ...(user && { securityContext: user }) });
  expectLines(cluster, log, [
    `content of file "${file}": value-1`,
    `mode of file "${file}": ${shown}`,
  ]);
}

async function readTwice(cluster: ConformanceClient, volume: KeyedVolume): Promise<void> {
  await keep(cluster, volume, 'texts', { 'data-1': 'value-1' });
  const names = ['one', 'two'];
  const volumes = names.map((name) => ({ name, ...volume.of('texts') }));
  const volumeMounts = names.map((name) => ({ name, mountPath: `/etc/${name}` }));
  const args = ['mounttest', '--file_content=/etc/one/data-1'];
  const container = { image: agnhost, args, volumeMounts };
  const log = await runPod(cluster, makePod('reader', container, { volumes }));
  expectLines(cluster, log, ['content of file "/etc/one/data-1": value-1']);
}

function checkReadings(volume: KeyedVolume, readings: readonly Reading[]): ConformanceCheck[] {
  return readings.map((reading) => ({
    name: `${volume.called} ${reading.test}`,
    run: (cluster) => readKey(cluster, volume, reading),
  }));
}

/** Upstream: test/e2e/common/storage/configmap_volume.go, secrets_volume.go, projected_configmap.go, projected_secret.go. */
export const readChecks: readonly ConformanceCheck[] = [
  ...[configMapVolume, projectedConfigMap].flatMap((each) => checkReadings(each, ofConfigMaps)),
  ...[secretVolume, projectedSecret].flatMap((each) => checkReadings(each, ofSecrets)),
  ...keyedVolumes.map((volume) => ({
    name: `${volume.called} should be consumable in multiple volumes in ${volume.resource === 'secrets' ? 'a' : 'the same'} pod`,
    run: (cluster: ConformanceClient) => readTwice(cluster, volume),
  })),
  {
    name: 'Secrets should be able to mount in a volume regardless of a different secret existing with same name in different namespace',
    run: (cluster) =>
      withSecondNamespace(cluster, async (second) => {
        const url = cluster.url('secrets').replace(cluster.namespace, second);
        await cluster.request('POST', url, {
          metadata: { name: 'texts' },
          data: { 'data-1': 'b3RoZXI=' },
        });
        await keep(cluster, secretVolume, 'texts', { 'data-1': 'own' });
        const file = `${place}/data-1`;
        const log = await lookInto(cluster, secretVolume.of('texts'), [`file_content=${file}`]);
        expectLines(cluster, log, [`content of file "${file}": own`]);
      }),
  },
];
