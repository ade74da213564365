import type { PolicyQueryResult } from '../../kubernetes/components/network-policy/query.ts';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { makePod } from '../objects.ts';

const policies = '/apis/networking.k8s.io/v1/namespaces/bank/networkpolicies';
const pods = [
  { namespace: 'bank', name: 'vault' },
  { namespace: 'bank', name: 'guard' },
  { namespace: 'watch', name: 'guard' },
  { namespace: 'watch', name: 'cook' },
].map((pod, index) => ({ ip: `10.244.9.${index + 1}`, pod }));

/** Who can connect to whom. */
export const policyChecks: readonly DiagnosisCheck[] = [
  {
    name: 'A Pod selected by a NetworkPolicy only receives connections that a rule allows.',
    suspect: 'proxy/network-policy',
    async look(cluster) {
      await makePods(cluster);
      await cluster.await(
        () => listReached(cluster, 80),
        ['bank/guard', 'watch/guard', 'watch/cook'],
      );
      const guards = {
        namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'watch' } },
        podSelector: { matchLabels: { app: 'guard' } },
      };
      await makePolicy(cluster, 'vault', {
        podSelector: { matchLabels: { app: 'vault' } },
        ingress: [{ from: [guards], ports: [{ port: 80 }] }],
      });
      cluster.expect(await listReached(cluster, 80), ['watch/guard']);
      cluster.expect(await listReached(cluster, 81), []);
      await makePolicy(cluster, 'neighbours', {
        podSelector: {},
        ingress: [{ from: [{ podSelector: {} }] }],
      });
      await cluster.await(() => listReached(cluster, 80), ['bank/guard', 'watch/guard']);
      await makePolicy(cluster, 'stay-inside', { podSelector: {}, policyTypes: ['Egress'] });
      await cluster.await(() => listReached(cluster, 80), ['watch/guard']);
    },
  },
];

/** No scheduler takes them, so they need no room on a node. */
async function makePods(cluster: DiagnosisCluster): Promise<void> {
  for (const name of ['bank', 'watch'])
    await cluster.do('POST', '/api/v1/namespaces', { metadata: { name } });
  for (const { pod } of pods) {
    const url = `/api/v1/namespaces/${pod.namespace}/pods`;
    await cluster.do('POST', url, makePod(pod.name, { schedulerName: 'none' }));
  }
}

function makePolicy(cluster: DiagnosisCluster, name: string, spec: object) {
  return cluster.do('POST', policies, { metadata: { name }, spec });
}

/** The Pods that reach this port of the vault. */
async function listReached(cluster: DiagnosisCluster, port: number): Promise<string[]> {
  const [vault, ...from] = pods;
  const to = [{ ...vault, port, protocol: 'TCP' }];
  const denied = await cluster.question<PolicyQueryResult>('network plugin', { from, to });
  return from
    .filter((_, index) => denied?.[index]?.length === 0)
    .map(({ pod }) => `${pod.namespace}/${pod.name}`);
}
