import type { CollectLogsResponse } from '../../kubernetes/components/log-collector/request.ts';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';

const path = '/var/log/pods/default_bell_1/bell/0.log';
const text = '2026-12-21T09:00:00Z stdout F ding\n2026-12-21T09:00:01Z stdout F do';

/** What becomes of the lines that containers print. */
export const logChecks: readonly DiagnosisCheck[] = [
  {
    name: 'The collector delivers log lines before it records how far it has read.',
    suspect: 'addons/log-collector',
    async look(cluster) {
      const length = text.indexOf('\n') + 1;
      await cluster.await(() => collect(cluster), ['deliver ding', `read up to ${length}`]);
    },
  },
];

/** Shows the collector a log with a line and a half, and tells what it wants to be done. */
async function collect(cluster: DiagnosisCluster): Promise<string[]> {
  const { deeds } = await cluster.question<CollectLogsResponse>('log collector', {
    logs: [{ path, files: [{ id: '1', size: text.length }] }],
    texts: [{ file: '1', position: 0, text }],
  });
  return deeds.map((deed) =>
    deed.do === 'send'
      ? `deliver ${deed.lines.map((line) => line.text).join(', ')}`
      : `read up to ${deed.checkpoint.position}`,
  );
}
