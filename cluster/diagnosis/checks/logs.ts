import type { CollectLogsResponse } from '../../kubernetes/components/log-collector/request.ts';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';

const path = '/var/log/pods/default_bell_1/bell/0.log';
const text = '2026-12-21T09:00:00Z stdout F ding\n2026-12-21T09:00:01Z stdout F do';

/** Checks the log collector. */
export const logChecks: readonly DiagnosisCheck[] = [
  {
    name: 'The collector delivers log lines before it records how far it has read.',
    suspect: 'addons/log-collector',
    async run(cluster) {
      const length = text.indexOf('\n') + 1;
      await cluster.eventually(() => collect(cluster), ['deliver ding', `read up to ${length}`]);
    },
  },
];

/**
 * Feeds the collector a log with one and a half lines, and describes the actions that it requests.
 */
async function collect(cluster: DiagnosisCluster): Promise<string[]> {
  const { deeds } = await cluster.queryComponent<CollectLogsResponse>('log collector', {
    logs: [{ path, files: [{ id: '1', size: text.length }] }],
    texts: [{ file: '1', position: 0, text }],
  });
  return deeds.map((action) =>
    action.do === 'send'
      ? `deliver ${action.lines.map((line) => line.text).join(', ')}`
      : `read up to ${action.checkpoint.position}`,
  );
}
