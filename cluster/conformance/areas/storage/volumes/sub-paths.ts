import type { Volume } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import { agnhost, makePod, runPod } from '../../../pods.ts';
import { configMapVolume, keep, projectedConfigMap, secretVolume } from './keyed-volumes.ts';

/** One file of a volume, mounted alone. */
interface SubPath {
  /** How the official name ends. */
  readonly test: string;
  readonly volume: Partial<Volume>;
  readonly subPath: string;
  readonly text: string;
  /** Where it is mounted, if not at a new place. */
  readonly over?: string;
}

const ownName = { path: 'downward/podname', fieldRef: { fieldPath: 'metadata.name' } };

const subPaths: readonly SubPath[] = [
  {
    test: 'secret pod',
    volume: secretVolume.of('secret'),
    subPath: 'key',
    text: 'secret-value',
  },
  {
    test: 'configmap pod',
    volume: configMapVolume.of('map'),
    subPath: 'key',
    text: 'map-value',
  },
  {
    test: 'configmap pod with mountPath of existing file',
    volume: configMapVolume.of('map'),
    subPath: 'key',
    text: 'map-value',
    over: '/etc/resolv.conf',
  },
  {
    test: 'downward pod',
    volume: { downwardAPI: { items: [ownName] } },
    subPath: ownName.path,
    text: 'reader',
  },
  {
    test: 'projected pod',
    volume: projectedConfigMap.of('map', { items: [{ key: 'key', path: 'projected/key' }] }),
    subPath: 'projected/key',
    text: 'map-value',
  },
];

/** Upstream: test/e2e/storage/subpath.go. */
export const subPathChecks: readonly ConformanceCheck[] = subPaths.map(
  ({ test, volume, subPath, text, over: mountPath = '/test-volume' }) => ({
    name: `Subpath Atomic writer volumes should support subpaths with ${test}`,
    async run(cluster) {
      await keep(cluster, secretVolume, 'secret', { key: 'secret-value' });
      await keep(cluster, configMapVolume, 'map', { key: 'map-value' });
      const args = ['mounttest', `--file_content=${mountPath}`];
      const volumeMounts = [{ name: 'tested', mountPath, subPath }];
      const volumes = [{ name: 'tested', ...volume }];
      const pod = makePod('reader', { image: agnhost, args, volumeMounts }, { volumes });
      cluster.expect(await runPod(cluster, pod), `content of file "${mountPath}": ${text}\n`);
    },
  }),
);
