import type { ConformanceCheck } from '../../../conformance-check.ts';
import { makePod, runPod, shellCommand } from '../../../pods.ts';
import { configMapVolume, keep, secretVolume } from './keyed-volumes.ts';

/** Upstream: test/e2e/common/storage/projected_combined.go. */
export const allSourcesCheck: ConformanceCheck = {
  name: 'Projected combined should project all components that make up the projection API',
  async run(cluster) {
    await keep(cluster, configMapVolume, 'map', { 'map-data': 'map-value' });
    await keep(cluster, secretVolume, 'secret', { 'secret-data': 'secret-value' });
    const own = [{ path: 'podname', fieldRef: { fieldPath: 'metadata.name' } }];
    const sources = [
      { downwardAPI: { items: own } },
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
