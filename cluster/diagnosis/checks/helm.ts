import type { HelmRequest, HelmResponses } from '../../kubernetes/components/helm/request.ts';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';

const queryHelm = <Q extends HelmRequest>(cluster: DiagnosisCluster, request: Q) =>
  cluster.queryComponent<HelmResponses[Q['about']]>('helm', request);

/** Checks the Helm logic that `cluster install` relies on. */
export const helmChecks: readonly DiagnosisCheck[] = [
  {
    name: "When a chart is installed, the user's values override its defaults.",
    suspect: 'addons/helm-values',
    async run(cluster) {
      const values = { image: { name: 'web', tag: 1 }, color: 'red' };
      const response = await queryHelm(cluster, {
        about: 'values',
        chart: { name: 'shop', values, subcharts: [] },
        files: [{ color: null }],
        settings: [{ text: 'image.tag=2', asText: false }],
      });
      cluster.expect('all' in response ? response.all : response, {
        image: { name: 'web', tag: 2 },
      });
    },
  },
  {
    name: 'An upgrade deletes only the objects that are no longer in the release.',
    suspect: 'addons/helm-values',
    async run(cluster) {
      const [web, job, cache] = ['web', 'job', 'cache'].map((name) => ({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name },
      }));
      const plan = await queryHelm(cluster, {
        about: 'upgrade',
        installed: [web!, job!],
        wanted: [web!, cache!],
      });
      const names = [plan.created, plan.changed.map(({ to }) => to), plan.deleted].map((objects) =>
        objects.map(({ metadata }) => metadata.name),
      );
      cluster.expect(names, [['cache'], ['web'], ['job']]);
    },
  },
];
