import type { DownwardAPIVolumeFile, DownwardAPIVolumeSource, Volume } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, makePod, runPod, startPod } from '../../../pods.ts';
import { expectLines, runMountTest, testMountPath } from './mount-test.ts';
import { makeFileWatcher, waitForLog } from './volume-updates.ts';

type MakeVolume = (source: DownwardAPIVolumeSource) => Partial<Volume>;

/**
 * The volume types that expose the Pod's own fields, keyed by the start of upstream's test names.
 */
const volumeTypes: Readonly<Record<string, MakeVolume>> = {
  'Downward API volume': (downwardAPI) => ({ downwardAPI }),
  'Projected downwardAPI': ({ defaultMode, items }) => ({
    projected: { defaultMode, sources: [{ downwardAPI: { items } }] },
  }),
};

const file = `${testMountPath}/told`;
const podNameItem: DownwardAPIVolumeFile = {
  path: 'told',
  fieldRef: { fieldPath: 'metadata.name' },
};

/**
 * Each case has the end of the test name, a resource field, and the value that the container must
 * read.
 */
const resourceCases: readonly (readonly [test: string, resource: string, expected: RegExp])[] = [
  ["container's cpu limit", 'limits.cpu', /^2$/],
  ["container's cpu request", 'requests.cpu', /^1$/],
  ["container's memory limit", 'limits.memory', /^67108864$/],
  ["container's memory request", 'requests.memory', /^33554432$/],
];

const defaultLimitCases = ['cpu', 'memory'].map(
  (resource) =>
    [
      `node allocatable (${resource}) as default ${resource} limit if the limit is not set`,
      `limits.${resource}`,
      /^[1-9]\d*$/,
    ] as const,
);

const resources = {
  requests: { cpu: '250m', memory: '32Mi' },
  limits: { cpu: '1250m', memory: '64Mi' },
};

async function verifyResourceField(
  cluster: ConformanceClient,
  makeVolume: MakeVolume,
  resource: string,
  expected: RegExp,
  containerFields: object,
): Promise<void> {
  const resourceFieldRef = { containerName: 'main', resource };
  const volumes = [{ name: 'own', ...makeVolume({ items: [{ path: 'told', resourceFieldRef }] }) }];
  const args = ['mounttest', `--file_content=${file}`];
  const volumeMounts = [{ name: 'own', mountPath: testMountPath }];
  const pod = makePod(
    'reader',
    { image: agnhost, args, volumeMounts, ...containerFields },
    { volumes },
  );
  const log = await runPod(cluster, pod);
  const amount = /: (.*)\n/.exec(log)?.[1] ?? log;
  if (!expected.test(amount))
    throw cluster.fail(`the value ${expected.source.slice(1, -1)}`, amount);
}

async function verifyMetadataUpdate(
  cluster: ConformanceClient,
  makeVolume: MakeVolume,
  field: 'labels' | 'annotations',
): Promise<void> {
  const fieldRef = { fieldPath: `metadata.${field}` };
  const volumes = [{ name: 'own', ...makeVolume({ items: [{ path: 'told', fieldRef }] }) }];
  const pod = makePod('follower', makeFileWatcher('own', 'told'), { volumes });
  await startPod(cluster, { ...pod, metadata: { name: 'follower', [field]: { key1: 'value1' } } });
  await waitForLog(cluster, 'own', 'key1="value1"\n');
  await cluster.request('PATCH', cluster.url('pods', 'follower'), {
    metadata: { [field]: { key1: 'changed', key3: 'value3' } },
  });
  await waitForLog(cluster, 'own', 'key1="changed"\nkey3="value3"\n');
}

async function verifyFileMode(
  cluster: ConformanceClient,
  makeVolume: MakeVolume,
  source: DownwardAPIVolumeSource,
): Promise<void> {
  const log = await runMountTest(cluster, makeVolume(source), [`file_mode=${file}`]);
  expectLines(cluster, log, [`mode of file "${file}": -r--------`]);
}

function makeChecks(namePrefix: string, makeVolume: MakeVolume): ConformanceCheck[] {
  return [
    ...[...resourceCases, ...defaultLimitCases].map(([test, resource, expected]) => ({
      name: `${namePrefix} should provide ${test}`,
      run: (cluster: ConformanceClient) =>
        verifyResourceField(
          cluster,
          makeVolume,
          resource,
          expected,
          test.startsWith('node') ? {} : { resources },
        ),
    })),
    {
      name: `${namePrefix} should provide podname only`,
      async run(cluster) {
        const log = await runMountTest(cluster, makeVolume({ items: [podNameItem] }), [
          `file_content=${file}`,
        ]);
        expectLines(cluster, log, [`content of file "${file}": reader`]);
      },
    },
    {
      name: `${namePrefix} should set DefaultMode on files`,
      run: (cluster) =>
        verifyFileMode(cluster, makeVolume, { defaultMode: 0o400, items: [podNameItem] }),
    },
    {
      name: `${namePrefix} should set mode on item file`,
      run: (cluster) =>
        verifyFileMode(cluster, makeVolume, { items: [{ ...podNameItem, mode: 0o400 }] }),
    },
    ...(['labels', 'annotations'] as const).map((field) => ({
      name: `${namePrefix} should update ${field} on modification`,
      run: (cluster: ConformanceClient) => verifyMetadataUpdate(cluster, makeVolume, field),
    })),
  ];
}

/** Upstream: test/e2e/common/storage/downwardapi_volume.go and projected_downwardapi.go. */
export const downwardApiVolumeChecks: readonly ConformanceCheck[] = Object.entries(
  volumeTypes,
).flatMap(([namePrefix, makeVolume]) => makeChecks(namePrefix, makeVolume));
