import type { PolicyQueryResult } from '../../kubernetes/components/network-policy/query.ts';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { buildPod } from '../objects.ts';

const policiesUrl = '/apis/networking.k8s.io/v1/namespaces/bank/networkpolicies';
const pods = [
  { namespace: 'bank', name: 'vault' },
  { namespace: 'bank', name: 'guard' },
  { namespace: 'watch', name: 'guard' },
  { namespace: 'watch', name: 'cook' },
].map((pod, index) => ({ ip: `10.244.9.${index + 1}`, pod }));

/** Checks which connections NetworkPolicies allow. */
export const policyChecks: readonly DiagnosisCheck[] = [
  {
    name: 'A Pod selected by a NetworkPolicy only receives connections that a rule allows.',
    suspect: 'proxy/network-policy',
    async run(cluster) {
      await createPods(cluster);
      await cluster.eventually(
        () => listAllowedClients(cluster, 80),
        ['bank/guard', 'watch/guard', 'watch/cook'],
      );
      const guardPeer = {
        namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'watch' } },
        podSelector: { matchLabels: { app: 'guard' } },
      };
      await createPolicy(cluster, 'vault', {
        podSelector: { matchLabels: { app: 'vault' } },
        ingress: [{ from: [guardPeer], ports: [{ port: 80 }] }],
      });
      cluster.expect(await listAllowedClients(cluster, 80), ['watch/guard']);
      cluster.expect(await listAllowedClients(cluster, 81), []);
      await createPolicy(cluster, 'neighbours', {
        podSelector: {},
        ingress: [{ from: [{ podSelector: {} }] }],
      });
      await cluster.eventually(
        () => listAllowedClients(cluster, 80),
        ['bank/guard', 'watch/guard'],
      );
      await createPolicy(cluster, 'stay-inside', { podSelector: {}, policyTypes: ['Egress'] });
      await cluster.eventually(() => listAllowedClients(cluster, 80), ['watch/guard']);
    },
  },
];

/** Creates Pods that no scheduler picks up, so they use no node capacity. */
async function createPods(cluster: DiagnosisCluster): Promise<void> {
  for (const name of ['bank', 'watch'])
    await cluster.request('POST', '/api/v1/namespaces', { metadata: { name } });
  for (const { pod } of pods) {
    const url = `/api/v1/namespaces/${pod.namespace}/pods`;
    await cluster.request('POST', url, buildPod(pod.name, { schedulerName: 'none' }));
  }
}

function createPolicy(cluster: DiagnosisCluster, name: string, spec: object) {
  return cluster.request('POST', policiesUrl, { metadata: { name }, spec });
}

/** Lists the Pods that can connect to the `vault` Pod on this port. */
async function listAllowedClients(cluster: DiagnosisCluster, port: number): Promise<string[]> {
  const [vault, ...from] = pods;
  const to = [{ ...vault, port, protocol: 'TCP' }];
  const denied = await cluster.queryComponent<PolicyQueryResult>('network plugin', { from, to });
  return from
    .filter((_, index) => denied?.[index]?.length === 0)
    .map(({ pod }) => `${pod.namespace}/${pod.name}`);
}
