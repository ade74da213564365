import type { Service } from 'course/kit';
import type { ClusterDnsResponse } from '../../kubernetes/components/cluster-dns/query.ts';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { deploymentsUrl, listPods, makeDeployment } from '../objects.ts';

const url = '/api/v1/namespaces/default/services';

/** How programs find each other. */
export const nameChecks: readonly DiagnosisCheck[] = [
  {
    name: "A Service's name resolves to its IP address, or to its Pods if it has none.",
    suspect: 'addons/cluster-dns',
    async look(cluster) {
      const ports = [{ name: 'http', port: 80, targetPort: 8080 }];
      const selector = { app: 'bell' };
      await cluster.do('POST', deploymentsUrl, makeDeployment('bell', { replicas: 2 }));
      const create = (name: string, spec: object) =>
        cluster.do<Service>('POST', url, {
          metadata: { name },
          spec: { selector, ports, ...spec },
        });
      const { spec } = await create('bell', {});
      await create('bells', { clusterIP: 'None' });
      await cluster.await(() => find(cluster, 'bell'), ['NOERROR', spec!.clusterIP!]);
      await cluster.await(async () => (await find(cluster, 'bells')).length, 3);
      const pods = (await listPods(cluster, 'bell')).map(({ status }) => status?.podIP ?? 'none');
      cluster.expect(await find(cluster, 'bells'), ['NOERROR', ...pods.sort()]);
      cluster.expect(await find(cluster, 'bell', 'AAAA'), ['NOERROR']);
      cluster.expect(await find(cluster, 'ball'), ['NXDOMAIN']);
    },
  },
];

/** The status, and the addresses. */
async function find(cluster: DiagnosisCluster, service: string, type = 'A'): Promise<string[]> {
  const name = `${service}.default.svc.cluster.local`;
  const { status, answers } = await cluster.question<ClusterDnsResponse>('cluster DNS', {
    name,
    type,
  });
  return [status, ...answers.map(({ data }) => String(data)).sort()];
}
