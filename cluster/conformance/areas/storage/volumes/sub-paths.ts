import type { Volume } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import { agnhost, makePod, runPod } from '../../../pods.ts';
import {
  configMapVolume,
  createSourceObject,
  projectedConfigMap,
  secretVolume,
} from './keyed-volumes.ts';

/** A test case that mounts a single file of a volume. */
interface SubPathCase {
  /** The end of upstream's test name. */
  readonly test: string;
  readonly volume: Partial<Volume>;
  readonly subPath: string;
  readonly text: string;
  /** An existing file to mount over. By default, the file is mounted at a new path. */
  readonly mountPath?: string;
}

const podNameItem = { path: 'downward/podname', fieldRef: { fieldPath: 'metadata.name' } };

const subPathCases: readonly SubPathCase[] = [
  {
    test: 'secret pod',
    volume: secretVolume.makeSource('secret'),
    subPath: 'key',
    text: 'secret-value',
  },
  {
    test: 'configmap pod',
    volume: configMapVolume.makeSource('map'),
    subPath: 'key',
    text: 'map-value',
  },
  {
    test: 'configmap pod with mountPath of existing file',
    volume: configMapVolume.makeSource('map'),
    subPath: 'key',
    text: 'map-value',
    mountPath: '/etc/resolv.conf',
  },
  {
    test: 'downward pod',
    volume: { downwardAPI: { items: [podNameItem] } },
    subPath: podNameItem.path,
    text: 'reader',
  },
  {
    test: 'projected pod',
    volume: projectedConfigMap.makeSource('map', {
      items: [{ key: 'key', path: 'projected/key' }],
    }),
    subPath: 'projected/key',
    text: 'map-value',
  },
];

/** Upstream: test/e2e/storage/subpath.go. */
export const subPathChecks: readonly ConformanceCheck[] = subPathCases.map(
  ({ test, volume, subPath, text, mountPath = '/test-volume' }) => ({
    name: `Subpath Atomic writer volumes should support subpaths with ${test}`,
    async run(cluster) {
      await createSourceObject(cluster, secretVolume, 'secret', { key: 'secret-value' });
      await createSourceObject(cluster, configMapVolume, 'map', { key: 'map-value' });
      const args = ['mounttest', `--file_content=${mountPath}`];
      const volumeMounts = [{ name: 'tested', mountPath, subPath }];
      const volumes = [{ name: 'tested', ...volume }];
      const pod = makePod('reader', { image: agnhost, args, volumeMounts }, { volumes });
      cluster.expect(await runPod(cluster, pod), `content of file "${mountPath}": ${text}\n`);
    },
  }),
);
