import type { ConformanceCheck } from '../../../conformance-check.ts';
import { makePod, runPod, shellCommand } from '../../../pods.ts';
import { configMapVolume, createSourceObject, secretVolume } from './keyed-volumes.ts';

/** Upstream: test/e2e/common/storage/projected_combined.go. */
export const projectedCombinedCheck: ConformanceCheck = {
  name: 'Projected combined should project all components that make up the projection API',
  async run(cluster) {
    await createSourceObject(cluster, configMapVolume, 'map', { 'map-data': 'map-value' });
    await createSourceObject(cluster, secretVolume, 'secret', { 'secret-data': 'secret-value' });
    const downwardItems = [{ path: 'podname', fieldRef: { fieldPath: 'metadata.name' } }];
    const sources = [
      { downwardAPI: { items: downwardItems } },
      { secret: { name: 'secret' } },
      { configMap: { name: 'map' } },
    ];
    const command = shellCommand(
      'cd /all; for file in podname secret-data map-data; do cat $file; echo; done',
    );
    const container = { command, volumeMounts: [{ name: 'all', mountPath: '/all' }] };
    const volumes = [{ name: 'all', projected: { sources } }];
    const log = await runPod(cluster, makePod('reader', container, { volumes }));
    cluster.expect(log, 'reader\nsecret-value\nmap-value\n');
  },
};
