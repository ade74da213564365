import type { Service } from 'course/kit';
import type { ClusterDnsResponse } from '../../kubernetes/components/cluster-dns/query.ts';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { buildDeployment, deploymentsUrl, listPods } from '../objects.ts';

const servicesUrl = '/api/v1/namespaces/default/services';

/** Checks the cluster DNS. */
export const dnsChecks: readonly DiagnosisCheck[] = [
  {
    name: "A Service's name resolves to its IP address, or to its Pods if it has none.",
    suspect: 'addons/cluster-dns',
    async run(cluster) {
      const ports = [{ name: 'http', port: 80, targetPort: 8080 }];
      const selector = { app: 'bell' };
      await cluster.request('POST', deploymentsUrl, buildDeployment('bell', { replicas: 2 }));
      const create = (name: string, spec: object) =>
        cluster.request<Service>('POST', servicesUrl, {
          metadata: { name },
          spec: { selector, ports, ...spec },
        });
      const { spec } = await create('bell', {});
      await create('bells', { clusterIP: 'None' });
      await cluster.eventually(() => lookUp(cluster, 'bell'), ['NOERROR', spec!.clusterIP!]);
      await cluster.eventually(async () => (await lookUp(cluster, 'bells')).length, 3);
      const pods = (await listPods(cluster, 'bell')).map(({ status }) => status?.podIP ?? 'none');
      cluster.expect(await lookUp(cluster, 'bells'), ['NOERROR', ...pods.sort()]);
      cluster.expect(await lookUp(cluster, 'bell', 'AAAA'), ['NOERROR']);
      cluster.expect(await lookUp(cluster, 'ball'), ['NXDOMAIN']);
    },
  },
];

/** Resolves a Service's name. Returns the DNS status followed by the sorted addresses. */
async function lookUp(cluster: DiagnosisCluster, service: string, type = 'A'): Promise<string[]> {
  const name = `${service}.default.svc.cluster.local`;
  const { status, answers } = await cluster.queryComponent<ClusterDnsResponse>('cluster DNS', {
    name,
    type,
  });
  return [status, ...answers.map(({ data }) => String(data)).sort()];
}
