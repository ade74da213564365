import type { PodSecurityContext } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, makePod, runPod } from '../../../pods.ts';
import { createSecondNamespace } from '../../../second-namespace.ts';
import {
  configMapVolume,
  createSourceObject,
  type KeyedVolume,
  keyedVolumes,
  projectedConfigMap,
  projectedSecret,
  secretVolume,
} from './keyed-volumes.ts';
import { expectLines, runMountTest, testMountPath } from './mount-test.ts';

/** A test case that reads one key of a ConfigMap or Secret as a file. */
interface ReadCase {
  readonly test: string;
  /** Set if the key is mapped to a different path. */
  readonly mapped?: true;
  /** The mode of the mapped file if there is one, and otherwise of all files. */
  readonly mode?: number;
  /** The expected mode, as `ls` shows it. */
  readonly permissions?: string;
  readonly user?: PodSecurityContext;
}

const commonCases: readonly ReadCase[] = [
  { test: 'should be consumable from pods in volume' },
  { test: 'should be consumable from pods in volume with mappings', mapped: true },
  {
    test: 'should be consumable from pods in volume with defaultMode set',
    mode: 0o400,
    permissions: '-r--------',
  },
];

const configMapCases: readonly ReadCase[] = [
  ...commonCases,
  {
    test: 'should be consumable from pods in volume with mappings and Item mode set',
    mapped: true,
    mode: 0o400,
    permissions: '-r--------',
  },
  { test: 'should be consumable from pods in volume as non-root', user: { runAsUser: 1000 } },
  {
    test: 'should be consumable from pods in volume with mappings as non-root',
    mapped: true,
    user: { runAsUser: 1000 },
  },
];

const secretCases: readonly ReadCase[] = [
  ...commonCases,
  {
    test: 'should be consumable from pods in volume with mappings and Item Mode set',
    mapped: true,
    mode: 0o400,
    permissions: '-r--------',
  },
  {
    test: 'should be consumable from pods in volume as non-root with defaultMode and fsGroup set',
    mode: 0o440,
    permissions: '-r--r-----',
    user: { runAsUser: 1000, fsGroup: 1001 },
  },
];

async function verifyReadKey(
  cluster: ConformanceClient,
  volume: KeyedVolume,
  { mapped, mode, permissions = '-rw-r--r--', user }: ReadCase,
): Promise<void> {
  await createSourceObject(cluster, volume, 'texts', {
    'data-1': 'value-1\n',
    'data-2': 'value-2\n',
  });
  const path = mapped ? 'new/path-1' : 'data-1';
  const items = [{ key: 'data-1', path, ...(mode !== undefined && { mode }) }];
  const source = volume.makeSource(
    'texts',
    mapped ? { items } : { ...(mode && { defaultMode: mode }) },
  );
  const file = `${testMountPath}/${path}`;
  const flags = [`file_content=${file}`, `file_mode=${file}`];
  const log = await runMountTest(cluster, source, flags, {
    ...(user && { securityContext: user }),
  });
  expectLines(cluster, log, [
    `content of file "${file}": value-1`,
    `mode of file "${file}": ${permissions}`,
  ]);
}

async function verifyMultipleMounts(
  cluster: ConformanceClient,
  volume: KeyedVolume,
): Promise<void> {
  await createSourceObject(cluster, volume, 'texts', { 'data-1': 'value-1' });
  const names = ['one', 'two'];
  const volumes = names.map((name) => ({ name, ...volume.makeSource('texts') }));
  const volumeMounts = names.map((name) => ({ name, mountPath: `/etc/${name}` }));
  const args = ['mounttest', '--file_content=/etc/one/data-1'];
  const container = { image: agnhost, args, volumeMounts };
  const log = await runPod(cluster, makePod('reader', container, { volumes }));
  expectLines(cluster, log, ['content of file "/etc/one/data-1": value-1']);
}

function makeReadChecks(volume: KeyedVolume, cases: readonly ReadCase[]): ConformanceCheck[] {
  return cases.map((readCase) => ({
    name: `${volume.namePrefix} ${readCase.test}`,
    run: (cluster) => verifyReadKey(cluster, volume, readCase),
  }));
}

/** Upstream: test/e2e/common/storage/configmap_volume.go, secrets_volume.go, projected_configmap.go, projected_secret.go. */
export const volumeReadChecks: readonly ConformanceCheck[] = [
  ...[configMapVolume, projectedConfigMap].flatMap((each) => makeReadChecks(each, configMapCases)),
  ...[secretVolume, projectedSecret].flatMap((each) => makeReadChecks(each, secretCases)),
  ...keyedVolumes.map((volume) => ({
    name: `${volume.namePrefix} should be consumable in multiple volumes in ${volume.resource === 'secrets' ? 'a' : 'the same'} pod`,
    run: (cluster: ConformanceClient) => verifyMultipleMounts(cluster, volume),
  })),
  {
    name: 'Secrets should be able to mount in a volume regardless of a different secret existing with same name in different namespace',
    async run(cluster) {
      const second = await createSecondNamespace(cluster);
      const url = cluster.url('secrets').replace(cluster.namespace, second);
      await cluster.request('POST', url, {
        metadata: { name: 'texts' },
        data: { 'data-1': 'b3RoZXI=' },
      });
      await createSourceObject(cluster, secretVolume, 'texts', { 'data-1': 'own' });
      const file = `${testMountPath}/data-1`;
      const log = await runMountTest(cluster, secretVolume.makeSource('texts'), [
        `file_content=${file}`,
      ]);
      expectLines(cluster, log, [`content of file "${file}": own`]);
    },
  },
];
