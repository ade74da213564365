import type { DownwardAPIVolumeFile, DownwardAPIVolumeSource, Volume } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, makePod, runPod, startPod } from '../../../pods.ts';
import { awaitLog, makeFollower } from './follow-volumes.ts';
import { expectLines, lookInto, place } from './mount-test.ts';

type MakeVolume = (source: DownwardAPIVolumeSource) => Partial<Volume>;

/** Volumes with the Pod's own fields, by the beginning of the official names. */
const kinds: Readonly<Record<string, MakeVolume>> = {
  'Downward API volume': (downwardAPI) => ({ downwardAPI }),
  'Projected downwardAPI': ({ defaultMode, items }) => ({
    projected: { defaultMode, sources: [{ downwardAPI: { items } }] },
  }),
};

const file = `${place}/told`;
const name: DownwardAPIVolumeFile = { path: 'told', fieldRef: { fieldPath: 'metadata.name' } };

/** What a container can read of its own limits, and what it must find there. */
const amounts: readonly (readonly [test: string, resource: string, told: RegExp])[] = [
  ["container's cpu limit", 'limits.cpu', /^2$/],
  ["container's cpu request", 'requests.cpu', /^1$/],
  ["container's memory limit", 'limits.memory', /^67108864$/],
  ["container's memory request", 'requests.memory', /^33554432$/],
];

const defaults = ['cpu', 'memory'].map(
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

async function readAmount(
  cluster: ConformanceClient,
  make: MakeVolume,
  resource: string,
  told: RegExp,
  own: object,
): Promise<void> {
  const resourceFieldRef = { containerName: 'main', resource };
  const volumes = [{ name: 'own', ...make({ items: [{ path: 'told', resourceFieldRef }] }) }];
  const args = ['mounttest', `--file_content=${file}`];
  const volumeMounts = [{ name: 'own', mountPath: place }];
  const pod = makePod('reader', { image: agnhost, args, volumeMounts, ...own }, { volumes });
  const log = await runPod(cluster, pod);
  const amount = /: (.*)\n/.exec(log)?.[1] ?? log;
  if (!told.test(amount)) throw cluster.fail(`the value ${told.source.slice(1, -1)}`, amount);
}

async function followMap(
  cluster: ConformanceClient,
  make: MakeVolume,
  map: 'labels' | 'annotations',
): Promise<void> {
  const fieldRef = { fieldPath: `metadata.${map}` };
  const volumes = [{ name: 'own', ...make({ items: [{ path: 'told', fieldRef }] }) }];
  const pod = makePod('follower', makeFollower('own', 'told'), { volumes });
  await startPod(cluster, { ...pod, metadata: { name: 'follower', [map]: { key1: 'value1' } } });
  await awaitLog(cluster, 'own', 'key1="value1"\n');
  await cluster.request('PATCH', cluster.url('pods', 'follower'), {
    metadata: { [map]: { key1: 'changed', key3: 'value3' } },
  });
  await awaitLog(cluster, 'own', 'key1="changed"\nkey3="value3"\n');
}

async function readMode(
  cluster: ConformanceClient,
  make: MakeVolume,
  source: DownwardAPIVolumeSource,
): Promise<void> {
  const log = await lookInto(cluster, make(source), [`file_mode=${file}`]);
  expectLines(cluster, log, [`mode of file "${file}": -r--------`]);
}

function checkKind(called: string, make: MakeVolume): ConformanceCheck[] {
  return [
    ...[...amounts, ...defaults].map(([test, resource, told]) => ({
      name: `${called} should provide ${test}`,
      run: (cluster: ConformanceClient) =>
        readAmount(cluster, make, resource, told, test.startsWith('node') ? {} : { resources }),
    })),
    {
      name: `${called} should provide podname only`,
      async run(cluster) {
        const log = await lookInto(cluster, make({ items: [name] }), [`file_content=${file}`]);
        expectLines(cluster, log, [`content of file "${file}": reader`]);
      },
    },
    {
      name: `${called} should set DefaultMode on files`,
      run: (cluster) => readMode(cluster, make, { defaultMode: 0o400, items: [name] }),
    },
    {
      name: `${called} should set mode on item file`,
      run: (cluster) => readMode(cluster, make, { items: [{ ...name, mode: 0o400 }] }),
    },
    ...(['labels', 'annotations'] as const).map((map) => ({
      name: `${called} should update ${map} on modification`,
      run: (cluster: ConformanceClient) => followMap(cluster, make, map),
    })),
  ];
}

/** Upstream: test/e2e/common/storage/downwardapi_volume.go and projected_downwardapi.go. */
export const ownFieldChecks: readonly ConformanceCheck[] = Object.entries(kinds).flatMap(
  ([called, make]) => checkKind(called, make),
);
